package moldau.client.consumer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.TopicIdPartition;
import moldau.client.common.Uuid;
import moldau.client.common.metrics.KafkaMetric;

/// A share consumer for tests, without a cluster. Each poll returns the records that were added since the previous one.
/// Acknowledgements have no effect.
public class MockShareConsumer<K, V> implements ShareConsumer<K, V> {
    private final Set<String> topics = new TreeSet<>();
    private Map<TopicPartition, List<ConsumerRecord<K, V>>> added = new LinkedHashMap<>();
    private Uuid clientInstanceId;
    private boolean isClosed;

    /// Adds a record for the next poll.
    ///
    /// @throws IllegalStateException if the consumer has not subscribed to its topic
    public synchronized void addRecord(ConsumerRecord<K, V> record) {
        checkOpen();
        if (!topics.contains(record.topic())) {
            throw new IllegalStateException("Subscribe to " + record.topic() + " before adding records of it.");
        }
        added.computeIfAbsent(new TopicPartition(record.topic(), record.partition()),
                _ -> new ArrayList<>()).add(record);
    }

    public synchronized void setClientInstanceId(Uuid clientInstanceId) {
        this.clientInstanceId = clientInstanceId;
    }

    @Override
    public synchronized Set<String> subscription() {
        checkOpen();
        return Set.copyOf(topics);
    }

    @Override
    public synchronized void subscribe(Collection<String> topics) {
        unsubscribe();
        this.topics.addAll(topics);
    }

    @Override
    public synchronized void unsubscribe() {
        checkOpen();
        topics.clear();
    }

    @Override
    public synchronized ConsumerRecords<K, V> poll(Duration timeout) {
        checkOpen();
        var records = new ConsumerRecords<>(added, Map.<TopicPartition, OffsetAndMetadata>of());
        added = new LinkedHashMap<>();
        return records;
    }

    @Override
    public void acknowledge(ConsumerRecord<K, V> record) {}

    @Override
    public void acknowledge(ConsumerRecord<K, V> record, AcknowledgeType type) {}

    @Override
    public void acknowledge(String topic, int partition, long offset, AcknowledgeType type) {}

    @Override
    public Map<TopicIdPartition, Optional<KafkaException>> commitSync() {
        return new HashMap<>();
    }

    @Override
    public Map<TopicIdPartition, Optional<KafkaException>> commitSync(Duration timeout) {
        return new HashMap<>();
    }

    @Override
    public void commitAsync() {}

    @Override
    public void setAcknowledgementCommitCallback(AcknowledgementCommitCallback callback) {}

    /// Returns the id that the test has set.
    ///
    /// @throws UnsupportedOperationException if none is set
    @Override
    public synchronized Uuid clientInstanceId(Duration timeout) {
        if (clientInstanceId == null) throw new UnsupportedOperationException("Call setClientInstanceId first.");
        return clientInstanceId;
    }

    @Override
    public Optional<Integer> acquisitionLockTimeoutMs() {
        return Optional.empty();
    }

    @Override
    public synchronized Map<MetricName, ? extends Metric> metrics() {
        checkOpen();
        return Map.of();
    }

    @Override
    public void registerMetricForSubscription(KafkaMetric metric) {}

    @Override
    public void unregisterMetricFromSubscription(KafkaMetric metric) {}

    @Override
    public synchronized void close() {
        isClosed = true;
    }

    @Override
    public void close(Duration timeout) {
        close();
    }

    /// Does nothing, because no poll waits.
    @Override
    public void wakeup() {}

    private void checkOpen() {
        if (isClosed) throw new IllegalStateException("The consumer is closed. Create a new one.");
    }
}
