package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.cli.terminal.Terminal;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every command against a node that runs.
class TourTest {
    @TempDir
    static Path folder;

    private static Server server;
    private static String address;

    private record Said(int exit, String out, String err) {}

    @BeforeAll
    static void start() {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.resolve("data").toString(), "moldau.http.listeners", ""));
        address = server.bootstrapServers();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Said say(String input, String... words) {
        var all = new ArrayList<>(List.of(words));
        all.add(words[0].startsWith("kafka-") ? "--bootstrap-server" : "-b");
        all.add(address);
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8), Map.of(), false, false, false);
        int exit = Main.run(terminal, all);
        terminal.out().flush();
        return new Said(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static Said say(List<String> words) {
        return say("", words.toArray(String[]::new));
    }

    @Test
    void linesBecomeEventsAndComeBackInOrder() {
        say("", "topic", "create", "lines");
        say("one\ntwo\nthree\n", "produce", "lines");

        assertEquals("one\ntwo\nthree\n",
                say(List.of("consume", "lines", "--from-beginning", "--exit")).out());
        assertEquals("two\n", say(List.of("consume", "lines", "-o", "1:2", "--exit")).out());
        assertEquals("three\n", say(List.of("consume", "lines", "-o", "-1", "--exit")).out());
        assertEquals("0 2 three\n", say(List.of("consume", "lines", "-p", "0", "-o", "2", "-n", "1", "-f",
                "%p %o %v\\n")).out());
    }

    @Test
    void eventsEndWhereThePersonSays() {
        say("", "topic", "create", "parted");
        say("a\nb;c;", "produce", "parted", "-D", ";");
        say("x\ny\n", "topic", "produce", "parted", "--whole");

        assertEquals("[a\nb][c][x\ny\n]", say(List.of("topic", "consume", "parted", "--from-beginning", "--exit",
                "-f", "[%v]")).out());
    }

    @Test
    void severalTopicsAreReadAtOnceByNameAndByPattern() {
        say("", "topic", "create", "many-a", "many-b", "-p", "2");
        say("1\n", "produce", "many-a");
        say("2\n", "produce", "many-b");

        List<String> both = List.of("1", "2");
        for (List<String> topics : List.of(List.of("many-a", "many-b"), List.of("^many-.*"))) {
            for (List<String> how : List.of(List.<String>of(), List.of("-g", "group-of-" + topics.size()))) {
                var words = new ArrayList<>(List.of("consume", "--from-beginning", "--exit"));
                words.addAll(topics);
                words.addAll(how);
                assertEquals(both, say(words).out().lines().sorted().toList(), words.toString());
            }
        }
        assertEquals(Exit.USAGE, say(List.of("consume", "^none-.*", "--exit")).exit());
    }

    @Test
    void theOldestRecordsOfATopicCanGo() {
        say("", "topic", "create", "old");
        say("1\n2\n3\n", "produce", "old");

        assertTrue(say(List.of("topic", "trim", "old", "--before", "-1", "--dry-run")).out().contains("old"));
        assertEquals(Exit.OK, say(List.of("topic", "trim", "old", "--before", "-1", "--yes")).exit());

        assertEquals("3\n", say(List.of("consume", "old", "--from-beginning", "--exit")).out());
        assertTrue(say(List.of("topic", "list", "-o", "name")).out().contains("old\n"));
    }

    @Test
    void aSettingOfTheConnectionStandsOnTheCommandLine() {
        Said said = say(List.of("topics", "-X", "request.timeout.ms=soon"));

        assertEquals(Exit.USAGE, said.exit(), said.err());
        assertTrue(said.err().contains("request.timeout.ms"), said.err());
    }

    @Test
    void whatJsonConsumesJsonProduces() {
        say("", "topic", "create", "from");
        say("", "topic", "create", "to");
        say("a=1\nb=2\n", "produce", "from", "-f", "%k=%v\\n", "-H", "h=x");
        String json = say(List.of("consume", "from", "-o", "json", "--from-beginning", "--exit")).out();
        say(json, "produce", "to", "--json");

        assertEquals(json.replace("\"topic\":\"from\"", "\"topic\":\"to\""),
                say(List.of("consume", "to", "-o", "json", "--from-beginning", "--exit")).out());
    }

    @Test
    void aGroupGoesOnWhereItStopped() {
        say("", "topic", "create", "shared");
        say("1\n2\n", "produce", "shared");

        assertEquals("1\n2\n",
                say(List.of("consume", "shared", "-g", "readers", "--from-beginning", "--exit")).out());
        say("3\n", "produce", "shared");
        assertEquals("3\n",
                say(List.of("consume", "shared", "-g", "readers", "--from-beginning", "--exit")).out());
        assertTrue(say(List.of("groups", "-o", "name")).out().contains("readers\n"));
        say("", "group", "reset", "readers", "--to", "start", "--yes");
        assertTrue(say(List.of("group", "describe", "readers", "-o", "json")).out().contains("\"lag\":3"));
        assertEquals("deleted readers\n", say(List.of("group", "delete", "readers", "--yes")).out());
    }

    @Test
    void aMissingTopicIsExitThreeWithTheNearestName() {
        say("", "topic", "create", "visits");

        Said said = say(List.of("topic", "describe", "vists"));

        assertEquals(Exit.NOT_FOUND, said.exit(), said.err());
        assertTrue(said.err().contains("did you mean: visits"), said.err());
    }

    @Test
    void kafkasScriptsPrintKafkasLines() {
        assertEquals("Created topic orders.\n", say(List.of("kafka-topics", "--create", "--topic", "orders")).out());
        Said again = say(List.of("kafka-topics", "--create", "--topic", "orders"));
        assertEquals(Exit.FAILED, again.exit());
        assertEquals("Error while executing topic command : Topic 'orders' already exists.\n", again.out());
        say("k:first\nk:second\n", "kafka-console-producer", "--topic", "orders",
                "--property", "parse.key=true", "--property", "key.separator=:");
        Said read = say(List.of("kafka-console-consumer", "--topic", "orders", "--from-beginning",
                "--max-messages", "2", "--formatter-property", "print.key=true"));
        assertEquals("k\tfirst\nk\tsecond\n", read.out());
        assertEquals("Processed a total of 2 messages\n", read.err());
        assertEquals("orders:0:2\n", say(List.of("kafka-get-offsets", "--topic", "orders")).out());
        assertEquals("Completed updating config for topic orders.\n", say(List.of("kafka-configs", "--alter",
                "--topic", "orders", "--add-config", "retention.ms=1000000")).out());
        assertTrue(say(List.of("kafka-topics", "--describe", "--topic", "orders")).out()
                .contains("retention.ms=1000000"));
    }

    @Test
    void nobodyThereIsExitFour() {
        var nowhere = new PrintStream(OutputStream.nullOutputStream());
        var terminal = new Terminal(new ByteArrayInputStream(new byte[0]), nowhere, nowhere, Map.of(),
                false, false, false);

        assertEquals(Exit.NOT_REACHABLE, Main.run(terminal, List.of("topics", "-b", "127.0.0.1:1")));
    }

    @Test
    void topShowsWhatIsHotAndWhoIsBehind() throws InterruptedException {
        say("", "topic", "create", "hot");
        say("one\ntwo\nthree\n", "produce", "hot");
        say("", "group", "reset", "late", "--topic", "hot", "--to", "start", "--yes");

        Said said;
        var isOver = new AtomicBoolean();
        Thread writer = Thread.ofVirtual().start(() -> {
            while (!isOver.get()) say("more\n", "produce", "hot");
        });
        try {
            // A busy machine may hold the writer up for the whole time that the command measures.
            int tries = 0;
            do {
                said = say("", "top", "-o", "json");
            } while (said.out.matches("(?s).*\"hot\",\"recordsPerSecond\":0\\D.*") && ++tries < 10);
        } finally {
            isOver.set(true);
            writer.join();
        }

        assertEquals(Exit.OK, said.exit, said.err);
        Matcher topic = Pattern.compile("\"topic\":\"hot\",\"recordsPerSecond\":(\\d+)").matcher(said.out);
        assertTrue(topic.find() && Long.parseLong(topic.group(1)) > 0, said.out);
        Matcher group = Pattern.compile("\"group\":\"late\".*\"lag\":(\\d+),\"behindMs\":(-?\\d+)").matcher(said.out);
        assertTrue(group.find() && Long.parseLong(group.group(1)) > 3, said.out);
        assertTrue(Long.parseLong(group.group(2)) > 0, said.out);
        Said plain = say("", "top", "--once");
        assertTrue(plain.out.contains("records/s written") && plain.out.contains("late"), plain.out);
    }

    @Test
    void aShellLearnsCommandsOptionsAndNames() {
        say("", "topic", "create", "shells.first");
        say("", "group", "reset", "shell-readers", "--topic", "shells.first", "--to", "start", "--yes");
        say("", "group", "reset", "shell $(halt)", "--topic", "shells.first", "--to", "start", "--yes");

        assertEquals("topics\ntopic\ntop\n", completed("to"));
        assertEquals("describe\ndelete\n", completed("topic", "de"));
        assertEquals("--partitions\n", completed("topic", "create", "new", "--part"));
        assertEquals("shells.first\n", completed("consume", "-b", address, "--topic", "shells"));
        assertEquals("shell-readers\n", completed("group", "describe", "-b", address, "--group", "shell"));
        for (String shell : List.of("bash", "zsh", "fish")) {
            assertTrue(Main.run(terminal(new ByteArrayOutputStream()), List.of("completion", shell)) == Exit.OK, shell);
        }
    }

    private static String completed(String... words) {
        var all = new ArrayList<>(List.of("complete", "--"));
        all.addAll(List.of(words));
        var out = new ByteArrayOutputStream();
        Main.run(terminal(out), all);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static Terminal terminal(ByteArrayOutputStream out) {
        return new Terminal(new ByteArrayInputStream(new byte[0]), new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                Map.of("MOLDAU_BROKERS", address), false, false, false);
    }
}
