package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import moldau.base.Clock;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.mirror.GroupOffsetReader.Committed;
import moldau.log.TopicPartition;
import moldau.state.cluster.TopicImage;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;

/// Decides when a mirror can stop copying without losing anything.
///
/// Each round observes the source. The promotion goes on only while the observations stay equal, and every partition
/// here has all records and no open transaction:
///
/// 1. It waits until the source has stood still for the mirror's `still.ms`.
/// 2. It raises the mirror's version, so that no earlier commit of offsets can still take effect.
/// 3. It commits the offsets of all groups.
/// 4. It observes the source once more, and then moves the mirror to [MirrorPhase#CLOSING].
final class Promotion {
    private final TargetCluster target;
    private final GroupCopier groups;
    private final Clock clock;
    private Observation observed;
    private long stillSinceMs;
    /// The mirror version during which the source has always matched `observed`; -1 if there is none.
    private int finalVersion = -1;
    private boolean areGroupsFinal;

    /// @param coordinators the leaders of `__consumer_offsets`. While they move, a list of groups may be incomplete.
    private record Observation(Map<TopicPartition, Long> ends, Map<String, Map<TopicPartition, Committed>> groups,
            Map<Integer, SourceCluster.Leader> coordinators) {}

    Promotion(TargetCluster target, GroupCopier groups, Clock clock) {
        this.target = target;
        this.groups = groups;
        this.clock = clock;
    }

    /// @param topics the source's topics that belong to the mirror
    CompletableFuture<Void> advance(
            MirrorDefinition mirror, SourceCluster source, List<SourceCluster.Topic> topics, MirrorNotes notes) {
        assert mirror.phase() == MirrorPhase.PROMOTING : mirror.phase();
        var partitions = new ArrayList<TopicPartition>();
        for (SourceCluster.Topic topic : topics) {
            for (int each : topic.leaders().keySet()) partitions.add(new TopicPartition(topic.name(), each));
        }
        return LoopFutures.noting(source.refreshEverywhere(), notes::problem)
                .thenCompose(_ -> source.offsets(partitions, SourceCluster.LATEST, notes::waiting))
                .thenCompose(ends -> groups.read(mirror, source, true, notes)
                        .thenApply(offsets -> new Observation(ends, offsets, coordinators(source, notes))))
                .thenCompose(now -> target.progress(mirror.name(), notes::problem).thenCompose(progress -> {
                    compare(mirror.name(), partitions, now.ends(), progress, notes);
                    return decide(mirror, now, progress, notes);
                }));
    }

    private static Map<Integer, SourceCluster.Leader> coordinators(SourceCluster source, MirrorNotes notes) {
        SourceCluster.Topic topic = source.topic(CoordinatorTopics.OFFSETS);
        Map<Integer, SourceCluster.Leader> leaders = topic == null ? Map.of() : Map.copyOf(topic.leaders());
        if (leaders.values().stream().anyMatch(each -> source.endpoint(each.broker()) == null)) {
            notes.waiting("some groups have no coordinator at the source");
        }
        return leaders;
    }

    private void compare(String mirror, List<TopicPartition> partitions, Map<TopicPartition, Long> ends,
            Map<TopicPartition, MirrorProgress> progress, MirrorNotes notes) {
        for (TopicPartition each : partitions) {
            MirrorProgress here = progress.get(each);
            Long end = ends.get(each);
            if (here == null) notes.waiting(each + " has no leader here");
            else if (here.state() != MirrorProgress.State.COPYING) notes.waiting(each + ": " + here.reason());
            else if (end == null) notes.waiting("the end of " + each + " at the source is not known");
            else if (here.end() != end) notes.waiting(each + " is at offset " + here.end() + " of " + end);
            else if (here.stableEnd() < end) notes.waiting(each + " has a transaction open at " + here.stableEnd());
        }
        for (TopicImage each : target.topicsOf(mirror)) {
            if (ends.containsKey(new TopicPartition(each.name(), 0))) continue;
            notes.waiting("the source does not show topic " + each.name() + ". If it is deleted, delete it here too.");
        }
    }

    private CompletableFuture<Void> decide(MirrorDefinition mirror, Observation now,
            Map<TopicPartition, MirrorProgress> progress, MirrorNotes notes) {
        if (!now.equals(observed)) {
            if (observed != null && !notes.holdsUp()) notes.waiting(change(observed, now));
            observed = now;
            stillSinceMs = clock.nowMs();
            finalVersion = -1;
        }
        if (notes.holdsUp()) return LoopFutures.done();
        if (clock.nowMs() - stillSinceMs < mirror.stillMs()) {
            notes.waiting("the source must stand still for " + mirror.stillMs() + " ms");
            return LoopFutures.done();
        }
        if (finalVersion != mirror.version()) {
            areGroupsFinal = false;
            return target.advance(mirror, MirrorPhase.PROMOTING).thenRun(() -> finalVersion = mirror.version() + 1);
        }
        assert now.ends().entrySet().stream().allMatch(each -> progress.get(each.getKey()).end() == each.getValue())
                : mirror + " is about to end before it has reached " + now.ends();
        if (areGroupsFinal) return target.endLevel(mirror);
        var offsets = new TreeMap<>(now.groups());
        offsets.replaceAll((_, its) -> GroupCopier.withinLogs(its, progress));
        return groups.write(mirror, offsets, notes).thenRun(() -> areGroupsFinal = !notes.holdsUp());
    }

    private static String change(Observation before, Observation now) {
        var topics = new TreeSet<String>();
        now.ends().forEach((partition, end) -> {
            if (!end.equals(before.ends().get(partition))) topics.add(partition.topic());
        });
        if (!topics.isEmpty()) return "producers still write to " + MirrorNotes.some(topics) + " at the source";
        var moved = new TreeSet<>(now.groups().keySet());
        moved.removeIf(each -> now.groups().get(each).equals(before.groups().get(each)));
        return moved.isEmpty() ? "the source has changed"
                : "groups still commit at the source: " + MirrorNotes.some(moved);
    }
}
