package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.options.CommandText;
import moldau.server.Server;
import moldau.wire.acl.AclOperation;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Every `--help` says first what the command does, lists the connection options last, and ends with an example that
/// works.
@Timeout(120)
class HelpTest {
    private static final Pattern CONNECTION = Pattern.compile(
            "(?m)^  (-[\\w-]+, )*(--bootstrap-server|--bootstrap-controller|--command-config|-X|--registry)\\b");
    /// These examples start or stop processes, never end, or need more than one plain node. Only their options are
    /// checked.
    private static final Pattern NOT_RUN = Pattern.compile(String.join("|",
            "moldau (server .*|cluster (up|kill|stop|start|down)|quorum (join|leave)|broker (drain|remove)|history)",
            "moldau audit",
            "moldau (stream (describe|topology|reset)|txn (describe|abort)|run|demo .*|race)",
            "moldau (analytics|connect|console)|connect-.*",
            "moldau (mirror .*|table .*|login)",
            "moldau (backup .*|restore|rekey|topic undelete)",
            "kafka-(server-stop|delegation-tokens|console-share-consumer|cluster unregister.*)",
            "kafka-(metadata-quorum .*-controller|transactions (describe|abort|forceTerminateTransaction))"));

    @TempDir
    Path directory;

    /// The words after `moldau`, or a script's name without `.sh` and its words.
    private static List<String> words(String line) {
        var words = new ArrayList<>(Pattern.compile("\"([^\"]*)\"(?!\\S)|\\S+").matcher(line.replace(".sh", ""))
                .results().map(word -> word.group(word.group(1) == null ? 0 : 1)).toList());
        if (words.getFirst().equals("moldau")) words.removeFirst();
        return words;
    }

    private static String help(List<String> words) {
        Said said = Said.of("", Stream.concat(words.stream(), Stream.of("--help")).toList());
        // Like Apache Kafka's, this one script prints its help as an error.
        if (words.getFirst().equals("kafka-dump-log") && said.err().contains("Example:")) return said.err();
        assertEquals(Exit.OK, said.exit(), words + ": " + said);
        return said.out();
    }

    /// The example as one line, without the command that feeds its input.
    private static String example(CommandText text) {
        return String.join(" ", text.example()).replace("\\", "").replaceFirst(".* \\| ", "");
    }

    @Test
    void everyScriptHasAText() throws IOException {
        var expected = new TreeSet<String>();
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("bin/launch.sh"))) root = root.getParent();
        try (Stream<Path> files = Files.list(root.resolve("bin"))) {
            files.map(file -> file.getFileName().toString().replace(".sh", ""))
                    .filter(name -> name.matches("(kafka|connect)-.*")).forEach(expected::add);
        }
        assertEquals(help(words("moldau server start")), help(words("kafka-server-start")));
        expected.remove("kafka-server-start");
        // Apache's own programs print the help of these two.
        expected.removeAll(List.of("connect-plugin-path", "connect-mirror-maker"));
        assertEquals(expected, new TreeSet<>(CommandText.all().stream().map(CommandText::name)
                .filter(name -> !name.matches("(moldau|kafka-\\S+) .*")).toList()));
    }

    @TestFactory
    Stream<DynamicTest> aHelpHasItsSummaryFirstAndItsExampleLast() {
        return CommandText.all().stream().map(text -> DynamicTest.dynamicTest(text.name(), () -> {
            // The launcher handles `moldau run` itself.
            String help = text.name().equals("moldau run") ? Said.of("", List.of("help", "run")).out()
                    : help(words(example(text).replaceFirst("^moldau help .*", "moldau help")));
            if (!text.name().startsWith("moldau") && !help.startsWith(text.summary())) help = help(words(text.name()));
            assertTrue(text.summary().matches("[A-Z]\\w+s\\b.{5,80}\\."), text.summary());
            assertTrue(help.startsWith(text.summary() + "\n\nusage: "), help);
            assertTrue(help.endsWith("\nExample:\n  " + String.join("\n  ", text.example()) + "\n"), help);
            assertTrue(words(example(text)).containsAll(words(text.name())), help);
            String[] parts = help.split("\nConnection options:\n");
            assertFalse(CONNECTION.matcher(parts[0]).find(), help);
            assertTrue(parts[0].contains("\nOptions:\n"), help);
        }));
    }

    @Test
    void theListOfCommandsHasHeadings() {
        String help = Said.of("", List.of("help")).out();
        for (CommandText text : CommandText.all()) {
            if (!text.name().startsWith("moldau ")) continue;
            String section = help.substring(help.indexOf("\n" + text.heading() + ":\n") + 1).split("\n\n")[0];
            assertTrue(section.contains("\n  " + String.join(" ", words(text.name())) + " "), text.name());
            assertTrue(section.contains(text.summary()), text.name());
        }
    }

    @Test
    void theHelpOfGrantListsEveryOperation() {
        String help = help(words("moldau acl grant"));
        for (AclOperation each : AclOperation.values()) {
            if (each == AclOperation.UNKNOWN || each == AclOperation.ANY) continue;
            String word = each.name().toLowerCase(Locale.ROOT).replace('_', '-');
            assertTrue(Pattern.compile("\\s" + word + "[,.]").matcher(help).find(), word);
        }
    }

    @Test
    void theExamplesWork() throws IOException {
        writeFiles();
        try (Server server = Server.startDevelopment(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", "",
                "log.dirs", directory.resolve("data").toString(), "moldau.durability", "replicated",
                "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS"))) {
            var lines = new ArrayList<>(List.of("moldau topic create orders -p 1",
                    "kafka-producer-perf-test.sh --bootstrap-server localhost:9092 --topic orders --num-records 1000"
                            + " --record-size 10 --throughput -1",
                    "moldau group reset billing --to end -t orders --yes",
                    "moldau group reset old-billing --to end -t orders --yes"));
            for (CommandText text : CommandText.all()) {
                if (!NOT_RUN.matcher(text.name()).matches()) lines.add(example(text));
            }
            var failures = new ArrayList<String>();
            for (String line : lines) {
                Said said = Said.of("first order\n", confined(line, server.bootstrapServers()));
                if (said.exit() != Exit.OK) failures.add(line + "\n" + said);
            }
            assertEquals(List.of(), failures);
        }
    }

    /// The example's words, with this test's node and directory.
    private List<String> confined(String line, String address) {
        List<String> words = words(line.replace("localhost:9092", address));
        words.replaceAll(word -> word.matches("src|.*\\.(avsc|json|log|properties|yaml)")
                ? directory.resolve(word).toString() : word);
        if (line.startsWith("moldau") && !line.startsWith("moldau help") && help(words).contains("--brokers")) {
            words.addAll(List.of("-b", address));
        }
        return words;
    }

    private void writeFiles() throws IOException {
        Files.createDirectories(directory.resolve("src"));
        Files.writeString(directory.resolve("cluster.yaml"), "topics: {payments: {partitions: 3}}");
        Files.writeString(directory.resolve("order.avsc"), """
                {"type": "record", "name": "Order", "fields": [{"name": "total", "type": "long"}]}""");
        Files.writeString(directory.resolve("offsets.json"), """
                {"version": 1, "partitions": [{"topic": "orders", "partition": 0, "offset": 1}]}""");
        Files.writeString(Files.createDirectories(directory.resolve("config")).resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
                controller.listener.names=CONTROLLER
                controller.quorum.bootstrap.servers=127.0.0.1:9093
                log.dirs=%s
                """.formatted(directory.resolve("formatted")));
    }
}
