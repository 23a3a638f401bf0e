package moldau.swap.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.server.Server;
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
    void apachesJarsBesideOursAreToldInOneLine() throws Exception {
        List<String> warnings = run(TestedJars.APACHES, Beginning.class).err().stream()
                .filter(line -> line.startsWith(WARNING)).toList();
        assertEquals(1, warnings.size(), warnings.toString());
        assertTrue(warnings.getFirst().matches(".*/kafka-clients-[\\d.]+jar, .*/kafka-streams-[\\d.]+jar\\)\\."),
                warnings.getFirst());
    }

    private Server startNode() throws Exception {
        return Server.startDevelopment(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.resolve("data").toString(),
                "moldau.durability", "replicated",
                "moldau.http.listeners", "",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1"));
    }

    private record Said(List<String> out, List<String> err) {}

    private Said run(List<Path> more, Class<?> program, String... arguments) throws Exception {
        String classPath = Stream.of(TestedJars.PROGRAM, TestedJars.SWAPPED, TestedJars.LIBRARIES, more)
                .flatMap(List::stream).map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED",
                "-Dstdout.encoding=UTF-8", "-cp", classPath, program.getName()));
        command.addAll(List.of(arguments));
        Path out = folder.resolve("out");
        Path err = folder.resolve("err");
        Process process = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), "it has come this far: " + Files.readString(out));
        } finally {
            process.destroyForcibly();
        }
        assertEquals(0, process.exitValue(), Files.readString(err));
        return new Said(Files.readAllLines(out), Files.readAllLines(err));
    }

    /// Uses two of the classes that look at the class path.
    static final class Beginning {
        static void main() {
            ProducerConfig.configDef();
            new Topology().describe();
        }
    }
}
