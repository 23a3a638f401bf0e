package moldau.cli.server;

import static moldau.cli.server.TrainingFiles.CLUSTER_ID;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.FileTree;
import moldau.cli.terminal.Terminal;
import moldau.server.NodeServer;

/// `moldau train COMMAND...`, hidden: a node in a temporary folder does what `COMMAND HOST:PORT` asks of it,
/// so that the JVM learns which classes a start needs and keeps them ready (`-XX:AOTCacheOutput`, JEP 514).
/// `moldau tour HOST:PORT`, hidden too, is the command meant: what users do most, in one process.
public final class Training {
    /// What users do first; the commands are started the same way.
    private static final List<String> TOUR = List.of("topic create tour -p 2", "topics", "topics -o json",
            "topic describe tour", "produce tour", "consume tour --from-beginning --exit",
            "consume tour -g app --from-beginning --exit", "groups", "group describe app",
            "kafka-topics --list", "kafka-topics --describe --topic tour",
            "kafka-console-producer --topic tour",
            "kafka-console-consumer --topic tour --from-beginning --max-messages 2",
            "kafka-consumer-groups --describe --group app", "topic create rows", "produce rows --csv",
            "consume rows --from-beginning --exit -o json --where one=\"two\"",
            "consume rows --from-beginning --exit -o csv");

    /// A node first runs the code for reassignments and changes of the ISR when it already serves clients. Loading and
    /// linking that code would then hold up an event loop for tens of milliseconds.
    private static final List<String> MOVES = List.of("topic create moved -p 2 -r 1", "produce moved",
            "broker drain 2 --yes");

    /// Runs a command, as `moldau.cli.Main` does.
    public interface Commands {
        int run(Terminal terminal, List<String> words);
    }

    private Training() {}

    private static Terminal silent() {
        var nowhere = new PrintStream(OutputStream.nullOutputStream());
        var lines = new ByteArrayInputStream("one\ntwo\n".getBytes(StandardCharsets.UTF_8));
        return new Terminal(lines, nowhere, System.err, Map.of(), false, false, false);
    }

    /// Starts a node, then `command` with the node's address as its last word.
    public static int serve(Commands commands, List<String> command) {
        Path folder = null;
        try {
            folder = Files.createTempDirectory("moldau-train");
            int exit = startConfigured(commands, folder);
            if (exit != Exit.OK) return exit;
            failOver(folder.resolve("cluster"));
            return serve(folder, command);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2012 NO_TRAINING", "training did not start: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Exit.FAILED;
        } finally {
            if (folder != null) remove(folder);
        }
    }

    /// Formats and starts two nodes as operators do, from files, and moves partitions from one to the other.
    private static int startConfigured(Commands commands, Path folder) throws IOException {
        var files = new TrainingFiles(folder, 1);
        String combined = files.combined(1, Map.of()).toString();
        String broker = files.broker(2).toString();
        int exit = commands.run(silent(),
                List.of("kafka-storage", "format", "--standalone", "-t", CLUSTER_ID, "-c", combined));
        if (exit == Exit.OK) {
            exit = commands.run(silent(), List.of("kafka-storage", "format", "-t", CLUSTER_ID, "-c", broker));
        }
        if (exit != Exit.OK) return exit;
        try (NodeServer first = start("-c", combined); NodeServer _ = start("-c", broker)) {
            return run(commands, MOVES, first.bootstrapServers().split(",")[0]);
        }
    }

    /// An overloaded machine can make this fail, and a cache without it is still worth having.
    private static void failOver(Path folder) throws IOException, InterruptedException {
        try (var cluster = new TrainingCluster(folder)) {
            cluster.run();
        } catch (RuntimeException e) {
            System.err.println("warning the AOT cache was not trained on a failover: " + e);
        }
    }

    private static NodeServer start(String... words) {
        return ServerStart.launch(silent(), ServerStart.grammar().read(List.of(words)));
    }

    private static int serve(Path folder, List<String> command) throws IOException, InterruptedException {
        try (NodeServer server = start("--port", "0", "--set", "log.dirs=" + folder.resolve("data"),
                "--set", "moldau.http.listeners=http://127.0.0.1:0")) {
            var visit = new ArrayList<>(command);
            visit.add(server.bootstrapServers());
            return new ProcessBuilder(visit).inheritIO().start().waitFor();
        }
    }

    /// Runs every command of the tour against the node at `address`, silently.
    ///
    /// @return the first exit code that is not [Exit#OK]
    public static int tour(Commands commands, String address) {
        return run(commands, TOUR, address);
    }

    private static int run(Commands commands, List<String> lines, String address) {
        for (String line : lines) {
            String option = line.startsWith("kafka-") ? " --bootstrap-server " : " -b ";
            int exit = commands.run(silent(), List.of((line + option + address).split(" ")));
            if (exit != Exit.OK) return exit;
        }
        return Exit.OK;
    }

    private static void remove(Path folder) {
        try {
            FileTree.delete(folder);
        } catch (IOException e) {
            // It is in the temporary folder; the system clears that.
        }
    }
}
