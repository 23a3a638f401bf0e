import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Grouped;
import moldau.streams.kstream.Materialized;

/// Finishes some jobs of a queue, and counts all in a Streams group, with the libraries of 0.3.0. It takes an address
/// and a state directory.
final class WorkerAndTally {
    private static final int JOBS = 100;

    private WorkerAndTally() {}

    public static void main(String[] args) throws InterruptedException {
        work(args[0]);
        count(args[0], args[1]);
    }

    private static void work(String address) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address, "group.id", "workers", "share.acknowledgement.mode", "explicit");
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            long last = -1;
            while (last < JOBS - 1) {
                for (var job : worker.poll(Duration.ofSeconds(1))) {
                    last = job.offset();
                    boolean isDone = last < 40 || last % 2 == 1;
                    worker.acknowledge(job, isDone ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                }
            }
            worker.commitSync();
        }
    }

    private static void count(String address, String stateDirectory) throws InterruptedException {
        var uncounted = new CountDownLatch(JOBS);
        var builder = new StreamsBuilder();
        builder.stream("jobs", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((_, job) -> job.substring(0, 1), Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts")).toStream().foreach((_, _) -> uncounted.countDown());
        var settings = new Properties();
        settings.putAll(Map.of("bootstrap.servers", address, "application.id", "tally", "group.protocol", "streams",
                "statestore.cache.max.bytes", "0", "state.dir", stateDirectory));
        try (var streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            uncounted.await();
        }
    }
}
