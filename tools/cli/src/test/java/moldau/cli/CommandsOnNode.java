package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.base.failure.Exit;
import moldau.records.json.PlainJson;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Gives a test class a node in this process, and the commands that write and read its topics.
@Timeout(180)
abstract class CommandsOnNode {
    static Path directory;
    static Server server;

    @BeforeAll
    static void start(@TempDir Path home) {
        directory = home;
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", directory.resolve("data").toString(), "moldau.http.listeners", "",
                "moldau.durability", "replicated", "transaction.state.log.num.partitions", "1",
                "log.retention.ms", "-1"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    static Said say(String input, String... words) {
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("-b", server.bootstrapServers()));
        return Said.of(input, all, Map.of("XDG_STATE_HOME", directory.resolve("state").toString()));
    }

    static String ok(String input, String... words) {
        Said said = say(input, words);
        assertEquals(Exit.OK, said.exit(), said.toString());
        return said.out();
    }

    static void fill(String topic, String input, String... options) {
        ok("", "topic", "create", topic, "-p", "1");
        var words = new ArrayList<>(List.of("produce", topic));
        words.addAll(List.of(options));
        ok(input, words.toArray(String[]::new));
    }

    static String read(String topic, String... options) {
        var words = new ArrayList<>(List.of("consume", topic, "--from-beginning", "--exit"));
        words.addAll(List.of(options));
        return ok("", words.toArray(String[]::new));
    }

    static String sql(String query) {
        return ok("", "sql", query, "-o", "csv");
    }

    /// The values of the result's rows, without their names.
    static String cells(String query) {
        return ok("", "sql", query, "-o", "json").lines()
                .map(each -> PlainJson.write(((Map<?, ?>) PlainJson.read(each)).values()))
                .collect(Collectors.joining()).replace('"', '\'');
    }

    /// Each line has a query and its [#cells], with an arrow between them. Instead of the cells, it may have `refused:`
    /// and a part of the error.
    static void assertAnswers(String lines) {
        assertAll(lines.lines().map(each -> each.split(" => ")).map(each -> () -> {
            if (!each[1].startsWith("refused: ")) {
                assertEquals(each[1], cells(each[0]), each[0]);
                return;
            }
            Said said = say("", "sql", each[0]);
            boolean isRefused = said.exit() == Exit.FAILED && said.out().isEmpty();
            assertTrue(isRefused && said.err().contains(each[1].replace("refused: ", "")), each[0] + "\n" + said);
        }));
    }

    static void register(String subject, String file, String schema) throws IOException {
        ok("", "schema", "add", subject, Files.writeString(directory.resolve(file), schema).toString());
    }
}
