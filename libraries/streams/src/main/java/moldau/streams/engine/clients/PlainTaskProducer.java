package moldau.streams.engine.clients;

import java.util.Map;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.client.engine.producer.PlainProducer;

/// A [TaskProducer] backed by a `moldau.client` producer that runs on the instance's event loop.
record PlainTaskProducer(PlainProducer producer, ClientRegistry registry) implements TaskProducer {
    @Override
    public void send(Event event, Receipt receipt) {
        producer.send(event, receipt);
    }

    @Override
    public int partitions(String topic) {
        return producer.partitions(topic);
    }

    @Override
    public void sendNow() {
        producer.sendNow();
    }

    @Override
    public void flush() {
        producer.flush();
    }

    @Override
    public void abort() {
        producer.initTransactions();
    }

    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata membership) {
        if (!offsets.isEmpty()) producer.sendOffsetsToTransaction(offsets, membership);
        producer.commitTransaction();
    }

    @Override
    public boolean survivesRebalances() {
        return true;
    }

    @Override
    public boolean offerCommit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata membership) {
        if (!offsets.isEmpty() && !producer.offerOffsetsToTransaction(offsets, membership)) return false;
        producer.commitTransaction();
        return true;
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return registry.view();
    }

    @Override
    public void close() {
        try (registry) {
            producer.close();
        }
    }
}
