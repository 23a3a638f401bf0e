package moldau.tables;

import java.util.HashMap;
import java.util.Map;
import moldau.client.Received;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableProgress.Next;
import moldau.tables.round.TopicState;
import moldau.tables.round.Witness;

/// How far a round has read each partition.
final class ReadOffsets {
    private final TableProgress progress;
    private final TopicState topic;
    private final Map<Integer, Next> reached = new HashMap<>();
    /// The last of a run of records from one partition, which is not among the reached ones yet; otherwise null.
    private Received last;
    private long latestMs;

    ReadOffsets(TableProgress progress, TopicState topic) {
        this.progress = progress;
        this.topic = topic;
    }

    long next(int partition) {
        if (last != null && last.partition() == partition) return last.offset() + 1;
        return stored(partition).offset();
    }

    private Next stored(int partition) {
        return reached.get(partition) instanceof Next next ? next : progress.next(partition, topic);
    }

    void took(Received record) {
        if (last == null || last.partition() != record.partition()) {
            endRun();
            latestMs = stored(record.partition()).witness() instanceof Witness earlier ? earlier.latestMs() : -1;
        }
        last = record;
        latestMs = Math.max(latestMs, record.timestampMs());
    }

    /// Goes past offsets that have no records.
    void passed(int partition, long offset, int leaderEpoch) {
        endRun();
        reached.put(partition, new Next(offset, leaderEpoch, stored(partition).witness()));
    }

    /// The partitions whose offsets have moved.
    Map<Integer, Next> reached() {
        endRun();
        return reached;
    }

    private void endRun() {
        if (last == null) return;
        int checksum = Witness.checksum(last.appendTime() ? -1 : last.timestampMs(), last.key(), last.value());
        reached.put(last.partition(),
                new Next(last.offset() + 1, last.leaderEpoch(), new Witness(last.offset(), latestMs, checksum)));
        last = null;
    }
}
