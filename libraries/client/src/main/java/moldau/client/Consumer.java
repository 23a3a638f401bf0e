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
import moldau.base.Internal;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.IgnoredClientSettings;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerInbox;
import moldau.client.engine.ConsumerObserver;
import moldau.client.engine.ReadingMember;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.consumer.AddedPartitions;
import moldau.client.engine.consumer.ConsumerExit;
import moldau.client.engine.consumer.ConsumerParts;
import moldau.client.engine.consumer.ConsumerSettingsCheck;
import moldau.client.engine.consumer.HandedOut;
import moldau.client.engine.consumer.OffsetCommitter;
import moldau.client.engine.consumer.PartitionHandover;
import moldau.client.engine.consumer.PartitionLookup;
import moldau.client.engine.consumer.PollLoop;
import moldau.client.engine.consumer.ReadPosition;
import moldau.client.engine.consumer.RecordFetcher;
import moldau.client.engine.consumer.TopicSubscription;
import moldau.client.engine.group.ClassicMember;
import moldau.client.engine.group.GroupMember;
import moldau.client.engine.group.HeartbeatMember;
import moldau.client.engine.group.LastMembership;
import moldau.client.net.Leaders;
import moldau.client.net.Links;

/// Reads records as bytes, from assigned partitions ([#assign]) or as a member of a group ([#subscribe]). Only one
/// thread may use a consumer, but any thread may call [#wakeup].
///
/// ```java
/// try (Consumer consumer = Consumer.open(settings)) {
///     consumer.assign(List.of(new TopicPartition("clicks", 0)));
///     consumer.seekToBeginning(consumer.assignment());
///     for (Received each : consumer.poll(Duration.ofSeconds(1))) ...
/// }
/// ```
public final class Consumer implements AutoCloseable {
    private final Links links;
    private final Leaders leaders;
    private final String groupId;
    private final RecordFetcher fetching;
    private final PartitionHandover handover;
    private final GroupMember member;
    private final TopicSubscription subscription;
    private final OffsetCommitter commits;
    private final AddedPartitions added;
    private final LastMembership lastMembership;
    private final PartitionLookup partitionLookup;
    private final PollLoop polling;
    private final ConsumerExit exit;
    private Runnable beforeWait = () -> { };

    private Consumer(Links links, Settings settings, HandedOut<?> handedOut, GroupMember.Protocol protocol,
            ConsumerObserver observer) {
        this.links = links;
        this.leaders = new Leaders(links, settings.get(ConsumerSettings.ALLOW_AUTO_CREATE_TOPICS));
        var context = new ConsumerContext(links, leaders, new ConsumerInbox(links.failure()), settings, observer);
        var parts = ConsumerParts.of(context, handedOut, protocol);
        this.groupId = context.groupId();
        this.fetching = parts.fetching();
        this.handover = parts.handover();
        this.member = parts.member();
        this.subscription = parts.subscription();
        this.commits = parts.commits();
        this.added = parts.added();
        this.lastMembership = parts.lastMembership();
        this.partitionLookup = new PartitionLookup(context);
        this.polling = new PollLoop(context, parts);
        this.exit = new ConsumerExit(context, parts);
    }

    /// Subscribes to topics as a member of the group `group.id`. Partitions are assigned during [#poll].
    public void subscribe(Collection<String> topics, RebalanceListener listener) {
        needGroup();
        subscription.named(List.copyOf(new TreeSet<>(topics)));
        handover.tell(listener);
    }

    /// Subscribes with a custom assignor, which replaces all others.
    ///
    /// @param topics supplies the topics at each rebalance, and regularly in between to detect a change
    public void subscribe(
            Supplier<Collection<String>> topics, RebalanceListener listener, Assignor assignor) {
        needGroup();
        member.subscribe(() -> List.copyOf(topics.get()), assignor);
        subscription.forget();
        handover.tell(listener);
    }

    /// Triggers a rebalance at the next [#poll].
    public void rejoin() {
        member.rejoin();
    }

    /// Returns false during a rebalance, when the coordinator may reject commits.
    public boolean isSettled() {
        return member.isSettled();
    }

    public void subscribe(Collection<String> topics) {
        subscribe(topics, RebalanceListener.NONE);
    }

    /// Subscribes to all topics whose whole name matches the pattern, including topics that are created later.
    public void subscribe(Pattern pattern, RebalanceListener listener) {
        needGroup();
        subscription.matching(pattern);
        handover.tell(listener);
    }

    /// Subscribes to all topics that match a regular expression in RE2 syntax. The broker does the matching, so this
    /// needs `group.protocol=consumer`.
    public void subscribeMatching(String expression, RebalanceListener listener) {
        needGroup();
        member.subscribe(expression);
        subscription.forget();
        handover.tell(listener);
    }

    private void needGroup() {
        if (groupId.isEmpty()) throw new IllegalStateException("a member of a group needs group.id");
    }

    /// Makes the automatic commit if that is on, leaves the group and releases all partitions, even if the listener
    /// throws.
    public void unsubscribe() {
        exit.unsubscribe();
    }

    /// Does the same as [#unsubscribe], but makes no automatic commit.
    public void unsubscribeWithoutCommit() {
        exit.unsubscribeWithoutCommit();
    }

    /// Commits the offsets after all records that [#poll] has returned, and waits for the result.
    ///
    /// @throws Refused if this consumer is no longer a member of its group
    public void commitSync() {
        commitOffsets(positions());
    }

    /// Commits offsets, and waits for the result.
    ///
    /// @param offsets the offset of the next record to read in each partition
    public void commitSync(Map<TopicPartition, Long> offsets) {
        var plain = new HashMap<TopicPartition, OffsetAndMetadata>();
        offsets.forEach((partition, offset) -> plain.put(partition, new OffsetAndMetadata(offset)));
        commitOffsets(plain);
    }

    /// Commits offsets with their metadata, and waits for the result.
    public void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitOffsets(offsets, Duration.ofMillis(links.timeoutMs()));
    }

    /// Does the same as the method without a timeout, but waits at most `timeout`.
    public void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        needGroupId();
        commits.commit(offsets, links.nowMs() + timeout.toMillis(), beforeWait);
    }

    /// Commits as [#commitSync] does, but without waiting. Commits reach the group in the order in which they were
    /// made.
    ///
    /// @return a future that completes in a later [#poll]
    public CompletableFuture<Void> commitAsync() {
        return commitOffsetsAsync(positions());
    }

    /// Commits these offsets without waiting. The future completes in a later [#poll].
    public CompletableFuture<Void> commitOffsetsAsync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        var done = new CompletableFuture<Void>();
        commitOffsetsAsync(offsets, why -> {
            if (why == null) done.complete(null);
            else done.completeExceptionally(why);
        });
        return done;
    }

    /// Commits these offsets without waiting.
    ///
    /// @param callback receives the failure, or null, in a later poll, commit or close. That call throws whatever the
    ///     callback throws.
    public void commitOffsetsAsync(
            Map<TopicPartition, OffsetAndMetadata> offsets, java.util.function.Consumer<RuntimeException> callback) {
        needGroupId();
        commits.commitLater(offsets, callback);
    }

    /// Waits for all asynchronous commits, and completes their futures and callbacks.
    public void awaitCommits(Duration timeout) {
        commits.awaitAll(links.nowMs() + timeout.toMillis());
    }

    /// Sets a listener that receives the offsets of every successful commit, including automatic ones.
    public void onCommitted(java.util.function.Consumer<Map<TopicPartition, OffsetAndMetadata>> listener) {
        commits.onCommitted(listener);
    }

    /// Returns the position of each partition that has one, with the leader epoch of the last record that was read.
    public Map<TopicPartition, OffsetAndMetadata> positions() {
        return fetching.positions();
    }

    /// Returns the position of one partition as [#positions] does, or null if it has none.
    public OffsetAndMetadata next(TopicPartition partition) {
        ReadPosition reading = fetching.reading(partition);
        return reading.hasPosition() ? reading.next() : null;
    }

    /// Returns the subscribed topics, including those that match a pattern.
    public List<String> topics() {
        return member.topics();
    }

    /// Fetches the group's committed offsets of all topics.
    public Map<TopicPartition, Committed> committed() {
        needGroupId();
        return new ClusterAdmin(links).groupOffsets().committed(groupId);
    }

    private void needGroupId() {
        if (groupId.isEmpty()) throw new IllegalStateException("commits need group.id");
    }

    /// Returns this consumer's member id, or an empty string if it is not a member of a group.
    public String memberId() {
        return member.memberId();
    }

    /// Returns the value of `group.instance.id`.
    public Optional<String> instanceId() {
        return Optional.ofNullable(member.instanceId());
    }

    /// Returns this consumer's identity in its group, for [Producer#sendOffsetsToTransaction]. A consumer that has left
    /// its group or was expelled keeps its last generation, so that the group fences the transaction.
    public ConsumerGroupMetadata groupMetadata() {
        LastMembership.Identity last = lastMembership.get();
        return new ReadingMember(groupId, last.generation(), last.memberId(), instanceId(),
                offsets -> new ReadingMember.Sources(leaders.clusterId(), commits.topicIds(offsets)));
    }

    /// Returns the group generation in which this member commits, or -1 if it is not a member.
    public int generation() {
        return member.generation();
    }

    /// Opens a consumer.
    ///
    /// @param settings see [moldau.client.consumer.ConsumerConfig]
    /// @throws IllegalArgumentException if settings are invalid; the message names all of them
    public static Consumer open(Map<String, String> settings) {
        return open(null, settings);
    }

    /// Opens a consumer on the first event loop of the caller's [World], such as a simulated one. With automatic
    /// commits off, a [#poll] with a timeout of zero does not block.
    ///
    /// @hidden Programs should use [#open(Map)].
    @Internal
    public static Consumer open(World lent, Map<String, String> settings) {
        return open(lent, settings, Shape.RECEIVED, List.of());
    }

    /// Opens a consumer for [#poll(Duration, BiConsumer)].
    ///
    /// @param shape converts each record
    /// @param assignors replace `partition.assignment.strategy`, unless the list is empty
    /// @hidden Programs should use [#open(Map)].
    @Internal
    public static Consumer open(
            World lent, Map<String, String> settings, Shape<?> shape, List<Assignor> assignors) {
        return open(lent, settings, shape, assignors, ConsumerObserver.NONE);
    }

    /// Opens a consumer for [#poll(Duration, BiConsumer)] that records metrics.
    ///
    /// @hidden Programs should use [#open(Map)].
    @Internal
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

    /// Opens a consumer whose group protocol the caller supplies. Streams uses this.
    ///
    /// @hidden Programs should use [#open(Map)].
    @Internal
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

    /// Returns an admin client on this consumer's connections. Do not close it.
    public ClusterAdmin admin() {
        return new ClusterAdmin(links);
    }

    /// Returns the consumer's cached metadata of brokers and topics.
    ///
    /// @hidden Programs should use [moldau.client.admin.Admin].
    @Internal
    public Leaders leaders() {
        return leaders;
    }

    /// Returns the partitions of a topic, in order. It may block to fetch metadata.
    ///
    /// @throws Refused with `UNKNOWN_TOPIC_OR_PARTITION` if the topic does not exist
    public List<TopicPartition> partitions(String topic) {
        return partitionLookup.of(topic);
    }

    /// Reads exactly these partitions from now on. A new partition starts at the committed offset of `group.id`, or
    /// else where `auto.offset.reset` says, unless you call [#seek] first.
    public void assign(Collection<TopicPartition> partitions) {
        if (member.isSubscribed()) throw new IllegalStateException("the group assigns partitions");
        if (!partitions.isEmpty()) lastMembership.forget();
        // Without a group the policy counts, with the next poll: a seek may come before.
        for (ReadPosition each : fetching.assign(partitions)) if (!groupId.isEmpty()) each.resume();
    }

    /// Also assigns the partitions that are added to a topic later, and reads them from their first record. The
    /// consumer looks for new partitions every `metadata.max.age.ms`.
    ///
    /// @param known the topic's current number of partitions
    public void assignAdded(String topic, int known) {
        if (member.isSubscribed()) throw new IllegalStateException("the group assigns partitions");
        added.watch(topic, known);
    }

    public Set<TopicPartition> assignment() {
        return fetching.assignment();
    }

    /// Sets the offset of the next record to read.
    public void seek(TopicPartition partition, long offset) {
        if (offset < 0) throw new IllegalArgumentException("offset " + offset);
        fetching.reading(partition).seek(offset);
    }

    /// Sets the offset of the next record to read. If it has a leader epoch, the consumer first checks whether the log
    /// was truncated before that offset.
    public void seek(TopicPartition partition, OffsetAndMetadata next) {
        fetching.reading(partition).seek(next.offset(), next.leaderEpoch().orElse(ReadPosition.NO_EPOCH));
    }

    public void seekToBeginning(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).begin(AdminOffsets.EARLIEST);
    }

    public void seekToEnd(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).begin(AdminOffsets.LATEST);
    }

    /// Seeks to the first record at or after `timestampMs`, or to the end if there is none.
    public void seekToTime(Collection<TopicPartition> partitions, long timestampMs) {
        if (timestampMs < 0) throw new IllegalArgumentException("timestamp " + timestampMs);
        for (TopicPartition each : partitions) fetching.reading(each).begin(timestampMs);
    }

    /// Returns the offset at which the next [#poll] continues. It blocks while that offset is looked up or checked for
    /// log truncation.
    public long position(TopicPartition partition) {
        return position(partition, Duration.ofMillis(links.timeoutMs()));
    }

    /// Does the same as the method without a timeout, but waits at most `timeout`.
    public long position(TopicPartition partition, Duration timeout) {
        return polling.position(partition, timeout, beforeWait);
    }

    /// Returns the number of offsets between the position and the end, as of the last fetch, or -1 if that is unknown.
    public long lag(TopicPartition partition) {
        ReadPosition reading = fetching.reading(partition);
        boolean isKnown = reading.hasPosition() && reading.endOffset != ReadPosition.NOWHERE;
        return isKnown ? Math.max(0, reading.endOffset - reading.position()) : -1;
    }

    /// Makes a later [#poll] find out the [#lag] if that is unknown, even if the partition is paused.
    public void requestLag(TopicPartition partition) {
        fetching.wantEnd(partition);
    }

    /// Makes [#lag] count up to these end offsets, until a fetch brings newer ones.
    public void updateLag(Map<TopicPartition, Long> endOffsets) {
        endOffsets.forEach(fetching::learnEnd);
    }

    /// Fetches the first offset of each partition.
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, AdminOffsets.EARLIEST);
    }

    /// Fetches the offset after the last readable record of each partition.
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, AdminOffsets.LATEST);
    }

    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, long timestamp) {
        var wanted = new HashMap<TopicPartition, Long>();
        for (TopicPartition each : partitions) wanted.put(each, timestamp);
        var found = new TreeMap<TopicPartition, Long>();
        new ClusterAdmin(links).offsets().at(wanted, fetching.isolation())
                .forEach((partition, at) -> found.put(partition, at.offset()));
        return found;
    }

    public void pause(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).pause();
    }

    public void resume(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).paused = false;
    }

    public Set<TopicPartition> paused() {
        var all = new TreeSet<TopicPartition>();
        for (ReadPosition each : fetching.readings()) if (each.paused) all.add(each.partition);
        return all;
    }

    /// Returns at most `max.poll.records` records, and waits up to `timeout` for the first.
    ///
    /// @return an empty list if no record arrived, or at once after [#wakeup]
    /// @throws Refused if the cluster rejects a request that the consumer needs in order to continue
    public List<Received> poll(Duration timeout) {
        var taken = new ArrayList<Received>();
        poll(timeout, (_, record) -> taken.add((Received) record));
        return taken;
    }

    /// Polls a consumer that was opened with its own [Shape].
    ///
    /// @param taker receives each record, partition by partition
    /// @return the number of records
    public int poll(Duration timeout, BiConsumer<TopicPartition, Object> taker) {
        if (exit.isClosed()) throw new IllegalStateException("the consumer is closed");
        return polling.poll(timeout, taker);
    }

    /// Ends each poll when its records have about this many bytes after decompression, if that is less than
    /// `fetch.max.bytes`. A larger record is still returned.
    public void limitPolls(long bytes) {
        fetching.limitPolls(bytes);
    }

    /// Returns a message that says why a partition cannot be read now, or an empty string if all can. Any thread may
    /// call this.
    public String waitingFor() {
        return fetching.waitingFor();
    }

    /// Makes a waiting [#poll], or else the next one, return at once. Any thread may call this.
    public void wakeup() {
        polling.wakeup();
    }

    /// Sets a check that runs before a commit or [#position] waits, and again after [#wakeup]. The check can end that
    /// call by throwing.
    public void beforeEachWait(Runnable check) {
        beforeWait = check;
    }

    @Override
    public void close() {
        close(ConsumerExit.TIMEOUT, GroupMembershipOperation.DEFAULT);
    }

    /// Closes the consumer. It makes the automatic commit if that is on, calls the listener, waits for pending commits,
    /// and leaves the group as `how` says. All steps run even if the thread is interrupted or a callback throws.
    ///
    /// @param timeout for all steps together; at most `request.timeout.ms` is used
    public void close(Duration timeout, GroupMembershipOperation how) {
        exit.close(timeout, how);
    }

    /// Closes the consumer without committing or leaving the group. The group keeps the member's partitions until its
    /// session expires, so that a member that returns in time continues with them.
    public void closeInGroup() {
        exit.closeInGroup();
    }
}
