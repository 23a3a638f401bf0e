import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Producers of which each waits for the answer to a record before it sends the next: a request for each record.
final class PingPong implements Load {
    private final LoadSetup setup;
    private final String topic;
    private final String value;
    private final List<KafkaProducer<String, String>> producers = new ArrayList<>();

    PingPong(LoadSetup setup) throws Exception {
        this.setup = setup;
        topic = setup.topic("ping", 1);
        value = setup.value();
        for (int i = 0; i < setup.number("producers"); i++) {
            producers.add(setup.producer("linger.ms", "0"));
            setup.begin(producers.getLast(), topic, 1);
        }
    }

    @Override
    public void round(int count, Marks marks) throws Exception {
        var underWay = new Future<?>[producers.size()];
        marks.from();
        for (int i = 0; i < count; i++) {
            int who = i % underWay.length;
            if (underWay[who] != null) underWay[who].get();
            underWay[who] = producers.get(who).send(new ProducerRecord<>(topic, value), setup.checked);
        }
        for (var each : producers) setup.flush(each);
        marks.to(Double.NaN);
    }

    @Override
    public void close() throws Exception {
        producers.forEach(KafkaProducer::close);
        setup.deleteTopics();
    }
}
