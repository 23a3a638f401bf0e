package moldau.trials.nodes;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Consumers of three libraries with good and bad habits. Each reads the topic that has the name of its group.
final class StagedConsumers implements AutoCloseable {

    enum Library { JAVA, LIBRDKAFKA, KAFKAJS }

    enum Habit {
        STEADY,
        /// It has a client id of its own, for a quota.
        NAMED,
        /// It commits the offset behind each record, and so never passes a marker.
        EXACT,
        LATEST, RARE, SLOW, PAUSES, REREADS, NEVER_COMMITS, LEAVES, FLAPS,
        // Only Apache's client is staged with these.
        NEW_PROTOCOL, ASSIGNS, WORKER, WORKER_HOLDS
    }

    private final String brokers;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private volatile boolean isClosed;

    StagedConsumers(String brokers) {
        this.brokers = brokers;
    }

    void start(Library library, Map<String, Habit> byGroup) throws IOException {
        if (library == Library.JAVA) {
            byGroup.forEach((group, habit) -> start(group, habit, Map.of(), () -> true));
            return;
        }
        var command = new ArrayList<>(library == Library.KAFKAJS ? List.of("node", "src/test/js/staged-consumers.mjs")
                : List.of(System.getenv("MOLDAU_CONFLUENT_PYTHON"), "src/test/python/staged_consumers.py"));
        command.add(brokers);
        byGroup.forEach((group, habit) -> command.add(group + ":" + habit));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        processes.add(process);
        Thread.startVirtualThread(() -> process.inputReader().lines().forEach(System.out::println));
    }

    /// Starts a consumer of Apache's client, which runs while `goesOn` says so.
    Thread start(String topic, Habit habit, Map<String, String> more, BooleanSupplier goesOn) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", brokers, "group.id", topic,
                "fetch.max.wait.ms", "1500", "max.poll.records", "5", "max.partition.fetch.bytes", "20000",
                "enable.metrics.push", "false", "metric.reporters", ""));
        settings.putAll(more);
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            do {
                if (habit == Habit.WORKER || habit == Habit.WORKER_HOLDS) work(topic, habit, settings);
                else consume(topic, habit, settings, goesOn);
            } while (habit == Habit.FLAPS && rest(3_000));
        });
        threads.add(thread);
        return thread;
    }

    private void consume(String topic, Habit habit, Map<String, Object> settings, BooleanSupplier goesOn) {
        settings.putAll(Map.of("auto.offset.reset", habit == Habit.LATEST ? "latest" : "earliest",
                "enable.auto.commit", habit != Habit.NEVER_COMMITS && habit != Habit.EXACT,
                "auto.commit.interval.ms", habit == Habit.RARE ? 60_000 : 5_000, "isolation.level", "read_committed",
                "group.protocol", habit == Habit.NEW_PROTOCOL ? "consumer" : "classic"));
        if (habit == Habit.NAMED) settings.put("client.id", topic);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        if (habit == Habit.ASSIGNS) consumer.assign(List.of(new TopicPartition(topic, 0)));
        else consumer.subscribe(List.of(topic));
        boolean isDone = false;
        while (!isDone && !isClosed && goesOn.getAsBoolean()) {
            try {
                for (var each : consumer.poll(Duration.ofSeconds(1))) {
                    handle(consumer, each, habit);
                    isDone = habit == Habit.LEAVES || habit == Habit.FLAPS;
                    if (habit == Habit.REREADS) break;
                }
            } catch (KafkaException _) {
                rest(1_000);
            }
        }
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(isClosed ? 0 : 30)));
    }

    private void handle(KafkaConsumer<String, String> consumer, ConsumerRecord<String, String> record, Habit habit) {
        var at = new TopicPartition(record.topic(), record.partition());
        switch (habit) {
            case PAUSES -> consumer.pause(consumer.assignment());
            case EXACT -> consumer.commitSync(Map.of(at, new OffsetAndMetadata(record.offset() + 1)));
            case SLOW -> rest(400);
            case REREADS -> {
                rest(1_000);
                consumer.seek(at, record.offset());
            }
            default -> { }
        }
    }

    private void work(String topic, Habit habit, Map<String, Object> settings) {
        var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(topic));
        while (!isClosed) {
            // It takes nearly as long as the lock allows.
            if (!worker.poll(Duration.ofSeconds(1)).isEmpty() && habit == Habit.WORKER_HOLDS) rest(280_000);
        }
        worker.close(Duration.ZERO);
    }

    /// Stands for the application's own work. Returns whether the consumers still run.
    private boolean rest(long ms) {
        for (long left = ms; left > 0 && !isClosed; left -= 200) LockSupport.parkNanos(200_000_000);
        return !isClosed;
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        for (Process each : processes) each.destroyForcibly().waitFor();
        for (Thread each : threads) each.join();
    }
}
