package moldau.cli.server;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import moldau.base.Containment;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.DiskFault;
import moldau.base.fault.NetworkFault;
import moldau.base.os.CodecDirectory;
import moldau.base.os.JobGuard;
import moldau.base.os.LibraryWorld;
import moldau.broker.Node;
import moldau.broker.NodeRefused;
import moldau.broker.config.EnvironmentSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.ReplicationFit;
import moldau.broker.config.SettingsRefused;
import moldau.broker.connection.BoundListener;
import moldau.broker.copy.OriginalRunning;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.broker.logging.LogStream;
import moldau.broker.metadata.DirectoryRefused;
import moldau.broker.metadata.NewerMetadata;
import moldau.cli.apply.ApplyAtStart;
import moldau.cli.local.NodeFile;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.SpareHeap;
import moldau.cli.terminal.Terminal;
import moldau.server.EndpointRefused;
import moldau.server.NodeServer;
import moldau.server.Version;
import moldau.server.watch.NodeBalancer;
import moldau.state.cluster.ClusterImage;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// `moldau server start [-c server.properties | --listen host | --join host:port] [--set key=value]`: a
/// node in this process, until TERM. Without a file it says what to type next.
public final class ServerStart {
    private static final String USAGE = "moldau server start"
            + " [FILE] [-c FILE | --secure | --listen host | --join host:port] [--plaintext] [--set key=value]";

    private ServerStart() {}

    /// `kafka-server-start.sh`. Like Apache's script, it takes no settings from variables if it is given a file: a shell
    /// may have `KAFKA_*` variables that were meant for a container or for a client.
    public static int runAsKafkaScript(Terminal terminal, List<String> words) {
        if (NodeOptions.file(grammar().read(words)) == null) return run(terminal, words);
        var ignored = EnvironmentSettings.read(terminal.environment()).keySet();
        if (!ignored.isEmpty()) {
            terminal.err().println("warning kafka-server-start.sh ignores the KAFKA_* variables for "
                    + String.join(", ", ignored) + "; to apply them, use `moldau server start -c FILE`");
        }
        return run(terminal.withEnvironment(EnvironmentSettings.without(terminal.environment())), words);
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = grammar().read(words);
        if (given.has("--help")) {
            terminal.out().print(given.grammar().help());
            return Exit.OK;
        }
        var node = launch(terminal, given).node();
        SpareHeap.watch(new JobGuard("spare heap", node.containment()));
        RuntimeException why = node.broken().join();
        if (why instanceof OriginalRunning original) throw explained(original);
        throw Failure.of(Exit.FAILED, "M-2005 NODE_BROKEN", "the node failed: " + why.getMessage());
    }

    static Grammar grammar() {
        return NodeOptions.grammar(USAGE)
                .value("--listen", "host", "create a cluster that other machines can join at this address")
                .value("--join", "host:port", "join a cluster at the address that its first node or `moldau server"
                        + " invite` prints, or restart after joining")
                .flag("--secure", "require TLS and a password, with a CA and the user admin in ./" + NodeFolders.SECURE
                        + "; the default for --listen and --join, except on loopback")
                .flag("--plaintext", "with --listen or --join: no TLS and no login, so that whoever reaches the node"
                        + " can read and change everything; its files go to ./" + NodeFolders.JOINED)
                .value("--token-file", "file", "read the join token from this file (default: prompt for it)")
                .value("--apply", "file", "apply this YAML file when the broker has started, as `moldau apply` does")
                .flag("--format", "format empty log directories, with the cluster id in the variable CLUSTER_ID; a"
                        + " single node draws one");
    }

    /// Returns when clients can use the node.
    static NodeServer launch(Terminal terminal, Arguments given) {
        check(given);
        LogStream.STANDARD_OUTPUT.choose();
        LogProvider.install();
        Map<String, String> environment = terminal.environment();
        GeneratedNode generated = GeneratedNode.of(given, Path.of(""));
        Securing securing = generated == GeneratedNode.SECURE ? new Securing(terminal, given) : null;
        boolean isMade = generated != null;
        boolean isDevelopment = !isMade && NodeOptions.isDevelopment(given, environment);
        boolean isTold = !isDevelopment && !isMade;
        String file = NodeOptions.file(given);
        if (isMade) file = securing != null ? securing.properties() : new Joining(terminal, given).properties();
        NodeSettings settings = NodeOptions.read(given, file, environment);
        if (file != null && EmptiedDisk.isSo(Path.of(file), settings, isMade)) {
            new EmptiedDisk(given, Path.of(file), settings).rejoin(terminal);
            settings = NodeOptions.read(given, file, environment);
        }
        if (isMade) warnOfOtherAddress(terminal, given, settings, file);
        ApplyAtStart apply = given.has("--apply") && settings.isBroker()
                ? new ApplyAtStart(terminal, given.get("--apply", "")) : null;
        log(environment, isDevelopment, settings);
        Started started = start(settings, file, environment.getOrDefault("CLUSTER_ID", ""), given, isTold, apply);
        NodeServer server = started.server();
        if (server.node().vitals().image() instanceof ClusterImage image) {
            ReplicationFit.overruledMinimum(settings.settings(), image)
                    .ifPresent(LoggerFactory.getLogger(ServerStart.class)::warn);
        }
        QuorumEntry.ifWished(server, file);
        if (securing != null) securing.inviteIfNew();
        if (!isTold) FirstScreen.print(terminal, server, securing, isDevelopment, started.tookMs());
        if (apply != null) apply.begin(server, isTold);
        return server;
    }

    /// What would have to be passed over is not taken.
    private static void check(Arguments given) {
        given.exclude("--secure", "--plaintext");
        given.exclude("--token-file", "--plaintext");
        given.require("--token-file", "--join");
        if (!given.has("--join")) given.require("--plaintext", "--listen");
        if (GeneratedNode.of(given, Path.of("")) == GeneratedNode.PLAINTEXT) given.require("--token-file", "--secure");
        if (NodeOptions.file(given) == null) return;
        for (String each : List.of("--secure", "--listen", "--join")) {
            if (given.has(each)) {
                throw given.grammar().misused(each + " generates the node's settings, so it takes no file");
            }
        }
        NodeOptions.refusePort(given);
    }

    /// A node that was made before listens where its file says, which people may have changed.
    private static void warnOfOtherAddress(Terminal terminal, Arguments given, NodeSettings settings, String file) {
        Endpoint at = settings.listeners().getFirst().at();
        boolean isSame = given.get("--listen", at.host()).equals(at.host())
                && given.number("--port", at.port()) == at.port();
        if (isSame) return;
        terminal.err().println("warning --listen and --port apply only when a node is created: this node listens at "
                + at + ", as set in " + file);
    }

    private static void log(Map<String, String> environment, boolean isQuiet, NodeSettings settings) {
        LogLevels levels = LogLevels.ofProcess();
        if (isQuiet) {
            // What the node changes without a command belongs in every log.
            levels.obey(Map.of("KAFKA_LOG4J_ROOT_LOGLEVEL", "WARN",
                    "KAFKA_LOG4J_LOGGERS",
                    NodeBalancer.class.getName() + "=INFO," + ApplyAtStart.class.getName() + "=INFO"));
        }
        levels.obey(environment);
        var log = LoggerFactory.getLogger(ServerStart.class);
        for (String each : EnvironmentSettings.shown(environment, settings)) {
            // A quiet node logs only warnings, and this must not go unsaid.
            log.atLevel(isQuiet ? Level.WARN : Level.INFO).log("Taken from a KAFKA_* variable: {}", each);
        }
        for (String each : settings.warnings()) log.warn(each);
    }

    private static void prepareCodecs(NodeSettings settings) {
        if (CodecDirectory.choose(settings.logDirs())) return;
        LoggerFactory.getLogger(ServerStart.class).error("Records that are compressed with snappy or zstd will be"
                + " rejected, because every directory for their native code is read-only or mounted with noexec. Name"
                + " another one with KAFKA_OPTS=-Djava.io.tmpdir=DIRECTORY");
    }

    /// @param tookMs until clients could use it
    private record Started(NodeServer server, long tookMs) {}

    /// @param isTold whether the node has a user's file or variables
    /// @param apply null without `--apply`
    private static Started start(
            NodeSettings settings, String file, String clusterId, Arguments given, boolean isTold, ApplyAtStart apply) {
        Ending ending = null;
        try {
            if (isTold || given.has("--format")) FirstFormat.ifEmpty(settings, clusterId, given.has("--format"));
            prepareCodecs(settings);
            NodeServer server = NodeServer.launch(settings, clusterId);
            if (apply != null) apply.announce(server);
            ending = new Ending(server);
            // A client of the node's services has failed. Its service opens another.
            LibraryWorld.reportFailuresTo((loop, bug) ->
                    server.node().containment().report(Containment.Part.SERVICE, "client " + loop, bug));
            ending.onSignal();
            NodeJmx.openIfWanted(settings);
            // A node may wait long for its controller, and `server stop` must find it meanwhile.
            NodeFile.ofThisProcess(Version.text(), "").write(settings.metadataLogDir());
            // Commands look for the node's file as soon as its port answers, which is before the console is there.
            CompletableFuture<Long> tookMs = server.node().ready().thenApplyAsync(_ -> {
                remember(server.node());
                return FirstScreen.tookMs();
            }, Thread::startVirtualThread);
            var started = new Started(server.awaitReady(), tookMs.join());
            NodeFile.addConsole(settings.metadataLogDir(), server.consoleAddress().orElse(""));
            return started;
        } catch (RuntimeException e) {
            if (ending != null) ending.run();
            throw explained(e instanceof CompletionException && e.getCause() instanceof RuntimeException it
                    ? it : e, settings, file);
        }
    }

    /// What people can do about it; bugs pass through.
    private static RuntimeException explained(RuntimeException e, NodeSettings settings, String file) {
        String dirs = String.join(",", settings.logDirs());
        return switch (e) {
            case NetworkFault fault -> Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE", fault.getMessage())
                    .hint("check for a node", "moldau server status")
                    .hint("stop it", "moldau server stop")
                    .hint("another port", "moldau server start --port 19092");
            case DiskFault fault when fault.kind() == DiskFault.Kind.LOCKED ->
                    Failure.of(Exit.FAILED, "M-2006 DIRECTORY_IN_USE", fault.getMessage())
                            .hint("check for a node", "moldau server status")
                            .hint("stop it", "moldau server stop")
                            .hint("another node", "moldau server start --set log.dirs=other-data");
            case DiskFault fault -> Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", fault.getMessage())
                    .hint("check", dirs);
            case SettingsRefused refused -> NodeOptions.wrong(refused.complaints(), file);
            case EndpointRefused refused -> explained(refused);
            case DirectoryRefused refused -> Failure.of(Exit.FAILED, "M-2008 DIRECTORY_REFUSED",
                    refused.getMessage());
            case NodeRefused refused -> Failure.of(Exit.FAILED, "M-2024 NODE_REFUSED", refused.getMessage());
            case OriginalRunning original -> explained(original);
            case NewerMetadata newer -> Failure.of(Exit.FAILED, "M-2025 NEWER_METADATA", newer.getMessage());
            default -> e;
        };
    }

    private static Failure explained(OriginalRunning original) {
        return Failure.of(Exit.FAILED, "M-2039 ORIGINAL_RUNNING", original.getMessage());
    }

    private static Failure explained(EndpointRefused refused) {
        Failure failure = Failure.of(Exit.FAILED, switch (refused.reason()) {
            case UNPROTECTED -> "M-2013 OPEN_CONSOLE";
            case NO_ADDRESS -> "M-2014 NO_ADDRESS";
        }, refused.getMessage());
        refused.remedies().forEach(failure::hint);
        return failure;
    }

    private static void remember(Node node) {
        StringBuilder listeners = new StringBuilder();
        for (BoundListener each : node.listeners()) {
            if (each.controller() && node.settings().isBroker()) continue;
            if (!listeners.isEmpty()) listeners.append(',');
            listeners.append(each.name()).append("://").append(each.bound());
        }
        NodeFile.ofThisProcess(Version.text(), listeners.toString()).write(node.settings().metadataLogDir());
    }
}
