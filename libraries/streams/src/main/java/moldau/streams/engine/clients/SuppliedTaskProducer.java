package moldau.streams.engine.clients;

import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.producer.SharedReceipt;
import moldau.client.producer.Producer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A [TaskProducer] backed by a Kafka `Producer` from the application's `KafkaClientSupplier`.
final class SuppliedTaskProducer implements TaskProducer {
    private static final Logger LOG = LoggerFactory.getLogger(SuppliedTaskProducer.class);

    private final Supplier<Producer<byte[], byte[]>> supplier;
    private final boolean isTransactional;
    private volatile Producer<byte[], byte[]> producer;
    private boolean isInitialized;
    private volatile boolean isInTransaction;

    SuppliedTaskProducer(Supplier<Producer<byte[], byte[]>> supplier, boolean isTransactional) {
        this.supplier = supplier;
        this.isTransactional = isTransactional;
        this.producer = supplier.get();
    }

    private void begin() {
        if (!isTransactional || isInTransaction) return;
        producer.beginTransaction();
        isInTransaction = true;
    }

    @Override
    public void send(Event event, Receipt given) {
        Receipt receipt = SharedReceipt.single(given, event);
        try {
            begin();
            producer.send(ProducerRecords.of(event), (written, failure) -> {
                if (failure == null) {
                    receipt.written(new TopicPartition(written.topic(), written.partition()), written.offset(),
                            written.timestamp());
                } else {
                    receipt.refused(failure instanceof RuntimeException why ? why : new KafkaException(failure));
                }
            });
        } catch (KafkaException refused) {
            receipt.refused(refused);
        }
    }

    @Override
    public int partitions(String topic) {
        return producer.partitionsFor(topic).size();
    }

    @Override
    public void sendNow() {
        // Kafka's Producer interface has no non-blocking flush, so records wait for linger.ms.
    }

    @Override
    public void flush() {
        producer.flush();
    }

    @Override
    public void abort() {
        if (isInitialized) {
            // A fenced producer cannot abort, so it is replaced. The new producer's initTransactions() aborts the open
            // transaction.
            LOG.debug("The producer is being replaced to abort its transaction");
            producer.close(Duration.ZERO);
            isInitialized = false;
            isInTransaction = false;
            producer = supplier.get();
        }
        producer.initTransactions();
        isInitialized = true;
    }

    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata membership) {
        begin();
        if (!offsets.isEmpty()) producer.sendOffsetsToTransaction(offsets, membership);
        producer.commitTransaction();
        isInTransaction = false;
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return producer.metrics();
    }

    @Override
    public void close() {
        producer.close();
    }
}
