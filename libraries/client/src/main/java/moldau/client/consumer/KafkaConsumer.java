package moldau.client.consumer;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.Cluster;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.PartitionInfo;
import moldau.client.common.Uuid;
import moldau.client.common.config.ConfigException;
import moldau.client.common.errors.InvalidConfigurationException;
import moldau.client.common.metrics.KafkaMetric;
import moldau.client.common.serialization.Deserializer;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.Given;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.consumer.ConsumerMetrics;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.metrics.LinkMetrics;
import moldau.client.engine.metrics.TelemetryPush;
import moldau.client.net.ClusterView;

/// Reads and deserializes records, from assigned partitions ([#assign]) or as a member of a group ([#subscribe]). Only
/// one thread may use a consumer, but any thread may call [#wakeup]. [moldau.client.Consumer] is the same engine for
/// raw bytes.
///
/// ```java
/// try (var consumer = new KafkaConsumer<String, String>(settings)) {
///     consumer.subscribe(List.of("clicks"));
///     while (true) for (var each : consumer.poll(Duration.ofSeconds(1))) ...
/// }
/// ```
///
/// No public method calls another, so a subclass that overrides several overloads sees each call once.
public class KafkaConsumer<K, V> implements Consumer<K, V> {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    private final PlainConsumer engine;
    private final ConsumerPlugins<K, V> plugins;
    private final ConsumerMetrics metrics;
    private final TelemetryPush telemetry;
    private final String groupId;
    private final boolean isClassic;
    private final Duration timeout;
    private final BlockingCalls patience = new BlockingCalls();
    private final SingleThreadGuard guard = new SingleThreadGuard();
    private final Committing committing;
    private final ConsumerLookups lookups;
    private final Selection selection;

    public KafkaConsumer(Map<String, Object> configs) {
        this(configs, null, null);
    }

    public KafkaConsumer(Properties properties) {
        this(properties, null, null);
    }

    public KafkaConsumer(
            Properties properties, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        this(new Given(properties), keyDeserializer, valueDeserializer);
    }

    /// Creates a consumer.
    ///
    /// @param keyDeserializer null to use `key.deserializer`
    /// @param valueDeserializer null to use `value.deserializer`
    public KafkaConsumer(
            Map<String, Object> configs, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        this(new Given(configs), keyDeserializer, valueDeserializer);
    }

    private KafkaConsumer(Given given, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        this.groupId = given.texts().getOrDefault(ConsumerConfig.GROUP_ID_CONFIG, "");
        if (groupId.isEmpty() && given.has(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG)
                && given.get(ConsumerSettings.ENABLE_AUTO_COMMIT)) {
            throw new InvalidConfigurationException(
                    "enable.auto.commit=true needs a group to commit for: set group.id, or leave it out.");
        }
        this.isClassic = given.get(ConsumerSettings.GROUP_PROTOCOL).equalsIgnoreCase("classic");
        this.timeout = Duration.ofMillis(given.get(ConsumerSettings.DEFAULT_API_TIMEOUT_MS));
        this.plugins = new ConsumerPlugins<>(given, keyDeserializer, valueDeserializer);
        try {
            this.metrics = new ConsumerMetrics(plugins.registry, !groupId.isEmpty());
            this.engine = PlainConsumer.open(
                    null, given.texts(), new RecordShape<>(plugins.keyDeserializer, plugins.valueDeserializer),
                    AssignorAdapter.all(plugins.assignors, this::whoAmI, this::clusterOf), metrics);
        } catch (Throwable e) {
            plugins.close();
            if (e instanceof IllegalArgumentException) throw new ConfigException(e.getMessage());
            throw e;
        }
        this.committing = new Committing(engine, metrics);
        this.selection = new Selection(engine, !groupId.isEmpty());
        this.lookups = new ConsumerLookups(engine.admin(), patience, given);
        LinkMetrics.register(plugins.registry.group("consumer-metrics"), engine.admin().links());
        this.telemetry = new TelemetryPush(engine.admin().links(), engine.leaders()::endpoints, plugins.registry,
                given.get(ConnectionSettings.ENABLE_METRICS_PUSH));
        engine.leaders().onCluster(plugins::notifyClusterListeners);
        engine.onCommitted(plugins.interceptors::committed);
        engine.beforeEachWait(patience::check);
    }

    private Cluster clusterOf(Collection<String> topics) {
        return ClusterView.of(engine.admin().topics().withBrokers(List.copyOf(topics)));
    }

    private ConsumerGroupMetadata whoAmI() {
        return engine.groupMetadata();
    }

    @Override
    public Set<TopicPartition> assignment() {
        return guard.use(() -> Set.copyOf(engine.assignment()));
    }

    /// Returns the subscribed topics, including those that match a pattern. It is empty after [#assign].
    @Override
    public Set<String> subscription() {
        return guard.use(() -> selection.isByGroup() ? Set.copyOf(engine.topics()) : Set.of());
    }

    @Override
    public void subscribe(Collection<String> topics) {
        subscribe(topics, (RebalanceListener) null);
    }

    @Override
    public void subscribe(Collection<String> topics, ConsumerRebalanceListener callback) {
        subscribe(topics, new ListenerAdapter(callback));
    }

    private void subscribe(Collection<String> topics, RebalanceListener listener) {
        Selection.checkTopics(topics);
        guard.run(() -> selection.topics(topics, listener));
    }

    @Override
    public void subscribe(Pattern pattern) {
        subscribe(pattern, (RebalanceListener) null);
    }

    @Override
    public void subscribe(Pattern pattern, ConsumerRebalanceListener callback) {
        subscribe(pattern, new ListenerAdapter(callback));
    }

    private void subscribe(Pattern pattern, RebalanceListener listener) {
        Selection.checkPattern(pattern == null ? null : pattern.pattern());
        guard.run(() -> selection.pattern(pattern, listener));
    }

    /// Subscribes to the topics that match a regular expression. The broker does the matching.
    ///
    /// @throws UnsupportedOperationException unless `group.protocol` is `consumer`
    @Override
    public void subscribe(SubscriptionPattern pattern) {
        subscribe(pattern, (RebalanceListener) null);
    }

    /// Subscribes as [#subscribe(SubscriptionPattern)] does, with a listener for rebalances.
    @Override
    public void subscribe(SubscriptionPattern pattern, ConsumerRebalanceListener callback) {
        subscribe(pattern, new ListenerAdapter(callback));
    }

    private void subscribe(SubscriptionPattern pattern, RebalanceListener listener) {
        if (isClassic) throw new UnsupportedOperationException("A SubscriptionPattern needs group.protocol=consumer.");
        Selection.checkPattern(pattern == null ? null : pattern.pattern());
        guard.run(() -> selection.matching(pattern.pattern(), listener));
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        Selection.checkPartitions(partitions);
        guard.run(() -> selection.partitions(partitions));
    }

    /// Leaves the group and releases all partitions. Unlike [#close], it makes no automatic commit.
    @Override
    public void unsubscribe() {
        guard.run(selection::nothing);
    }

    /// Returns at most `max.poll.records` records, and waits up to `timeout` for the first.
    ///
    /// @throws moldau.client.common.errors.WakeupException after [#wakeup]
    /// @throws moldau.client.common.errors.RecordDeserializationException if the next record cannot be deserialized.
    ///     Each poll retries that record until you [#seek] past it.
    @Override
    public ConsumerRecords<K, V> poll(Duration timeout) {
        Duration limited = BlockingCalls.limited(timeout);
        return guard.use(() -> {
            if (selection.isNothing()) {
                throw new IllegalStateException("There is nothing to poll: subscribe to topics or assign partitions.");
            }
            long nowNanos = System.nanoTime();
            metrics.polls(nowNanos);
            return take(nowNanos + limited.toNanos(), limited);
        });
    }

    private ConsumerRecords<K, V> take(long deadlineNanos, Duration timeout) {
        var taken = new Taken<K, V>();
        // A poll that a wakeup ends has shown all the same that the program is done with the one before.
        engine.lastPoll().finish();
        patience.check();
        for (Duration left = timeout; engine.poll(left, taken) == 0 && !taken.hasAdvanced();) {
            patience.check();
            long leftNanos = deadlineNanos - System.nanoTime();
            if (leftNanos <= 0) return ConsumerRecords.empty();
            left = Duration.ofMillis(Math.ceilDiv(leftNanos, 1_000_000));
        }
        ConsumerRecords<K, V> records = taken.records(engine);
        try {
            ConsumerRecords<K, V> shown = plugins.interceptors.consumed(records);
            if (engine.commitsByItself() && shown != null && !shown.isEmpty()) {
                engine.lastPoll().begin(shown.watch(records));
            }
            return shown;
        } catch (Throwable e) {
            // The program has not seen these records, so the positions are rewound to deliver them again.
            for (TopicPartition each : records.partitions()) {
                engine.seek(each, records.records(each).getFirst().offset());
            }
            throw e;
        }
    }

    @Override
    public void commitSync() {
        commitPositions(timeout);
    }

    @Override
    public void commitSync(Duration timeout) {
        commitPositions(timeout);
    }

    private void commitPositions(Duration timeout) {
        guard.run(() -> {
            selection.needGroup();
            committing.now(engine.positions(), timeout);
        });
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        commitOffsets(offsets, timeout);
    }

    /// Commits offsets, and waits for the result. Each offset is that of the next record to read.
    ///
    /// @throws CommitFailedException if this consumer is no longer a member of its group
    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        commitOffsets(offsets, timeout);
    }

    private void commitOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        guard.run(() -> {
            selection.needGroup();
            committing.now(Map.copyOf(offsets), timeout);
        });
    }

    @Override
    public void commitAsync() {
        commitPositionsLater(null);
    }

    @Override
    public void commitAsync(OffsetCommitCallback callback) {
        commitPositionsLater(callback);
    }

    private void commitPositionsLater(OffsetCommitCallback callback) {
        guard.run(() -> {
            selection.needGroup();
            committing.later(engine.positions(), callback);
        });
    }

    /// Commits offsets without waiting.
    ///
    /// @param callback runs on this thread, in a later poll, commit or close; may be null
    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        guard.run(() -> {
            selection.needGroup();
            committing.later(Map.copyOf(offsets), callback);
        });
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        if (offset < 0) throw new IllegalArgumentException("An offset cannot be negative: " + offset);
        guard.run(() -> engine.seek(partition, offset));
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata offsetAndMetadata) {
        guard.run(() -> engine.seek(partition, offsetAndMetadata));
    }

    /// Moves the position of these partitions.
    ///
    /// @param partitions empty for all assigned partitions
    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        guard.run(() -> engine.seekToBeginning(orAll(partitions)));
    }

    /// Moves the position of these partitions.
    ///
    /// @param partitions empty for all assigned partitions
    @Override
    public void seekToEnd(Collection<TopicPartition> partitions) {
        guard.run(() -> engine.seekToEnd(orAll(partitions)));
    }

    private Collection<TopicPartition> orAll(Collection<TopicPartition> partitions) {
        Selection.checkPartitions(partitions);
        return partitions.isEmpty() ? engine.assignment() : partitions;
    }

    @Override
    public long position(TopicPartition partition) {
        return awaitPosition(partition, timeout);
    }

    @Override
    public long position(TopicPartition partition, Duration timeout) {
        return awaitPosition(partition, timeout);
    }

    private long awaitPosition(TopicPartition partition, Duration timeout) {
        return guard.use(() -> engine.position(partition, BlockingCalls.limited(timeout)));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        return fetchCommitted(partitions, timeout);
    }

    /// Fetches the group's committed offsets. A partition without one maps to null.
    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
        return fetchCommitted(partitions, timeout);
    }

    private Map<TopicPartition, OffsetAndMetadata> fetchCommitted(Set<TopicPartition> partitions, Duration timeout) {
        return guard.use(() -> {
            selection.needGroup();
            long begunNanos = System.nanoTime();
            try {
                return lookups.committed(groupId, partitions, timeout);
            } finally {
                metrics.recordCommittedLookup(System.nanoTime() - begunNanos);
            }
        });
    }

    /// Returns the id under which brokers collect this consumer's metrics.
    ///
    /// @return null if the brokers collect no metrics, or none has responded in time
    /// @throws IllegalStateException if `enable.metrics.push` is false
    @Override
    public Uuid clientInstanceId(Duration timeout) {
        return telemetry.instanceId(timeout);
    }

    /// Returns a live view of the metrics, which any thread may read.
    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return plugins.registry.view();
    }

    @Override
    public void registerMetricForSubscription(KafkaMetric metric) {
        telemetry.add(metric);
    }

    @Override
    public void unregisterMetricFromSubscription(KafkaMetric metric) {
        telemetry.remove(metric);
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        return fetchPartitions(topic, timeout);
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        return fetchPartitions(topic, timeout);
    }

    private List<PartitionInfo> fetchPartitions(String topic, Duration timeout) {
        return guard.use(() -> lookups.partitions(topic, timeout));
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics() {
        return fetchTopics(timeout);
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
        return fetchTopics(timeout);
    }

    private Map<String, List<PartitionInfo>> fetchTopics(Duration timeout) {
        Cluster cluster = guard.use(() -> lookups.topics(timeout));
        var all = new TreeMap<String, List<PartitionInfo>>();
        for (String each : cluster.topics()) all.put(each, cluster.partitionsForTopic(each));
        return all;
    }

    @Override
    public Set<TopicPartition> paused() {
        return guard.use(() -> Set.copyOf(engine.paused()));
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        guard.run(() -> engine.pause(partitions));
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        guard.run(() -> engine.resume(partitions));
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestampsToSearch) {
        return fetchOffsets(timestampsToSearch, timeout);
    }

    /// Finds the first record at or after the given time in each partition. A partition without such a record maps to
    /// null.
    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Map<TopicPartition, Long> timestampsToSearch, Duration timeout) {
        return fetchOffsets(timestampsToSearch, timeout);
    }

    private Map<TopicPartition, OffsetAndTimestamp> fetchOffsets(
            Map<TopicPartition, Long> timestampsToSearch, Duration timeout) {
        timestampsToSearch.forEach((partition, timestamp) -> {
            if (timestamp < 0) {
                throw new IllegalArgumentException("A timestamp cannot be negative: " + timestamp + " for "
                        + partition);
            }
        });
        return guard.use(() -> lookups.offsets(timestampsToSearch, timeout));
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return fetchStarts(partitions, timeout);
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return fetchStarts(partitions, timeout);
    }

    private Map<TopicPartition, Long> fetchStarts(Collection<TopicPartition> partitions, Duration timeout) {
        return guard.use(() -> lookups.edges(partitions, AdminOffsets.EARLIEST, timeout));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return fetchEnds(partitions, timeout);
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return fetchEnds(partitions, timeout);
    }

    private Map<TopicPartition, Long> fetchEnds(Collection<TopicPartition> partitions, Duration timeout) {
        return guard.use(() -> {
            Map<TopicPartition, Long> ends = lookups.edges(partitions, AdminOffsets.LATEST, timeout);
            engine.updateLag(ends);
            return ends;
        });
    }

    @Override
    public OptionalLong currentLag(TopicPartition topicPartition) {
        long lag = guard.use(() -> {
            engine.requestLag(topicPartition);
            return engine.lag(topicPartition);
        });
        return lag < 0 ? OptionalLong.empty() : OptionalLong.of(lag);
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
        return guard.use(() -> {
            selection.needGroup();
            return whoAmI();
        });
    }

    @Override
    public void enforceRebalance() {
        rejoin();
    }

    /// Triggers a rebalance at the next [#poll].
    @Override
    public void enforceRebalance(String reason) {
        rejoin();
    }

    private void rejoin() {
        if (!isClassic && guard.isClosed()) return;
        guard.run(() -> {
            if (isClassic && groupId.isEmpty()) {
                throw new IllegalStateException("Only a member of a group can ask for a rebalance: set group.id.");
            }
            if (selection.isByGroup()) engine.rejoin();
        });
    }

    /// Makes a waiting call, or else the next call that would wait, throw a
    /// [moldau.client.common.errors.WakeupException]. Any thread may call this.
    @Override
    public void wakeup() {
        patience.wake();
        engine.wakeup();
    }

    @Override
    public void close() {
        shutDown(CloseOptions.timeout(CLOSE_TIMEOUT));
    }

    @Override
    public void close(Duration timeout) {
        shutDown(CloseOptions.timeout(timeout));
    }

    /// Closes the consumer. It makes the automatic commit if that is on, calls the listener, and leaves the group
    /// unless the options say otherwise. [#wakeup] does not affect this method or the code that it calls.
    ///
    /// Of the last poll, the automatic commit covers only the records that an iterator has moved past.
    @Override
    public void close(CloseOptions option) {
        shutDown(option);
    }

    private void shutDown(CloseOptions option) {
        Duration limited = BlockingCalls.limited(option.timeout().orElse(CLOSE_TIMEOUT));
        guard.runLast(() -> {
            patience.stopWaking();
            telemetry.close();
            try {
                engine.close(limited, option.groupMembershipOperation());
            } finally {
                patience.awaitThreads();
                guard.close();
                plugins.close();
            }
            BlockingCalls.checkInterrupt();
        });
    }
}
