package moldau.streams.engine.dsl;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsMetrics;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.Cancellable;
import moldau.streams.processor.ProcessorContext;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.Punctuator;
import moldau.streams.processor.StateRestoreCallback;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.To;
import moldau.streams.processor.api.ProcessingContext;

/// The context of a table's value transformer. It forbids `forward`, because the transformer's return value is its only
/// result.
record TransformerContext(ProcessingContext context) implements ProcessorContext {
    private NodeContext task() {
        return (NodeContext) context;
    }

    private static StreamsException noForward() {
        return new StreamsException("A ValueTransformerWithKey cannot forward records: what it"
                + " returns is the row's new value. Use KStream#process to forward others.");
    }

    @Override
    public <K, V> void forward(K key, V value) {
        throw noForward();
    }

    @Override
    public <K, V> void forward(K key, V value, To to) {
        throw noForward();
    }

    @Override
    public String applicationId() {
        return context.applicationId();
    }

    @Override
    public TaskId taskId() {
        return context.taskId();
    }

    @Override
    public Serde<?> keySerde() {
        return context.keySerde();
    }

    @Override
    public Serde<?> valueSerde() {
        return context.valueSerde();
    }

    @Override
    public File stateDir() {
        return context.stateDir();
    }

    @Override
    public StreamsMetrics metrics() {
        return context.metrics();
    }

    @Override
    public void register(StateStore store, StateRestoreCallback stateRestoreCallback) {
        throw new UnsupportedOperationException("Stores are registered by the library: name them in"
                + " transformValues, and get them with getStateStore");
    }

    @Override
    public <S extends StateStore> S getStateStore(String name) {
        return context.getStateStore(name);
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback) {
        return context.schedule(interval, type, callback);
    }

    @Override
    public Cancellable schedule(
            Instant startTime, Duration interval, PunctuationType type, Punctuator callback) {
        return context.schedule(startTime, interval, type, callback);
    }

    @Override
    public void commit() {
        context.commit();
    }

    @Override
    public String topic() {
        return task().origin().topic();
    }

    @Override
    public int partition() {
        return task().origin().partition();
    }

    @Override
    public long offset() {
        return task().origin().offset();
    }

    @Override
    public Headers headers() {
        return task().origin().headers();
    }

    @Override
    public long timestamp() {
        return task().origin().timestamp();
    }

    @Override
    public Map<String, Object> appConfigs() {
        return context.appConfigs();
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        return context.appConfigsWithPrefix(prefix);
    }

    @Override
    public long currentSystemTimeMs() {
        return context.currentSystemTimeMs();
    }

    @Override
    public long currentStreamTimeMs() {
        return context.currentStreamTimeMs();
    }
}
