package moldau.cli.local;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.PrivateFiles;
import moldau.client.net.Wait;

/// One node of a local cluster: a folder with its settings, its data and what it printed.
///
/// ```
///   node-1/server.properties   node-1/data/   node-1/node.log
/// ```
public record LocalNode(int id, Path folder) {
    /// A node opens its console after its clients' port.
    private static final Duration CONSOLE_PATIENCE = Duration.ofSeconds(10);

    Path properties() {
        return folder.resolve("server.properties");
    }

    public Path data() {
        return folder.resolve("data");
    }

    Path log() {
        return folder.resolve("node.log");
    }

    /// Where clients reach it, running or not.
    public String address() {
        Map<String, String> settings = SettingsFile.read(properties().toString());
        String first = settings.getOrDefault("listeners", "").split(",")[0];
        return first.substring(first.indexOf("://") + 3);
    }

    /// @return null if it does not run
    public ProcessHandle process() {
        NodeFile file = NodeFile.read(data().toString());
        return file == null ? null : file.process();
    }

    /// Whether it runs and has finished its start.
    public boolean isReady() {
        NodeFile file = NodeFile.read(data().toString());
        return file != null && !file.isStarting() && file.process() != null;
    }

    /// Returns the address of its web console; empty if it has none, or does not tell it in time.
    public String awaitConsole() {
        Wait wait = LocalCluster.newWait().upTo(CONSOLE_PATIENCE.toMillis());
        while (true) {
            String address = NodeFile.console(data().toString());
            if (address != null) return address;
            if (process() == null || !wait.again()) return "";
        }
    }

    /// Starts its process, which outlives this one. It is not there yet when this returns.
    public Process start() {
        var command = new ArrayList<String>();
        // A session of its own, so that closing the terminal does not end it.
        if (Files.isExecutable(Path.of("/usr/bin/setsid"))) command.add("/usr/bin/setsid");
        command.addAll(Launcher.command());
        command.addAll(List.of("server", "start", "-c", properties().toString()));
        try {
            Files.deleteIfExists(data().resolve("moldau.node"));
            PrivateFiles.open(log(), Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE)).close();
            var builder = new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
            return builder.start();
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2018 NODE_NOT_STARTED", "node " + id + ": " + e.getMessage());
        }
    }

    /// The last lines that it printed.
    String lastWords() {
        try {
            List<String> lines = Files.readAllLines(log());
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
        } catch (IOException e) {
            return "";
        }
    }
}
