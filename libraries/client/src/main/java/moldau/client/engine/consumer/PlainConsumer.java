package moldau.client.engine.consumer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.Consumer;
import moldau.client.RebalanceListener;
import moldau.client.Received;
import moldau.client.TopicPartition;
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
import moldau.client.engine.group.Assignor;
import moldau.client.engine.group.ClassicMember;
import moldau.client.engine.group.GroupMember;
import moldau.client.engine.group.HeartbeatMember;
import moldau.client.engine.group.LastMembership;
import moldau.client.net.Leaders;
import moldau.client.net.Links;

/// Implements [Consumer], and adds what Kafka's API, Streams and the tools need: a world that is lent, other shapes of
/// records, and other protocols of groups.
public final class PlainConsumer extends Consumer {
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
    private final LastPoll lastPoll;
    private Runnable beforeWait = () -> { };

    private PlainConsumer(Links links, Settings settings, HandedOut<?> handedOut, GroupMember.Protocol protocol,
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
        this.lastPoll = handover.lastPoll();
    }

    @Override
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

    @Override
    public void rejoin() {
        member.rejoin();
    }

    @Override
    public boolean isSettled() {
        return member.isSettled();
    }

    @Override
    public void subscribe(Pattern pattern, RebalanceListener listener) {
        needGroup();
        subscription.matching(pattern);
        handover.tell(listener);
    }

    @Override
    public void subscribeMatching(String expression, RebalanceListener listener) {
        needGroup();
        member.subscribe(expression);
        subscription.matchedByBroker();
        handover.tell(listener);
    }

    private void needGroup() {
        if (groupId.isEmpty()) throw new IllegalStateException("a member of a group needs group.id");
    }

    @Override
    public void unsubscribe() {
        exit.unsubscribe();
    }

    @Override
    public void unsubscribeWithoutCommit() {
        exit.unsubscribeWithoutCommit();
    }

    @Override
    public void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitOffsets(offsets, Duration.ofMillis(links.timeoutMs()));
    }

    @Override
    public void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        needGroupId();
        lastPoll.committed(offsets);
        commits.commit(offsets, links.nowMs() + timeout.toMillis(), beforeWait);
    }

    @Override
    public void commitOffsetsAsync(
            Map<TopicPartition, OffsetAndMetadata> offsets, java.util.function.Consumer<RuntimeException> callback) {
        needGroupId();
        lastPoll.committed(offsets);
        commits.commitLater(offsets, callback);
    }

    @Override
    public void awaitCommits(Duration timeout) {
        commits.awaitAll(links.nowMs() + timeout.toMillis());
    }

    @Override
    public void onCommitted(java.util.function.Consumer<Map<TopicPartition, OffsetAndMetadata>> listener) {
        commits.onCommitted(listener);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> positions() {
        return fetching.positions();
    }

    @Override
    public OffsetAndMetadata next(TopicPartition partition) {
        ReadPosition reading = fetching.reading(partition);
        return reading.hasPosition() ? reading.next() : null;
    }

    @Override
    public List<String> topics() {
        return member.topics();
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed() {
        needGroupId();
        var committed = new TreeMap<TopicPartition, OffsetAndMetadata>();
        admin().groupOffsets().committed(groupId).forEach((partition, it) -> committed.put(partition, it.next()));
        return committed;
    }

    private void needGroupId() {
        if (groupId.isEmpty()) throw new IllegalStateException("commits need group.id");
    }

    @Override
    public String memberId() {
        return member.memberId();
    }

    @Override
    public Optional<String> instanceId() {
        return Optional.ofNullable(member.instanceId());
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
        LastMembership.Identity last = lastMembership.get();
        return new ReadingMember(groupId, last.generation(), last.memberId(), instanceId(),
                offsets -> new ReadingMember.Sources(leaders.clusterId(), commits.topicIds(offsets)));
    }

    @Override
    public int generation() {
        return member.generation();
    }

    /// See [Consumer#open].
    public static PlainConsumer open(Map<String, String> settings) {
        return open(null, settings);
    }

    /// Opens a consumer on the first event loop of the caller's [World], such as a simulated one. With automatic
    /// commits off, a [#poll] with a timeout of zero does not block.
    public static PlainConsumer open(World lent, Map<String, String> settings) {
        return open(lent, settings, Shape.RECEIVED, List.of());
    }

    /// Opens a consumer for [#poll(Duration, BiConsumer)].
    ///
    /// @param shape converts each record
    /// @param assignors replace `partition.assignment.strategy`, unless the list is empty
    public static PlainConsumer open(
            World lent, Map<String, String> settings, Shape<?> shape, List<Assignor> assignors) {
        return open(lent, settings, shape, assignors, ConsumerObserver.NONE);
    }

    /// Opens a consumer for [#poll(Duration, BiConsumer)] that records metrics.
    public static PlainConsumer open(World lent, Map<String, String> settings, Shape<?> shape, List<Assignor> assignors,
            ConsumerObserver observer) {
        return openAs(lent, settings, shape, bySettings(assignors), observer);
    }

    /// Opens a consumer whose [#poll(Duration, BiConsumer)] hands out whole batches.
    public static PlainConsumer openForBatches(Map<String, String> settings, WholeBatches<?> shape) {
        return create(null, settings, new HandedOut.AsBatches<>(shape), bySettings(List.of()), ConsumerObserver.NONE);
    }

    private static GroupMember.Protocol bySettings(List<Assignor> assignors) {
        return (context, coordinator, held) ->
                ConsumerSettingsCheck.isOfBroker(context.settings()) ? new HeartbeatMember(context, coordinator, held)
                        : new ClassicMember(context, coordinator, held, assignors);
    }

    /// Opens a consumer whose group protocol the caller supplies. Streams uses this.
    public static PlainConsumer openAs(World lent, Map<String, String> settings, Shape<?> shape,
            GroupMember.Protocol protocol, ConsumerObserver observer) {
        return create(lent, settings, new HandedOut.AsRecords<>(shape), protocol, observer);
    }

    private static PlainConsumer create(World lent, Map<String, String> settings, HandedOut<?> handedOut,
            GroupMember.Protocol protocol, ConsumerObserver observer) {
        Settings checked = Settings.parse(ConsumerSettings.TABLE, settings).orThrow();
        ConsumerSettingsCheck.check(checked);
        IgnoredClientSettings.warn(IgnoredClientSettings.CONSUMER, checked);
        Links links = Links.of(lent, checked, checked.get(ConsumerSettings.DEFAULT_API_TIMEOUT_MS));
        links.stayWithCluster();
        return new PlainConsumer(links, checked, handedOut, protocol, observer);
    }

    /// Returns an admin client on this consumer's connections. Do not close it.
    public ClusterAdmin admin() {
        return new ClusterAdmin(links);
    }

    /// Returns the consumer's cached metadata of brokers and topics.
    public Leaders leaders() {
        return leaders;
    }

    @Override
    public List<TopicPartition> partitions(String topic) {
        return partitionLookup.of(topic);
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        if (member.isSubscribed()) throw new IllegalStateException("the group assigns partitions");
        if (!partitions.isEmpty()) lastMembership.forget();
        // Without a group the policy counts, with the next poll: a seek may come before.
        for (ReadPosition each : fetching.assign(partitions)) if (!groupId.isEmpty()) toMove(each.partition).resume();
    }

    @Override
    public void assignAdded(String topic, int known) {
        if (member.isSubscribed()) throw new IllegalStateException("the group assigns partitions");
        added.watch(topic, known);
    }

    @Override
    public Set<TopicPartition> assignment() {
        return fetching.assignment();
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        if (offset < 0) throw new IllegalArgumentException("offset " + offset);
        toMove(partition).seek(offset);
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata next) {
        toMove(partition).seek(next.offset(), next.leaderEpoch().orElse(ReadPosition.NO_EPOCH));
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) toMove(each).begin(AdminOffsets.EARLIEST);
    }

    @Override
    public void seekToEnd(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) toMove(each).begin(AdminOffsets.LATEST);
    }

    @Override
    public void seekToTime(Collection<TopicPartition> partitions, long timestampMs) {
        if (timestampMs < 0) throw new IllegalArgumentException("timestamp " + timestampMs);
        for (TopicPartition each : partitions) toMove(each).begin(timestampMs);
    }

    /// Returns a position that the program is about to move.
    private ReadPosition toMove(TopicPartition partition) {
        ReadPosition reading = fetching.reading(partition);
        lastPoll.moved(partition);
        return reading;
    }

    @Override
    public long position(TopicPartition partition) {
        return position(partition, Duration.ofMillis(links.timeoutMs()));
    }

    @Override
    public long position(TopicPartition partition, Duration timeout) {
        return polling.position(partition, timeout, beforeWait);
    }

    @Override
    public long lag(TopicPartition partition) {
        ReadPosition reading = fetching.reading(partition);
        boolean isKnown = reading.hasPosition() && reading.endOffset != ReadPosition.NOWHERE;
        return isKnown ? Math.max(0, reading.endOffset - reading.position()) : -1;
    }

    @Override
    public void requestLag(TopicPartition partition) {
        fetching.wantEnd(partition);
    }

    /// Makes [#lag] count up to these end offsets, until a fetch brings newer ones.
    public void updateLag(Map<TopicPartition, Long> endOffsets) {
        endOffsets.forEach(fetching::learnEnd);
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, AdminOffsets.EARLIEST);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return offsets(partitions, AdminOffsets.LATEST);
    }

    private Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, long timestamp) {
        return admin().offsets().at(partitions, timestamp, fetching.isolation());
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).pause();
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) fetching.reading(each).paused = false;
    }

    @Override
    public Set<TopicPartition> paused() {
        var all = new TreeSet<TopicPartition>();
        for (ReadPosition each : fetching.readings()) if (each.paused) all.add(each.partition);
        return all;
    }

    @Override
    public List<Received> poll(Duration timeout) {
        List<Received> taken = new ArrayList<>();
        poll(timeout, (_, record) -> taken.add((Received) record));
        if (taken.isEmpty() || !commitsByItself()) return taken;
        List<Received> shown = new ArrayList<>(taken);
        var progress = new PollProgress<>(List.of(taken), List.of(shown), each -> new PollProgress.Place(
                new TopicPartition(each.topic(), each.partition()), each.offset(), each.leaderEpoch()));
        lastPoll.begin(progress);
        return progress.watch(shown, shown);
    }

    public boolean commitsByItself() {
        return handover.commitsByItself();
    }

    /// For a caller of [#poll(Duration, BiConsumer)] who passes the records on to a program.
    public LastPoll lastPoll() {
        return lastPoll;
    }

    /// Polls a consumer that was opened with its own [Shape]. A record that the taker has got counts as finished.
    ///
    /// @param taker receives each record, partition by partition
    /// @return the number of records
    public int poll(Duration timeout, BiConsumer<TopicPartition, Object> taker) {
        if (exit.isClosed()) throw new IllegalStateException("the consumer is closed");
        lastPoll.finish();
        return polling.poll(timeout, taker);
    }

    /// From now on, a poll fails at a position that the log does not have, as with `auto.offset.reset=none`.
    public void failAtLostPositions() {
        fetching.failsAtLostPositions = true;
    }

    /// Ends each poll when its records have about this many bytes after decompression, if that is less than
    /// `fetch.max.bytes`. A larger record is still returned.
    public void limitPolls(long bytes) {
        fetching.limitPolls(bytes);
    }

    @Override
    public String waitingFor() {
        return fetching.waitingFor();
    }

    @Override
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

    @Override
    public void close(Duration timeout, GroupMembershipOperation how) {
        exit.close(timeout, how);
    }

    @Override
    public void closeInGroup() {
        exit.closeInGroup();
    }
}
