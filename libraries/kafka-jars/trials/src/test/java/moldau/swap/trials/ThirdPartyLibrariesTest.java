package moldau.swap.trials;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;
import moldau.server.Server;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real jars of libraries that programs add to a Kafka client, on our jars.
@Tag("long")
@Tag("libraries")
class ThirdPartyLibrariesTest {
    private static final String ALL = ".*";
    /// The files that are checked, by the start of the jar's name.
    private static final Map<String, String> CHECKED = Map.of(
            "opentelemetry-javaagent", ".*kafka.*", "opentelemetry-kafka", ALL, "micronaut-kafka", ALL,
            "debezium-", ALL, "connect-api", ALL, "connect-json", ALL, "flink-connector-kafka", ALL,
            "(hazelcast-jet-kafka|aws-msk-iam-auth)", ALL,
            "(spring-cloud-stream|quarkus-kafka|kstreamplify|streams-bootstrap|kafka-streams-scala)", ALL,
            // Debezium's embedded engine uses these parts of the Connect worker.
            "connect-runtime", ".*/(WorkerConfig|RestServerConfig|\\w*Offset(Backing|Storage)\\w+|KafkaBasedLog)\\b.*");
    /// On a fresh machine, Maven has none of these libraries yet.
    private static final int DOWNLOAD_MINUTES_MAX = 7;
    private static final Pattern SPAN = Pattern.compile("'(\\w+ \\w+)' : (\\w+) ");

    @TempDir
    private static Path jars;
    @TempDir
    private Path folder;

    @BeforeAll
    static void fetch() throws Exception {
        var maven = new ProcessBuilder("mvn", "-B", "-q", "-f", "src/test/libraries/pom.xml",
                "dependency:copy-dependencies", "-DoutputDirectory=" + jars);
        maven.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, ours) -> given + " " + ours);
        Said.by(maven, jars, DOWNLOAD_MINUTES_MAX);
    }

    @Test
    void whatTheyNameLinksOrIsListedWithItsReason() throws IOException {
        var search = new UnlinkedReferences(new CompiledClasses(TestedJars.SWAPPED));
        var unlinked = new TreeSet<String>();
        for (Map.Entry<String, String> checked : CHECKED.entrySet()) {
            for (Path jar : jars(checked.getKey())) {
                unlinked.addAll(search.of(jar, Pattern.compile(checked.getValue()).asMatchPredicate()));
            }
        }
        UnlinkedTable.assertListed("unlinked-in-libraries.tsv", unlinked);
    }

    @Test
    void oneTraceRunsFromAProducerThroughStreamsToAConsumer() throws Exception {
        try (Server server = TrialNode.start(folder, Map.of("auto.create.topics.enable", "true"))) {
            Said said = Said.by(Said.onOurJars(List.of(), List.of(
                    "-javaagent:" + jars("opentelemetry-javaagent").getFirst(), "-Dotel.traces.exporter=console",
                    "-Dotel.metrics.exporter=none", "-Dotel.logs.exporter=none",
                    "-Dotel.instrumentation.common.default-enabled=false", "-Dotel.instrumentation.kafka.enabled=true",
                    TracedProgram.class.getName(), server.bootstrapServers(), folder.resolve("state").toString())),
                    folder);
            assertEquals(1, said.out().size(), said.toString());
            assertEquals(Stream.of("in process", "in publish", "out process", "out publish")
                            .map(span -> span + " " + said.out().getFirst()).toList(),
                    said.err().stream().map(SPAN::matcher).filter(Matcher::find)
                            .map(span -> span.group(1) + " " + span.group(2)).sorted().toList());
        }
    }

    @Test
    void datadogsAgentTracesFromAProducerThroughStreamsToAConsumer() throws Exception {
        try (Server server = TrialNode.start(folder, Map.of("auto.create.topics.enable", "true"));
                var deaf = new Socket()) {
            // The agent writes its traces to the log, and all else that it could send goes to a port of this test.
            deaf.bind(new InetSocketAddress("127.0.0.1", 0));
            ProcessBuilder program = Said.onOurJars(List.of(), List.of(
                    "-javaagent:" + jars("dd-java-agent").getFirst(), "-Ddd.writer.type=LoggingWriter",
                    "-Ddd.trace.agent.url=http://127.0.0.1:" + deaf.getLocalPort(), "-Ddd.agent.host=127.0.0.1",
                    "-Ddd.dogstatsd.port=" + deaf.getLocalPort(), "-Ddd.instrumentation.telemetry.enabled=false",
                    "-Ddd.remote_config.enabled=false", "-Ddd.remote_configuration.enabled=false",
                    "-Ddd.jmxfetch.enabled=false", "-Ddd.trace.health.metrics.enabled=false",
                    "-Ddd.crashtracking.enabled=false", "-Ddd.appsec.enabled=false",
                    "-Ddd.integrations.enabled=false", "-Ddd.integration.kafka.enabled=true",
                    TracedProgram.class.getName(), server.bootstrapServers(), folder.resolve("state").toString()));
            program.environment().keySet().removeIf(name -> name.startsWith("DD_"));
            Said said = Said.by(program, folder);
            assertEquals(1, said.out().size(), said.toString());
            String trace = Long.toUnsignedString(Long.parseUnsignedLong(said.out().getFirst().substring(16), 16));
            assertEquals(List.of("Consume Topic in", "Consume Topic out", "Produce Topic in", "Produce Topic out"),
                    said.err().stream().filter(line -> line.contains(trace))
                            .flatMap(line -> Pattern.compile("\\w+ Topic \\w+").matcher(line).results())
                            .map(MatchResult::group).sorted().toList(), said.toString());
        }
    }

    @Test
    void openTelemetrysLibraryTracesWithoutTheAgent() throws Exception {
        try (Server server = TrialNode.start(folder, Map.of("auto.create.topics.enable", "true"))) {
            Said said = Said.by(Said.onOurJars(jars("opentelemetry-(?!javaagent)"), List.of(
                    "src/test/libraries/LibraryTracedProgram.java", server.bootstrapServers(),
                    folder.resolve("state").toString())), folder);
            // Interceptors cannot connect the input of Streams with its output. Apache's jars give two traces too.
            assertEquals(List.of("[in process, in publish, out process, out publish]", "traces: 2"), said.out());
        }
    }

    @Test
    void allCodecsWorkWithTheLibrariesOfKafka39() throws Exception {
        try (Server server = TrialNode.start(folder, Map.of("auto.create.topics.enable", "true"))) {
            List<Path> first = Stream.concat(jars("(zstd|lz4|snappy)").stream(), TestedJars.SWAPPED.stream()).toList();
            ProcessBuilder program = Said.on(first, List.of(CodecsProgram.class.getName(), server.bootstrapServers()));
            assertEquals(List.of("gzip", "snappy", "lz4", "zstd"), Said.by(program, folder).out());
        }
    }

    @Test
    void amazonsLibraryAuthenticatesWithIam() throws Exception {
        try (var proxy = new SaslProxy(folder, Iam::new)) {
            ProcessBuilder program = Said.onOurJars(jars("(?!opentelemetry|slf4j|dd-java)"),
                    List.of(IamProgram.class.getName(), proxy.address()));
            // The library must find its credentials and region here, and must not ask any service for them.
            program.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
            program.environment().putAll(Map.of("AWS_EC2_METADATA_DISABLED", "true", "AWS_REGION", "eu-central-1",
                    "AWS_ACCESS_KEY_ID", "DUMMYKEY", "AWS_SECRET_ACCESS_KEY", "dummy"));
            assertEquals(List.of("orders-0@0"), Said.by(program, folder).out());
        }
    }

    @Test
    void theExactlyOnceSinksCommitAfterARestartWhatTheyHadPrepared() throws Exception {
        try (Server server = TrialNode.start(folder, Map.of("auto.create.topics.enable", "true"))) {
            ProcessBuilder program = Said.onOurJars(jars("(flink|hazelcast)"),
                    List.of(ResumingProgram.class.getName(), server.bootstrapServers()));
            assertEquals(List.of("a commit after a takeover: ProducerFencedException",
                            "flink: [first, second, third]", "hazelcast: [first, second, third]"),
                    Said.by(program, folder).out());
        }
    }

    /// @param start a pattern for the start of their names
    private static List<Path> jars(String start) throws IOException {
        try (Stream<Path> files = Files.list(jars)) {
            List<Path> found = files.filter(file -> file.getFileName().toString().matches(start + ".*\\.jar")).toList();
            assertFalse(found.isEmpty(), "no jar was fetched for " + start);
            return found;
        }
    }

    /// Accepts a signed request for this host with the dummy key. It does not verify the signature.
    private static final class Iam implements SaslProxy.Authenticator {
        private boolean isComplete;

        @Override
        public byte[] answer(byte[] message) throws SaslException {
            isComplete = Stream.of("\"kafka-cluster:Connect\"", "\"host\":\"127.0.0.1\"", "DUMMYKEY/",
                    "/eu-central-1/kafka-cluster/", "\"x-amz-signature\"")
                    .allMatch(new String(message, UTF_8)::contains);
            if (!isComplete) throw new SaslException();
            return "{\"version\":\"2020_10_22\",\"request-id\":\"1\"}".getBytes(UTF_8);
        }

        @Override
        public boolean isComplete() {
            return isComplete;
        }
    }

    static final class IamProgram {
        static void main(String[] arguments) throws Exception {
            Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0],
                    "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "AWS_MSK_IAM",
                    "sasl.jaas.config", "software.amazon.msk.auth.iam.IAMLoginModule required;",
                    "sasl.client.callback.handler.class", "software.amazon.msk.auth.iam.IAMClientCallbackHandler");
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                System.out.println(producer.send(new ProducerRecord<>("orders", "one")).get());
            }
        }
    }
}
