package moldau.trials.shapes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.client.engine.admin.ClusterAdmin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Assumptions;

/// The clients of others, each of which reads topics up to the key [RandomLog#LAST].
enum ForeignReader {
    APACHE, KAFKAJS, KAFKA_PYTHON, LIBRDKAFKA,
    /// It uses the system's librdkafka, which is some years older.
    KCAT,
    /// It fetches as kafka-go and ruby-kafka do, and fails on the batches that they fail on. Debian lacks ruby-kafka,
    /// and its kafka-go is older than any version of Fetch that Apache Kafka 4 has.
    LIKE_KAFKA_GO;

    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String PYTHON_READER = "src/test/python/read_to_the_end.py";

    /// Returns each committed record as `topic offset key`. The test is skipped if the client is not installed.
    List<String> read(String address, int fetchBytes, List<String> topics, Path scratch) throws Exception {
        String bytes = Integer.toString(fetchBytes);
        return switch (this) {
            case APACHE -> withApache(address, fetchBytes, topics);
            case LIKE_KAFKA_GO -> {
                try (var admin = ClusterAdmin.open(Map.of("bootstrap.servers", address))) {
                    yield topics.stream().flatMap(each -> StrictReader.read(admin, each, fetchBytes).stream()).toList();
                }
            }
            case KAFKAJS -> {
                variable("MOLDAU_KAFKAJS");
                yield run(scratch, topics, program("node"), "src/test/js/read-to-the-end.mjs", address, bytes);
            }
            case KAFKA_PYTHON -> run(
                    scratch, topics, variable("MOLDAU_KAFKA_PYTHON"), PYTHON_READER, "kafka-python", address, bytes);
            case LIBRDKAFKA -> run(
                    scratch, topics, variable("MOLDAU_CONFLUENT_PYTHON"), PYTHON_READER, "librdkafka", address, bytes);
            case KCAT -> {
                var lines = new ArrayList<String>();
                for (String each : topics) {
                    lines.addAll(run(scratch, List.of(each), program("kcat"), "-b", address, "-m", "60", "-Ceq", "-X",
                            "max.partition.fetch.bytes=" + bytes, "-X", "fetch.wait.max.ms=50",
                            "-f", "%t %o %k\\n", "-t"));
                }
                yield lines;
            }
        };
    }

    private static List<String> withApache(String address, int fetchBytes, List<String> topics) {
        var lines = new ArrayList<String>();
        var unfinished = new HashSet<>(topics);
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", address, "auto.offset.reset", "earliest",
                "isolation.level", "read_committed", "max.partition.fetch.bytes", fetchBytes, "fetch.max.wait.ms", 100),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(topics.stream().map(each -> new TopicPartition(each, 0)).toList());
            while (!unfinished.isEmpty() && System.nanoTime() < deadline) {
                for (var each : consumer.poll(Duration.ofMillis(100))) {
                    lines.add(each.topic() + " " + each.offset() + " " + each.key());
                    if (each.key().equals(RandomLog.LAST)) unfinished.remove(each.topic());
                }
            }
        }
        return lines;
    }

    /// A client that stalls is stopped, and what it has read shows where.
    private static List<String> run(Path scratch, List<String> topics, String... command) throws Exception {
        Path out = Files.createTempFile(scratch, "reader", ".out");
        Path err = Files.createTempFile(scratch, "reader", ".err");
        Process process = new ProcessBuilder(Stream.concat(Stream.of(command), topics.stream()).toList())
                .redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            if (process.waitFor(PATIENCE)) assertEquals(0, process.exitValue(), Files.readString(err));
            return Files.readAllLines(out);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String variable(String name) {
        Assumptions.assumeTrue(System.getenv(name) != null, name + " is not set");
        return System.getenv(name);
    }

    private static String program(String name) {
        Assumptions.assumeTrue(Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(each -> Files.isExecutable(Path.of(each, name))), name + " is not installed");
        return name;
    }
}
