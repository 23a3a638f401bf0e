package moldau.client.engine.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.common.TopicIdPartition;

/// Records of one partition that a broker has locked for this member, and what is to be said of each.
final class Handout<R> {
    /// Kafka's codes of acknowledgements.
    static final byte GAP = 0;
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte REJECT = 3;
    static final byte RENEW = 4;
    private static final byte UNDECIDED = -1;

    final TopicIdPartition partition;
    /// Acknowledgements go to who delivered.
    final int broker;
    private final List<Entry<R>> entries = new ArrayList<>();
    private Throwable failure;

    /// One record; or offsets of which the program gets none, because there is none or it cannot be read.
    private static final class Entry<R> {
        final long first;
        final long last;
        final R record;
        byte type;
        boolean isSent;

        Entry(long first, long last, R record, byte type) {
            this.first = first;
            this.last = last;
            this.record = record;
            this.type = type;
        }
    }

    /// Offsets in a row of which the same is said.
    record Range(long first, long last, byte type) {}

    /// What is sent of one handout at a time.
    ///
    /// @param renewed the records that come again if the broker agrees
    record Verdicts<R>(TopicIdPartition partition, List<Range> ranges, Handout<R> renewed) {
        /// With those of gaps, which Kafka's client names to the program too.
        Set<Long> offsets() {
            var offsets = new TreeSet<Long>();
            for (Range each : ranges) {
                for (long at = each.first; at <= each.last; at++) offsets.add(at);
            }
            return offsets;
        }

        long recordCount() {
            return ranges.stream().filter(each -> each.type != GAP).mapToLong(each -> each.last - each.first + 1).sum();
        }
    }

    Handout(TopicIdPartition partition, int broker) {
        this.partition = partition;
        this.broker = broker;
    }

    void add(long offset, R record) {
        append(new Entry<>(offset, offset, record, UNDECIDED));
    }

    /// Offsets of which the client itself says `type`.
    void add(long first, long last, byte type) {
        append(new Entry<>(first, last, null, type));
    }

    private void append(Entry<R> entry) {
        assert entries.isEmpty() || entries.getLast().last < entry.first : entry.first;
        entries.add(entry);
    }

    /// Takes over the records of `other`, if they are of the same partition and broker.
    ///
    /// @return whether they are
    boolean absorb(Handout<R> other) {
        if (other.broker != broker || !other.partition.equals(partition)) return false;
        entries.addAll(other.entries);
        entries.sort(Comparator.comparingLong(each -> each.first));
        return true;
    }

    /// A poll throws this in place of handing out anything.
    ///
    /// @param why unchecked
    void fail(Throwable why) {
        failure = why;
    }

    /// @return null if it is one of records
    Throwable failure() {
        return failure;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    List<R> records() {
        var records = new ArrayList<R>(entries.size());
        for (Entry<R> each : entries) if (each.record != null) records.add(each.record);
        return records;
    }

    /// @param isRecord whether the program means one that it was given, or one that it was told of by a failure
    /// @return false if there is none such at `offset`, or it is too late
    boolean decide(long offset, boolean isRecord, byte type) {
        int low = 0;
        for (int high = entries.size() - 1; low < high; ) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).last < offset) low = middle + 1;
            else high = middle;
        }
        Entry<R> entry = entries.get(low);
        if (entry.first != offset || entry.last != offset || entry.isSent) return false;
        if (isRecord ? entry.record == null : failure == null || type == RENEW) return false;
        entry.type = type;
        return true;
    }

    /// Says `type` of all records of which nothing is said yet.
    void decideRest(byte type) {
        for (Entry<R> each : entries) if (each.type == UNDECIDED) each.type = type;
    }

    boolean isDecided() {
        for (Entry<R> each : entries) if (each.type == UNDECIDED) return false;
        return true;
    }

    /// What is decided and was not taken before.
    ///
    /// @return null if nothing is
    Verdicts<R> takeVerdicts() {
        var ranges = new ArrayList<Range>();
        var renewed = new Handout<R>(partition, broker);
        for (Entry<R> each : entries) {
            if (each.isSent || each.type == UNDECIDED) continue;
            each.isSent = true;
            if (each.type == RENEW) renewed.add(each.first, each.record);
            boolean continues =
                    !ranges.isEmpty() && ranges.getLast().type == each.type && ranges.getLast().last + 1 == each.first;
            ranges.add(new Range(continues ? ranges.removeLast().first : each.first, each.last, each.type));
        }
        return ranges.isEmpty() ? null : new Verdicts<>(partition, ranges, renewed);
    }
}
