package moldau.tables;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.FirstFetches;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TopicState;
import moldau.tables.round.Witness;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Checks that the logs of a topic still have the records that its table has read last.
final class LogWitnesses {
    private final ClusterAdmin admin;
    /// The end that each log had when it passed. One that has not changed since is not read again.
    private final Map<Integer, Long> passedAt = new HashMap<>();

    LogWitnesses(ClusterAdmin admin) {
        this.admin = admin;
    }

    /// Returns, for each log that has lost its witness, the offset at which its new records seem to begin. They are
    /// those with later timestamps than the table has seen.
    Map<Integer, Long> divergences(TableProgress progress, TopicState topic) {
        var witnesses = new HashMap<TopicPartition, Witness>();
        var present = new HashMap<TopicPartition, Long>();
        topic.partitions().forEach((index, range) -> {
            Witness witness = progress.next(index, topic).witness();
            if (witness == null || witness.offset() < range.start()
                    || passedAt.getOrDefault(index, -1L) == range.end()) {
                return;
            }
            var partition = new TopicPartition(topic.name(), index);
            witnesses.put(partition, witness);
            if (witness.offset() < range.end()) present.put(partition, witness.offset());
        });
        FirstFetches fetches = present.isEmpty() ? null : new FirstFetches(admin, present);
        var times = new HashMap<TopicPartition, Long>();
        witnesses.forEach((partition, witness) -> {
            if (present.containsKey(partition)
                    && agrees(witness, fetches.between(partition, witness.offset(), witness.offset() + 1))) {
                passedAt.put(partition.partition(), topic.partitions().get(partition.partition()).end());
            } else {
                times.put(partition, Math.clamp(witness.latestMs(), -1, Long.MAX_VALUE - 1) + 1);
            }
        });
        var diverged = new HashMap<Integer, Long>();
        if (times.isEmpty()) return diverged;
        admin.offsets().at(times).forEach((partition, later) -> diverged.put(partition.partition(),
                Math.min(later.offset() < 0 ? Long.MAX_VALUE : later.offset(), witnesses.get(partition).offset())));
        return diverged;
    }

    /// A record that compaction has removed says nothing against the log.
    private static boolean agrees(Witness witness, Supplier<Batch> batches) {
        Batch batch = batches.get();
        if (batch == null || batch.baseOffset() > witness.offset()) return true;
        if (batch.isControl()) return false;
        try (var records = new Records()) {
            for (records.over(batch); records.next();) {
                if (records.offset() != witness.offset()) continue;
                return witness.checksum() == Witness.checksum(batch.isAppendTime() ? -1 : records.timestamp(),
                        records.keyBytes(), records.valueBytes());
            }
        }
        return true;
    }
}
