package moldau.cli.server;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.config.EnvironmentSettings;
import moldau.broker.config.NodeSettings;
import moldau.cli.local.NodeFolders;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;

/// Which node a command is about: a `server.properties`, changes to it, or the development node.
///
/// The file comes first, then `KAFKA_*` variables, then the command line.
final class NodeOptions {
    private NodeOptions() {}

    static Grammar grammar(String usage) {
        return new Grammar(usage)
                .value("-c,--config", "FILE",
                        "the node's configuration file (server.properties); -c itself is optional")
                .value("--set,--override", "key=value", "override a setting of the file; can be repeated")
                .value("--port", "port",
                        "the Kafka port of a node without a configuration file; its controller uses the next port")
                .withHelp();
    }

    /// Whether this is the node that was told nothing.
    static boolean isDevelopment(Arguments given, Map<String, String> environment) {
        return file(given) == null
                && !EnvironmentSettings.read(environment).containsKey("process.roles");
    }

    /// Returns the configuration file of the Debian service if a command that only looks at a node means that
    /// service: the command names no node, and no node was started in this directory. Otherwise returns null.
    static String serviceFile(Arguments given, Map<String, String> environment) {
        boolean isNamed = !isDevelopment(given, environment) || given.has("--port") || given.has("--set");
        return isNamed ? null : NodeFolders.serviceFile(Path.of(""), NodeFolders.SERVICE);
    }

    /// The file that is named; null without one.
    static String file(Arguments given) {
        if (!given.has("-c")) return given.word(null);
        if (given.words().isEmpty()) return given.get("-c", "");
        throw given.grammar().misused("did not expect '" + given.words().getFirst() + "': -c names the file");
    }

    /// @throws Failure if the file cannot be read or a setting is wrong
    static NodeSettings read(Arguments given, Map<String, String> environment) {
        if (!isDevelopment(given, environment)) refusePort(given);
        return read(given, file(given), environment);
    }

    /// For a node that has settings of its own.
    static void refusePort(Arguments given) {
        if (!given.has("--port")) return;
        throw given.grammar().misused(
                "--port applies only to a node without a configuration file; with a file, use --set listeners=...");
    }

    /// @param file null for the development node, unless variables say otherwise
    static NodeSettings read(Arguments given, String file, Map<String, String> environment) {
        SortedMap<String, String> variables = EnvironmentSettings.read(environment);
        Map<String, String> changes = given.pairs("--set");
        Map<String, String> all = new LinkedHashMap<>();
        if (file != null) all.putAll(SettingsFile.read(file));
        boolean isDevelopment = file == null && isDevelopment(given, environment);
        if (isDevelopment && given.has("--port")) all.putAll(atPort(given));
        all.putAll(variables);
        all.putAll(changes);
        NodeSettings.Read read =
                isDevelopment ? NodeSettings.development(all) : NodeSettings.read(all);
        return switch (read) {
            case NodeSettings.Read.Good(NodeSettings settings) -> settings;
            case NodeSettings.Read.Bad(List<String> complaints) -> throw wrong(complaints, file);
        };
    }

    private static Map<String, String> atPort(Arguments given) {
        long port = given.number("--port", 0);
        if (port < 0 || port > 65534) throw given.grammar().misused("--port must be between 0 and 65534");
        long next = port == 0 ? 0 : port + 1;
        return Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + next,
                "controller.quorum.bootstrap.servers", "127.0.0.1:" + (next == 0 ? 9093 : next));
    }

    /// @param file null if the settings come from elsewhere
    static Failure wrong(List<String> complaints, String file) {
        Failure failure = Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS",
                complaints.size() == 1 ? complaints.getFirst()
                        : complaints.size() + " settings are invalid");
        if (complaints.size() > 1) {
            for (int i = 0; i < complaints.size(); i++) {
                failure.hint(Integer.toString(i + 1), complaints.get(i));
            }
        }
        return file == null ? failure : failure.hint("change it in", file);
    }
}
