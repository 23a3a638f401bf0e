package moldau.trials.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/// Stands for every plug-in that a client creates, and counts the calls that do not depend on timing.
public final class ClientSpy implements Serializer<String>, Deserializer<String>, Partitioner, MetricsReporter,
        ProducerInterceptor<String, String>, ConsumerInterceptor<String, String> {
    /// The setting that holds the counts.
    static final String SETTING = "spy";

    private Map<String, Integer> counts;

    private void count(String call) {
        counts.merge(call, 1, Integer::sum);
    }

    @Override
    @SuppressWarnings("unchecked")
    public void configure(Map<String, ?> settings) {
        counts = (Map<String, Integer>) settings.get(SETTING);
        count("configure");
    }

    @Override
    public void configure(Map<String, ?> settings, boolean isKey) {
        configure(settings);
        count((isKey ? "keys" : "values") + (settings.get("client.id") == null ? " without a client.id" : ""));
    }

    @Override
    public byte[] serialize(String topic, String text) {
        count("serialize");
        return text.getBytes(UTF_8);
    }

    @Override
    public String deserialize(String topic, byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    @Override
    public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster) {
        count("partition");
        return 0;
    }

    @Override
    public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
        count("onSend");
        return record;
    }

    @Override
    public void onAcknowledgement(RecordMetadata metadata, Exception failure) {
        count("onAcknowledgement");
    }

    @Override
    public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) {
        return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        if (!offsets.isEmpty()) count("onCommit");
    }

    @Override
    public void init(List<KafkaMetric> metrics) {
        count("init");
    }

    @Override
    public void metricChange(KafkaMetric metric) {
        // The names of metrics have a test of their own.
    }

    @Override
    public void metricRemoval(KafkaMetric metric) {
        // The names of metrics have a test of their own.
    }

    @Override
    public void close() {
        count("close");
    }
}
