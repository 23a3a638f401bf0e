package moldau.cli.mirror;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.base.tls.InlineStores;
import moldau.broker.config.PluginSettings;
import moldau.cli.local.NodeFolders;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.mirror.MirrorDefinition;

/// The options of the commands that deal with both clusters. In them, `--command-config` is for the source.
final class SourceOptions {
    static final String PROTOCOL = "security.protocol";

    /// The longest config value that the controller can store.
    private static final int VALUE_CHARS_MAX = Short.MAX_VALUE;

    private SourceOptions() {}

    static Grammar grammar(String usage) {
        return new Grammar(usage)
                .connection("--command-config", "file", "a properties file with the source's TLS and SASL settings")
                .connection("--target-config", "file", "a properties file with the client settings for this cluster")
                .connection("-b,--brokers,--bootstrap-server", "host:port,...",
                        "the brokers to connect to (default: MOLDAU_BROKERS, or the node in this directory)")
                .connection("-X", "key=value", "a client setting; can be repeated")
                .withHelp();
    }

    /// Connects to the mirror's target cluster, and runs `work` against it.
    static int atTarget(Terminal terminal, Arguments given, Session.Work work) {
        var settings = new HashMap<>(file(given, "--target-config"));
        settings.putAll(given.pairs("-X"));
        String brokers = given.get("--brokers", settings.getOrDefault(
                "bootstrap.servers", terminal.environment().getOrDefault("MOLDAU_BROKERS", "")));
        String address = Session.withPorts(brokers.isEmpty() ? NodeFolders.addressHere() : brokers);
        return Session.run(terminal, address, settings, work);
    }

    private static Map<String, String> file(Arguments given, String option) {
        return given.has(option) ? SettingsFile.read(given.get(option, "")) : Map.of();
    }

    /// Returns what brokers need of `--command-config`, with the contents of its keystores instead of their paths.
    static Map<String, String> client(Arguments given) {
        return client(given, "--command-config");
    }

    /// As [#client(Arguments)], for a command that has the source's settings in another option.
    static Map<String, String> client(Arguments given, String option) {
        var client = new TreeMap<>(file(given, option));
        client.keySet().removeIf(key -> !key.equals(PROTOCOL) && !SecuritySettings.TABLE.has(key));
        for (String key : client.keySet()) {
            if (!key.endsWith(".class") && !key.equals("security.providers")) continue;
            if (!PluginSettings.isPlugin(client.get(key))) continue;
            throw Failure.usage("this command cannot load the class in " + key)
                    .hint("brokers can", "put the jars into their moldau.plugins, and use --credentials-file alone");
        }
        Map<String, String> inline = InlineStores.of(
                Settings.parse(SecuritySettings.TABLE, client).orThrow(), SourceOptions::bytes);
        client.keySet().removeIf(key -> key.matches("ssl\\.(keystore\\..*|truststore\\..*|key\\.password)"));
        client.putAll(inline);
        client.forEach((key, value) -> {
            if (value.length() <= VALUE_CHARS_MAX) return;
            throw Failure.usage(key + " has more than " + VALUE_CHARS_MAX + " characters")
                    .hint("for a truststore", "keep only the source's CA, or leave it out to trust the public CAs");
        });
        return client;
    }

    private static byte[] bytes(String file) {
        try {
            return WholeFile.read(Path.of(file), InputLimit.KEY_FILE);
        } catch (IOException e) {
            throw Failure.usage("cannot read " + file + ": " + e);
        }
    }

    /// @return null if the cluster has none
    static String clusterId(ClusterAdmin admin) {
        return admin.nodes().metadata().clusterId();
    }

    /// Connects to the source, and checks that it answers, and is the cluster that the mirror has noted.
    static ClusterAdmin open(ClusterAdmin target, MirrorDefinition mirror, Map<String, String> client) {
        String address = mirror.sourceText();
        var settings = new HashMap<>(client);
        settings.putAll(Map.of("bootstrap.servers", address, "client.id", "moldau-mirror"));
        ClusterAdmin source = target.openAnother(settings);
        try {
            String expected = mirror.sourceClusterId();
            String found = clusterId(source);
            if (expected.isEmpty() || found == null || found.equals(expected)) return source;
            source.close();
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, mirror.notTheSource(expected, found));
        } catch (Unreachable | Refused e) {
            source.close();
            throw Failure.of(e instanceof Refused ? Exit.DENIED : Exit.NOT_REACHABLE, MirrorCommand.FAILED,
                    "cannot connect to the source at " + address + ": " + e.getMessage())
                    .hint("for TLS and SASL", "add --command-config FILE, or --source-config FILE to promote");
        }
    }
}
