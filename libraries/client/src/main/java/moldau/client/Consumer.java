package moldau.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.IgnoredClientSettings;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerInbox;
import moldau.client.engine.ConsumerObserver;
import moldau.client.engine.ReadingMember;
import moldau.client.engine.consumer.AddedPartitions;
import moldau.client.engine.consumer.CommittedOffsetLookup;
import moldau.client.engine.consumer.ConsumerSettingsCheck;
import moldau.client.engine.consumer.HandedOut;
import moldau.client.engine.consumer.OffsetCommitter;
import moldau.client.engine.consumer.PartitionHandover;
import moldau.client.engine.consumer.PartitionLookup;
import moldau.client.engine.consumer.PositionTaker;
import moldau.client.engine.consumer.ReadPosition;
import moldau.client.engine.consumer.RecordFetcher;
import moldau.client.engine.consumer.TopicSubscription;
import moldau.client.engine.group.ClassicMember;
import moldau.client.engine.group.CommitIdentity;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.engine.group.GroupMember;
import moldau.client.engine.group.HeartbeatMember;
import moldau.client.engine.group.LastMembership;
import moldau.client.net.Leaders;
import moldau.client.net.Links;

/// Reads records: of partitions it was told ([#assign]), or as a member of a group ([#subscribe]).
/// For one thread, except for [#wakeup].
///
/// ```java
/// try (Consumer consumer = Consumer.open(settings)) {
///     consumer.assign(List.of(new TopicPartition("clicks", 0)));
///     consumer.seekToBeginning(consumer.assignment());
///     for (Received each : consumer.poll(Duration.ofSeconds(1))) ...
/// }
/// ```
public final class Consumer implements AutoCloseable {
    /// How long to wait for the group to hear that the member has gone.
    private static final long LEAVE_MS_MAX = 3_000;
    /// Backoffs end without a message, so who waits looks again now and then.
    private static final long LOOK_MS = 50;

    private final Links links;
    private final Leaders leaders;
    private final Settings settings;
    private final ConsumerObserver observer;
    private final ConsumerInbox inbox;
    private final RecordFetcher fetching;
    private final PartitionHandover handover;
    private final GroupMember member;
    private final TopicSubscription subscription;
    private final OffsetCommitter commits;
    private final CommittedOffsetLookup committedOffsets;
    private final AddedPartitions added;
    private final PartitionLookup partitionLookup;
    private final LastMembership lastMembership;
    private final String groupId;
    private Runnable beforeWait = () -> { };
    private volatile boolean woken;
    private boolean isClosing;
    private boolean closed;

    private Consumer(Links links, Settings settings, HandedOut<?> handedOut, GroupMember.Protocol protocol,
            ConsumerObserver observer) {
        this.links = links;
        this.settings = settings;
        this.observer = observer;
        this.inbox = new ConsumerInbox(links.failure());
        this.leaders = new Leaders(links, settings.get(ConsumerSettings.ALLOW_AUTO_CREATE_TOPICS));
        var context = new ConsumerContext(links, leaders, inbox, settings, observer);
        var coordinator = new CoordinatorFinder(context);
        this.groupId = context.groupId();
        this.fetching = new RecordFetcher(context, handedOut);
        this.handover = new PartitionHandover(context, fetching);
        this.member = protocol.member(context, coordinator, handover);
        this.subscription = new TopicSubscription(context, member, fetching);
        this.partitionLookup = new PartitionLookup(context);
        this.lastMembership = new LastMembership(member);
        this.commits = new OffsetCommitter(context, coordinator, member, fetching);
        this.committedOffsets = new CommittedOffsetLookup(context, coordinator, fetching);
        this.added = new AddedPartitions(links, leaders, inbox,
                settings.get(ConnectionSettings.METADATA_MAX_AGE_MS), this::beginAdded);
        handover.commitBy(commits);
    }

    /// Becomes a member of the group `group.id`, for these topics. Partitions come with [#poll].
    public void subscribe(Collection<String> topics, RebalanceListener listener) {
        needGroup();
        subscription.named(List.copyOf(new TreeSet<>(topics)));
        handover.tell(listener);
    }

    /// As above, with a way of sharing out of the program's own and no other.
    ///
    /// @param topics is asked each time the group shares out, and now and then whether that is due
    public void subscribe(
            Supplier<Collection<String>> topics, RebalanceListener listener, Assignor assignor) {
        needGroup();
        member.subscribe(() -> List.copyOf(topics.get()), assignor);
        subscription.forget();
        handover.tell(listener);
    }

    /// Has the group share out anew, with the next [#poll].
    public void rejoin() {
        member.rejoin();
    }

    /// Whether the group is not just sharing out: until then it may refuse commits.
    public boolean isSettled() {
        return member.isSettled();
    }

    public void subscribe(Collection<String> topics) {
        subscribe(topics, RebalanceListener.NONE);
    }

    /// As above, for all topics whose whole name matches, also later ones.
    public void subscribe(Pattern pattern, RebalanceListener listener) {
        needGroup();
        subscription.matching(pattern);
        handover.tell(listener);
    }

    /// As above, for all topics that match an expression of RE2, as the broker sees it; with
    /// `group.protocol=consumer`.
    public void subscribeMatching(String expression, RebalanceListener listener) {
        needGroup();
        member.subscribe(expression);
        subscription.forget();
        handover.tell(listener);
    }

    private void needGroup() {
        if (groupId.isEmpty()) throw new IllegalStateException("a member of a group needs group.id");
    }

    /// Leaves the group and reads nothing, even if the listener fails.
    public void unsubscribe() {
        leave(GroupMembershipOperation.DEFAULT, links.nowMs() + PartitionHandover.COMMIT_MS_MAX + LEAVE_MS_MAX);
    }

    private void leave(GroupMembershipOperation how, long deadlineMs) {
        lastMembership.note();
        try {
            if (member.identity() == CommitIdentity.OUT) handover.lose();
            else if (member.isSubscribed()) handover.giveUp(deadlineMs);
            // What the listener has committed without waiting counts only while the member is in the group.
            if (member.isSubscribed()) commits.awaitAll(deadlineMs);
        } finally {
            subscription.forget();
            added.forget();
            fetching.assign(List.of());
            if (member.isSubscribed()) member.unsubscribe(how, Math.min(deadlineMs, links.nowMs() + LEAVE_MS_MAX));
        }
    }

    /// Commits, for the group, that everything returned by [#poll] is done. Blocks.
    ///
    /// @throws Refused if the group has gone on without us
    public void commitSync() {
        commitOffsets(positions());
    }

    /// @param offsets of the records that are next
    public void commitSync(Map<TopicPartition, Long> offsets) {
        var plain = new HashMap<TopicPartition, OffsetAndMetadata>();
        offsets.forEach((partition, offset) -> plain.put(partition, new OffsetAndMetadata(offset)));
        commitOffsets(plain);
    }

    /// As above, each with a text that is kept beside it.
    public void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitOffsets(offsets, Duration.ofMillis(links.timeoutMs()));
    }

    /// As above, for at most so long.
    public void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        needGroupId();
        commits.commit(offsets, links.nowMs() + timeout.toMillis(), beforeWait);
    }

    /// As [#commitSync] without waiting. Commits reach the group in the order in which they are asked for.
    ///
    /// @return completes in a later [#poll]
    public CompletableFuture<Void> commitAsync() {
        return commitOffsetsAsync(positions());
    }

    /// As above, for these offsets.
    public CompletableFuture<Void> commitOffsetsAsync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var done = new CompletableFuture<Void>();
        commitOffsetsAsync(offsets, why -> {
            if (why == null) done.complete(null);
            else done.completeExceptionally(why);
        });
        return done;
    }

    /// As above.
    ///
    /// @param callback is given the failure, or null, by a later poll, commit or close, which throws what it throws
    public void commitOffsetsAsync(
            Map<TopicPartition, OffsetAndMetadata> offsets, java.util.function.Consumer<RuntimeException> callback) {
        needGroupId();
        commits.commitLater(offsets, callback);
    }

    /// Waits until everything that was committed without waiting is answered, and completes it.
    public void awaitCommits(Duration timeout) {
        commits.awaitAll(links.nowMs() + timeout.toMillis());
    }

    /// Has `listener` told of all offsets that the group has taken, also those of automatic commits.
    public void onCommitted(java.util.function.Consumer<Map<TopicPartition, OffsetAndMetadata>> listener) {
        commits.onCommitted(listener);
    }

    /// Where each partition that has a position is read on, and the epoch of what was read before.
    public Map<TopicPartition, OffsetAndMetadata> positions() {
        return fetching.positions();
    }

    /// As [#positions], of one; null if it has none.
    public OffsetAndMetadata next(TopicPartition partition) {
        ReadPosition reading = fetching.reading(partition);
        return reading.hasPosition() ? reading.next() : null;
    }

    /// The topics wanted as a member of a group, those that match a pattern included.
    public List<String> topics() {
        return member.topics();
    }

    /// What the group has committed, of all topics. Blocks.
    public Map<TopicPartition, Groups.Committed> committed() {
        needGroupId();
        return new Admin(links).groups().committed(groupId);
    }

    private void needGroupId() {
        if (groupId.isEmpty()) throw new IllegalStateException("commits need group.id");
    }

    /// The name the coordinator knows this member by; empty if it is none.
    public String memberId() {
        return member.memberId();
    }

    /// `group.instance.id`.
    public Optional<String> instanceId() {
        return Optional.ofNullable(member.instanceId());
    }

    /// Who this consumer is in its group, for [Producer#sendOffsetsToTransaction]. A consumer that has left its group
    /// or was expelled keeps its last generation, so that the group fences the transaction.
    public ConsumerGroupMetadata groupMetadata() {
        LastMembership.Identity last = lastMembership.get();
        return new ReadingMember(groupId, last.generation(), last.memberId(), instanceId(),
                offsets -> new ReadingMember.Sources(leaders.clusterId(), commits.topicIds(offsets)));
    }

    /// The generation of the group in which this member commits; -1 if it is none.
    public int generation() {
        return member.generation();
    }

    /// @param settings texts by key, as in [ConsumerSettings]
    /// @throws IllegalArgumentException naming all settings that are wrong
    public static Consumer open(Map<String, String> settings) {
        return open(null, settings);
    }

    /// As above in a world that is lent, such as a simulated one: its first loop is the consumer's
    /// too, and with automatic commits off a [#poll] that need not wait does not block.
    public static Consumer open(World lent, Map<String, String> settings) {
        return open(lent, settings, Shape.RECEIVED, List.of());
    }

    /// As above, for [#poll(Duration, BiConsumer)].
    ///
    /// @param shape what records become
    /// @param assignors what `partition.assignment.strategy` would name; empty to go by that
    public static Consumer open(
            World lent, Map<String, String> settings, Shape<?> shape, List<Assignor> assignors) {
        return open(lent, settings, shape, assignors, ConsumerObserver.NONE);
    }

    /// As above, with somebody who counts what the consumer does.
    public static Consumer open(World lent, Map<String, String> settings, Shape<?> shape, List<Assignor> assignors,
            ConsumerObserver observer) {
        return openAs(lent, settings, shape, bySettings(assignors), observer);
    }

    /// Opens a consumer whose [#poll(Duration, BiConsumer)] hands out whole batches.
    public static Consumer openForBatches(Map<String, String> settings, WholeBatches<?> shape) {
        return create(null, settings, new HandedOut.AsBatches<>(shape), bySettings(List.of()), ConsumerObserver.NONE);
    }

    private static GroupMember.Protocol bySettings(List<Assignor> assignors) {
        return (context, coordinator, held) ->
                ConsumerSettingsCheck.isOfBroker(context.settings()) ? new HeartbeatMember(context, coordinator, held)
                        : new ClassicMember(context, coordinator, held, assignors);
    }

    /// Opens a consumer that is a member by a protocol that the caller brings along; Streams does.
    public static Consumer openAs(World lent, Map<String, String> settings, Shape<?> shape,
            GroupMember.Protocol protocol, ConsumerObserver observer) {
        return create(lent, settings, new HandedOut.AsRecords<>(shape), protocol, observer);
    }

    private static Consumer create(World lent, Map<String, String> settings, HandedOut<?> handedOut,
            GroupMember.Protocol protocol, ConsumerObserver observer) {
        Settings checked = Settings.parse(ConsumerSettings.TABLE, settings).orThrow();
        ConsumerSettingsCheck.check(checked);
        IgnoredClientSettings.warn(IgnoredClientSettings.CONSUMER, checked);
        Links links = Links.of(lent, checked, checked.get(ConsumerSettings.DEFAULT_API_TIMEOUT_MS));
        return new Consumer(links, checked, handedOut, protocol, observer);
    }

    /// Asks for what is not here, over the same connections; not to be closed.
    public Admin admin() {
        return new Admin(links);
    }

    /// What the consumer knows of brokers and topics.
    public Leaders leaders() {
        return leaders;
    }

    /// The partitions of a topic, in order. Blocks.
    ///
    /// @throws Refused with UNKNOWN_TOPIC_OR_PARTITION if there is no such topic
    public List<TopicPartition> partitions(String topic) {
        return partitionLookup.of(topic);
    }

    /// Reads exactly these from now on. New ones begin at the group's committed offset if there is
    /// a `group.id`, else as `auto.offset.reset` says, unless [#seek] comes first.
    public void assign(Collection<TopicPartition> partitions) {
        if (member.isSubscribed()) throw new IllegalStateException("the group assigns partitions");
        if (!partitions.isEmpty()) lastMembership.forget();
        // Without a group the policy counts, with the next poll: a seek may come before.
        for (ReadPosition each : fetching.assign(partitions)) if (!groupId.isEmpty()) each.resume();
    }

    /// Reads partitions that are added to a topic from now on as well, from their first record, beside
    /// those assigned: what [#subscribe] does for members of a group. It is looked for them each
    /// `metadata.max.age.ms`.
    ///
    /// @param known how many partitions the topic has now
    public void assignAdded(String topic, int known) {
        if (member.isSubscribed()) throw new IllegalStateException("the group assigns partitions");
        added.watch(topic, known);
    }

    private void beginAdded(List<TopicPartition> partitions) {
        var all = new ArrayList<TopicPartition>(assignment());
        all.addAll(partitions);
        for (ReadPosition each : fetching.assign(all)) each.begin(Admin.EARLIEST);
    }

    public Set<TopicPartition> assignment() {
        return fetching.assignment();
    }

    /// Reads on at `offset`.
    public void seek(TopicPartition partition, long offset) {
        if (offset < 0) throw new IllegalArgumentException("offset " + offset);
        fetching.reading(partition).seek(offset);
    }

    /// As above. With an epoch, a leader that is not older is asked first whether its log was cut before the offset.
    public void seek(TopicPartition partition, OffsetAndMetadata next) {
        fetching.reading(partition).seek(next.offset(), next.leaderEpoch().orElse(ReadPosition.NO_EPOCH));
    }

    public void seekToBeginning(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).begin(Admin.EARLIEST);
    }

    public void seekToEnd(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).begin(Admin.LATEST);
    }

    /// Reads on at the first record as late as `timestampMs`; at the end if there is none.
    public void seekToTime(Collection<TopicPartition> partitions, long timestampMs) {
        if (timestampMs < 0) throw new IllegalArgumentException("timestamp " + timestampMs);
        for (TopicPartition each : partitions) fetching.reading(each).begin(timestampMs);
    }

    /// Offset of the record that [#poll] returns next, or of the gap before it. Blocks while a
    /// position is looked up, or one that came with an epoch is checked.
    public long position(TopicPartition partition) {
        return position(partition, Duration.ofMillis(links.timeoutMs()));
    }

    /// As above, for at most so long.
    public long position(TopicPartition partition, Duration timeout) {
        ReadPosition reading = fetching.reading(partition);
        if (reading.isSure()) return reading.position();
        long deadlineMs = links.nowMs() + timeout.toMillis();
        while (true) {
            inbox.runAnswers();
            if (reading.isSure()) return reading.position();
            beforeWait.run();
            fetching.beginTheRest();
            committedOffsets.ask();
            fetching.ask();
            long leftMs = deadlineMs - links.nowMs();
            if (leftMs <= 0) {
                throw new Unreachable("no position for " + partition + " within " + timeout.toMillis() + " ms");
            }
            inbox.await(Math.min(leftMs, LOOK_MS));
        }
    }

    /// Records between the position and the end, as far as the last fetch told; -1 if it is not known.
    public long lag(TopicPartition partition) {
        ReadPosition reading = fetching.reading(partition);
        boolean isKnown = reading.hasPosition() && reading.endOffset != ReadPosition.NOWHERE;
        return isKnown ? Math.max(0, reading.endOffset - reading.position()) : -1;
    }

    /// First offsets. Blocks.
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, Admin.EARLIEST);
    }

    /// Offsets after the last record that can be read. Blocks.
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, Admin.LATEST);
    }

    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, long timestamp) {
        var wanted = new HashMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) wanted.put(each, timestamp);
        var found = new TreeMap<TopicPartition, Long>();
        new Admin(links).offsets(wanted, fetching.isolation())
                .forEach((partition, at) -> found.put(partition, at.offset()));
        return found;
    }

    public void pause(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).paused = true;
    }

    public void resume(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).paused = false;
    }

    public Set<TopicPartition> paused() {
        var all = new TreeSet<TopicPartition>();
        for (ReadPosition each : fetching.readings()) if (each.paused) all.add(each.partition);
        return all;
    }

    /// The records that came, at most `max.poll.records`; waits up to `timeout` for the first.
    ///
    /// @return empty if none came, or at once after [#wakeup]
    /// @throws Refused if the cluster refuses what is needed to go on
    public List<Received> poll(Duration timeout) {
        var taken = new ArrayList<Received>();
        poll(timeout, (_, record) -> taken.add((Received) record));
        return taken;
    }

    /// As above, for a consumer that was opened with a [Shape] of its own.
    ///
    /// @param taker is given each record, those of one partition after each other
    /// @return how many records there were
    public int poll(Duration timeout, BiConsumer<TopicPartition, Object> taker) {
        if (closed) throw new IllegalStateException("the consumer is closed");
        long deadlineMs = links.nowMs() + timeout.toMillis();
        int countMax = settings.get(ConsumerSettings.MAX_POLL_RECORDS);
        added.look();
        while (true) {
            inbox.runAll();
            // First the group: what is given up now must not be handed out any more.
            askGroup();
            fetching.beginTheRest();
            int taken = handover.holdsRecordsBack() ? 0 : fetching.take(countMax, taker);
            fetching.ask();
            if (taken > 0 || taker instanceof PositionTaker moves && moves.hasAdvanced()) return taken;
            long leftMs = deadlineMs - links.nowMs();
            if (woken || leftMs <= 0) {
                woken = false;
                return 0;
            }
            long idleNanos = links.nowNanos();
            inbox.await(Math.min(leftMs, LOOK_MS));
            observer.idled(links.nowNanos() - idleNanos);
        }
    }

    private void askGroup() {
        if (groupId.isEmpty()) return;
        lastMembership.note();
        commits.tell();
        subscription.look();
        if (!subscription.isBeingMatched()) member.polled();
        handover.goOn();
        handover.commitInTime();
        committedOffsets.ask();
    }

    /// Why a partition cannot be read now, for people who wait with it; empty if all can. Callable from any
    /// thread.
    public String waitingFor() {
        return fetching.waitingFor();
    }

    /// Makes a [#poll] that waits, or the next one, return at once. Callable from any thread.
    public void wakeup() {
        woken = true;
        inbox.nudge();
    }

    /// Has `check` run whenever a commit or [#position] is about to wait, and again after [#wakeup]. It ends the call
    /// by throwing.
    public void beforeEachWait(Runnable check) {
        beforeWait = check;
    }

    @Override
    public void close() {
        close(Duration.ofMillis(PartitionHandover.COMMIT_MS_MAX + LEAVE_MS_MAX), GroupMembershipOperation.DEFAULT);
    }

    /// Commits if the consumer does that by itself, tells the listener, waits for commits that are on their way, tells
    /// the group, and lets go. All that is done even if the thread is interrupted or the program's code fails.
    ///
    /// @param timeout for all of it; `request.timeout.ms` if that is less
    public void close(Duration timeout, GroupMembershipOperation how) {
        if (closed || isClosing) return;
        isClosing = true;
        boolean wasInterrupted = Thread.interrupted();
        long msMax = wasInterrupted ? LEAVE_MS_MAX : settings.get(ConnectionSettings.REQUEST_TIMEOUT_MS);
        long deadlineMs = links.nowMs() + Math.min(timeout.toMillis(), msMax);
        commits.beginClosing();
        try {
            if (links.failure().hasHappened()) {
                // Nothing can be sent any more. The group removes the member when its session ends.
                if (member.isSubscribed()) handover.lose();
                return;
            }
            if (member.isSubscribed()) leave(how, deadlineMs);
            else handover.commitAndWait(deadlineMs);
            commits.awaitAll(deadlineMs);
        } finally {
            wasInterrupted |= Thread.interrupted();
            try {
                closeInGroup();
            } finally {
                if (wasInterrupted) Thread.currentThread().interrupt();
            }
        }
    }

    /// Closes without a word to the group: it keeps the member's partitions for it until its session
    /// ends, so that one that is back by then goes on with them. Commits nothing.
    public void closeInGroup() {
        if (closed) return;
        closed = true;
        member.close();
        try {
            commits.close();
        } finally {
            fetching.close();
            links.close();
        }
    }
}
