package moldau.trials.hosts;

import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/// A program with Apache Kafka's producer and its defaults. It writes the numbers from 0 on to three partitions, until
/// its input ends. Then it prints `written COUNT failed COUNT`. Each line of its input ends a phase, whose longest
/// wait it prints.
final class SteadyWriter {
    private static final int PAUSE_MS = 20;

    private SteadyWriter() {}

    /// @param arguments the bootstrap servers and the topic
    public static void main(String[] arguments) throws InterruptedException {
        var longestMs = new AtomicLong();
        Thread input = Thread.ofPlatform().start(() -> new Scanner(System.in).useDelimiter("\n").forEachRemaining(
                phase -> System.out.println("longest wait in " + phase + ": " + longestMs.getAndSet(0) + " ms")));
        var failed = new AtomicInteger();
        int count = 0;
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", arguments[0]),
                new StringSerializer(), new StringSerializer())) {
            producer.partitionsFor(arguments[1]);
            for (; input.isAlive(); count++) {
                long began = System.nanoTime();
                producer.send(new ProducerRecord<>(arguments[1], count % 3, null, "" + count), (_, failure) -> {
                    if (failure != null) failed.incrementAndGet();
                    longestMs.accumulateAndGet((System.nanoTime() - began) / 1_000_000, Math::max);
                });
                input.join(PAUSE_MS);
            }
        }
        System.out.println("written " + count + " failed " + failed);
    }
}
