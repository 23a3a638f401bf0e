package moldau.streams;

import java.io.Closeable;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serializer;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.ProducerRecord;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.engine.task.TaskEnvironment;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.ReadOnlyKeyValueStore;
import moldau.streams.state.ReadOnlySessionStore;
import moldau.streams.state.ReadOnlyWindowStore;
import moldau.streams.state.SessionStore;
import moldau.streams.state.SessionStoreWithHeaders;
import moldau.streams.state.TimestampedKeyValueStore;
import moldau.streams.state.TimestampedKeyValueStoreWithHeaders;
import moldau.streams.state.TimestampedWindowStore;
import moldau.streams.state.TimestampedWindowStoreWithHeaders;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.WindowStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a topology without a broker, one record at a time. A test writes input records, reads the results and inspects
/// the stores. Everything runs in one task, and each topic has one partition. Caches are flushed after each record, as
/// in a commit.
///
/// ```java
/// try (TopologyTestDriver driver = new TopologyTestDriver(topology)) {
///     var words = driver.createInputTopic(
///             "words", new StringSerializer(), new StringSerializer());
///     var counts = driver.createOutputTopic(
///             "counts", new StringDeserializer(), new LongDeserializer());
///     words.pipeInput("a", "Moldau");
///     assertEquals(KeyValue.pair("Moldau", 1L), counts.readKeyValue());
/// }
/// ```
public class TopologyTestDriver implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyTestDriver.class);

    /// The driver sets these intervals to 0, so that final window results and outer-join results are emitted
    /// immediately instead of once a second.
    private static final List<String> EMIT_INTERVALS = List.of(
            StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION,
            StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX);

    private final CapturedOutput written = new CapturedOutput();
    private final SubTopology sub;
    private final Set<String> globalTopics;
    private final InstanceMetrics metrics;
    private final StreamTask globals;
    private final StreamTask task;
    private final File directory;
    private final Map<String, Long> offsets = new HashMap<>();
    private long wallClockMs;

    public TopologyTestDriver(Topology topology) {
        this(topology, new Properties());
    }

    /// Creates a driver.
    ///
    /// @param config needs no `application.id` or `bootstrap.servers`
    public TopologyTestDriver(Topology topology, Properties config) {
        this(topology, config, null);
    }

    public TopologyTestDriver(Topology topology, Instant initialWallClockTime) {
        this(topology, new Properties(), initialWallClockTime);
    }

    /// Creates a driver with its own wall clock.
    ///
    /// @param initialWallClockTime null for the current time
    public TopologyTestDriver(
            Topology topology, Properties config, Instant initialWallClockTime) {
        wallClockMs = initialWallClockTime == null
                ? System.currentTimeMillis() : initialWallClockTime.toEpochMilli();
        Map<Object, Object> settings = new HashMap<>(config);
        settings.putIfAbsent(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "dummy-bootstrap-host:0");
        settings.putIfAbsent(StreamsConfig.APPLICATION_ID_CONFIG,
                "topology-test-driver-" + ThreadLocalRandom.current().nextInt(1_000_000));
        EMIT_INTERVALS.forEach(interval -> settings.putIfAbsent(interval, 0L));
        StreamsConfig streamsConfig = new StreamsConfig(settings);
        directory = new File(streamsConfig.getString(StreamsConfig.STATE_DIR_CONFIG),
                streamsConfig.getString(StreamsConfig.APPLICATION_ID_CONFIG));
        TopologyPlan plan = topology.draft().plan(streamsConfig, Set.of());
        sub = plan.united();
        SubTopology global = plan.globals();
        globalTopics = global.sourceTopics();
        Cache cache = new Cache(streamsConfig.cacheBytes());
        metrics = InstanceMetrics.unreported(streamsConfig.originals());
        globals = started(new TaskId(-1, -1), global,
                new TaskEnvironment(streamsConfig, written, cache, directory, Map.of(), metrics));
        task = started(new TaskId(0, 0), sub, new TaskEnvironment(
                streamsConfig, written, cache, directory, globals.stateStores(), metrics));
    }

    private StreamTask started(TaskId id, SubTopology part, TaskEnvironment around) {
        Set<TopicPartition> inputs = new LinkedHashSet<>();
        for (String topic : part.sourceTopics()) inputs.add(new TopicPartition(topic, 0));
        StreamTask started = new StreamTask(id, part, inputs, around);
        started.open();
        started.activate(wallClockMs);
        for (TopicPartition input : inputs) started.caughtUp(input, true);
        return started;
    }

    /// Returns the metrics of the task, its nodes and its stores, including the sensors that processors have added.
    public Map<MetricName, ? extends Metric> metrics() {
        return metrics.metrics();
    }

    /// Advances the wall clock, and calls the punctuators that become due.
    public void advanceWallClockTime(Duration advance) {
        Objects.requireNonNull(advance, "advance is null");
        wallClockMs += advance.toMillis();
        task.punctuateWallClock(wallClockMs);
        commit();
        processAll();
    }

    /// Creates an input for the test.
    ///
    /// @param topicName a topic that the topology reads
    public final <K, V> TestInputTopic<K, V> createInputTopic(
            String topicName, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        return createInputTopic(
                topicName, keySerializer, valueSerializer, Instant.now(), Duration.ZERO);
    }

    /// Creates an input whose timestamps advance automatically.
    ///
    /// @param startTimestamp the timestamp of the first record that has none
    /// @param autoAdvance how much later each further record is
    public final <K, V> TestInputTopic<K, V> createInputTopic(String topicName,
            Serializer<K> keySerializer, Serializer<V> valueSerializer, Instant startTimestamp,
            Duration autoAdvance) {
        return new TestInputTopic<>(
                this, topicName, keySerializer, valueSerializer, startTimestamp, autoAdvance);
    }

    public final <K, V> TestOutputTopic<K, V> createOutputTopic(
            String topicName, Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        return new TestOutputTopic<>(this, topicName, keyDeserializer, valueDeserializer);
    }

    /// Returns the topics that have been written to, including changelogs and repartition topics.
    public final Set<String> producedTopicNames() {
        return written.topics();
    }

    void pipe(String topic, byte[] key, byte[] value, Headers headers, long timestampMs) {
        boolean known = enqueue(topic, key, value, headers, timestampMs);
        if (!known) {
            throw new IllegalArgumentException("No source reads topic " + topic + ". The topology reads "
                    + new TreeSet<>(sub.sourceTopics()) + new TreeSet<>(globalTopics));
        }
        processAll();
    }

    /// Adds a record to the input of the task that reads its topic.
    ///
    /// @return false if no source reads the topic
    private boolean enqueue(
            String topic, byte[] key, byte[] value, Headers headers, long timestampMs) {
        boolean isGlobal = globalTopics.contains(topic);
        if (!isGlobal && !isRead(topic)) return false;
        long offset = offsets.merge(topic, 1L, Long::sum) - 1;
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(topic, 0, offset, timestampMs,
                TimestampType.CREATE_TIME, key == null ? ConsumerRecord.NULL_SIZE : key.length,
                value == null ? ConsumerRecord.NULL_SIZE : value.length, key, value,
                new RecordHeaders(headers), Optional.empty());
        TopicPartition partition = new TopicPartition(topic, 0);
        if (isGlobal) {
            globals.add(partition, List.of(record));
            while (globals.process(wallClockMs)) globals.prepareCommit();
        } else {
            task.add(partition, List.of(record));
        }
        return true;
    }

    /// Whether a source reads the topic, by its name or by a pattern.
    private boolean isRead(String topic) {
        if (sub.sourceTopics().contains(topic)) return true;
        for (TopologyNode node : sub.nodes()) {
            if (node instanceof TopologyNode.Source source && source.pattern() != null
                    && source.pattern().matcher(topic).matches()) {
                task.addInput(new TopicPartition(topic, 0), source);
                task.caughtUp(new TopicPartition(topic, 0), true);
                return true;
            }
        }
        return false;
    }

    private void processAll() {
        circulate();
        while (task.process(wallClockMs)) {
            task.punctuateStreamTime(wallClockMs);
            commit();
            circulate();
        }
        if (task.inputs().stream().anyMatch(input -> task.buffered(input) > 0)) {
            LOG.info("Some records wait for other topics, as max.task.idle.ms says. Pipe records into those, or"
                    + " advance the wall clock.");
        }
    }

    private void commit() {
        task.prepareCommit();
        task.committable();
        task.committed();
        task.logged(Map.of());
    }

    /// Feeds the topology's output records back in if it also reads their topic, such as a repartition topic.
    private void circulate() {
        for (ProducerRecord<byte[], byte[]> each; (each = written.take()) != null; ) {
            enqueue(each.topic(), each.key(), each.value(), each.headers(), each.timestamp());
        }
    }

    long queueSize(String topic) {
        Deque<ProducerRecord<byte[], byte[]>> records = written.of(topic);
        return records == null ? 0 : records.size();
    }

    ProducerRecord<byte[], byte[]> read(String topic) {
        Deque<ProducerRecord<byte[], byte[]>> records = written.of(topic);
        if (records == null) {
            throw new NoSuchElementException("The topology wrote nothing to " + topic + ", only to "
                    + new TreeSet<>(written.topics()));
        }
        if (records.isEmpty()) throw new NoSuchElementException("All records of " + topic + " have been read.");
        return records.remove();
    }

    /// Returns all stores by name, in their internal form.
    public Map<String, StateStore> getAllStateStores() {
        Map<String, StateStore> all = new HashMap<>(task.stateStores());
        all.putAll(globals.stateStores());
        return all;
    }

    /// Returns a custom store.
    ///
    /// @throws IllegalArgumentException for a built-in type of store, which has its own method
    public StateStore getStateStore(String name) throws IllegalArgumentException {
        StateStore store = store(name);
        String method = switch (store) {
            case VersionedKeyValueStore<?, ?> _ -> "getVersionedKeyValueStore()";
            case TimestampedKeyValueStore<?, ?> _ -> "getTimestampedKeyValueStore()";
            case ReadOnlyKeyValueStore<?, ?> _ -> "getKeyValueStore()";
            case TimestampedWindowStore<?, ?> _ -> "getTimestampedWindowStore()";
            case ReadOnlyWindowStore<?, ?> _ -> "getWindowStore()";
            case ReadOnlySessionStore<?, ?> _ -> "getSessionStore()";
            case null, default -> null;
        };
        if (method != null) {
            throw new IllegalArgumentException("Store " + name + " is one of the library's. Ask for it with "
                    + method);
        }
        return store;
    }

    private StateStore store(String name) {
        StateStore store = task.stateStores().get(name);
        return store != null ? store : globals.stateStores().get(name);
    }

    /// Returns a key-value store without its timestamps, or null if there is none.
    public <K, V> KeyValueStore<K, V> getKeyValueStore(String name) {
        return store(name) instanceof KeyValueStore<?, ?> found
                ? TestKeyValueView.of(found, ValueForm.VALUES) : null;
    }

    /// Returns a key-value store with timestamps, or null if there is none.
    public <K, V> KeyValueStore<K, ValueAndTimestamp<V>> getTimestampedKeyValueStore(String name) {
        return store(name) instanceof KeyValueStore<?, ?> found
                && (found instanceof TimestampedKeyValueStore
                        || found instanceof TimestampedKeyValueStoreWithHeaders)
                ? TestKeyValueView.of(found, ValueForm.TIMESTAMPED) : null;
    }

    /// Returns a key-value store with timestamps and headers, or null if there is none.
    @SuppressWarnings("unchecked")
    public <K, V> KeyValueStore<K, ValueTimestampHeaders<V>>
            getTimestampedKeyValueStoreWithHeaders(String name) {
        return store(name) instanceof TimestampedKeyValueStoreWithHeaders<?, ?> found
                ? (KeyValueStore<K, ValueTimestampHeaders<V>>) (KeyValueStore<?, ?>) found : null;
    }

    /// Returns a versioned store, or null if there is none.
    @SuppressWarnings("unchecked")
    public <K, V> VersionedKeyValueStore<K, V> getVersionedKeyValueStore(String name) {
        return store(name) instanceof VersionedKeyValueStore<?, ?> found
                ? (VersionedKeyValueStore<K, V>) found : null;
    }

    /// Returns a window store without its timestamps, or null if there is none.
    public <K, V> WindowStore<K, V> getWindowStore(String name) {
        return store(name) instanceof WindowStore<?, ?> found
                ? TestWindowView.of(found, ValueForm.VALUES) : null;
    }

    /// Returns a window store with timestamps, or null if there is none.
    public <K, V> WindowStore<K, ValueAndTimestamp<V>> getTimestampedWindowStore(String name) {
        return store(name) instanceof WindowStore<?, ?> found
                && (found instanceof TimestampedWindowStore
                        || found instanceof TimestampedWindowStoreWithHeaders)
                ? TestWindowView.of(found, ValueForm.TIMESTAMPED) : null;
    }

    /// Returns a window store with timestamps and headers, or null if there is none.
    @SuppressWarnings("unchecked")
    public <K, V> WindowStore<K, ValueTimestampHeaders<V>> getTimestampedWindowStoreWithHeaders(
            String name) {
        return store(name) instanceof TimestampedWindowStoreWithHeaders<?, ?> found
                ? (WindowStore<K, ValueTimestampHeaders<V>>) (WindowStore<?, ?>) found : null;
    }

    /// Returns a session store without its headers, or null if there is none.
    @SuppressWarnings("unchecked")
    public <K, V> SessionStore<K, V> getSessionStore(String name) {
        if (store(name) instanceof SessionStoreWithHeaders<?, ?> found) {
            return new TestSessionView<>((SessionStoreWithHeaders<K, V>) found);
        }
        return store(name) instanceof SessionStore<?, ?> found ? (SessionStore<K, V>) found : null;
    }

    /// Returns a session store with headers, or null if there is none.
    @SuppressWarnings("unchecked")
    public <K, V> SessionStoreWithHeaders<K, V> getSessionStoreWithHeaders(String name) {
        return store(name) instanceof SessionStoreWithHeaders<?, ?> found
                ? (SessionStoreWithHeaders<K, V>) found : null;
    }

    /// Closes the processors and stores, and deletes their files.
    @Override
    public void close() {
        try {
            task.close(true);
            globals.close(true);
            circulate();
        } finally {
            delete(directory);
        }
    }

    private static void delete(File file) {
        File[] inside = file.listFiles();
        if (inside != null) {
            for (File each : inside) delete(each);
        }
        if (file.exists() && !file.delete()) LOG.warn("{} could not be deleted.", file);
    }
}
