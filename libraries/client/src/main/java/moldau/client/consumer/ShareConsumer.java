package moldau.client.consumer;

import java.io.Closeable;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.common.KafkaException;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.TopicIdPartition;
import moldau.client.common.Uuid;
import moldau.client.common.metrics.KafkaMetric;

/// The interface of a queue's worker. [KafkaShareConsumer] implements it, and [MockShareConsumer] is for tests.
public interface ShareConsumer<K, V> extends Closeable {
    Set<String> subscription();

    /// Replaces the subscription, from the next poll on.
    ///
    /// @param topics an empty collection has the effect of [#unsubscribe]
    void subscribe(Collection<String> topics);

    /// Leaves the group. Unacknowledged records go to other members.
    void unsubscribe();

    /// Sends the acknowledgements of the previous poll, and returns the next records, which are locked for this member.
    /// It waits up to `timeout` for the first record. In implicit mode, it accepts all records of the previous poll.
    ///
    /// @throws IllegalStateException in explicit mode, if a record of the previous poll is not acknowledged
    /// @throws moldau.client.common.errors.RecordDeserializationException if the next record cannot be deserialized.
    ///     That record is released, unless you call [#acknowledge(String, int, long, AcknowledgeType)].
    ConsumerRecords<K, V> poll(Duration timeout);

    /// Accepts a record of the last poll.
    void acknowledge(ConsumerRecord<K, V> record);

    /// Acknowledges a record of the last poll. The next poll or commit sends the acknowledgement.
    ///
    /// @throws IllegalStateException in implicit mode, or if the record can no longer be acknowledged
    void acknowledge(ConsumerRecord<K, V> record, AcknowledgeType type);

    /// Acknowledges the record that the last poll could not deserialize.
    void acknowledge(String topic, int partition, long offset, AcknowledgeType type);

    /// Sends the acknowledgements, and waits up to `default.api.timeout.ms` for their results.
    Map<TopicIdPartition, Optional<KafkaException>> commitSync();

    /// Sends the acknowledgements, and waits for their results.
    ///
    /// @return the failure of each partition concerned, which is empty on success
    Map<TopicIdPartition, Optional<KafkaException>> commitSync(Duration timeout);

    /// Sends the acknowledgements without waiting. The callback receives their results.
    void commitAsync();

    /// Sets the callback for the results of acknowledgements. Null removes it.
    void setAcknowledgementCommitCallback(AcknowledgementCommitCallback callback);

    Uuid clientInstanceId(Duration timeout);

    /// Returns how long the records of the last poll stay locked, counted from their fetch. It is empty before the
    /// first records have arrived.
    Optional<Integer> acquisitionLockTimeoutMs();

    Map<MetricName, ? extends Metric> metrics();

    void registerMetricForSubscription(KafkaMetric metric);

    void unregisterMetricFromSubscription(KafkaMetric metric);

    /// Closes the consumer, and waits at most 30 seconds.
    @Override
    void close();

    /// Sends the pending acknowledgements, and leaves the group. It accepts no record implicitly, so unacknowledged
    /// records go to other members.
    void close(Duration timeout);

    /// Makes a waiting call, or else the next call that would wait, throw a
    /// [moldau.client.common.errors.WakeupException]. Any thread may call this.
    void wakeup();
}
