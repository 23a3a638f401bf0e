package moldau.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.FileTree;
import moldau.cli.local.Launcher;
import moldau.cli.local.LocalCluster;
import moldau.cli.local.LocalNode;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.ShellWords;
import moldau.cli.terminal.Terminal;

/// `moldau cluster up|status|extensions|kill|stop|start|down`.
public final class ClusterCommand {
    private static final int NODES_MAX = 9;
    private static final int PORT_MAX = 65_000;
    private static final int PORTS_TRIED = 100;

    private ClusterCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "up" -> up(terminal, rest);
            case "status" -> ClusterStatus.run(terminal, rest);
            case "extensions" -> ClusterExtensions.run(terminal, rest);
            case "may-stop" -> MayStopCommand.run(terminal, rest);
            case "kill" -> kill(terminal, rest);
            case "stop" -> stop(terminal, rest);
            case "start" -> start(terminal, rest);
            case "down" -> down(terminal, rest);
            default -> throw CommandNames.unknownVerb("cluster", verb);
        };
    }

    static Grammar grammar(String usage) {
        return new Grammar(usage)
                .value("--dir", "directory",
                        "the directory of the local cluster (default: " + LocalCluster.FOLDER + ")")
                .withHelp();
    }

    static LocalCluster cluster(Arguments given) {
        return new LocalCluster(Path.of(given.get("--dir", LocalCluster.FOLDER)));
    }

    private static int up(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("moldau cluster up [-n 3] [--port 9092]")
                .value("-n,--nodes", "count", "the number of nodes (default: 3)")
                .value("--port", "port", "the first port to try (default: 9092)"), words);
        if (given == null) return Exit.OK;
        long count = given.number("--nodes", 3);
        if (count < 1 || count > NODES_MAX) throw given.grammar().misused("--nodes must be between 1 and " + NODES_MAX);
        long beganMs = System.currentTimeMillis();
        LocalCluster cluster = cluster(given);
        int port = given.integer("--port", 9092);
        if (port < 1 || port > PORT_MAX) throw given.grammar().misused("--port must be between 1 and " + PORT_MAX);
        boolean wasMade = !cluster.nodes().isEmpty();
        if (!wasMade) cluster.make((int) count, port);
        List<LocalNode> nodes = cluster.nodes();
        if (given.has("--nodes") && nodes.size() != count) {
            throw Failure.of(Exit.FAILED, "M-2020 CLUSTER_EXISTS", "the cluster in " + cluster.folder() + " has "
                    + nodes.size() + " nodes")
                    .hint("start it as it is", "moldau cluster up")
                    .hint("delete it", "moldau cluster down --delete");
        }
        if (wasMade && given.has("--port")) expectPort(nodes.getFirst(), port);
        cluster.start(nodes);
        screen(terminal, cluster, nodes, System.currentTimeMillis() - beganMs);
        return Exit.OK;
    }

    /// A cluster keeps its ports. They may lie a little above the one it was made with, which was only the first to try.
    private static void expectPort(LocalNode first, int port) {
        int its = Integer.parseInt(first.address().substring(first.address().lastIndexOf(':') + 1));
        if (its >= port && its < port + PORTS_TRIED) return;
        throw Failure.of(Exit.FAILED, "M-2020 CLUSTER_EXISTS",
                "the local cluster was created at " + first.address() + ", not at port " + port)
                .hint("start it as it is", "omit --port")
                .hint("create a second one", "add --dir DIRECTORY");
    }

    private static void screen(Terminal terminal, LocalCluster cluster, List<LocalNode> nodes, long tookMs) {
        var out = terminal.out();
        String moldau = ShellWords.moldau(terminal);
        out.println(nodes.size() + " nodes in " + cluster.folder().toAbsolutePath().normalize());
        for (LocalNode each : nodes) out.println("  node " + each.id() + "  " + each.address());
        String console = nodes.getFirst().awaitConsole();
        if (!console.isEmpty()) out.println("  console " + console);
        out.println("  ready in " + String.format(Locale.ROOT, "%.1f s", tookMs / 1000.0));
        out.println();
        out.println("Try these commands in this directory:");
        out.println("  " + moldau + " topic create orders -p 6");
        out.println("  seq 1000 | " + moldau + " produce orders");
        if (nodes.size() > 1) {
            out.println("  " + moldau + " cluster kill 2");
            out.println("  " + moldau + " cluster status --watch");
            out.println("  " + moldau + " cluster start 2");
        } else {
            out.println("  " + moldau + " cluster status --watch");
        }
        out.println("  " + moldau + " cluster down");
        out.println("In other directories, add -b " + nodes.getFirst().address()
                + " to each command. Any node's address works.");
        out.flush();
    }

    private static LocalNode node(Arguments given) {
        String word = given.onlyWord("a node id");
        if (!word.matches("\\d{1,4}")) throw given.grammar().misused("'" + word + "' is not a node id");
        return cluster(given).node(Integer.parseInt(word));
    }

    private static ProcessHandle running(LocalNode node) {
        ProcessHandle process = node.process();
        if (process != null) return process;
        throw Failure.of(Exit.NOT_FOUND, "M-2010 NOT_RUNNING", "node " + node.id() + " is not running")
                .hint("start it", "moldau cluster start " + node.id());
    }

    private static int kill(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("moldau cluster kill NODE"), words);
        if (given == null) return Exit.OK;
        LocalNode node = node(given);
        ProcessHandle process = running(node);
        Launcher.kill(process);
        LocalCluster.newWait().until(() -> !process.isAlive());
        terminal.out().println("killed node " + node.id() + ", as kill -9 does; moldau cluster start " + node.id()
                + " brings it back");
        return Exit.OK;
    }

    private static int stop(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("moldau cluster stop NODE"), words);
        if (given == null) return Exit.OK;
        LocalNode node = node(given);
        running(node);
        long beganMs = System.currentTimeMillis();
        boolean isForced = !cluster(given).stop(List.of(node)).isEmpty();
        terminal.out().println("stopped node " + node.id() + " in " + (System.currentTimeMillis() - beganMs) + " ms"
                + (isForced ? ", by force" : ""));
        return Exit.OK;
    }

    private static int start(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("moldau cluster start NODE"), words);
        if (given == null) return Exit.OK;
        LocalNode node = node(given);
        if (node.isReady()) {
            terminal.out().println("node " + node.id() + " is already running at " + node.address());
            return Exit.OK;
        }
        long beganMs = System.currentTimeMillis();
        cluster(given).start(List.of(node));
        terminal.out().println("started node " + node.id() + " at " + node.address() + " in "
                + (System.currentTimeMillis() - beganMs) + " ms");
        return Exit.OK;
    }

    private static int down(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, grammar("moldau cluster down [--delete]")
                .flag("--delete", "also delete the cluster's directory, with all records")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        LocalCluster cluster = cluster(given);
        List<LocalNode> nodes = cluster.nodes();
        if (nodes.isEmpty()) cluster.node(1);
        boolean deletes = given.has("--delete");
        if (deletes && !Session.isConfirmed(terminal, given, "This will stop " + nodes.size() + " nodes and delete "
                + "their directories in " + cluster.folder() + " with all records.")) return Exit.FAILED;
        List<Integer> forced = cluster.stop(nodes);
        for (int each : forced) terminal.err().println("node " + each + " did not shut down in time and was killed");
        if (deletes) nodes.forEach(each -> delete(each.folder()));
        String deleted = deletes && deleteIfEmpty(cluster.folder()) ? "" : "its nodes in ";
        terminal.out().println(deletes ? "stopped the cluster and deleted " + deleted + cluster.folder()
                : "stopped the cluster; its data stays in " + cluster.folder()
                        + ", and moldau cluster up starts it again");
        return Exit.OK;
    }

    /// `--dir` may name a directory that has other files too.
    private static boolean deleteIfEmpty(Path folder) {
        return !Files.isSymbolicLink(folder) && folder.toFile().delete();
    }

    private static void delete(Path folder) {
        try {
            FileTree.delete(folder);
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED",
                    folder + " could not be deleted: " + e.getMessage());
        }
    }
}
