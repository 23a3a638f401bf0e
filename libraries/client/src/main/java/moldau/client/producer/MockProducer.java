package moldau.client.producer;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import moldau.client.TopicPartition;
import moldau.client.common.Cluster;
import moldau.client.common.KafkaException;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.PartitionInfo;
import moldau.client.common.Uuid;
import moldau.client.common.errors.ProducerFencedException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.metrics.KafkaMetric;
import moldau.client.common.serialization.Serializer;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;

/// A producer for tests, which stores records instead of sending them. It completes each send at once, or when the test
/// says so.
public class MockProducer<K, V> implements Producer<K, V> {
    private static final String FENCED = "The test has fenced this mock";

    public RuntimeException initTransactionException;
    public RuntimeException beginTransactionException;
    public RuntimeException sendOffsetsToTransactionException;
    public RuntimeException commitTransactionException;
    public RuntimeException abortTransactionException;
    public RuntimeException sendException;
    public RuntimeException flushException;
    public RuntimeException partitionsForException;
    public RuntimeException closeException;

    private final Cluster cluster;
    private final boolean autoComplete;
    private final Partitioner partitioner;
    private final Serializer<K> keySerializer;
    private final Serializer<V> valueSerializer;
    private final List<ProducerRecord<K, V>> sent = new ArrayList<>();
    private final List<ProducerRecord<K, V>> uncommitted = new ArrayList<>();
    private final ArrayDeque<Open> open = new ArrayDeque<>();
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final List<Map<String, Map<TopicPartition, OffsetAndMetadata>>> groupOffsets = new ArrayList<>();
    private final Map<String, Map<TopicPartition, OffsetAndMetadata>> uncommittedOffsets = new HashMap<>();
    private final Map<MetricName, Metric> metrics = new HashMap<>();
    private final List<KafkaMetric> addedMetrics = new ArrayList<>();
    private Uuid clientInstanceId;
    private boolean isTelemetryOff;
    private int timeouts;
    private boolean closed;
    private boolean fenced;
    private boolean initialized;
    private boolean inFlight;
    private boolean committed;
    private boolean aborted;
    private boolean sentOffsets;
    private long commits;

    /// A send that has not been completed yet.
    private record Open(Pending pending, TopicPartition partition, long offset) {
        void complete() {
            pending.written(partition, offset, -1);
        }
    }

    /// Creates a producer for the partitions of `cluster`.
    ///
    /// @param partitioner null to use the first partition
    /// @param keySerializer null to skip the serialization of keys
    /// @param valueSerializer null to skip the serialization of values
    public MockProducer(Cluster cluster, boolean autoComplete, Partitioner partitioner, Serializer<K> keySerializer,
            Serializer<V> valueSerializer) {
        this.cluster = cluster;
        this.autoComplete = autoComplete;
        this.partitioner = partitioner;
        this.keySerializer = keySerializer;
        this.valueSerializer = valueSerializer;
    }

    public MockProducer(
            boolean autoComplete, Partitioner partitioner, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        this(Cluster.empty(), autoComplete, partitioner, keySerializer, valueSerializer);
    }

    public MockProducer() {
        this(Cluster.empty(), false, null, null, null);
    }

    private void checkNotClosed() {
        if (closed) throw new IllegalStateException("This mock was closed before");
    }

    private void check(RuntimeException wanted) {
        checkNotClosed();
        if (fenced) throw new ProducerFencedException(FENCED);
        if (wanted != null) throw wanted;
    }

    private void checkInitialized() {
        if (!initialized) throw new IllegalStateException("initTransactions() comes first");
    }

    private void checkInFlight() {
        checkInitialized();
        if (!inFlight) throw new IllegalStateException("beginTransaction() comes first");
    }

    @Override
    public synchronized void initTransactions() {
        check(initTransactionException);
        if (initialized) throw new IllegalStateException("initTransactions() can be called only once");
        initialized = true;
        inFlight = false;
        committed = false;
        aborted = false;
        sentOffsets = false;
    }

    @Override
    public synchronized void beginTransaction() {
        check(beginTransactionException);
        checkInitialized();
        if (inFlight) throw new IllegalStateException("Commit or abort the transaction before this one");
        inFlight = true;
        committed = false;
        aborted = false;
        sentOffsets = false;
    }

    @Override
    public synchronized void sendOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata) {
        Objects.requireNonNull(groupMetadata, "The offsets need the result of their consumer's groupMetadata()");
        check(sendOffsetsToTransactionException);
        checkInFlight();
        if (offsets.isEmpty()) return;
        uncommittedOffsets.computeIfAbsent(groupMetadata.groupId(), _ -> new HashMap<>()).putAll(offsets);
        sentOffsets = true;
    }

    @Override
    public synchronized void commitTransaction() {
        check(commitTransactionException);
        checkInFlight();
        flush();
        sent.addAll(uncommitted);
        if (!uncommittedOffsets.isEmpty()) groupOffsets.add(new HashMap<>(uncommittedOffsets));
        uncommitted.clear();
        uncommittedOffsets.clear();
        committed = true;
        inFlight = false;
        commits++;
    }

    @Override
    public synchronized void abortTransaction() {
        check(abortTransactionException);
        checkInFlight();
        flush();
        uncommitted.clear();
        uncommittedOffsets.clear();
        aborted = true;
        inFlight = false;
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<K, V> record) {
        return send(record, null);
    }

    @Override
    public synchronized Future<RecordMetadata> send(ProducerRecord<K, V> record, Callback callback) {
        checkNotClosed();
        if (fenced) throw new KafkaException(FENCED, new ProducerFencedException(FENCED));
        check(sendException);
        byte[] key = keySerializer == null ? null
                : keySerializer.serialize(record.topic(), record.headers(), record.key());
        byte[] value = valueSerializer == null ? null
                : valueSerializer.serialize(record.topic(), record.headers(), record.value());
        var partition = new TopicPartition(record.topic(), partition(record, key, value));
        var pending = new Pending(record.topic(), partition.partition(), callback, null, record.headers());
        pending.sized(0, 0);
        long offset = offsets.merge(partition, 1L, Long::sum) - 1;
        (inFlight ? uncommitted : sent).add(record);
        var one = new Open(pending, partition, offset);
        if (autoComplete) one.complete();
        else open.add(one);
        return pending;
    }

    private int partition(ProducerRecord<K, V> record, byte[] key, byte[] value) {
        int count = cluster.partitionsForTopic(record.topic()).size();
        if (record.partition() == null) {
            return count == 0 || partitioner == null ? 0
                    : partitioner.partition(record.topic(), record.key(), key, record.value(), value, cluster);
        }
        if (count > 0 && record.partition() >= count) {
            throw new IllegalArgumentException("Topic " + record.topic() + " has " + count
                    + " partitions, so there is no partition "
                    + record.partition());
        }
        return record.partition();
    }

    /// Completes all sends, even if the producer is fenced.
    @Override
    public synchronized void flush() {
        checkNotClosed();
        if (flushException != null) throw flushException;
        while (!open.isEmpty()) completeNext();
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        if (partitionsForException != null) throw partitionsForException;
        return cluster.partitionsForTopic(topic);
    }

    public void disableTelemetry() {
        isTelemetryOff = true;
    }

    /// Makes [#clientInstanceId] time out.
    ///
    /// @param injectTimeoutExceptionCounter the number of calls that fail, or -1 for all
    public void injectTimeoutException(int injectTimeoutExceptionCounter) {
        timeouts = injectTimeoutExceptionCounter;
    }

    public void setClientInstanceId(Uuid instanceId) {
        clientInstanceId = instanceId;
    }

    @Override
    public Uuid clientInstanceId(Duration timeout) {
        if (isTelemetryOff) throw new IllegalStateException("The test has called disableTelemetry()");
        if (clientInstanceId == null) throw new UnsupportedOperationException("Call setClientInstanceId() first");
        if (timeouts == 0) return clientInstanceId;
        if (timeouts > 0) timeouts--;
        throw new TimeoutException();
    }

    @Override
    public Map<MetricName, Metric> metrics() {
        return metrics;
    }

    public void setMockMetrics(MetricName name, Metric metric) {
        metrics.put(name, metric);
    }

    @Override
    public synchronized void registerMetricForSubscription(KafkaMetric metric) {
        addedMetrics.add(metric);
    }

    @Override
    public synchronized void unregisterMetricFromSubscription(KafkaMetric metric) {
        addedMetrics.remove(metric);
    }

    /// Returns the metrics that are registered for subscription.
    public synchronized List<KafkaMetric> addedMetrics() {
        return List.copyOf(addedMetrics);
    }

    @Override
    public void close() {
        close(Duration.ZERO);
    }

    @Override
    public void close(Duration timeout) {
        if (closeException != null) throw closeException;
        closed = true;
    }

    public boolean closed() {
        return closed;
    }

    /// Fences this producer, as if another producer had taken over its transactional id.
    public synchronized void fenceProducer() {
        check(null);
        checkInitialized();
        fenced = true;
    }

    public boolean transactionInitialized() {
        return initialized;
    }

    public boolean transactionInFlight() {
        return inFlight;
    }

    public boolean transactionCommitted() {
        return committed;
    }

    public boolean transactionAborted() {
        return aborted;
    }

    public boolean flushed() {
        return open.isEmpty();
    }

    public boolean sentOffsets() {
        return sentOffsets;
    }

    public long commitCount() {
        return commits;
    }

    /// Returns the records that were sent outside transactions or in committed ones.
    public synchronized List<ProducerRecord<K, V>> history() {
        return new ArrayList<>(sent);
    }

    public synchronized List<ProducerRecord<K, V>> uncommittedRecords() {
        return new ArrayList<>(uncommitted);
    }

    /// Returns the committed offsets of each transaction, by group.
    public synchronized List<Map<String, Map<TopicPartition, OffsetAndMetadata>>> consumerGroupOffsetsHistory() {
        return new ArrayList<>(groupOffsets);
    }

    public synchronized Map<String, Map<TopicPartition, OffsetAndMetadata>> uncommittedOffsets() {
        return new HashMap<>(uncommittedOffsets);
    }

    /// Discards the recorded sends and offsets.
    public synchronized void clear() {
        sent.clear();
        uncommitted.clear();
        sentOffsets = false;
        open.clear();
        groupOffsets.clear();
        uncommittedOffsets.clear();
    }

    /// Completes the oldest pending send, and returns false if there is none.
    public synchronized boolean completeNext() {
        Open next = open.poll();
        if (next != null) next.complete();
        return next != null;
    }

    /// Fails the oldest pending send, and returns false if there is none.
    public synchronized boolean errorNext(RuntimeException e) {
        Open next = open.poll();
        if (next != null) next.pending().failed(e);
        return next != null;
    }
}
