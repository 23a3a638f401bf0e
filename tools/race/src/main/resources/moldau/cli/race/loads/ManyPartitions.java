import org.apache.kafka.clients.producer.KafkaProducer;

/// Makes a topic of many partitions, and writes a record to each.
final class ManyPartitions implements Load {
    private final LoadSetup setup;
    private final KafkaProducer<String, String> producer;

    ManyPartitions(LoadSetup setup) {
        this.setup = setup;
        producer = setup.producer();
    }

    @Override
    public void round(int count, Marks marks) throws Exception {
        marks.from();
        setup.begin(producer, setup.topic("wide", count), count);
        marks.to(Double.NaN);
    }

    @Override
    public void close() throws Exception {
        producer.close();
        setup.deleteTopics();
    }
}
