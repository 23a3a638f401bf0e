package moldau.trials.kit;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.broker.metadata.Format;
import moldau.trials.kit.NodeProcess.Make;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The command line by which tests start Apache Kafka's brokers and tools. With an AOT cache, a broker's start takes
/// a third of the CPU time.
///
/// The cache is made before the first class with the tag `mixed`. At the first start it would hold up a test whose
/// other nodes already run.
public final class ApacheCommand implements BeforeAllCallback {
    private static final List<String> OPTIONS =
            List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
    /// A cache fits a class path that begins with the jars it was made of. Ours are built anew, so they come last.
    private static final String LIBRARIES = classPath(true);
    private static final Path CACHE = Path.of("target/apache-%s-%x.aot"
            .formatted(System.getProperty("java.runtime.version"), LIBRARIES.hashCode())).toAbsolutePath();

    /// @param words a main class and its arguments
    public static List<String> of(String... words) {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx400m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(OPTIONS);
        if (Files.exists(CACHE)) command.addAll(JavaCommand.optionsForCache(CACHE));
        command.addAll(List.of("-cp", LIBRARIES + File.pathSeparator + classPath(false)));
        command.addAll(List.of(words));
        return command;
    }

    private static String classPath(boolean ofLibraries) {
        return String.join(File.pathSeparator, Stream.of(JavaCommand.classPath().split(File.pathSeparator))
                .filter(each -> isLibrary(each) == ofLibraries).toList());
    }

    private static boolean isLibrary(String path) {
        return path.endsWith(".jar") && !path.contains("/target/") && !path.contains("/dev/moldau/");
    }

    /// One process makes the cache, and the others wait for the lock.
    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        if (!context.getTags().contains("mixed")) return;
        try (var file = FileChannel.open(Path.of(CACHE + ".lock"), CREATE, WRITE); var _ = file.lock()) {
            if (!Files.exists(CACHE)) train(Files.createTempDirectory(CACHE.getParent(), "apache-training"));
        }
    }

    private static void train(Path home) throws Exception {
        Path output = home.resolve("cache.aot");
        int[] ports = {FreePort.next(), FreePort.next()};
        try (var node = NodeProcess.both(Make.APACHE, 1, ports, home, Format.Quorum.None.FIXED, Map.of(
                "controller.quorum.voters", "1@127.0.0.1:" + ports[1], "offsets.topic.replication.factor", "1"))) {
            node.onClassPath(LIBRARIES).withJvmOption(OPTIONS.toArray(String[]::new))
                    .withJvmOption("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching")
                    .withJvmOption("-XX:AOTCacheOutput=" + output).start();
            writeAndRead(node.bootstrap());
            node.process().destroy();
            Await.until("the training of Apache's broker to end", () -> !node.isRunning());
            if (!Files.exists(output)) throw new AssertionError("no AOT cache was made, see " + node.log());
        }
        Files.move(output, CACHE, ATOMIC_MOVE);
    }

    private static void writeAndRead(String bootstrap) throws Exception {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("training", "value")).get();
        }
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "group.id", "training", "auto.offset.reset", "earliest"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("training"));
            Await.until("the record", () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
        }
    }
}
