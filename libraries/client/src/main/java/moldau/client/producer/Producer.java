package moldau.client.producer;

import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.PartitionInfo;
import moldau.client.common.Uuid;
import moldau.client.common.errors.ProducerFencedException;
import moldau.client.common.metrics.KafkaMetric;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;

/// The interface of a producer. [KafkaProducer] implements and documents it, and [MockProducer] is for tests.
public interface Producer<K, V> extends Closeable {
    void initTransactions();

    void beginTransaction() throws ProducerFencedException;

    void sendOffsetsToTransaction(
            Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata groupMetadata)
            throws ProducerFencedException;

    void commitTransaction() throws ProducerFencedException;

    void abortTransaction() throws ProducerFencedException;

    Future<RecordMetadata> send(ProducerRecord<K, V> record);

    Future<RecordMetadata> send(ProducerRecord<K, V> record, Callback callback);

    void flush();

    List<PartitionInfo> partitionsFor(String topic);

    Map<MetricName, ? extends Metric> metrics();

    /// Offers one of the program's metrics to brokers that collect telemetry, if this producer pushes metrics.
    default void registerMetricForSubscription(KafkaMetric metric) {
    }

    default void unregisterMetricFromSubscription(KafkaMetric metric) {
    }

    Uuid clientInstanceId(Duration timeout);

    @Override
    void close();

    void close(Duration timeout);
}
