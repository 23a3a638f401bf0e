package moldau.streams.engine.task;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsMetrics;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.Cancellable;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.Punctuator;
import moldau.streams.processor.StateRestoreCallback;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.To;
import moldau.streams.processor.api.FixedKeyProcessorContext;
import moldau.streams.processor.api.FixedKeyRecord;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;
import moldau.streams.processor.api.RecordMetadata;

/// The context of one processor. It implements all variants of the processor context interface.
final class WorkContext implements ProcessorContext<Object, Object>,
        FixedKeyProcessorContext<Object, Object>, moldau.streams.processor.ProcessorContext,
        NodeContext {
    final String name;
    final StreamTask task;
    private final CurrentRecord now;
    private final Set<String> stores;
    private TaskStep[] children = TaskStep.NONE;

    WorkContext(String name, StreamTask task, Set<String> stores) {
        this.name = name;
        this.task = task;
        this.now = task.now;
        this.stores = stores;
    }

    boolean isTerminal() {
        return children.length == 0;
    }

    void children(List<TaskStep> attached) {
        children = attached.toArray(TaskStep[]::new);
    }

    @Override
    public <K, V> void forward(Record<K, V> record) {
        @SuppressWarnings("unchecked")
        Record<Object, Object> given = (Record<Object, Object>) record;
        long timestamp = now.timestamp;
        Headers headers = now.headers;
        now.forwarded(record.timestamp(), record.headers());
        for (TaskStep child : children) child.process(given);
        now.forwarded(timestamp, headers);
    }

    @Override
    public <K, V> void forward(Record<K, V> record, String childName) {
        if (childName == null) {
            forward(record);
            return;
        }
        @SuppressWarnings("unchecked")
        Record<Object, Object> given = (Record<Object, Object>) record;
        long timestamp = now.timestamp;
        Headers headers = now.headers;
        now.forwarded(record.timestamp(), record.headers());
        child(childName).process(given);
        now.forwarded(timestamp, headers);
    }

    private TaskStep child(String childName) {
        for (TaskStep child : children) {
            if (child.name.equals(childName)) return child;
        }
        throw new StreamsException("Processor " + name + " forwards to " + childName + ", but the nodes below it are "
                + Arrays.stream(children).map(child -> child.name).toList() + ".");
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record) {
        forward(open(record));
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record, String childName) {
        forward(open(record), childName);
    }

    private static <K, V> Record<K, V> open(FixedKeyRecord<K, V> record) {
        return new Record<>(record.key(), record.value(), record.timestamp(), record.headers());
    }

    @Override
    public <K, V> void forward(K key, V value) {
        forward(new Record<>(key, value, now.timestamp, now.headers));
    }

    @Override
    public <K, V> void forward(K key, V value, To to) {
        long timestamp = to.timestamp() < 0 ? now.timestamp : to.timestamp();
        forward(new Record<>(key, value, timestamp, now.headers), to.childName());
    }

    @Override
    public String applicationId() {
        return task.stores.applicationId();
    }

    @Override
    public TaskId taskId() {
        return task.id();
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return task.stores.recordMetadata();
    }

    @Override
    public Serde<?> keySerde() {
        return task.stores.keySerde();
    }

    @Override
    public Serde<?> valueSerde() {
        return task.stores.valueSerde();
    }

    @Override
    public File stateDir() {
        return task.stores.stateDir();
    }

    @Override
    public StreamsMetrics metrics() {
        return task.stores.metrics();
    }

    @Override
    public void register(StateStore store, StateRestoreCallback stateRestoreCallback) {
        task.stores.register(store, stateRestoreCallback);
    }

    @Override
    public <S extends StateStore> S getStateStore(String storeName) {
        StateStore store = stores.contains(storeName)
                ? task.stores.get(storeName) : task.globalStore(storeName);
        if (store == null) {
            throw new StreamsException("Processor " + name + " asks for store " + storeName
                    + ", but has only " + stores + ". Connect it with"
                    + " Topology.connectProcessorAndStateStores, or let the processor's supplier"
                    + " return it from stores().");
        }
        @SuppressWarnings("unchecked")
        S typed = (S) store;
        return typed;
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback) {
        return task.punctuations.schedule(name, interval, type, callback);
    }

    @Override
    public Cancellable schedule(
            Instant startTime, Duration interval, PunctuationType type, Punctuator callback) {
        return task.punctuations.schedule(name, startTime, interval, type, callback);
    }

    @Override
    public void commit() {
        task.wantCommit();
    }

    @Override
    public String topic() {
        return now.topic;
    }

    @Override
    public int partition() {
        return now.partition;
    }

    @Override
    public long offset() {
        return now.offset;
    }

    @Override
    public Headers headers() {
        return now.headers;
    }

    @Override
    public long timestamp() {
        return now.timestamp;
    }

    @Override
    public Map<String, Object> appConfigs() {
        return task.stores.appConfigs();
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        return task.stores.appConfigsWithPrefix(prefix);
    }

    @Override
    public long currentSystemTimeMs() {
        return now.wallClockMs;
    }

    @Override
    public long currentStreamTimeMs() {
        return now.streamTimeMs;
    }

    @Override
    public void dropped(Drop why) {
        task.dropped(why);
    }

    @Override
    public void defersResults() {
        task.changes.holdUntilCommits();
    }

    @Override
    public RecordOrigin origin() {
        return now.origin();
    }

    @Override
    public void origin(RecordOrigin origin) {
        now.set(origin);
    }

    @Override
    public void noteTime(String key, long value) {
        task.notes.put(key, value);
    }

    @Override
    public long notedTime(String key) {
        return task.notes.getOrDefault(key, -1L);
    }

    @Override
    public OperatorTime operatorTime(String store) {
        return task.times.computeIfAbsent(
                CommitMetadata.key("moldau.time.", store), key -> new OperatorTime(notedTime(key)));
    }
}
