package moldau.streams.processor;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.streams.KeyValue;
import moldau.streams.StreamsMetrics;
import moldau.streams.engine.task.MockTask;

/// A mock like [moldau.streams.processor.api.MockProcessorContext], for transformers, which use the older context.
@Deprecated
public class MockProcessorContext implements ProcessorContext {
    private final MockTask task;
    private final List<CapturedForward> forwards = new ArrayList<>();
    private final List<CapturedPunctuator> punctuators = new ArrayList<>();
    private boolean committed;
    private String topic;
    private Integer partition;
    private Long offset;
    private Headers headers;
    private Long timestamp;

    /// A record that was forwarded.
    ///
    /// @param childName null if it was forwarded to all children
    /// @param timestamp -1 if none was set
    @SuppressWarnings("rawtypes")
    public record CapturedForward(String childName, long timestamp, KeyValue keyValue, Headers headers) {}

    /// A punctuator that was scheduled. It runs only when the test calls it.
    public static final class CapturedPunctuator {
        private final Instant startTime;
        private final Duration interval;
        private final PunctuationType type;
        private final Punctuator punctuator;
        private boolean cancelled;

        private CapturedPunctuator(Instant startTime, Duration interval, PunctuationType type, Punctuator punctuator) {
            this.startTime = startTime;
            this.interval = interval;
            this.type = type;
            this.punctuator = punctuator;
        }

        /// Returns the start time, or null if none was given.
        public Instant getStartTime() {
            return startTime;
        }

        public long getIntervalMs() {
            return interval.toMillis();
        }

        public PunctuationType getType() {
            return type;
        }

        public Punctuator getPunctuator() {
            return punctuator;
        }

        public void cancel() {
            cancelled = true;
        }

        public boolean cancelled() {
            return cancelled;
        }
    }

    public MockProcessorContext() {
        this(new Properties());
    }

    /// Creates a context.
    ///
    /// @param config needs no `application.id` or `bootstrap.servers`
    public MockProcessorContext(Properties config) {
        this(config, new TaskId(0, 0), null);
    }

    /// Creates a context for one task.
    ///
    /// @param stateDir the directory of persistent stores, or null if there are none
    public MockProcessorContext(Properties config, TaskId taskId, File stateDir) {
        task = new MockTask(config, taskId, stateDir);
    }

    public void setCurrentSystemTimeMs(long currentSystemTimeMs) {
        task.systemTimeMs(currentSystemTimeMs);
    }

    public void setCurrentStreamTimeMs(long currentStreamTimeMs) {
        task.streamTimeMs(currentStreamTimeMs);
    }

    /// Returns all punctuators that were scheduled, including cancelled ones.
    public List<CapturedPunctuator> scheduledPunctuators() {
        return new ArrayList<>(punctuators);
    }

    public void resetForwards() {
        forwards.clear();
    }

    /// Returns whether a commit was requested since the last [#resetCommit].
    public boolean committed() {
        return committed;
    }

    public void resetCommit() {
        committed = false;
    }

    /// Sets the metadata of the current record.
    public void setRecordMetadata(String topic, int partition, long offset, Headers headers, long timestamp) {
        this.topic = topic;
        this.partition = partition;
        this.offset = offset;
        this.headers = headers;
        this.timestamp = timestamp;
    }

    public void setTopic(String topic) {
        this.topic = topic;
    }

    public void setPartition(int partition) {
        this.partition = partition;
    }

    public void setOffset(long offset) {
        this.offset = offset;
    }

    public void setHeaders(Headers headers) {
        this.headers = headers;
    }

    public void setRecordTimestamp(long timestamp) {
        this.timestamp = timestamp;
    }

    /// Returns the records that were forwarded since the last [#resetForwards], in order.
    public List<CapturedForward> forwarded() {
        return new ArrayList<>(forwards);
    }

    /// Returns the forwarded records that this child would have received.
    public List<CapturedForward> forwarded(String childName) {
        List<CapturedForward> its = forwarded();
        its.removeIf(each -> each.childName() != null && !each.childName().equals(childName));
        return its;
    }

    @Override
    public String topic() {
        return MockTask.given(topic, "setTopic");
    }

    @Override
    public int partition() {
        return MockTask.given(partition, "setPartition");
    }

    @Override
    public long offset() {
        return MockTask.given(offset, "setOffset");
    }

    @Override
    public Headers headers() {
        return headers;
    }

    @Override
    public long timestamp() {
        return MockTask.given(timestamp, "setRecordTimestamp");
    }

    @Override
    public <K, V> void forward(K key, V value) {
        forward(key, value, To.all());
    }

    @Override
    public <K, V> void forward(K key, V value, To to) {
        long time = to.timestamp() < 0 && timestamp != null ? timestamp : to.timestamp();
        forwards.add(new CapturedForward(to.childName(), time, new KeyValue<>(key, value), headers));
    }

    @Override
    public void register(StateStore store, StateRestoreCallback stateRestoreCallback) {
        task.register(store, stateRestoreCallback);
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback) {
        return schedule(null, interval, type, callback);
    }

    @Override
    public Cancellable schedule(Instant startTime, Duration interval, PunctuationType type, Punctuator callback) {
        if (interval.toMillis() < 1) {
            throw new IllegalArgumentException("Punctuators are called every 1 ms or less often, not every "
                    + interval);
        }
        CapturedPunctuator captured = new CapturedPunctuator(startTime, interval, type, callback);
        punctuators.add(captured);
        return captured::cancel;
    }

    @Override
    public void commit() {
        committed = true;
    }

    @Override
    public <S extends StateStore> S getStateStore(String name) {
        return task.store(name);
    }

    @Override
    public long currentSystemTimeMs() {
        return task.systemTimeMs();
    }

    @Override
    public long currentStreamTimeMs() {
        return task.streamTimeMs();
    }

    @Override
    public String applicationId() {
        return task.applicationId();
    }

    @Override
    public TaskId taskId() {
        return task.taskId();
    }

    @Override
    public Serde<?> keySerde() {
        return task.keySerde();
    }

    @Override
    public Serde<?> valueSerde() {
        return task.valueSerde();
    }

    @Override
    public File stateDir() {
        return task.stateDir();
    }

    @Override
    public StreamsMetrics metrics() {
        return task.metrics();
    }

    @Override
    public Map<String, Object> appConfigs() {
        return task.appConfigs();
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        return task.appConfigsWithPrefix(prefix);
    }
}
