package moldau.swap.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.server.Server;
import org.apache.flink.streaming.connectors.kafka.StandInSink;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.streams.Topology;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs that are compiled against Apache's jars, in processes that have ours instead.
class SwappedProgramTest {
    private static final String WARNING = "Apache Kafka's classes are on the class path";

    @TempDir
    private Path folder;

    @Test
    void aProgramRunsOnOurJarsAlone() throws Exception {
        try (Server server = startNode()) {
            Path scratch = Files.createDirectory(folder.resolve("scratch"));
            Said said = run(List.of(), KafkaProgram.class, server.bootstrapServers(), scratch.toString());
            assertEquals(List.of(
                    "topics [counts, words]",
                    "words {eger=x, elbe=x, moldau=x}",
                    "old 2 null 1",
                    "counts {eger=#1, elbe=#1, moldau=#1}",
                    "driven [#1, #1, #2]",
                    "providers [DirectoryConfigProvider, EnvVarConfigProvider, FileConfigProvider]",
                    "for Quarkus true",
                    "insides " + InsideCalls.answers(scratch)), said.out());
            assertFalse(said.err().toString().contains(WARNING), said.err().toString());
        }
    }

    @Test
    void theParallelConsumerWorksUnderApachesNames() throws Exception {
        try (Server server = startNode()) {
            assertEquals(List.of("handled {ann=123, bob=123, eva=123}", "committed 9"),
                    run(List.of(), ParallelProgram.class, server.bootstrapServers()).out());
        }
    }

    @Test
    void theClientsSayWhatGoesWrongUnderApachesLoggers() throws Exception {
        // By default, the broker moves a group past deleted records, and the consumer has nothing to say.
        var settings = Map.of("moldau.group.initial.offsets.enable", "false");
        try (Server server = TrialNode.start(folder, settings); var deaf = new Socket()) {
            deaf.bind(new InetSocketAddress("127.0.0.1", 0));
            String down = "127.0.0.1:" + deaf.getLocalPort();
            List<String> lines = run(TestedJars.LOGBACK, TroubledProgram.class, server.bootstrapServers(), down).out();
            for (String expected : List.of("WARN .*producer.internals.Sender .*in-0 has failed for good.*",
                    "WARN .*clients.NetworkClient .*" + down + ".*bootstrap.servers.*",
                    "WARN .*clients.NetworkClient .*Topic misspelled does not exist.*",
                    "INFO .*ConsumerCoordinator .*Joined group g .*", "INFO .*has assigned \\[in-0].",
                    "WARN .*consumer.internals.* Offset 1 of in-0 is out of range.* skips 9 offsets.*")) {
                assertTrue(lines.stream().anyMatch(each -> each.matches(expected)), expected + " in " + lines);
            }
        }
    }

    @Test
    void flinksOldSinkIsRefusedBeforeItWrites() throws Exception {
        String said = run(List.of(), StandInSink.class, "127.0.0.1:9").out().toString();
        assertTrue(said.contains("FlinkKafkaProducer does not work with exactly-once"), said);
    }

    @Test
    void aSchemaRegistryClientFindsWhatItNeedsForOauth() throws Exception {
        assertEquals(List.of("shop null", "ConfigException", "ConfigException", "shop true true", "attempt 3",
                "ExecutionException", "shop [read, write] 2000000000000", "JwtValidatorException",
                "OAuthBearerIllegalTokenException", "JwtValidatorException"),
                run(List.of(), RegistryOauthProgram.class).out());
    }

    @Test
    void apachesJarsBesideOursAreToldInOneLine() throws Exception {
        List<String> warnings = run(TestedJars.APACHES, Beginning.class).err().stream()
                .filter(line -> line.startsWith(WARNING)).toList();
        assertEquals(1, warnings.size(), warnings.toString());
        assertTrue(warnings.getFirst().matches(".*/kafka-clients-[\\d.]+jar, .*/kafka-streams-[\\d.]+jar\\)\\."),
                warnings.getFirst());
    }

    private Server startNode() throws Exception {
        return TrialNode.start(folder, Map.of());
    }

    private Said run(List<Path> more, Class<?> program, String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(program.getName()));
        command.addAll(List.of(arguments));
        return Said.by(Said.onOurJars(more, command), folder);
    }

    /// Uses two of the classes that look at the class path.
    static final class Beginning {
        static void main() {
            ProducerConfig.configDef();
            new Topology().describe();
        }
    }
}
