import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.PartitionInfo;

/// Writes one record to each of a topic's partitions whenever the race asks, before and after it kills a broker.
final class WideFailover implements Load {
    /// With Kafka's growing backoff, the figure would mostly show when the producer happens to ask again.
    private static final String BACKOFF_MS = "100";

    private final LoadSetup setup;
    private final String topic;
    private final KafkaProducer<String, String> producer;
    private final KafkaProducer<String, String> leaderOnly;
    private final List<Integer> all;
    private List<Integer> led = List.of();
    private List<RecordMetadata> ahead = List.of();
    private List<RecordMetadata> latest = List.of();

    WideFailover(LoadSetup setup) {
        this.setup = setup;
        topic = setup.text("topic");
        producer = setup.producer("retry.backoff.max.ms", BACKOFF_MS, "batch.size", "1024");
        leaderOnly = setup.producer("acks", "1", "batch.size", "1024");
        all = IntStream.range(0, producer.partitionsFor(topic).size()).boxed().toList();
    }

    @Override
    public String answer(String question) throws Exception {
        String[] words = question.split(" ");
        switch (words[0]) {
            case "choose-leader" -> led = ledBy(Integer.parseInt(words[1]));
            case "write-ahead" -> ahead = write(leaderOnly, led);
            case "write-all" -> latest = write(producer, all);
            // A record whose offset was given out again has been truncated from every replica that had it.
            case "truncated" -> {
                return "" + ahead.stream().filter(it -> latest.get(it.partition()).offset() <= it.offset()).count();
            }
            default -> throw new IllegalArgumentException("There is no question " + question);
        }
        return "";
    }

    private List<Integer> ledBy(int node) {
        return producer.partitionsFor(topic).stream().filter(each -> each.replicas()[0].id() == node)
                .map(PartitionInfo::partition).toList();
    }

    private List<RecordMetadata> write(KafkaProducer<String, String> by, List<Integer> partitions) throws Exception {
        var sent = new ArrayList<Future<RecordMetadata>>();
        for (int each : partitions) sent.add(by.send(new ProducerRecord<>(topic, each, null, setup.value())));
        var written = new ArrayList<RecordMetadata>();
        for (Future<RecordMetadata> each : sent) written.add(each.get());
        return written;
    }

    @Override
    public void close() {
        producer.close();
        leaderOnly.close();
    }
}
