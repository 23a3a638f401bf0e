package moldau.broker.replica;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Gap;
import moldau.log.Losses;
import moldau.log.TopicPartition;
import moldau.state.cluster.PartitionImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs what the logs of one shard have lost ([Losses]), and tells the operator. On the shard's loop.
///
/// | loss | repair |
/// |---|---|
/// | a file, while the log is open | The log is opened again, which rebuilds an index or leaves a gap. |
/// | a gap | A [GapFill] fetches it from the other replicas, while this one serves the rest. |
/// | a gap in a compacted log | The replica leaves the ISR, and makes a [FreshCopy]. |
public final class LossRepair implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(LossRepair.class);
    private static final long CHECK_INTERVAL_MS = 1_000;
    private static final int FILLS_MAX = 4;
    /// Replicas that all have gaps would otherwise pass the leadership around without end.
    private static final long RESIGN_AGAIN_MS = 15 * 60_000;
    /// How often a replica may resign within that time. Once is not enough, because it is elected again if the others
    /// crash before it has copied their log.
    private static final int RESIGNATIONS_MAX = 2;

    private final Fetchers all;
    private final Shard shard;
    private final ReplicaReader reader;
    private final Seldom warnings;
    /// The one that has waited longest comes first.
    private final Map<Gap, GapFill> fills = new LinkedHashMap<>();
    private final Map<TopicPartition, Resignations> resigned = new HashMap<>();

    private record Resignations(int count, long latestMs) {}

    public LossRepair(Fetchers fetchers) {
        this.all = fetchers;
        this.shard = fetchers.shard();
        this.reader = new ReplicaReader(fetchers, "refiller");
        this.warnings = new Seldom(shard.clock());
    }

    @Override
    public void start() {
        scheduleCheck(new GuardedJob(shard, "repair of lost files"));
    }

    @Override
    public void stop() {
        reader.close();
    }

    private void scheduleCheck(GuardedJob job) {
        shard.loop().at(shard.clock().nanosIn(CHECK_INTERVAL_MS), () -> {
            if (reader.isClosed()) return;
            scheduleCheck(job);
            if (!job.isPaused()) job.run(this::checkPartitions);
        });
    }

    private void checkPartitions() {
        resigned.values().removeIf(each -> shard.clock().nowMs() - each.latestMs > RESIGN_AGAIN_MS);
        for (Partition each : shard.partitions()) if (!each.isGone()) checkPartition(each);
        fills.values().removeIf(GapFill::isOver);
        long free = FILLS_MAX - fills.values().stream().filter(GapFill::isBusy).count();
        for (Gap each : fills.keySet().stream().filter(gap -> !fills.get(gap).isBusy()).limit(free).toList()) {
            fills.put(each, fills.remove(each));
            fills.get(each).beginRound();
        }
    }

    private void checkPartition(Partition partition) {
        Losses losses = partition.log().losses();
        for (String each : losses.takeNotes()) LOG.warn("{}: {}", partition, each);
        if (losses.needsReopening()) {
            shard.reopen(partition, "a segment or a transaction index is missing or corrupt");
        } else if (losses.hasGapInCompactedLog()) {
            resign(partition, losses.firstGap());
        } else if (losses.firstGap() instanceof Gap gap) {
            fills.computeIfAbsent(gap, _ -> new GapFill(partition, gap, reader, warnings));
        } else if (!resigned.isEmpty()) {
            resigned.remove(partition.name());
        }
    }

    private void resign(Partition partition, Gap gap) {
        PartitionImage image = shard.image().partition(partition.topicId(), partition.name().partition());
        if (image == null) return;
        int count = resigned.get(partition.name()) instanceof Resignations it ? it.count : 0;
        boolean canResign = image.isr().has(all.self().id()) && image.isr().size() > 1 && count < RESIGNATIONS_MAX;
        if (canResign && shard.reopen(partition, gap + " are missing")) {
            resigned.put(partition.name(), new Resignations(count + 1, shard.clock().nowMs()));
        } else if (warnings.isDue(partition.toString())) {
            LOG.warn("{} cannot serve {} until a complete replica leads. {}", partition, gap,
                    GapFill.howToGiveUp(partition, gap));
        }
    }
}
