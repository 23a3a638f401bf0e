import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Transactions, one after the other, each with one record for each partition.
final class Transacting implements Load {
    private final LoadSetup setup;
    private final String topic;
    private final KafkaProducer<String, String> producer;

    Transacting(LoadSetup setup) throws Exception {
        this.setup = setup;
        topic = setup.topic("transact", setup.number("partitions"));
        // A transaction that begins before the previous markers are written must be retried, by default after 100 ms.
        producer = setup.producer("transactional.id", setup.name("race"), "retry.backoff.ms", "2");
        producer.initTransactions();
    }

    @Override
    public void round(int count, Marks marks) {
        String value = setup.value();
        int partitions = setup.number("partitions");
        marks.from();
        for (int i = 0; i < count; i++) {
            producer.beginTransaction();
            for (int each = 0; each < partitions; each++) producer.send(new ProducerRecord<>(topic, each, null, value));
            producer.commitTransaction();
        }
        marks.to(Double.NaN);
    }

    @Override
    public void close() throws Exception {
        producer.close();
        setup.deleteTopics();
    }
}
