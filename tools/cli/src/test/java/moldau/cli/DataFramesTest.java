package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.base.failure.Exit;
import moldau.server.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// pandas and polars judge exports and imports. confluent-kafka writes random tables, and each goes through an export,
/// one of the two, and an import. Every value has to be equal, or named in a notice. A key keeps its partition,
/// unless neither the rows nor their new topic can show a hash.
///
/// `-Dtables.seed` and `-Dtables.count` choose the tables. A table's name has its seed.
@Tag("long")
@Tag("services")
@Timeout(1_200)
class DataFramesTest {
    private static final String PYTHON = "MOLDAU_DATA_FRAMES_PYTHON";
    private static final int STEP_SECONDS_MAX = 600;
    private static final int SEED = Integer.getInteger("tables.seed", 1);
    private static final int COUNT = Integer.getInteger("tables.count", 200);

    @TempDir
    Path directory;

    private Server server;
    private String registry;

    @Test
    void whatAPythonTeamWritesComesBackOrIsNamedInANotice() throws Exception {
        assumeTrue(System.getenv(PYTHON) != null, PYTHON + " is not set: .ci/run sets it if micromamba is installed");
        try (Server started = Server.startDevelopment(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.durability", "replicated",
                "log.dirs", directory.resolve("data").toString(), "moldau.http.listeners", "http://127.0.0.1:0"))) {
            server = started;
            registry = server.consoleAddress().orElseThrow();
            List<String[]> tables = python("write").lines().map(each -> each.split(" ")).toList();
            assertEquals(COUNT, tables.size());
            for (String[] each : tables) export(each[0]);
            python("save");
            for (String[] each : tables) {
                for (String judge : List.of("pandas", "polars")) importAgain(each[0] + "-" + judge, each[1]);
            }
            System.out.println(python("compare"));
        }
    }

    private void export(String topic) throws IOException {
        var words = new ArrayList<>(List.of("consume", topic, "--from-beginning", "--exit", "-o", "csv"));
        if (topic.hashCode() % 3 == 0) words.add("--plain");
        Said said = say(topic, words);
        assertEquals(Exit.OK, said.exit(), said.toString());
        Files.writeString(directory.resolve(topic + ".csv"), said.out());
    }

    private void importAgain(String topic, String format) throws IOException {
        var words = new ArrayList<>(List.of("produce", topic, "--csv", directory.resolve(topic + ".csv").toString()));
        if (!format.equals("json")) words.add("--encode");
        say(topic, words);
    }

    private Said say(String topic, List<String> words) throws IOException {
        words.addAll(List.of("-b", server.bootstrapServers()));
        Said said = Said.of("", words, Map.of("XDG_STATE_HOME", directory.resolve("state").toString()));
        Files.writeString(directory.resolve(topic + ".said"), said.err());
        return said;
    }

    private String python(String step) throws IOException, InterruptedException {
        Path out = directory.resolve(step + ".out");
        Path err = directory.resolve(step + ".err");
        Process process = new ProcessBuilder(System.getenv(PYTHON), "-B", "src/test/python/data_frames.py", step,
                server.bootstrapServers(), registry, directory.toString(), "" + SEED, "" + COUNT)
                .redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        boolean hasEnded = process.waitFor(STEP_SECONDS_MAX, TimeUnit.SECONDS);
        if (!hasEnded) process.destroyForcibly();
        assertTrue(hasEnded && process.exitValue() == 0, Files.readString(out) + Files.readString(err));
        assertFalse(Files.readString(err).contains("Telemetry"), "librdkafka has logged a line about telemetry");
        return Files.readString(out);
    }
}
