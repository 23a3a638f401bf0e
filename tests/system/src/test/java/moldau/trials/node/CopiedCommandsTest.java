package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Every command that the console offers does what the button beside it does. The script fills in each form on two
/// equal clusters, presses the button on one, runs the command on the other, and compares them.
///
/// `-Dcopied.parts="groups access"` tries only those forms.
@Tag("long")
@Tag("slow")
@Tag("browser")
class CopiedCommandsTest {
    private static final Path PAGES = Path.of("../../services/console/src/main/resources/moldau/console/web");
    private static final Pattern OFFERED = Pattern.compile("\\b(?:moldau|script)\\(\\s*['`]([\\w. -]+)");
    /// The parts of the script. Those of one line share their clusters.
    private static final List<String> WALKS = List.of(System.getProperty("copied.parts",
            "emptyPages topics records schemas,groups access connectors replays,transactions brokers mirrors")
            .split(","));

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void eachCommandDoesWhatItsButtonDoes(@TempDir Path home) throws Exception {
        Set<String> untried = offeredCommands();
        for (String parts : WALKS) {
            String pasted = walk(Files.createTempDirectory(home, "walk"), parts);
            untried.removeIf(each -> pasted.contains(each.endsWith(".sh") ? each : "moldau " + each));
        }
        // The page of backups only mentions `restore`. No button restores, and none copies the command.
        if (System.getProperty("copied.parts") == null) assertEquals(Set.of("restore"), untried);
    }

    private static Set<String> offeredCommands() throws IOException {
        var offered = new TreeSet<String>();
        try (var scripts = Files.newDirectoryStream(PAGES, "*.js")) {
            for (Path each : scripts) {
                OFFERED.matcher(Files.readString(each)).results().forEach(call -> offered.add(call.group(1)));
            }
        }
        return offered;
    }

    /// Returns the commands that were copied and run.
    private static String walk(Path home, String parts) throws Exception {
        try (var pressed = new ConsoleOfTwo(home.resolve("pressed"));
                var pasted = new ConsoleOfTwo(home.resolve("pasted"));
                var source = TestNode.alone(home.resolve("source"), Map.of());
                var terminal = new PastedCommands(home)) {
            terminal.offer("/settle", () -> {
                pressed.settle();
                pasted.settle();
                return "";
            });
            terminal.offer("/open-transactions", () -> {
                for (ConsoleOfTwo each : List.of(pressed, pasted)) {
                    each.begin("pay ments", "held").close(Duration.ZERO);
                    each.begin("hidden", "hung").close(Duration.ZERO);
                }
                return "";
            });

            Browser.walk(home, "copied-commands.mjs", pressed.address(), pressed.bootstrap(), pasted.address(),
                    pasted.bootstrap(), source.bootstrap(), terminal.address(), parts);
            return Files.readString(home.resolve("pasted.txt"));
        }
    }
}
