package moldau.client.engine.consumer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.PluginCalls;
import moldau.client.consumer.CommitFailedException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerObserver.Timed;
import moldau.client.engine.consumer.CommitQueue.Commit;
import moldau.client.engine.group.CommitIdentity;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.engine.group.GroupMember;
import moldau.client.net.ClientEvent;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.client.net.TopicCheckPace;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.Api;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;

/// Tells the coordinator how far the group has come. Every commit takes this one way, waited for or not, automatic or
/// not: into the [CommitQueue], to the coordinator once that is known, and back to the program.
///
/// Commits are asked for and told on the consumer's thread. They travel without it, so the queue is only touched
/// under its lock.
public final class OffsetCommitter {
    /// From the next version on topics go by id.
    static final short BY_NAME_MAX = 9;
    private static final String TOPIC_GONE = "the topic that these offsets were read from no longer exists";

    private final ConsumerContext context;
    private final Links links;
    private final CoordinatorFinder coordinator;
    private final GroupMember member;
    private final RecordFetcher fetcher;
    private final CommitQueue queue = new CommitQueue();
    private final TopicCheckPace topicChecks;
    private Consumer<Map<TopicPartition, OffsetAndMetadata>> listener = _ -> { };
    private boolean isTelling;
    /// Whether sending waits for a search, a check of the topics or a backoff.
    private boolean isHeldUp;
    private volatile boolean isClosing;
    private volatile long lastTakenMs = Long.MIN_VALUE;
    private Throwable thrownAtClose;

    public OffsetCommitter(
            ConsumerContext context, CoordinatorFinder coordinator, GroupMember member, RecordFetcher fetcher) {
        this.context = context;
        this.links = context.links();
        this.coordinator = coordinator;
        this.member = member;
        this.fetcher = fetcher;
        this.topicChecks = new TopicCheckPace(links);
    }

    /// @param listener hears of what the group has taken
    public void onCommitted(Consumer<Map<TopicPartition, OffsetAndMetadata>> listener) {
        this.listener = listener;
    }

    /// Commits and waits. Those who committed before without waiting are told first.
    ///
    /// @param check runs before each wait, and ends it by throwing
    /// @throws Refused if the group refuses: it may have given the partitions to others
    /// @throws Unreachable if the coordinator is not reached in time
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets, long deadlineMs, Runnable check) {
        RuntimeException failure = tryToCommit(offsets, deadlineMs, check);
        if (failure != null) throw failure;
    }

    /// Does what [#commit] does, but throws only what the check or the callback of an earlier commit throws.
    ///
    /// @return why the commit failed, or null
    RuntimeException tryToCommit(Map<TopicPartition, OffsetAndMetadata> offsets, long deadlineMs, Runnable check) {
        Commit commit = add(offsets, deadlineMs, null);
        long number = count();
        boolean areAllDone;
        try {
            // As in Kafka's consumer, a wakeup that came earlier ends the wait, but the commit has been sent.
            check.run();
            areAllDone = await(() -> queue.areDone(number), deadlineMs, check);
        } catch (Unreachable interrupted) {
            return interrupted;
        } finally {
            synchronized (queue) {
                queue.giveUp(commit);
            }
        }
        tell(number);
        if (commit.failure != null || areAllDone) return commit.failure;
        return new Unreachable("the coordinator has not answered earlier commits in time");
    }

    /// Commits without waiting.
    ///
    /// @param callback is given what [#commit] would throw, or null, in a later call on this thread
    public void commitLater(Map<TopicPartition, OffsetAndMetadata> offsets, Consumer<RuntimeException> callback) {
        long before = count();
        add(offsets, links.nowMs() + links.timeoutMs(), callback);
        // A program that commits and never polls must not pile up answers. From a callback it would recur.
        if (!isTelling) tell(before);
    }

    /// How many commits were asked for so far.
    public long count() {
        synchronized (queue) {
            return queue.count();
        }
    }

    /// Whether the first so many commits have come to an end.
    public boolean areDone(long count) {
        synchronized (queue) {
            return queue.areDone(count);
        }
    }

    /// When the group has last taken a commit.
    long lastTakenMs() {
        return lastTakenMs;
    }

    /// Waits until all commits are answered, also those that callbacks make meanwhile, and tells of them.
    public void awaitAll(long deadlineMs) {
        long number;
        do {
            long last = count();
            await(() -> queue.areDone(last), deadlineMs, () -> { });
            tell(last);
            number = last;
        } while (number < count() && links.nowMs() < deadlineMs);
    }

    private boolean await(BooleanSupplier isOver, long deadlineMs, Runnable check) {
        while (true) {
            synchronized (queue) {
                if (isOver.getAsBoolean()) return true;
            }
            check.run();
            long leftMs = deadlineMs - links.nowMs();
            if (leftMs <= 0) return false;
            context.inbox().await(leftMs);
        }
    }

    /// Tells of the commits that have come to an end. What a callback throws passes through; the others are told by
    /// the next call.
    public void tell() {
        tell(count());
    }

    private void tell(long number) {
        boolean wasTelling = isTelling;
        isTelling = true;
        try {
            for (Commit each = nextToTell(number); each != null; each = nextToTell(number)) {
                if (isClosing) tellAtClose(each);
                else tell(each);
            }
        } finally {
            isTelling = wasTelling;
        }
    }

    private void tell(Commit commit) {
        try {
            if (commit.failure == null && !commit.offsets.isEmpty()) listener.accept(commit.offsets);
        } finally {
            if (commit.callback != null) commit.callback.accept(commit.failure);
        }
    }

    /// No later call could run the other callbacks, the rebalance listener or the last commit, so a failure waits.
    private void tellAtClose(Commit commit) {
        try {
            tell(commit);
        } catch (Throwable thrown) {
            if (thrownAtClose == null) thrownAtClose = thrown;
            else if (thrown != thrownAtClose) thrownAtClose.addSuppressed(thrown);
        }
    }

    private Commit nextToTell(long number) {
        synchronized (queue) {
            return queue.nextToTell(number);
        }
    }

    /// From now on a commit fails when no broker at all can be reached, and does not wait for one to come back.
    public void beginClosing() {
        isClosing = true;
    }

    /// Fails what is still on its way, and tells of all. It throws what the first callback threw since closing began.
    public void close() {
        beginClosing();
        synchronized (queue) {
            queue.abandon(unansweredAtClose());
        }
        tell();
        if (thrownAtClose != null) throw PluginCalls.rethrow(thrownAtClose);
    }

    private static CommitFailedException unansweredAtClose() {
        return new CommitFailedException("The consumer was closed before its coordinator had answered the commit.");
    }

    private Commit add(
            Map<TopicPartition, OffsetAndMetadata> offsets, long deadlineMs, Consumer<RuntimeException> callback) {
        links.failure().check();
        CommitIdentity identity = member.identity();
        var commit = new Commit(withEpochs(offsets), topicIds(offsets), identity, deadlineMs, callback);
        if (!offsets.isEmpty() && identity.refusal() != Errors.NONE) {
            commit.failure = new Refused(identity.refusal(), "group " + context.groupId(),
                    identity == CommitIdentity.JOINING ? "the group is rebalancing; poll, then commit again"
                            : "the consumer is not in the group now, so others may have its partitions; poll to join");
        }
        commit.isDone = offsets.isEmpty() || commit.failure != null;
        synchronized (queue) {
            queue.add(commit);
            send();
        }
        return commit;
    }

    /// A commit that names its topic by id cannot reach a later topic of the same name, whose first records the group
    /// would then skip. Callable from any thread.
    public Map<String, Uuid> topicIds(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var ids = new HashMap<String, Uuid>();
        for (TopicPartition each : offsets.keySet()) {
            Uuid id = fetcher.topicIdOf(each, offsets.get(each).offset());
            // While only some partitions know of a new topic, the old id counts: the commit fails and skips nothing.
            if (!id.isZero() && (!ids.containsKey(each.topic()) || isGone(each.topic(), id))) ids.put(each.topic(), id);
        }
        return ids;
    }

    /// Whether the cluster was last heard to have no topic of that name, or another one.
    private boolean isGone(String topic, Uuid id) {
        Leaders.Topic heard = context.leaders().topic(topic);
        if (heard == null) return false;
        return heard.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION || !heard.id().isZero() && !heard.id().equals(id);
    }

    /// Who goes on from there must not ask a leader of an older epoch, which may lack it (KIP-320).
    private Map<TopicPartition, OffsetAndMetadata> withEpochs(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var all = new TreeMap<>(offsets);
        all.replaceAll((partition, next) -> {
            int epoch = next.leaderEpoch().isPresent() ? ReadPosition.NO_EPOCH
                    : fetcher.epochBefore(partition, next.offset());
            return epoch == ReadPosition.NO_EPOCH ? next
                    : new OffsetAndMetadata(next.offset(), Optional.of(epoch), next.metadata());
        });
        return Collections.unmodifiableMap(all);
    }

    /// Sends what may be sent. Under the lock, so that commits leave in order.
    private void send() {
        assert Thread.holdsLock(queue);
        queue.expire(links.nowMs());
        if (isHeldUp || !queue.hasWaiting()) return;
        Endpoint at = coordinator.known();
        if (at == null) {
            isHeldUp = true;
            coordinator.find().whenComplete((_, why) -> goOn(why));
            return;
        }
        Commit first = queue.firstWaiting();
        if (!first.topicIds.isEmpty() && goesByName(at, first) && topicChecks.isDue()) {
            isHeldUp = true;
            // If no broker responds, the commit is tried all the same, and reports what is wrong.
            context.leaders().look(fetcher.topics()).whenComplete((_, _) -> {
                topicChecks.checked();
                goOn(null);
            });
            return;
        }
        for (Commit each = queue.next(); each != null; each = queue.next()) send(at, each);
    }

    private boolean goesByName(Endpoint at, Commit commit) {
        return !hasIds(commit) || !links.offers(at, Api.OFFSET_COMMIT, BY_NAME_MAX + 1);
    }

    private static boolean hasIds(Commit commit) {
        for (TopicPartition each : commit.offsets.keySet()) {
            if (!commit.topicIds.containsKey(each.topic())) return false;
        }
        return true;
    }

    /// The topics that a commit by name has to leave out, because the coordinator would take it for their successors.
    private List<String> goneTopics(Commit commit) {
        return commit.topicIds.keySet().stream().filter(each -> isGone(each, commit.topicIds.get(each))).sorted()
                .toList();
    }

    /// @param why the coordinator was not found; null if nothing failed
    private void goOn(Throwable why) {
        synchronized (queue) {
            isHeldUp = false;
            if (isClosing && why instanceof Unreachable) queue.heldUp(unansweredAtClose(), true);
            else if (why != null) queue.heldUp(CoordinatorFinder.unchecked(why), !CoordinatorFinder.passes(why));
            send();
        }
        context.inbox().nudge();
    }

    private void send(Endpoint at, Commit commit) {
        CommitIdentity identity = member.renewed(commit.identity);
        long sentMs = links.nowMs();
        List<String> gone = goesByName(at, commit) ? goneTopics(commit) : List.of();
        short versionMax = hasIds(commit) ? Short.MAX_VALUE : BY_NAME_MAX;
        links.ask(coordinator.role(at), request(commit, identity, gone), versionMax).whenComplete((answer, why) -> {
            if (why == null) context.observer().took(Timed.COMMIT, links.nowMs() - sentMs);
            answered(at, commit, identity, why == null ? refusal(commit, (OffsetCommitResponse) answer, gone)
                    : new Refusal(CoordinatorFinder.unchecked(why), false));
        });
    }

    private OffsetCommitRequest request(Commit commit, CommitIdentity identity, List<String> leftOut) {
        assert identity.refusal() == Errors.NONE : identity;
        var byTopic = new LinkedHashMap<String, List<OffsetCommitRequest.Partition>>();
        commit.offsets.forEach((partition, next) -> byTopic
                .computeIfAbsent(partition.topic(), _ -> new ArrayList<>())
                .add(OffsetCommitRequest.Partition.DEFAULT
                        .withPartitionIndex(partition.partition())
                        .withCommittedOffset(next.offset())
                        .withCommittedLeaderEpoch(next.leaderEpoch().orElse(ReadPosition.NO_EPOCH))
                        .withCommittedMetadata(next.metadata())));
        leftOut.forEach(byTopic::remove);
        var rows = new ArrayList<OffsetCommitRequest.Topic>();
        byTopic.forEach((topic, partitions) -> rows.add(OffsetCommitRequest.Topic.DEFAULT.withName(topic)
                .withTopicId(commit.topicIds.getOrDefault(topic, Uuid.ZERO)).withPartitions(partitions)));
        return OffsetCommitRequest.DEFAULT.withGroupId(context.groupId())
                .withGenerationIdOrMemberEpoch(identity.generation()).withMemberId(identity.memberId())
                .withGroupInstanceId(identity.instanceId()).withTopics(rows);
    }

    /// The first error of an answer, or else that of a topic that was left out.
    private Refusal refusal(Commit commit, OffsetCommitResponse answer, List<String> leftOut) {
        for (var topic : answer.topics()) {
            for (var row : topic.partitions()) {
                if (row.errorCode() == Errors.NONE) continue;
                String name = topic.name().isEmpty() ? nameOf(commit, topic.topicId()) : topic.name();
                boolean isGone = isTopicGone(commit, name, topic.topicId().isZero(), row.errorCode());
                return new Refusal(new Refused(row.errorCode(), name + "-" + row.partitionIndex(),
                        isGone ? TOPIC_GONE : null), isGone);
            }
        }
        if (leftOut.isEmpty()) return Refusal.NONE;
        return new Refusal(new Refused(Errors.UNKNOWN_TOPIC_ID, "topic " + leftOut.getFirst(), TOPIC_GONE), true);
    }

    /// @param why null if the commit was taken
    /// @param isTopicGone whether the commit is for a topic that was deleted, and so must not be sent again
    private record Refusal(RuntimeException why, boolean isTopicGone) {
        static final Refusal NONE = new Refusal(null, false);
    }

    private static String nameOf(Commit commit, Uuid id) {
        for (var each : commit.topicIds.entrySet()) if (each.getValue().equals(id)) return each.getKey();
        return id.toString();
    }

    /// A coordinator that does not know a topic may be behind with its metadata. A commit by id is repeated until the
    /// topic is known to be gone. A commit by name is not, because the next try could reach a later topic of that name.
    private boolean isTopicGone(Commit commit, String topic, boolean wasByName, short error) {
        Uuid id = commit.topicIds.get(topic);
        if (id == null) return false;
        if (wasByName) return error == Errors.UNKNOWN_TOPIC_OR_PARTITION;
        if (error != Errors.UNKNOWN_TOPIC_ID) return false;
        if (isGone(topic, id)) return true;
        context.leaders().look(List.of(topic));
        return false;
    }

    /// On the loop.
    private void answered(Endpoint at, Commit commit, CommitIdentity sent, Refusal refusal) {
        RuntimeException failure = refusal.why;
        short error = failure instanceof Refused refused ? refused.code() : Errors.NONE;
        if (failure instanceof Unreachable || CoordinatorFinder.hasMoved(error)) coordinator.forget(at);
        if (error != Errors.NONE) member.commitRefused(error, sent);
        if (failure == null) lastTakenMs = links.nowMs();
        boolean again = failure != null && !refusal.isTopicGone && isWorthRepeating(commit, failure, error);
        if (error != Errors.NONE) logRefusal(error, failure, again);
        synchronized (queue) {
            queue.answered(commit, failure, again);
            if (again && !isHeldUp) {
                isHeldUp = true;
                context.after(context.backoffMs(), () -> goOn(null));
            }
            send();
        }
        context.inbox().nudge();
    }

    private void logRefusal(short error, RuntimeException failure, boolean isRepeated) {
        ClientEvent event = switch (error) {
            // Any rebalance can bring these, and the member logs if it loses its partitions.
            case Errors.REBALANCE_IN_PROGRESS, Errors.ILLEGAL_GENERATION, Errors.STALE_MEMBER_EPOCH -> null;
            case Errors.UNKNOWN_MEMBER_ID -> ClientEvent.MEMBERSHIP_LOST;
            case Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID -> ClientEvent.COMMIT_REFUSED;
            default -> Errors.retriable(error) ? ClientEvent.COORDINATOR_FAILED : ClientEvent.COMMIT_REFUSED;
        };
        if (event == null) return;
        context.log().tell(event, error, "An offset commit of group " + context.groupId() + " was refused"
                + (isRepeated ? ", and is sent again: " : ": ") + failure.getMessage());
    }

    /// Every commit waits for a coordinator that moves or loads, and for the heartbeat that brings the next epoch. What
    /// else may pass is tried again only for a program that waits; the others decide for themselves.
    private boolean isWorthRepeating(Commit commit, RuntimeException failure, short error) {
        if (error == Errors.STALE_MEMBER_EPOCH) {
            CommitIdentity now = member.identity();
            return now.refusal() == Errors.NONE && now.equals(member.renewed(commit.identity));
        }
        if (CoordinatorFinder.hasMoved(error) || error == Errors.COORDINATOR_LOAD_IN_PROGRESS) return true;
        return commit.callback == null && CoordinatorFinder.passes(failure);
    }
}
