package moldau.client.engine.consumer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;

/// Decides how much of the last poll an automatic commit covers. A consumer is also closed when an exception has ended
/// the program's loop in the middle of a poll's records. Only the consumer's thread uses it.
///
/// | since that poll, the program has | the commit is at |
/// |---|---|
/// | polled again, moved the position, or finished the partition's records | the position |
/// | committed an offset beyond its first unfinished record | that offset |
/// | done none of these | its first unfinished record |
public final class LastPoll {
    /// Null if no records are unfinished.
    private PollProgress<?> progress;
    private final Set<TopicPartition> moved = new HashSet<>();
    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();

    /// The program gets the records of a poll.
    public void begin(PollProgress<?> next) {
        assert progress == null : "the poll before has not been finished";
        progress = next;
    }

    /// The program asks for more records, so it is done with those that it has.
    public void finish() {
        progress = null;
        moved.clear();
        committed.clear();
    }

    void moved(TopicPartition partition) {
        if (progress != null) moved.add(partition);
    }

    void committed(Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (progress != null) committed.putAll(offsets);
    }

    /// Returns the offsets of an automatic commit.
    Map<TopicPartition, OffsetAndMetadata> finished(Map<TopicPartition, OffsetAndMetadata> positions) {
        if (progress == null) return positions;
        var offsets = new HashMap<>(positions);
        progress.unfinished().forEach((partition, first) -> {
            OffsetAndMetadata position = positions.get(partition);
            if (position == null || moved.contains(partition) || position.offset() <= first.offset()) return;
            OffsetAndMetadata own = committed.get(partition);
            offsets.put(partition, own != null && own.offset() >= first.offset() ? own : first);
        });
        return offsets;
    }
}
