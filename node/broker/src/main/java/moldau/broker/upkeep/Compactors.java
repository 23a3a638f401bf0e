package moldau.broker.upkeep;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.LogDir;
import moldau.broker.metrics.CleanerFigures;
import moldau.broker.partition.Shard;
import moldau.broker.storage.AssignedPartitions;
import moldau.log.TopicPartition;

/// Compacts the logs of one shard. Each log directory has its own [Compactor], so that a stalled disk holds up no
/// other. On the shard's loop.
public final class Compactors {
    private final Map<LogDir, Compactor> byDirectory = new LinkedHashMap<>();

    /// @param cleaners shared by all shards
    /// @param rules as of now
    public Compactors(
            Shard shard, List<LogDir> directories, AssignedPartitions assigned, CheckpointWriter checkpoints,
            CleanerSlots cleaners, Supplier<CleanerSlots.Rules> rules) {
        for (LogDir each : directories) {
            byDirectory.put(each, new Compactor(shard, each, assigned, checkpoints, cleaners, rules));
        }
    }

    void look() {
        byDirectory.values().forEach(Compactor::look);
    }

    /// How far the logs in one log directory are clean.
    Map<TopicPartition, Long> cleanEndsIn(LogDir directory) {
        return byDirectory.get(directory).cleanEnds();
    }

    /// Returns the figures of all log directories together.
    public CleanerFigures figures() {
        return CleanerFigures.together(byDirectory.values().stream().map(Compactor::figures).toList());
    }
}
