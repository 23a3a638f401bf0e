import java.util.Arrays;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;

/// Measures end-to-end latency at a fixed rate, directly or through a Streams application. Latency counts from each
/// record's scheduled send time, which avoids coordinated omission.
final class EndToEnd implements Load {
    private static final long NANOS_APART = 1_000_000;

    private final LoadSetup setup;
    private final String input;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    /// Null if records go straight to the consumer.
    private final KafkaStreams streams;

    EndToEnd(LoadSetup setup) throws Exception {
        this.setup = setup;
        input = setup.topic("input", 1);
        String output = setup.text("program").isEmpty() ? input : setup.topic("output", 1);
        producer = setup.producer("linger.ms", "0");
        setup.begin(producer, input, 1);
        var builder = new StreamsBuilder();
        builder.<String, String>stream(input).filter((_, value) -> !value.isEmpty()).to(output);
        streams = output.equals(input) ? null : Streaming.started(setup, builder);
        consumer = setup.consumer(output, 1);
        consumer.seekToBeginning(consumer.assignment());
        for (int seen = 0; seen == 0;) seen = consumer.poll(LoadSetup.POLL).count();
    }

    @Override
    public void round(int count, Marks marks) throws Exception {
        var sending = new FutureTask<Void>(() -> send(count), null);
        long[] took = new long[count];
        marks.from();
        Thread.ofPlatform().start(sending);
        for (int seen = 0; seen < count;) {
            for (ConsumerRecord<String, String> record : consumer.poll(LoadSetup.POLL)) {
                took[seen++] = System.nanoTime() - Long.parseLong(record.value());
            }
        }
        sending.get();
        Arrays.sort(took);
        marks.to(took[count * 99 / 100] / 1e6);
    }

    private void send(int count) {
        long dueNanos = System.nanoTime();
        for (int i = 0; i < count; i++) {
            dueNanos += NANOS_APART;
            while (dueNanos - System.nanoTime() > 0) LockSupport.parkNanos(dueNanos - System.nanoTime());
            producer.send(new ProducerRecord<>(input, Long.toString(dueNanos)), setup.checked);
        }
    }

    @Override
    public void close() throws Exception {
        if (streams != null) streams.close();
        consumer.close();
        producer.close();
        setup.deleteTopics();
    }
}
