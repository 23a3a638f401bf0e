package moldau.replay;

import java.util.List;
import java.util.stream.Stream;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.wire.batch.Header;

/// A record of the replayed topic, with what is known of its origin.
///
/// @param letter null unless it is a dead letter
/// @param original the record that the letter names; null unless that was looked up and found
record ReplayRecord(Received stored, DeadLetter letter, Received original) {
    private static final int OBJECT_BYTES = 128;

    static ReplayRecord of(Received stored) {
        return new ReplayRecord(stored, DeadLetter.of(stored.headers()), null);
    }

    /// Returns where the record was first written, or null if its dead letter does not say.
    TopicPartition origin() {
        return letter == null ? new TopicPartition(stored.topic(), stored.partition()) : letter.origin();
    }

    RecordSet.Member sentTo(String target) {
        return new RecordSet.Member(target, stored.partition(), stored.offset());
    }

    /// Returns the record whose key, value and timestamp count.
    Received content() {
        return original == null ? stored : original;
    }

    List<Header> headers() {
        return original == null && letter != null ? letter.ownHeaders() : content().headers();
    }

    /// Whether the dead letter may lack parts of its original, which has not been found. Streams writes an empty dead
    /// letter when it no longer has the input's bytes.
    boolean mayLackParts() {
        return letter != null && (letter.mayLackParts() || isEmpty()) && original == null;
    }

    /// Whether nothing is left of the record but its dead letter's headers.
    boolean isLost() {
        return mayLackParts() && isEmpty();
    }

    private boolean isEmpty() {
        return stored.key() == null && stored.value() == null;
    }

    /// Returns the record that a filter is applied to: the dead letter, with the original's key, value and headers if
    /// that was found.
    Received searchable() {
        if (original == null) return stored;
        return new Received(stored.topic(), stored.partition(), stored.offset(), stored.timestampMs(),
                stored.appendTime(), original.key(), original.value(),
                Stream.concat(original.headers().stream(), stored.headers().stream()).toList(), stored.leaderEpoch());
    }

    static long heapBytes(Received record) {
        long bytes = OBJECT_BYTES;
        if (record.key() != null) bytes += record.key().length;
        if (record.value() != null) bytes += record.value().length;
        for (Header each : record.headers()) {
            bytes += OBJECT_BYTES + each.key().length() + (each.value() == null ? 0 : each.value().remaining());
        }
        return bytes;
    }
}
