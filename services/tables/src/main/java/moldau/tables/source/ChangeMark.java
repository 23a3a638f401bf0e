package moldau.tables.source;

import java.util.stream.Stream;

/// When a database has made a change, and where its record is. Changes reach a table out of their order if their topic
/// has several partitions, and when a connector that has crashed sends some of them again.
///
/// @param commitMs by the database's clock; [#UNKNOWN] for a snapshot's row, and a flattened one without headers
/// @param lsn the position in PostgreSQL's log; otherwise [#UNKNOWN]
/// @param sentMs the record's timestamp
public record ChangeMark(long commitMs, long lsn, long sentMs, int partition, long offset) {
    public static final long UNKNOWN = -1;

    /// Whether the database made this change first. That is exact across a change of a table's columns, which waits for
    /// all transactions that use the table. The position only breaks ties, because a restored database counts anew.
    public boolean wasMadeBefore(ChangeMark other) {
        if (commitMs == UNKNOWN || other.commitMs == UNKNOWN) return wasSentBefore(other);
        if (commitMs != other.commitMs) return commitMs < other.commitMs;
        return lsn != other.lsn ? lsn < other.lsn : wasSentBefore(other);
    }

    /// Whether the connector sent this change first. `FileRewriter.Doomed` says the same about stored rows.
    public boolean wasSentBefore(ChangeMark other) {
        // In a topic that was created again, a lower offset has a later time.
        if (partition == other.partition) return offset < other.offset && sentMs <= other.sentMs;
        return sentMs != other.sentMs ? sentMs < other.sentMs : lsn != UNKNOWN && lsn < other.lsn;
    }

    /// The inverse of [#toString]; null for null.
    static ChangeMark parse(String text) {
        if (text == null) return null;
        long[] parts = Stream.of(text.split(" ")).mapToLong(Long::parseLong).toArray();
        return new ChangeMark(parts[0], parts[1], parts[2], (int) parts[3], parts[4]);
    }

    @Override
    public String toString() {
        return commitMs + " " + lsn + " " + sentMs + " " + partition + " " + offset;
    }
}
