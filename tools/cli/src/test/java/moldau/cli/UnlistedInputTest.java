package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.options.CommandNames;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Feeds every command of the table what its help does not list. None may take it, and none may get as far as doing
/// anything.
@Timeout(120)
class UnlistedInputTest {
    private static final Pattern CHOICE = Pattern.compile("(?m)^  [^<\\n]*(--[a-z-]+) <(json|[\\w-]+(?:\\|[\\w-]+)+)>");
    private static final Pattern OPTION = Pattern.compile("(?m)^  (?:-[\\w-]+, )*(--[a-z-]+)( <)?");

    @TempDir
    static Path folder;

    private static Server server;

    @BeforeAll
    static void start() {
        server = Server.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", folder.resolve("data").toString(), "moldau.http.listeners", "",
                "moldau.durability", "replicated", "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Stream<String> commands() {
        return CommandNames.all().stream().flatMap(command -> verbsOf(command).isEmpty() ? Stream.of(command)
                : verbsOf(command).stream().map(verb -> command + " " + verb));
    }

    private static List<String> verbsOf(String command) {
        if (command.equals("completion")) return List.of("bash", "zsh", "fish");
        return CommandNames.needsVerb(command) ? CommandNames.verbsOf(command) : List.of();
    }

    private static Said say(String line) {
        return Said.of("", List.of(line.strip().split(" +")));
    }

    /// Should a command take what it must not, then it acts on this test's own node and folder.
    private static String confined(String command, String help) {
        if (help.contains("  --dir <")) return command + " --dir " + folder.resolve("cluster");
        if (help.contains("--brokers")) return command + " -b " + server.bootstrapServers();
        if (help.contains("--override")) return command + " --port 0 --set log.dirs=" + folder.resolve("other");
        return command;
    }

    private static void assertRefused(String line, String complaint) {
        Said said = say(line);
        assertEquals(Exit.USAGE, said.exit(), line + "\n" + said);
        assertTrue(said.err().contains(complaint), line + "\n" + said);
        assertEquals("", said.out(), line);
    }

    @TestFactory
    Stream<DynamicTest> aCommandTakesOnlyWhatItsHelpLists() {
        return commands().map(command -> DynamicTest.dynamicTest(command, () -> {
            Said asked = say(command + " --help");
            assertEquals(Exit.OK, asked.exit(), asked.err());
            String help = asked.out();
            assertTrue(help.contains("\nusage: moldau " + command.split(" ")[0]), help);
            assertEquals(help, say("help " + command).out());
            String line = confined(command, help);

            assertRefused(line + " --no-such-option", "--no-such-option is not an option");
            assertRefused(line + " -9", "-9 is not an option");
            if (!help.lines().filter(each -> each.startsWith("usage: ")).findFirst().orElseThrow().contains("...")) {
                assertRefused(line + " one two three four five", "did not expect");
            }
            for (Matcher option = OPTION.matcher(help); option.find(); ) {
                if (option.group(2) == null) assertRefused(line + " " + option.group(1) + "=yes", "takes no value");
                else assertRefused(line + " " + option.group(1), "needs a value");
            }
            for (Matcher choice = CHOICE.matcher(help); choice.find(); ) {
                // Offsets are no list.
                String topic = command.equals("consume") ? " topic" : "";
                assertRefused(line + topic + " " + choice.group(1) + " yaml", "'yaml'");
            }
        }));
    }

    @Test
    void aNounShowsItsVerbsAndTakesNoOther() {
        CommandNames.all().forEach(noun -> {
            List<String> verbs = verbsOf(noun);
            if (verbs.isEmpty()) return;
            Said help = say(noun + " --help");
            assertEquals(Exit.OK, help.exit(), noun);
            for (String verb : verbs) assertTrue(help.out().contains(verb), noun + " " + verb + "\n" + help.out());
            assertRefused(noun + " nosuch", verbs.getFirst());
        });
    }

    @Test
    void whatWouldBePassedOverIsRefused() {
        String at = " -b " + server.bootstrapServers();
        String elsewhere = " --set log.dirs=" + folder.resolve("other");
        assertEquals(Exit.OK, say("topic create kept --retention 1h" + at).exit());
        assertRefused("topics nosuch" + at, "did not expect 'nosuch'");
        assertRefused("topic alter kept -p 2 --unset retention.sm" + at, "--unset retention.ms");
        assertRefused("topic alter kept --retention 1d --unset retention.ms" + at, "both set and unset");
        assertRefused("topic create other --compact -c cleanup.policy=delete" + at, "--compact sets compact");
        assertRefused("group reset app --to 1:5" + at, "one offset");
        assertRefused("balance --plan --apply" + at, "cannot be used together");
        assertRefused("acl grant bob alter cluster production" + at, "needs no name");
        assertRefused("stream topology a/old b/new --mermaid" + at, "--mermaid");
        assertRefused("consume kept --committed -X isolation.level=read_uncommitted" + at, "--committed sets");
        assertRefused("consume kept -g one -X group.id=other" + at, "--group sets");
        assertRefused("produce kept --acks 1 -X acks=all" + at, "--acks sets");
        assertRefused("server status one.properties -c other.properties", "-c names the file");
        assertRefused("server stop --timeout soon" + elsewhere, "needs a number");
        assertRefused("server start --token-file token --port 0" + elsewhere, "has no effect without");
        assertRefused("server start -c " + folder.resolve("none") + " --listen 127.0.0.1", "takes no file");
        assertRefused("server start --listen 10.0.0.1 --secure --plaintext", "cannot be used together");
        assertRefused("server start --plaintext", "no effect without --listen");
        assertRefused("help nosuch", "nosuch");

        assertTrue(say("topic describe kept" + at).out().startsWith("kept: 1 partition,"), "nothing was half done");
        assertEquals(Exit.OK, say("topic alter kept --unset retention.ms --unset moldau.durability" + at).exit());
    }
}
