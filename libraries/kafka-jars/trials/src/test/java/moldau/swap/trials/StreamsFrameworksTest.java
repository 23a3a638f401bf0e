package moldau.swap.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.server.Server;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The applications in `src/test/frameworks` count words on our jars, and their processes end by themselves.
/// [ThirdPartyLibrariesTest] checks that all classes of these frameworks link.
@Tag("long")
@Tag("slow")
@Tag("libraries")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class StreamsFrameworksTest {
    private static final String SOURCES = "src/test/frameworks/";
    private static final Path BUILT = Path.of("target/frameworks").toAbsolutePath();
    /// On a fresh machine, Maven has none of these frameworks yet.
    private static final int BUILD_MINUTES_MAX = 10;
    private static final int RUN_MINUTES_MAX = 3;
    private static final int KSTREAMPLIFY_FAILED = 3;

    @TempDir
    private static Path home;
    private static Server server;

    @TempDir
    private Path folder;

    @BeforeAll
    static void writeWords() throws Exception {
        server = TrialNode.start(home, Map.of("auto.create.topics.enable", "true", "num.partitions", "1"));
        Map<String, Object> settings = Map.of("bootstrap.servers", server.bootstrapServers());
        long nowMs = System.currentTimeMillis();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (String word : List.of("a", "b", "a", "end")) {
                producer.send(new ProducerRecord<>("words", 0, nowMs, word, word)).get();
            }
        }
    }

    @AfterAll
    static void stopNode() throws Exception {
        server.close();
    }

    @Test
    void springCloudStreamFindsTheStoreAmongItsFunctions() throws Exception {
        assertEquals(List.of("Result: 2 on 127.0.0.1 of 1"), run(build("spring"), 0, "trial.SpringCounts"));
    }

    @Test
    void quarkusStartsAndClosesItsInstance() throws Exception {
        build("quarkus");
        // The runner's manifest names all jars in this directory.
        try (var apaches = Files.newDirectoryStream(BUILT.resolve("quarkus/lib"), "*org.apache.kafka.*")) {
            for (Path each : apaches) Files.delete(each);
        }
        assertEquals(List.of("Result: 2"), run(List.of(BUILT.resolve("quarkus/quarkus-0-runner.jar")), 0,
                "-Dkafka.bootstrap.servers=" + server.bootstrapServers(),
                "-Dquarkus.kafka-streams.bootstrap-servers=" + server.bootstrapServers(),
                "-Dquarkus.kafka-streams.topics=words", "-Dkafka-streams.state.dir=" + folder,
                "io.quarkus.runner.GeneratedMain"));
    }

    @Test
    void kstreamplifyIsReadyAndExitsOnAFailure() throws Exception {
        assertEquals(List.of("Result: 2 with readiness 200"),
                run(build("kstreamplify"), KSTREAMPLIFY_FAILED, "trial.KstreamplifyCounts"));
    }

    @Test
    void theScalaDslCompilesAndCounts() throws Exception {
        List<Path> classPath = build("scala");
        Said.by(Said.onOurJars(classPath, List.of("scala.tools.nsc.Main", "-usejavacp", "-nowarn",
                "-d", Files.createDirectories(classPath.getFirst()).toString(),
                SOURCES + "scala/src/trial/ScalaCounts.scala")), folder, RUN_MINUTES_MAX);

        assertEquals(List.of("Result: 2 2 2"), run(classPath, 0, "trial.ScalaCounts"));
    }

    /// @return the application's classes, and its libraries other than Kafka's
    private List<Path> build(String application) throws Exception {
        var maven = new ProcessBuilder("mvn", "-B", "-q", "-f", SOURCES + application, "package", "-Doutput=" + BUILT);
        maven.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, ours) -> given + " " + ours);
        Said.by(maven, folder, BUILD_MINUTES_MAX);
        return List.of(BUILT.resolve(application + "/classes"), BUILT.resolve(application + "/dependency/*"));
    }

    private List<String> run(List<Path> classPath, int status, String... command) throws Exception {
        var arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of(server.bootstrapServers(), folder.toString()));
        return Said.by(Said.onOurJars(classPath, arguments), folder, RUN_MINUTES_MAX, status).out().stream()
                .filter(line -> line.startsWith("Result: ")).toList();
    }
}
