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

/// A worker of a queue. [KafkaShareConsumer] is the real one; [MockShareConsumer] is for tests.
public interface ShareConsumer<K, V> extends Closeable {
    Set<String> subscription();

    /// Works on these topics from the next poll on, in place of those before.
    ///
    /// @param topics none is [#unsubscribe]
    void subscribe(Collection<String> topics);

    /// Leaves the group. Records of which nothing was said go to other members.
    void unsubscribe();

    /// The next records, which are locked for this member; waits for the first for as long as `timeout`. What was
    /// said of those before is sent. With implicit acknowledgement they are all accepted.
    ///
    /// @throws IllegalStateException with explicit acknowledgement, if nothing was said of one of them
    /// @throws moldau.client.common.errors.RecordDeserializationException if the next record cannot be read; it is
    ///     released, unless [#acknowledge(String, int, long, AcknowledgeType)] says otherwise
    ConsumerRecords<K, V> poll(Duration timeout);

    /// Accepts a record of the last poll.
    void acknowledge(ConsumerRecord<K, V> record);

    /// Says what became of a record of the last poll; the next poll or commit sends it.
    ///
    /// @throws IllegalStateException with implicit acknowledgement, or if it is too late
    void acknowledge(ConsumerRecord<K, V> record, AcknowledgeType type);

    /// As above, only for the record because of which the last poll threw.
    void acknowledge(String topic, int partition, long offset, AcknowledgeType type);

    /// As below, within `default.api.timeout.ms`.
    Map<TopicIdPartition, Optional<KafkaException>> commitSync();

    /// Sends what was said so far, and waits.
    ///
    /// @return for each partition concerned nothing, or why its acknowledgements may not count
    Map<TopicIdPartition, Optional<KafkaException>> commitSync(Duration timeout);

    /// Sends what was said so far; the callback hears what came of it.
    void commitAsync();

    /// @param callback null for none
    void setAcknowledgementCommitCallback(AcknowledgementCommitCallback callback);

    Uuid clientInstanceId(Duration timeout);

    /// How long the records of the last poll stay locked, from when they were fetched; empty before the first.
    Optional<Integer> acquisitionLockTimeoutMs();

    Map<MetricName, ? extends Metric> metrics();

    void registerMetricForSubscription(KafkaMetric metric);

    void unregisterMetricFromSubscription(KafkaMetric metric);

    /// As below, within 30 seconds.
    @Override
    void close();

    /// Sends what was said so far and leaves the group. It accepts nothing by itself: the rest goes to other members.
    void close(Duration timeout);

    /// Makes the call that waits on the consumer's thread, or the next one that would, throw a
    /// [moldau.client.common.errors.WakeupException]. Callable from any thread.
    void wakeup();
}
