package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.group.GroupMember;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.Response;

/// How far the group has come: told to its coordinator, and asked of it. On the consumer's thread.
public final class OffsetCommitter {
    /// From the next version on topics go by id.
    private static final short BY_NAME_MAX = 9;

    private final Links links;
    private final LinkedBlockingQueue<Runnable> inbox;
    private final GroupMember member;
    private final RecordFetcher fetching;
    private final long backoffMs;
    private Consumer<Map<TopicPartition, OffsetAndMetadata>> listener = _ -> { };
    private int underWay;

    public OffsetCommitter(Links links, LinkedBlockingQueue<Runnable> inbox, GroupMember member, RecordFetcher fetching,
            long backoffMs) {
        this.links = links;
        this.inbox = inbox;
        this.member = member;
        this.fetching = fetching;
        this.backoffMs = backoffMs;
    }

    /// @param listener hears of what the group has taken
    public void tell(Consumer<Map<TopicPartition, OffsetAndMetadata>> listener) {
        this.listener = listener;
    }

    /// Whether somebody who did not wait has not been told yet.
    public boolean areUnderWay() {
        return underWay > 0;
    }

    /// Where each partition that has a position is.
    public Map<TopicPartition, Long> positions() {
        var now = new TreeMap<TopicPartition, Long>();
        for (ReadPosition each : fetching.readings()) {
            if (each.hasPosition()) now.put(each.partition, each.position());
        }
        return now;
    }

    public static Map<TopicPartition, OffsetAndMetadata> plain(Map<TopicPartition, Long> offsets) {
        var plain = new TreeMap<TopicPartition, OffsetAndMetadata>();
        offsets.forEach((partition, offset) -> plain.put(partition, new OffsetAndMetadata(offset)));
        return plain;
    }

    /// Commits and waits.
    ///
    /// @throws Refused if the group refuses: it may have given the partitions to others
    /// @throws Unreachable if the coordinator is not reached in time
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets, long deadlineMs) {
        if (offsets.isEmpty()) return;
        while (true) {
            RuntimeException why = tryCommit(offsets, deadlineMs);
            if (why == null) {
                listener.accept(offsets);
                return;
            }
            boolean again = why instanceof Unreachable
                    || why instanceof Refused refused && isForNow(refused.code());
            if (!again || links.nowMs() + backoffMs >= deadlineMs) throw why;
            pause();
        }
    }

    /// An epoch that has passed is replaced with the next heartbeat.
    private static boolean isForNow(short error) {
        return Errors.retriable(error) || error == Errors.STALE_MEMBER_EPOCH;
    }

    private void pause() {
        try {
            Thread.sleep(backoffMs);
        } catch (InterruptedException e) {
            throw Unreachable.interrupted();
        }
    }

    private RuntimeException tryCommit(Map<TopicPartition, OffsetAndMetadata> offsets, long deadlineMs) {
        try {
            Endpoint at = member.knowsCoordinator() ? member.coordinator()
                    : links.coordinator(member.groupId());
            return refusal((OffsetCommitResponse) links.await(send(at, offsets), deadlineMs));
        } catch (Unreachable | Refused e) {
            return e;
        }
    }

    /// Commits without waiting.
    ///
    /// @return completes on the thread that polls, exceptionally as [#commit] throws
    public CompletableFuture<Void> commitLater(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var done = new CompletableFuture<Void>();
        if (offsets.isEmpty() || !member.knowsCoordinator()) {
            if (offsets.isEmpty()) done.complete(null);
            else done.completeExceptionally(new Unreachable("the coordinator is not known"));
            return done;
        }
        underWay++;
        send(member.coordinator(), offsets).whenComplete((answer, failure) -> inbox.add(() -> {
            underWay--;
            Throwable why = failure != null ? failure : refusal((OffsetCommitResponse) answer);
            if (why == null) listener.accept(offsets);
            if (why == null) done.complete(null);
            else done.completeExceptionally(why);
        }));
        return done;
    }

    private CompletableFuture<Response> send(Endpoint at, Map<TopicPartition, OffsetAndMetadata> offsets) {
        var byTopic = new LinkedHashMap<String, List<OffsetCommitRequest.Partition>>();
        offsets.forEach((partition, next) -> byTopic
                .computeIfAbsent(partition.topic(), _ -> new ArrayList<>())
                .add(OffsetCommitRequest.Partition.DEFAULT
                        .withPartitionIndex(partition.partition())
                        .withCommittedOffset(next.offset())
                        .withCommittedLeaderEpoch(epochBefore(partition, next))
                        .withCommittedMetadata(next.metadata())));
        var rows = new ArrayList<OffsetCommitRequest.Topic>();
        byTopic.forEach((topic, partitions) -> rows.add(
                OffsetCommitRequest.Topic.DEFAULT.withName(topic).withPartitions(partitions)));
        boolean asMember = member.isSubscribed();
        var request = OffsetCommitRequest.DEFAULT.withGroupId(member.groupId())
                .withGenerationIdOrMemberEpoch(asMember ? member.generation() : -1)
                .withMemberId(asMember ? member.memberId() : "")
                .withGroupInstanceId(asMember ? member.instanceId() : null)
                .withTopics(rows);
        return links.ask(at, request, BY_NAME_MAX);
    }

    /// Who goes on from there must not ask a leader of an older epoch, which may lack it (KIP-320).
    private int epochBefore(TopicPartition partition, OffsetAndMetadata next) {
        if (next.leaderEpoch().isPresent()) return next.leaderEpoch().get();
        for (ReadPosition each : fetching.readings()) {
            if (each.partition.equals(partition) && each.position() == next.offset()) return each.leaderEpoch;
        }
        return ReadPosition.NO_EPOCH;
    }

    private Refused refusal(OffsetCommitResponse answer) {
        for (var topic : answer.topics()) {
            for (var row : topic.partitions()) {
                if (row.errorCode() == Errors.NONE) continue;
                member.commitRefused(row.errorCode());
                return new Refused(row.errorCode(), topic.name() + "-" + row.partitionIndex(), null);
            }
        }
        return null;
    }

    /// Asks where partitions that want it are to go on.
    public void lookUp() {
        var missing = new ArrayList<ReadPosition>();
        long nowMs = links.nowMs();
        for (ReadPosition each : fetching.readings()) {
            if (each.wantsCommitted && !each.asking && nowMs >= each.notBeforeMs) missing.add(each);
        }
        if (missing.isEmpty() || !member.knowsCoordinator()) return;
        var byTopic = new LinkedHashMap<String, List<Integer>>();
        for (ReadPosition each : missing) {
            each.asking = true;
            byTopic.computeIfAbsent(each.partition.topic(), _ -> new ArrayList<>())
                    .add(each.partition.partition());
        }
        var rows = new ArrayList<OffsetFetchRequest.GroupTopic>();
        byTopic.forEach((topic, partitions) -> rows.add(
                OffsetFetchRequest.GroupTopic.DEFAULT.withName(topic).withPartitionIndexes(partitions)));
        var request = OffsetFetchRequest.DEFAULT
                .withRequireStable(fetching.isolation() != 0)
                .withGroups(List.of(OffsetFetchRequest.Group.DEFAULT
                        .withGroupId(member.groupId()).withTopics(rows)));
        links.ask(member.coordinator(), request, BY_NAME_MAX).whenComplete((answer, failure) ->
                inbox.add(() -> lookedUp(missing, (OffsetFetchResponse) answer, failure)));
    }

    private void lookedUp(List<ReadPosition> missing, OffsetFetchResponse answer, Throwable failure) {
        var found = new TreeMap<TopicPartition, OffsetFetchResponse.GroupPartition>();
        if (failure == null) {
            for (var group : answer.groups()) {
                if (group.errorCode() != Errors.NONE) {
                    hold(missing, group.errorCode());
                    return;
                }
                for (var topic : group.topics()) {
                    for (var row : topic.partitions()) {
                        found.put(new TopicPartition(topic.name(), row.partitionIndex()), row);
                    }
                }
            }
        }
        for (ReadPosition each : missing) {
            each.asking = false;
            if (!each.wantsCommitted) continue;
            var row = found.get(each.partition);
            if (row == null) hold(List.of(each), Errors.NETWORK_EXCEPTION);
            else if (row.errorCode() != Errors.NONE) hold(List.of(each), row.errorCode());
            else if (row.committedOffset() >= 0) each.seek(row.committedOffset(), row.committedLeaderEpoch());
            else fetching.beginByPolicy(each, "the group has not committed an offset");
        }
    }

    private void hold(List<ReadPosition> missing, short error) {
        for (ReadPosition each : missing) {
            each.asking = false;
            each.notBeforeMs = links.nowMs() + backoffMs;
        }
        member.commitRefused(error);
        if (!Errors.retriable(error)) throw new Refused(error, "group " + member.groupId(), null);
    }
}
