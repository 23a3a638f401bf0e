package moldau.trials.mirroring;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.TopicMirror;

/// Does to one topic of the source what must stop its mirror, and checks that it stops and can be continued.
final class MirrorTraps {
    static final TopicPartition TRAP = new TopicPartition("trap", 0);

    private final SiteAdmin source;
    private final SiteAdmin target;

    MirrorTraps(SiteAdmin source, SiteAdmin target) {
        this.source = source;
        this.target = target;
    }

    void recordsAreDeleted() {
        long end = begin(Map.of());
        pause();
        source.deleteRecords(TRAP, source.write(TRAP, "lost", "1") + 1);
        source.write(TRAP, "kept", "2");
        target.move(MirrorPhase.RUNNING);
        awaitStop(end, "deleted offsets");
        target.until("the loss is accepted", () -> {
            target.tryToAlter(ConfigResource.topic(TRAP.topic()),
                    Map.of(TopicMirror.ACCEPTED, "0:" + MirrorProgress.SKIP + end));
            return target.has(TRAP, each -> each.end() > end);
        });
        awaitEqual();
    }

    void topicIsCreatedAgain() {
        long end = begin(Map.of());
        source.delete(TRAP.topic());
        source.create(TRAP.topic(), 1, Map.of());
        for (int i = 0; i < end + 2; i++) source.write(TRAP, "new", "" + i);
        awaitStop(end, "created it again");
        target.delete(TRAP.topic());
        awaitEqual();
    }

    void tombstoneIsCompactedAway() {
        long end = begin(Map.of("cleanup.policy", "compact", "delete.retention.ms", "1000", "segment.ms", "500",
                "min.cleanable.dirty.ratio", "0.01"));
        pause();
        source.write(TRAP, "first", null);
        source.until("the tombstone is gone", () -> {
            source.write(TRAP, "other", "1");
            return source.read(TRAP, false).values().stream().noneMatch(each -> each.startsWith("first"));
        });
        target.move(MirrorPhase.RUNNING);
        awaitStop(end, "delete.retention.ms");
        // Copying it again could stop in the same way, as long as faults outlast the tombstones.
        source.delete(TRAP.topic());
        target.until("the mirror has forgotten the topic", () -> {
            if (target.site.image().topic(TRAP.topic()) == null) return true;
            target.delete(TRAP.topic());
            return false;
        });
    }

    /// @return the end of the topic, which both sites have
    private long begin(Map<String, String> settings) {
        source.create(TRAP.topic(), 1, settings);
        source.write(TRAP, "first", "1");
        return awaitEqual();
    }

    private void pause() {
        target.move(MirrorPhase.PAUSED);
        target.until("the partition is paused",
                () -> target.has(TRAP, it -> it.state() == MirrorProgress.State.PAUSED));
    }

    private long awaitEqual() {
        target.until("the topic is copied", () -> {
            long end = source.offset(TRAP, -1, false);
            return target.has(TRAP, each -> each.end() == end && each.state() == MirrorProgress.State.COPYING)
                    && source.read(TRAP, false).equals(target.read(TRAP, false));
        });
        return target.offset(TRAP, -1, false);
    }

    private void awaitStop(long end, String reason) {
        target.until("the partition stops", () -> target.has(TRAP, each -> {
            BrokenPromise.unless(each.end() <= end, "I79", () -> "the mirror went on instead of stopping: " + each);
            return each.state() == MirrorProgress.State.STOPPED && each.reason().contains(reason);
        }));
    }
}
