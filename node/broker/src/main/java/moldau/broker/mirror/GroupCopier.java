package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import moldau.base.Clock;
import moldau.base.Printable;
import moldau.broker.mirror.GroupOffsetReader.Committed;
import moldau.log.TopicPartition;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.TopicMirror;

/// Commits the offsets of the source's groups at this cluster's coordinators.
///
/// An offset is never beyond what has been copied, because a consumer would reset it and skip records. It carries no
/// leader epoch, because a consumer waits without a word for a partition to reach the epoch of its offset.
final class GroupCopier {
    private static final int BY_NAME = 9;
    private static final int AT_ONCE = 50;
    /// An offset expires here by the time of its commit, while a consumer at the source keeps its own alive just by
    /// running. So the unchanged ones are committed again from time to time, and by a promotion.
    private static final long REMEMBERED_MS = 600_000;

    private final TargetCluster target;
    private final Clock clock;
    private final GroupSettingsCopier settings;
    /// The offsets that are already copied and need no further commit, by group.
    private final Map<String, Map<TopicPartition, Committed>> copied = new HashMap<>();
    /// The highest offsets that this manager may have committed and has not replaced since, by group. They are kept as
    /// long as this cluster has the group, because the source may delete its own and begin it again further back.
    private final Map<String, Map<TopicPartition, Long>> sent = new HashMap<>();
    /// The ids of the topics in `copied`. A topic that is deleted here and mirrored again has lost its committed
    /// offsets.
    private List<Uuid> topicIds = List.of();
    private long forgetsMs = Long.MIN_VALUE;

    GroupCopier(TargetCluster target, Clock clock) {
        this.target = target;
        this.clock = clock;
        this.settings = new GroupSettingsCopier(target);
    }

    CompletableFuture<Void> copy(MirrorDefinition mirror, SourceCluster source, MirrorNotes notes) {
        List<Uuid> ids = target.topicsOf(mirror.name()).stream().map(TopicImage::id).toList();
        boolean forgets = clock.nowMs() >= forgetsMs || !ids.equals(topicIds);
        if (forgets) {
            copied.clear();
            topicIds = ids;
            forgetsMs = clock.nowMs() + REMEMBERED_MS;
        }
        CompletableFuture<Void> tidied = forgets && !sent.isEmpty() ? forgetExpiredGroups() : LoopFutures.done();
        return tidied.thenCompose(_ -> read(mirror, source, false, notes)).thenCompose(groups ->
                copySettings(mirror, source, groups, notes).thenCompose(_ -> commit(mirror, groups, notes)));
    }

    /// @param readers the groups that have offsets in the mirror's topics
    private CompletableFuture<Void> copySettings(MirrorDefinition mirror, SourceCluster source,
            Map<String, Map<TopicPartition, Committed>> readers, MirrorNotes notes) {
        if (!mirror.copies().contains("groups")) return LoopFutures.done();
        return LoopFutures.noting(settings.copy(mirror, source, readers, notes), notes::problem);
    }

    private CompletableFuture<Void> commit(
            MirrorDefinition mirror, Map<String, Map<TopicPartition, Committed>> groups, MirrorNotes notes) {
        if (groups.isEmpty()) return LoopFutures.done();
        groups.forEach((group, offsets) -> {
            if (offsets.values().stream().noneMatch(each -> each.isShare() && each.state() == null)) return;
            notes.notCopied(ShareStarts.withoutState(group));
        });
        return target.progress(mirror.name(), notes::problem).thenCompose(progress -> {
            groups.replaceAll((_, offsets) -> withinLogs(offsets, progress));
            groups.entrySet().removeIf(each -> each.getValue().equals(copied.get(each.getKey())));
            return write(mirror, groups, notes);
        });
    }

    /// If a broker here does not list its groups, all are remembered until the next time.
    private CompletableFuture<Void> forgetExpiredGroups() {
        var present = new HashSet<String>();
        return LoopFutures.noting(LoopFutures.each(target.brokers(), AT_ONCE, broker -> GroupOffsetReader
                .list(target, broker)
                .thenAccept(groups -> groups.forEach(each -> present.add(each.groupId()))))
                .thenRun(() -> sent.keySet().retainAll(present)), _ -> {});
    }

    /// A source lists only the groups that the user may describe, without an error, unless it may describe the cluster.
    CompletableFuture<Void> checkRights(MirrorDefinition mirror, SourceCluster source, MirrorNotes notes) {
        if (!mirror.copies().contains("groups")) return LoopFutures.done();
        String groups = "the groups that the source does not list, if there are any: ";
        return LoopFutures.noting(source.mayDescribeCluster().thenAccept(may -> {
            if (!may) notes.leftOut(groups + "the mirror's user lacks the permission Describe on the cluster");
        }), why -> notes.leftOut(groups + why));
    }

    /// Returns the offsets of the source's groups for the mirror's topics; none if the mirror copies no groups.
    CompletableFuture<Map<String, Map<TopicPartition, Committed>>> read(
            MirrorDefinition mirror, SourceCluster source, boolean isStable, MirrorNotes notes) {
        if (!mirror.copies().contains("groups")) return CompletableFuture.completedFuture(new TreeMap<>());
        return GroupOffsetReader.all(source, topic -> {
            TopicMirror here = target.mirrorOf(topic);
            SourceCluster.Topic there = source.topic(topic);
            return here != null && here.name().equals(mirror.name()) && there != null
                    && (here.sourceId().isEmpty() || here.sourceId().equals(there.id()));
        }, isStable, notes);
    }

    /// Lowers offsets to the ends of the logs here, and leaves out those of partitions whose end is not known.
    static Map<TopicPartition, Committed> withinLogs(
            Map<TopicPartition, Committed> offsets, Map<TopicPartition, MirrorProgress> progress) {
        var within = new LinkedHashMap<TopicPartition, Committed>();
        offsets.forEach((partition, committed) -> {
            MirrorProgress here = progress.get(partition);
            if (here == null || here.state() == MirrorProgress.State.STOPPED) return;
            within.put(partition, committed.within(0, here.end()));
        });
        return within;
    }

    CompletableFuture<Void> write(
            MirrorDefinition mirror, Map<String, Map<TopicPartition, Committed>> groups, MirrorNotes notes) {
        return LoopFutures.inChunks(groups.keySet(), AT_ONCE, chunk -> target.ask(target.self(),
                FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(chunk), FindCoordinatorResponse.class)
                .thenCompose(found -> LoopFutures.each(found.coordinators(), AT_ONCE, each -> LoopFutures.noting(
                        LoopFutures.done().thenCompose(_ -> write(mirror, each, groups.get(each.key()), notes)),
                        notes::problem))));
    }

    private CompletableFuture<Void> write(MirrorDefinition mirror, FindCoordinatorResponse.Coordinator at,
            Map<TopicPartition, Committed> wanted, MirrorNotes notes) {
        String group = at.key();
        String what = "cannot commit the offsets of group " + Printable.escape(group);
        copied.remove(group);
        MirrorFailure.check(at.errorCode(), what);
        assert wanted.values().stream().allMatch(each -> each.leaderEpoch() < 0) : "an epoch in " + wanted;
        assert wanted.values().stream().allMatch(each -> each.offset() >= 0) : "a negative offset in " + wanted;
        var kept = new HashSet<TopicPartition>();
        var behind = new HashSet<TopicPartition>();
        var renewed = new HashSet<TopicPartition>();
        Map<TopicPartition, Long> ours = sent.computeIfAbsent(group, _ -> new HashMap<>());
        wanted.forEach((partition, next) -> ours.merge(partition, next.offset(), Math::max));
        BiPredicate<TopicPartition, Committed> stays = (partition, present) -> {
            if (hasMovedOn(mirror, present, wanted.get(partition), ours.get(partition))) kept.add(partition);
            if (present == null || present.offset() < wanted.get(partition).offset()) behind.add(partition);
            return kept.contains(partition);
        };
        Runnable done = () -> {
            wanted.forEach((partition, next) -> ours.put(partition, next.offset()));
            if (kept.isEmpty()) copied.put(group, wanted);
            else notes.notCopied("the offsets of group " + Printable.escape(group) + ", which is further here");
        };
        // A group that is behind counts as left out: its consumers would repeat records, or skip a partition without an
        // offset.
        Consumer<String> refused = text -> {
            if (behind.isEmpty()) notes.notCopied(text);
            else notes.leftOut(text + ", and is behind the source in " + MirrorNotes.some(
                    behind.stream().map(TopicPartition::toString).sorted().toList()));
        };
        if (wanted.values().stream().anyMatch(Committed::isShare)) {
            return ShareStarts.write(target, at.nodeId(), group, wanted, stays, refused).thenAccept(isDone -> {
                if (isDone) done.run();
            });
        }
        return GroupOffsetReader.of(target, at.nodeId(), group, _ -> true, false).thenCompose(present -> {
            var topics = new TreeMap<String, List<OffsetCommitRequest.Partition>>();
            wanted.forEach((partition, next) -> {
                if (next.isSameAs(present.get(partition))) renewed.add(partition);
                else if (stays.test(partition, present.get(partition))) return;
                topics.computeIfAbsent(partition.topic(), _ -> new ArrayList<>()).add(new OffsetCommitRequest.Partition(
                        partition.partition(), next.offset(), next.leaderEpoch(), next.metadata()));
            });
            if (topics.isEmpty()) return CompletableFuture.completedFuture(OffsetCommitResponse.DEFAULT);
            var request = OffsetCommitRequest.DEFAULT.withGroupId(group).withMemberId(MirrorCommits.memberId(mirror))
                    .withIsMirrored(true)
                    .withTopics(topics.entrySet().stream().map(each -> OffsetCommitRequest.Topic.DEFAULT
                            .withName(each.getKey()).withPartitions(each.getValue())).toList());
            return target.ask(at.nodeId(), request, BY_NAME, OffsetCommitResponse.class);
        }).thenAccept(answer -> {
            for (OffsetCommitResponse.Topic topic : answer.topics()) {
                for (OffsetCommitResponse.Partition row : topic.partitions()) {
                    if (row.errorCode() == Errors.UNKNOWN_MEMBER_ID) {
                        if (renewed.contains(new TopicPartition(topic.name(), row.partitionIndex()))) continue;
                        refused.accept("the offsets of group " + Printable.escape(group) + ", which has members here");
                        return;
                    }
                    MirrorFailure.check(row.errorCode(), what);
                }
            }
            done.run();
        });
    }

    /// Whether a consumer of this cluster has got further than the group at the source. Otherwise the source's group
    /// has gone back. Older coordinators do not mark a mirror's offsets, so one without the mark is a consumer's only
    /// if it has a leader epoch, or is beyond all that this manager has sent. In a failback, a consumer's offset is
    /// from before the failover and may name another record.
    private static boolean hasMovedOn(MirrorDefinition mirror, Committed present, Committed wanted, long highestSent) {
        return present != null && !present.isMirrored() && present.offset() > wanted.offset()
                && (present.leaderEpoch() >= 0 || present.offset() > highestSent)
                && !mirror.isFailback() && !mirror.phase().isOver();
    }
}
