package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// A real browser that a script leads through pages. Skips the test where there is no Chromium; `.ci/run`
/// installs it.
public final class Browser {
    private Browser() {}

    /// @param home a directory for the script and what it says
    /// @param script of `src/test/js`; its first words are the address and the browser's path
    /// @throws AssertionError with all it said, unless it found everything in order
    public static void walk(Path home, String script, String address, String... words) throws Exception {
        String modules = System.getenv("MOLDAU_PLAYWRIGHT");
        Path browser = Stream.of(System.getenv("PATH").split(":")).map(each -> Path.of(each, "chromium"))
                .filter(Files::isExecutable).findFirst().orElse(null);
        Assumptions.assumeTrue(modules != null && browser != null, "Chromium or playwright-core is not installed");
        // A module is looked up beside the script.
        Path copy = Files.copy(Path.of("src/test/js", script), home.resolve(script));
        Path link = home.resolve("node_modules");
        if (!Files.exists(link)) Files.createSymbolicLink(link, Path.of(modules).toAbsolutePath());
        Path said = home.resolve(script + ".txt");
        var command = new ArrayList<>(List.of("node", copy.toString(), address, browser.toString()));
        command.addAll(List.of(words));
        Process walk = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
        boolean hasEnded = walk.waitFor(5, TimeUnit.MINUTES);
        if (!hasEnded) walk.destroyForcibly();
        assertTrue(hasEnded && walk.exitValue() == 0, Files.readString(said));
    }
}
