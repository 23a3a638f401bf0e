package moldau.broker.upkeep;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.LogDir;
import moldau.base.Random;
import moldau.base.fault.DiskFault;
import moldau.broker.partition.Component;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;

/// Scrubs the logs of one shard. Each log directory has its own [Scrubber], so that a stalled disk holds up no other.
/// On the shard's loop.
public final class Scrubbers implements Component, Shard.Suspicions {
    private final Map<LogDir, Scrubber> byDirectory = new LinkedHashMap<>();
    private final Scrubber.Remedy remedy;

    /// @param pace of all log directories together
    public Scrubbers(Shard shard, List<LogDir> directories, Scrubber.Remedy remedy, Scrubber.Pace pace, Random random) {
        this.remedy = remedy;
        for (LogDir each : directories) {
            byDirectory.put(each, new Scrubber(shard, each, remedy, pace, this::rounds, random));
        }
    }

    private int rounds() {
        return (int) byDirectory.values().stream().filter(Scrubber::isWithinRound).count();
    }

    @Override
    public void start() {
        byDirectory.values().forEach(Scrubber::start);
    }

    @Override
    public void stop() {
        byDirectory.values().forEach(Scrubber::stop);
        remedy.stop();
    }

    @Override
    public short suspect(Partition partition, long offset) {
        return byDirectory.get(partition.directory()).suspect(partition, offset);
    }

    @Override
    public void noticed(Partition partition, DiskFault fault) {
        byDirectory.get(partition.directory()).noticed(partition, fault);
    }
}
