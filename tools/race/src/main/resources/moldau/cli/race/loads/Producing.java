import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Records of text, with or without keys, as fast as the broker takes them. A callback looks at each outcome.
final class Producing implements Load {
    private final LoadSetup setup;
    private final String topic;
    private final String value;
    private final boolean hasKeys;
    private final KafkaProducer<String, String> producer;

    Producing(LoadSetup setup) throws Exception {
        this.setup = setup;
        topic = setup.topic("produce", setup.number("partitions"));
        value = setup.value();
        hasKeys = setup.text("keys").equals("yes");
        producer = setup.producer();
        setup.begin(producer, topic, setup.number("partitions"));
    }

    String topic() {
        return topic;
    }

    @Override
    public void round(int count, Marks marks) throws Exception {
        marks.from();
        send(count);
        marks.to(Double.NaN);
    }

    void send(int count) throws Exception {
        for (int i = 0; i < count; i++) sendOne(i);
        setup.flush(producer);
    }

    private void sendOne(int number) {
        String key = hasKeys ? LoadSetup.KEYS[number % LoadSetup.KEYS.length] : null;
        producer.send(new ProducerRecord<>(topic, key, value), setup.checked);
    }

    @Override
    public void close() throws Exception {
        producer.close();
        setup.deleteTopics();
    }
}
