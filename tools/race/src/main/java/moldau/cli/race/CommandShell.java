package moldau.cli.race;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.cli.local.Launcher;

/// Runs lines as a user types them, in a directory of their own, and says what they cost.
final class CommandShell {
    private static final String NAME = "command";
    private static final int BUFFER_BYTES = 1 << 20;

    private final RaceFolder folder;
    private final Path directory;
    private final Path output;
    private final Map<String, String> variables = new HashMap<>();

    CommandShell(RaceFolder folder) throws IOException {
        this.folder = folder;
        directory = folder.folder("shell");
        output = directory.resolve("output");
        // An import keeps its progress there.
        export("XDG_STATE_HOME", directory.resolve("state").toString());
    }

    Path directory() {
        return directory;
    }

    void export(String name, String value) {
        variables.put(name, value);
    }

    /// Returns the CPU time of all processes of the line, with the kernel's and the JIT compilers'.
    double cpuSeconds(String line) throws IOException, InterruptedException {
        long beforeNanos = ProcessMeter.endedChildrenNanos();
        if (!succeeds(line)) throw folder.failed(NAME, "`" + line + "` has failed");
        return (ProcessMeter.endedChildrenNanos() - beforeNanos) / 1e9;
    }

    /// Returns what the line prints, or nothing if it fails.
    Optional<String> printedBy(String line) throws IOException, InterruptedException {
        return succeeds(line) ? Optional.of(Files.readString(output).strip()) : Optional.empty();
    }

    /// Counts the lines of the last output.
    long printedLines() throws IOException {
        long lines = 0;
        var buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(output)) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                for (int i = 0; i < read; i++) lines += buffer[i] == '\n' ? 1 : 0;
            }
        }
        return lines;
    }

    private boolean succeeds(String line) throws IOException, InterruptedException {
        // The directory and the launcher are arguments, so that no character in their paths is read by the shell.
        String script = "cd \"$0\" && launcher=(\"$@\") && moldau() { \"${launcher[@]}\" \"$@\"; } && " + line;
        var command = new ProcessBuilder(NodeSoftware.joined(
                List.of("bash", "-o", "pipefail", "-c", script, directory.toString()),
                Launcher.command().toArray(String[]::new)));
        // Options that are meant for a node of this machine would change the figures.
        command.environment().keySet().removeIf(key -> key.startsWith("KAFKA_"));
        command.environment().putAll(variables);
        Process process = folder.start(NAME, command.redirectOutput(output.toFile()));
        process.getOutputStream().close();
        return process.waitFor() == 0;
    }
}
