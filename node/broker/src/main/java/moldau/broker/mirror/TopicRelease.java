package moldau.broker.mirror;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.Clock;
import moldau.broker.mirror.GroupOffsetReader.Committed;
import moldau.log.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.TopicMirror;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the topics of a mirror writable, at the end of a promotion or a failover. It needs nothing from the source.
///
/// 1. A topic is marked as closing, which gives its partitions a new leader epoch.
/// 2. Each leader aborts the open transactions, and resets the producers if needed. See [MirroredPartition#close].
/// 3. When that is committed in all partitions, the offsets of groups are moved inside the logs.
/// 4. The topic's mirror settings are removed.
final class TopicRelease {
    /// A failover is for emergencies, so a coordinator that does not answer delays it only so long.
    private static final long GROUPS_TIMEOUT_MS = 60_000;
    private static final long NOT_FAILING = Long.MAX_VALUE;
    private static final int AT_ONCE = 100;
    private static final Logger LOG = LoggerFactory.getLogger(TopicRelease.class);

    private final TargetCluster target;
    private final GroupCopier groups;
    private final Clock clock;
    private long groupsDeadlineMs = NOT_FAILING;

    TopicRelease(TargetCluster target, GroupCopier groups, Clock clock) {
        this.target = target;
        this.groups = groups;
        this.clock = clock;
    }

    static int highestEpoch(TopicImage topic) {
        return IntStream.range(0, topic.partitionCount()).map(i -> topic.partition(i).leaderEpoch()).max().orElse(0);
    }

    /// Also runs for a promoted mirror, because a manager that was replaced may still have created a topic.
    CompletableFuture<Void> advance(MirrorDefinition mirror, MirrorNotes notes) {
        assert mirror.phase().isOver() : mirror.phase();
        List<TopicImage> topics = target.topicsOf(mirror.name());
        if (topics.isEmpty()) {
            return mirror.phase() == MirrorPhase.CLOSING
                    ? target.advance(mirror, MirrorPhase.PROMOTED) : LoopFutures.done();
        }
        Map<Boolean, List<TopicImage>> byClosing = topics.stream()
                .collect(Collectors.partitioningBy(each -> target.mirrorOf(each.name()).isClosing()));
        // A topic that the controller refuses to change must not hold up the others.
        return LoopFutures.each(byClosing.get(false), AT_ONCE, each -> LoopFutures.noting(close(each), notes::problem))
                .thenCompose(_ -> finish(mirror, byClosing.get(true), notes));
    }

    /// Takes the steps 3 and 4 for those of the closing `topics` whose leaders are done.
    CompletableFuture<Void> finish(MirrorDefinition mirror, List<TopicImage> topics, MirrorNotes notes) {
        if (topics.isEmpty()) return LoopFutures.done();
        return target.progress(mirror.name(), notes::problem).thenCompose(progress -> {
            var closed = new TreeSet<String>();
            for (TopicImage each : topics) if (isClosed(each, progress, notes)) closed.add(each.name());
            if (closed.isEmpty()) return LoopFutures.done();
            return fitOffsets(mirror, closed, progress, notes).thenCompose(isDone -> !isDone ? LoopFutures.done()
                    : LoopFutures.each(closed, AT_ONCE, each -> LoopFutures.noting(release(each), notes::problem)));
        });
    }

    private CompletableFuture<Void> close(TopicImage topic) {
        return target.alter(ConfigResource.topic(topic.name()), closing(highestEpoch(topic), topic.partitionCount()));
    }

    /// Returns the settings that mark a topic as closing. The controller accepts them however high the epochs are.
    static Map<String, String> closing(int highestEpoch, int partitions) {
        int epoch = Math.min(highestEpoch, TopicMirror.EPOCH_MAX - TopicMirror.EPOCH_GAP) + TopicMirror.EPOCH_GAP;
        assert epoch > highestEpoch || epoch == TopicMirror.EPOCH_MAX : epoch + " is not above " + highestEpoch;
        return new TreeMap<>(Map.of(TopicMirror.CLOSING, "true", TopicMirror.EPOCH_MIN, "" + epoch,
                TopicMirror.PROMOTED_AT, epoch + ":" + partitions));
    }

    private static boolean isClosed(TopicImage topic, Map<TopicPartition, MirrorProgress> progress, MirrorNotes notes) {
        for (int i = 0; i < topic.partitionCount(); i++) {
            var name = new TopicPartition(topic.name(), i);
            if (progress.containsKey(name) && progress.get(name).state() == MirrorProgress.State.CLOSED) continue;
            notes.waiting(name + " needs a leader, and enough replicas in sync, to reset its producers");
            return false;
        }
        return true;
    }

    /// After a failover, an offset may lie outside the log: the source's start may have passed an offset that was
    /// copied earlier. A consumer would reset such an offset, by default to the end.
    ///
    /// @return whether the topics may be released
    private CompletableFuture<Boolean> fitOffsets(MirrorDefinition mirror, Set<String> topics,
            Map<TopicPartition, MirrorProgress> progress, MirrorNotes notes) {
        var said = new MirrorNotes();
        return LoopFutures.noting(GroupOffsetReader.all(target, topics::contains, false, said).thenCompose(all -> {
            var outside = new TreeMap<String, Map<TopicPartition, Committed>>();
            all.forEach((group, offsets) -> offsets.forEach((partition, committed) -> {
                MirrorProgress log = progress.get(partition);
                Committed inside = log == null ? committed : committed.within(log.start(), log.end());
                if (inside.offset() == committed.offset() && Objects.equals(inside.state(), committed.state())) return;
                outside.computeIfAbsent(group, _ -> new LinkedHashMap<>()).put(partition, inside);
            }));
            return groups.write(mirror, outside, said);
        }), said::problem).thenApply(_ -> {
            if (!said.holdsUp()) return true;
            groupsDeadlineMs = Math.min(groupsDeadlineMs, clock.nowMs() + GROUPS_TIMEOUT_MS);
            String why = said.of(mirror.name()).getFirst().text();
            notes.waiting(why);
            if (clock.nowMs() < groupsDeadlineMs) return false;
            LOG.warn("Mirror {} makes topics writable without having checked all groups: {}", mirror.name(), why);
            return true;
        });
    }

    private CompletableFuture<Void> release(String topic) {
        var removed = new TreeMap<String, String>();
        for (String each : TopicMirror.MANAGED) removed.put(each, null);
        return target.alter(ConfigResource.topic(topic), removed);
    }
}
