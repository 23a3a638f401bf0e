package moldau.cli.connect;

import static moldau.cli.connect.ApacheJars.DISTRIBUTED;
import static moldau.cli.connect.ApacheJars.MIRROR_MAKER;
import static moldau.cli.connect.ApacheJars.PLUGIN_PATH;
import static moldau.cli.connect.ApacheJars.STANDALONE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// The `connect-*.sh` scripts. They take the arguments of Apache's scripts, and print Apache's whole log.
public final class ConnectScripts {
    private ConnectScripts() {}

    /// @param name of the script, without `.sh`
    public static int run(Terminal terminal, String name, List<String> words) {
        return switch (name) {
            case "connect-distributed" -> worker(terminal, "connect-distributed.sh [WORKER_FILE]", true, words);
            case "connect-standalone" ->
                    worker(terminal, "connect-standalone.sh WORKER_FILE [CONNECTOR_FILE...]", false, words);
            case "connect-plugin-path" -> tool(terminal, PLUGIN_PATH, words, "WARN");
            case "connect-mirror-maker" -> mirrorMaker(terminal, words);
            default -> throw Failure.usage("there is no " + name + ".sh");
        };
    }

    private static int worker(Terminal terminal, String usage, boolean isDistributed, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar(usage), words);
        if (given == null) return Exit.OK;
        List<String> files = given.words();
        if (files.isEmpty() && !isDistributed) throw given.grammar().misused("name the worker's properties file");
        Map<String, String> chosen = files.isEmpty() ? Map.of() : WorkerSetup.read(files.getFirst());
        var jars = new ApacheJars(terminal.environment()).requireWorker();
        WorkerSetup setup = new WorkerSetup(terminal, given, chosen, jars).protect(false);
        WorkerSettings settings = isDistributed ? setup.distributed(WorkerSetup.NAME, true) : setup.standalone();
        if (!chosen.containsKey(WorkerSettings.LISTENERS)) {
            terminal.err().println("The REST API listens only on " + settings.get(WorkerSettings.LISTENERS)
                    + ". Workers on several machines need the setting listeners.");
            terminal.err().flush();
        }
        try (var worker = new ApacheProcess(jars, terminal.environment(), setup.hasSecrets())) {
            var arguments = new ArrayList<>(List.of(worker.save(settings.all())));
            files.stream().skip(1).forEach(arguments::add);
            worker.start(isDistributed ? DISTRIBUTED : STANDALONE, arguments, "INFO");
            return worker.awaitExit();
        }
    }

    private static int mirrorMaker(Terminal terminal, List<String> words) {
        var jars = new ApacheJars(terminal.environment());
        if (jars.has(MIRROR_MAKER)) return tool(terminal, MIRROR_MAKER, words, "INFO");
        throw Failure.of(Exit.FAILED, "M-2170 NO_CONNECT_WORKER", "MirrorMaker 2 is not included")
                .hint("built in", "moldau mirror copies a cluster and keeps its offsets; see moldau mirror --help")
                .hint("or add Apache's", "put the jars connect-mirror and connect-mirror-client into "
                        + jars.directory() + " or on CLASSPATH");
    }

    private static int tool(Terminal terminal, String mainClass, List<String> words, String logLevel) {
        var jars = new ApacheJars(terminal.environment()).requireWorker();
        // MirrorMaker's file is not read here, and may have credentials.
        try (var tool = new ApacheProcess(jars, terminal.environment(), mainClass.equals(MIRROR_MAKER))) {
            tool.start(mainClass, words, logLevel);
            return tool.awaitExit();
        }
    }
}
