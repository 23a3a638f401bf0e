package moldau.trials.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;

/// Writes the command reference from the `--help` of every command that shell completion offers.
final class CommandsPage {
    private static final String INTRODUCTION = """
            # Commands

            `moldau` commands find their cluster through `-b HOST:PORT`, the variable `MOLDAU_BROKERS`, or the node that
            runs in the current directory. They fail at once if no node is listening.

            `-X key=value` and `--command-config FILE` configure the client that a command uses. An option such as
            `--acks` overrides the file, and is rejected if it contradicts `-X`. A command rejects any word or value
            that its help does not list. [Error codes](errors.md) lists the exit statuses.

            `consume -o 100:200` stops at the current end of each partition. It waits for the rest of the range only
            with `--follow`, or if it reads a single partition. `produce` stops at a line that it cannot parse, and
            reports how many records it has written.

            """;
    private static final String SCRIPTS = """
            ## Kafka's scripts

            These scripts in `bin/` take Apache Kafka's options and print the same output, with
            [a few differences](differences.md#tools). They retry for a minute (`default.api.timeout.ms`) if no broker
            is listening, so you can call them while a broker starts. Run a script with `--help` for its options.
            [Compatibility](../get-started/compatibility.md#command-line-tools) lists the scripts that are missing.

            """;
    private static final String CONNECTION = "Connection options:";

    private CommandsPage() {}

    static String text() throws IOException {
        var page = new StringBuilder(INTRODUCTION).append(block(run("help")));
        String usual = run("topics", "--help").split(CONNECTION + "\n")[1].split("\n\n")[0];
        page.append("## The usual connection options\n\n").append(block(usual + "\n"));
        for (String command : run("complete", "--", "").lines().toList()) {
            page.append("## moldau ").append(command).append("\n\n");
            page.append(block(withoutRepeats(String.join("\n", helpTexts(command)), usual)));
        }
        page.append(SCRIPTS);
        try (Stream<Path> files = Files.list(Page.ROOT.resolve("bin"))) {
            files.map(file -> file.getFileName().toString()).filter(name -> name.matches("(kafka|connect)-.*")).sorted()
                    .forEach(name -> page.append("- `").append(name).append("`\n"));
        }
        return page.toString();
    }

    /// Refers to the usual connection options instead of listing them, however the help has wrapped their lines.
    private static String withoutRepeats(String help, String usual) {
        String listed = Stream.of((CONNECTION + usual).split("\\s+")).map(Pattern::quote)
                .collect(Collectors.joining("\\s+"));
        return help.replaceAll(listed + "(?=\n  -)", "The usual connection options apply, and also:")
                .replaceAll(listed, "The usual connection options apply.");
    }

    /// One text for each verb of the command. Verbs that share a text show it once.
    private static List<String> helpTexts(String command) {
        // For the commands that take a topic, completion would ask a cluster for names instead of listing verbs.
        List<String> verbs = List.of("produce", "consume").contains(command) ? List.of()
                : run("complete", "--", command, "").lines().toList();
        if (verbs.isEmpty()) return List.of(run(command, "--help"));
        return verbs.stream().map(verb -> run(command, verb, "--help")).distinct().toList();
    }

    private static String block(String text) {
        return "```text\n" + text + "```\n\n";
    }

    private static String run(String... words) {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);
        int exit = Main.run(new Terminal(InputStream.nullInputStream(), stream, stream, Map.of(), false, false, false),
                List.of(words));
        assertEquals(Exit.OK, exit, () -> List.of(words) + ": " + output.toString(UTF_8));
        return output.toString(UTF_8);
    }
}
