package moldau.cli.connect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// `moldau connect`: runs a distributed Connect worker for this cluster, and gives it the connectors of some files.
public final class ConnectCommand {
    private ConnectCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau connect [CONNECTOR_FILE...]")
                .value("--name", "name", "workers with the same name share their connectors (default: moldau)")
                .value("--port", "port", "the port of the REST API, on 127.0.0.1 (default: 8083)")
                .value("--plugins", "directory", "where connectors are installed (default: moldau-connect/plugins)")
                .value("-c,--config", "file", "a properties file with worker settings")
                .value("--set", "key=value", "a worker setting; can be repeated")
                .flag("-v,--verbose", "print the worker's whole log, not only its warnings and errors"), words);
        if (given == null) return Exit.OK;
        String name = given.get("--name", WorkerSetup.NAME);
        if (!name.matches("[A-Za-z0-9._-]{1,200}")) {
            throw given.grammar().misused("--name may have only letters, digits, '.', '_' and '-'");
        }
        Map<String, String> chosen = chosen(given);
        List<ConnectorFile> connectors = connectors(given);
        var jars = new ApacheJars(terminal.environment()).requireWorker();
        WorkerSetup setup = new WorkerSetup(terminal, given, chosen, jars).protect(true);
        WorkerSettings settings = setup.distributed(name, false);
        WorkerRest rest = WorkerRest.of(settings);
        if (rest != null) rest.requireFreePort();
        if (rest == null && !connectors.isEmpty()) {
            throw given.grammar().misused("connector files need an http:// listener with a fixed port and without"
                    + " other rest.extension.classes; send them to the REST API yourself");
        }
        try (var worker = new ApacheProcess(jars, terminal.environment(), setup.hasSecrets())) {
            say(terminal, "Starting a Connect worker of group " + settings.get(WorkerSettings.GROUP) + " for "
                    + settings.get(WorkerSettings.BROKERS));
            worker.start(ApacheJars.DISTRIBUTED, List.of(worker.save(settings.all())),
                    given.has("--verbose") ? "INFO" : "WARN");
            if (rest != null && rest.awaitReady(worker)) {
                for (ConnectorFile each : connectors) {
                    say(terminal, "Connector " + each.name() + " " + rest.apply(each, worker));
                }
                say(terminal, "The worker is ready. Its REST API is at " + rest.address());
            }
            return worker.awaitExit();
        }
    }

    private static void say(Terminal terminal, String line) {
        terminal.out().println(line);
        terminal.out().flush();
    }

    /// Merges the worker settings from `--config`, `--set`, `--port` and `--plugins`.
    private static Map<String, String> chosen(Arguments given) {
        var chosen = new LinkedHashMap<String, String>();
        if (given.has("--config")) chosen.putAll(WorkerSetup.read(given.get("--config", "")));
        chosen.putAll(given.pairs("--set"));
        if (given.has("--name") && chosen.containsKey(WorkerSettings.GROUP)) {
            throw given.grammar().misused("--name cannot be combined with the setting group.id");
        }
        if (given.has("--port")) {
            int port = given.integer("--port", WorkerSettings.PORT, 1);
            if (port > 65_535) throw given.grammar().misused("--port must be between 1 and 65535");
            chosen.put(WorkerSettings.LISTENERS, WorkerSettings.onLoopback(port));
        }
        if (given.has("--plugins")) {
            chosen.put(WorkerSettings.PLUGINS,
                    given.all("--plugins").stream().map(ConnectCommand::existing).collect(Collectors.joining(",")));
        }
        return chosen;
    }

    private static String existing(String directory) {
        if (Files.isDirectory(Path.of(directory))) return Path.of(directory).toAbsolutePath().toString();
        throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", "the directory " + directory + " does not exist");
    }

    private static List<ConnectorFile> connectors(Arguments given) {
        List<ConnectorFile> connectors = given.words().stream().map(ConnectorFile::read).toList();
        var files = new HashMap<String, String>();
        for (ConnectorFile each : connectors) {
            String other = files.put(each.name(), each.file());
            if (other != null) throw Failure.usage(other + " and " + each.file() + " both name " + each.name());
        }
        return connectors;
    }
}
