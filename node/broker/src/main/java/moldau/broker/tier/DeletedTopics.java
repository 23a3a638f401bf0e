package moldau.broker.tier;

import java.util.Collection;
import java.util.LinkedHashSet;
import moldau.log.tier.RemoteSegment;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TierExpiry;
import moldau.log.tier.TieredId;
import moldau.wire.Uuid;

/// Takes the segments of deleted topics out of the tier. That falls to the broker that leads their part of the catalog,
/// since it is there for as long as anything is left, whichever replicas were away when the topic went.
///
/// That a topic is not in the image proves nothing: it may be newer. It is deleted if this broker saw it go, or if its
/// segments are older than this process, whose image has all topics of that time.
final class DeletedTopics {
    private static final int REMEMBERED_MAX = 10_000;

    /// By so much the clocks of brokers may differ.
    private static final long SKEW_MS = 3_600_000;

    private final ShardTier all;
    private final LinkedHashSet<Uuid> seen = new LinkedHashSet<>();
    private boolean isBusy;
    private long nextMs = Long.MIN_VALUE;
    private int failures;

    DeletedTopics(ShardTier all) {
        this.all = all;
    }

    void went(Uuid topicId) {
        seen.add(topicId);
        if (seen.size() > REMEMBERED_MAX) seen.removeFirst();
        nextMs = Long.MIN_VALUE;
    }

    void tick() {
        long nowMs = all.shard.clock().nowMs();
        if (isBusy || nowMs < nextMs || !all.assigned.isRegistered()) return;
        nextMs = nowMs + all.tier.intervalMs();
        for (TierCatalog catalog : all.topic.led()) {
            for (TieredId each : catalog.partitions()) {
                // After partitions were added to the catalog's topic, what is said of it would go to another one, and
                // would be said again for ever.
                if (!isDeleted(each, catalog.segments(each)) || all.topic.catalog(each) != catalog) continue;
                isBusy = true;
                all.steps.delete(catalog.segments(each).stream().limit(TierExpiry.SEGMENTS_MAX).toList(), this::ended);
                return;
            }
        }
    }

    private boolean isDeleted(TieredId of, Collection<RemoteSegment> segments) {
        return all.shard.image().topic(of.topicId()) == null && (seen.contains(of.topicId()) || segments.stream()
                .anyMatch(each -> !each.notes().isAdopted() && each.begunMs() < all.tier.startedWallMs - SKEW_MS));
    }

    private void ended(boolean isWell) {
        isBusy = false;
        failures = isWell ? 0 : failures + 1;
        nextMs = isWell ? Long.MIN_VALUE : all.shard.clock().nowMs() + all.tier.backoffMs(failures);
    }
}
