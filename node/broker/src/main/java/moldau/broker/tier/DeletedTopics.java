package moldau.broker.tier;

import java.util.LinkedHashSet;
import java.util.Set;
import moldau.base.Saturating;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.partition.GuardedJob;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TierExpiry;
import moldau.log.tier.TieredId;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.KeptTopics;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AllocateProducerIdsRequest;
import moldau.wire.message.AllocateProducerIdsResponse;

/// Deletes the remote segments of deleted topics. The leader of their partition of `__remote_log_metadata` does this,
/// so it does not matter which replicas were down at the deletion.
///
/// A topic that is missing from the image may just be newer than the image. A topic is deleted if this broker saw its
/// deletion, or if it is missing from an image that is newer than its segments. To know that without a clock, the
/// broker has the controller write a record after it has seen the segments, and waits until that record is in the
/// image. It asks for a block of producer ids, because every controller grants one and an unused block does no harm.
final class DeletedTopics {
    private static final int REMEMBERED_MAX = 10_000;

    private final ShardTier all;
    private final ControllerChannel controller;
    private final LinkedHashSet<Uuid> deleted = new LinkedHashSet<>();

    /// Topics that have segments and are not in the image, while the broker finds out whether they are deleted.
    private final Set<Uuid> doubted = new LinkedHashSet<>();

    /// An image whose next producer id is above this one is newer than the segments of the doubted topics.
    private long barrierId = Long.MAX_VALUE;
    private final GuardedJob job;
    private boolean isBusy;
    private long nextMs = Long.MIN_VALUE;
    private int failures;
    private int bugs;

    DeletedTopics(ShardTier all, ControllerChannel controller) {
        this.all = all;
        this.controller = controller;
        this.job = new GuardedJob(all.shard, "removal of deleted topics from remote storage", this::forget, () -> {});
    }

    /// Resets the job after a bug. The barrier is discarded even if its request is in flight, because it proves nothing
    /// about topics that are checked later.
    private void forget() {
        isBusy = false;
        doubted.clear();
        barrierId = Long.MAX_VALUE;
        bugs++;
    }

    void went(Uuid topicId) {
        deleted.add(topicId);
        if (deleted.size() > REMEMBERED_MAX) deleted.removeFirst();
        nextMs = Long.MIN_VALUE;
    }

    void tick() {
        if (!job.isPaused()) job.run(this::checkForDeletions);
    }

    private void checkForDeletions() {
        if (!all.assigned.isRegistered()) return;
        if (all.shard.image().nextProducerId() > barrierId) endDoubts();
        long nowMs = all.shard.clock().nowMs();
        if (isBusy || nowMs < nextMs) return;
        nextMs = Saturating.plus(nowMs, all.tier.intervalMs());
        var unknown = new LinkedHashSet<Uuid>();
        for (TierCatalog catalog : all.topic.led()) {
            for (TieredId each : catalog.partitions()) {
                // If the metadata topic has gained partitions, the deletion records would go to another partition than
                // this catalog's, and the deletion would repeat forever.
                if (exists(each.topicId()) || all.topic.catalog(each) != catalog) continue;
                if (deleted.contains(each.topicId())) {
                    delete(catalog, each);
                    return;
                }
                unknown.add(each.topicId());
            }
        }
        if (!unknown.isEmpty() && doubted.isEmpty()) doubt(unknown);
    }

    /// A topic that can be undeleted keeps its segments.
    private boolean exists(Uuid topicId) {
        return KeptTopics.isLiveOrKept(all.shard.image(), topicId);
    }

    private void doubt(Set<Uuid> topics) {
        BrokerImage self = all.shard.image().broker(all.tier.nodeId);
        if (self == null) return;
        doubted.addAll(topics);
        var request = AllocateProducerIdsRequest.DEFAULT.withBrokerId(self.id()).withBrokerEpoch(self.epoch());
        int bugsBefore = bugs;
        controller.ask(request, 0, all.shard.loop(), response -> {
            if (bugs != bugsBefore) return;
            if (response instanceof AllocateProducerIdsResponse it && it.errorCode() == Errors.NONE) {
                barrierId = it.producerIdStart();
            } else {
                doubted.clear();
            }
        });
    }

    private void endDoubts() {
        for (Uuid each : doubted) if (!exists(each)) went(each);
        doubted.clear();
        barrierId = Long.MAX_VALUE;
    }

    private void delete(TierCatalog catalog, TieredId of) {
        isBusy = true;
        all.steps.delete(catalog.segments(of).stream().limit(TierExpiry.SEGMENTS_MAX).toList(), job, this::ended);
    }

    private void ended(boolean isWell) {
        isBusy = false;
        failures = isWell ? 0 : failures + 1;
        nextMs = isWell ? Long.MIN_VALUE
                : Saturating.plus(all.shard.clock().nowMs(), all.tier.backoffMs(failures));
    }
}
