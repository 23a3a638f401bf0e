package moldau.streams.engine.task;

import java.io.File;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsConfig;
import moldau.streams.StreamsMetrics;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.store.StoreContext;
import moldau.streams.engine.store.StorePosition;
import moldau.streams.processor.CommitCallback;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateRestoreCallback;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.api.RecordMetadata;

/// The shared state of both `MockProcessorContext` classes, and the context that their stores get. The stores have no
/// changelog, and their cache has size zero.
public final class MockTask implements StoreContext {
    private final StreamsConfig config;
    private final TaskId taskId;
    private final File stateDir;
    private final StreamsMetrics metrics;
    private final Cache cache = new Cache(0);
    private final Map<String, StateStore> stores = new HashMap<>();
    private RecordOrigin origin = RecordOrigin.at(0);
    private Long systemTimeMs;
    private Long streamTimeMs;

    /// @param settings `application.id` and `bootstrap.servers` may be left out
    /// @param stateDir null if no store needs one
    public MockTask(Properties settings, TaskId taskId, File stateDir) {
        Map<Object, Object> all = new HashMap<>(settings);
        all.putIfAbsent(StreamsConfig.APPLICATION_ID_CONFIG, "mock-application");
        all.putIfAbsent(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "dummy-bootstrap-host:0");
        this.config = new StreamsConfig(all);
        this.taskId = taskId;
        this.stateDir = stateDir;
        this.metrics = InstanceMetrics.unreported(Map.of());
    }

    /// Returns a value that the test must have set on the mock.
    ///
    /// @param setter the name of the mock's method that sets the value
    /// @throws IllegalStateException if the value is null
    public static <T> T given(T value, String setter) {
        if (value != null) return value;
        throw new IllegalStateException("The processor asks for something that the test has not said yet. Call "
                + setter + " first.");
    }

    public void record(String topic, int partition, long offset) {
        origin = new RecordOrigin(topic, partition, offset, 0, new RecordHeaders(), null, null);
    }

    public void systemTimeMs(long timeMs) {
        systemTimeMs = timeMs;
    }

    public long systemTimeMs() {
        return given(systemTimeMs, "setCurrentSystemTimeMs");
    }

    public void streamTimeMs(long timeMs) {
        streamTimeMs = timeMs;
    }

    public long streamTimeMs() {
        return given(streamTimeMs, "setCurrentStreamTimeMs");
    }

    /// Returns the store that was registered under this name, or null.
    @SuppressWarnings("unchecked")
    public <S extends StateStore> S store(String name) {
        return (S) stores.get(name);
    }

    @Override
    public void register(StateStore store, StateRestoreCallback restore) {
        stores.put(store.name(), store);
    }

    @Override
    public void register(StateStore store, StateRestoreCallback restore, CommitCallback commit) {
        register(store, restore);
    }

    @Override
    public String applicationId() {
        return config.getString(StreamsConfig.APPLICATION_ID_CONFIG);
    }

    @Override
    public TaskId taskId() {
        return taskId;
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return origin.topic() == null ? Optional.empty() : Optional.of(origin);
    }

    @Override
    public Serde<?> keySerde() {
        return config.defaultKeySerde();
    }

    @Override
    public Serde<?> valueSerde() {
        return config.defaultValueSerde();
    }

    @Override
    public File stateDir() {
        return Objects.requireNonNull(stateDir, "A store on disk needs a directory. Give one to the constructor"
                + " MockProcessorContext(Properties, TaskId, File), or use a store in memory.");
    }

    @Override
    public StreamsMetrics metrics() {
        return metrics;
    }

    @Override
    public Map<String, Object> appConfigs() {
        return config.appConfigs();
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        return config.originalsWithPrefix(prefix);
    }

    @Override
    public void log(String store, byte[] key, byte[] value, long timestampMs, Headers headers) {}

    @Override
    public String changelog(String store) {
        return applicationId() + "-" + store + "-changelog";
    }

    @Override
    public Cache cache() {
        return cache;
    }

    @Override
    public RecordContext origin() {
        return origin;
    }

    @Override
    public void origin(RecordContext other) {
        origin = RecordOrigin.of(other);
    }

    @Override
    public long timestamp() {
        return origin.timestamp();
    }

    @Override
    public Headers headers() {
        return origin.headers();
    }

    @Override
    public void headers(Headers headers) {
        origin = new RecordOrigin(
                origin.topic(), origin.partition(), origin.offset(), origin.timestamp(), headers, null, null);
    }

    @Override
    public void advance(StorePosition progress) {
        progress.note(origin.topic(), origin.partition(), origin.offset());
    }

    @Override
    public void expired(String store) {}
}
