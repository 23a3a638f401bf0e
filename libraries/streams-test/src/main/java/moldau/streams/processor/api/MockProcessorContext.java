package moldau.streams.processor.api;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsMetrics;
import moldau.streams.engine.task.MockTask;
import moldau.streams.processor.Cancellable;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.Punctuator;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.processor.TaskId;

/// A processor's context for unit tests. It only records what the processor forwards, schedules and commits. Use
/// `TopologyTestDriver` if those calls must take effect.
///
/// ```java
/// var context = new MockProcessorContext<String, Long>();
/// processor.init(context);
/// processor.process(new Record<>("a", "Moldau", 0));
/// assertEquals(1L, context.forwarded().getFirst().record().value());
/// ```
public class MockProcessorContext<KForward, VForward> implements ProcessorContext<KForward, VForward> {
    private final MockTask task;
    private final List<CapturedForward<? extends KForward, ? extends VForward>> forwards = new ArrayList<>();
    private final List<CapturedPunctuator> punctuators = new ArrayList<>();
    private boolean committed;

    /// A record that the processor has forwarded.
    ///
    /// @param <K> the type of the keys
    /// @param <V> the type of the values
    /// @param childName empty if it was forwarded to all children
    public record CapturedForward<K, V>(Record<K, V> record, Optional<String> childName) {
        public CapturedForward {
            Objects.requireNonNull(record, "record is null");
            Objects.requireNonNull(childName, "childName is null");
        }

        public CapturedForward(Record<K, V> record) {
            this(record, Optional.empty());
        }
    }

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

        public Duration getInterval() {
            return interval;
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

    /// Sets the topic, partition and offset of the next records.
    public void setRecordMetadata(String topic, int partition, long offset) {
        task.record(topic, partition, offset);
    }

    /// Returns the context with which to initialize stores. [#getStateStore] finds the stores that register with it.
    public StateStoreContext getStateStoreContext() {
        return task;
    }

    public <S extends StateStore> void addStateStore(S stateStore) {
        task.register(stateStore, null);
    }

    /// Returns the records that were forwarded since the last [#resetForwards], in order.
    public List<CapturedForward<? extends KForward, ? extends VForward>> forwarded() {
        return new ArrayList<>(forwards);
    }

    /// Returns the forwarded records that this child would have received.
    public List<CapturedForward<? extends KForward, ? extends VForward>> forwarded(String childName) {
        List<CapturedForward<? extends KForward, ? extends VForward>> its = forwarded();
        its.removeIf(each -> each.childName().isPresent() && !each.childName().get().equals(childName));
        return its;
    }

    @Override
    public <K extends KForward, V extends VForward> void forward(Record<K, V> record) {
        forward(record, null);
    }

    @Override
    public <K extends KForward, V extends VForward> void forward(Record<K, V> record, String childName) {
        forwards.add(new CapturedForward<>(record, Optional.ofNullable(childName)));
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return task.recordMetadata();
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
