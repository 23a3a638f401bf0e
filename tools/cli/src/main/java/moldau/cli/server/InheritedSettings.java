package moldau.cli.server;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.settings.Setting;
import moldau.broker.config.AuditSettings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ConfigSource;
import moldau.broker.config.EnvironmentSettings;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.config.TieringSettings;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.DescribeConfigsResponse.Config;

/// The settings that a joining node copies from the configuration of a running broker, because all brokers must agree
/// on them. Without remote storage it could not copy tiered partitions, and with a shorter retention it would delete
/// records that the others keep.
final class InheritedSettings {
    private static final Pattern COPIED = Pattern.compile("(remote|rsm\\.config|rlmm\\.config|log|compression|group"
            + "|offsets?|share|transaction|transactional|errors)\\..*"
            + "|moldau\\.(audit|backup|balance|warnings|group\\.initial|topic\\.undelete)(\\..*)?"
            + "|follower\\.fetch\\..*|replica\\.(fetch|lag)\\..*|(max\\.decompressed\\.message|message\\.max)\\.bytes"
            + "|num\\.partitions|producer\\.id\\.expiration\\.ms|moldau\\.durability"
            + "|min\\.insync\\.replicas|default\\.replication\\.factor"
            + "|(auto\\.create\\.topics|delete\\.topic|unclean\\.leader\\.election)\\.enable");
    /// Settings that are not copied, because they are specific to one machine or depend on the number of brokers.
    private static final Pattern OWN = Pattern.compile("log\\.dirs?|.*\\.class\\.path|.*\\.listener\\.name"
            + "|(offsets|share|transaction)\\..*\\.(replication\\.factor|min\\.isr)");
    /// Settings that cause a warning instead of being copied, because they need files or values that a broker does not
    /// reveal.
    private static final Pattern NAMED = Pattern.compile("authorizer\\.class\\.name|super\\.users|moldau\\.plugins"
            + "|allow\\.everyone\\.if\\.no\\.acl\\.found|.*\\.policy\\.class\\.name|delegation\\.token\\.secret\\.key"
            + "|moldau\\.mirrors\\.credentials\\.dir");
    private static final Pattern PATH = Pattern.compile("rsm\\.config\\.(storage\\.root|.*\\.file)");
    private static final String STORE = "rsm.config.";
    private static final String CREDENTIALS = STORE + "storage.aws.";
    private static final String TIER = TieringSettings.REMOTE_LOG_STORAGE_SYSTEM_ENABLE.key();
    private static final String AUDIT_DIR = AuditSettings.DIR.key();
    private static final int BROKERS_ASKED_MAX = 5;

    private final Map<String, String> own;
    private final Path folder;
    private final PrintStream err;

    /// @param own what the new node is given by options, variables or an invitation
    /// @param folder of the new node
    InheritedSettings(Map<String, String> own, Path folder, PrintStream err) {
        this.own = own;
        this.folder = folder;
        this.err = err;
    }

    /// Returns the settings for the new node's file, and warns of those that it should have and cannot copy.
    ///
    /// @param decided settings that the new node has anyway
    /// @param listeners the names of its listeners for clients and brokers, unless options or variables replace them
    /// @throws Failure if the node could not use the cluster's remote storage, or lacks one of its listeners
    static Map<String, String> of(ClusterClients cluster, Terminal terminal, Arguments given, Path folder,
            Map<String, String> decided, String listeners) {
        var own = new TreeMap<>(decided);
        own.putAll(EnvironmentSettings.read(terminal.environment()));
        own.putAll(given.pairs("--set"));
        try {
            ClusterListeners.expectIn(own.getOrDefault(BrokerSettings.LISTENERS.key(), listeners), cluster.admin(),
                    asked(cluster.admin()));
            return new InheritedSettings(own, folder, terminal.err()).from(configured(cluster.admin()));
        } catch (Refused e) {
            terminal.err().println("warning the cluster's settings, such as those for remote storage, were not copied: "
                    + e.getMessage());
            return Map.of();
        }
    }

    private static List<Integer> asked(ClusterAdmin admin) {
        return admin.nodes().describe().brokers().stream().map(each -> each.brokerId()).sorted()
                .limit(BROKERS_ASKED_MAX).toList();
    }

    /// Returns the static config of one broker. It prefers a broker with remote storage, because others may have joined
    /// without those settings.
    static SortedMap<String, String> configured(ClusterAdmin admin) {
        SortedMap<String, String> first = null;
        for (int id : asked(admin)) {
            SortedMap<String, String> found = configured(admin, Integer.toString(id));
            if (Boolean.parseBoolean(found.get(TIER))) return found;
            if (first == null) first = found;
        }
        return first == null ? new TreeMap<>() : first;
    }

    /// @return what the broker was started with; a value that it hides is null
    private static SortedMap<String, String> configured(ClusterAdmin admin, String broker) {
        var found = new TreeMap<String, String>();
        collect(admin.configs().of(AdminConfigs.BROKER, broker, null), found);
        // A broker shows the values of its remote storage only to a request that names them.
        List<String> hidden = found.keySet().stream().filter(key -> found.get(key) == null).toList();
        if (!hidden.isEmpty()) collect(admin.configs().of(AdminConfigs.BROKER, broker, hidden), found);
        return found;
    }

    private static void collect(List<Config> configs, Map<String, String> to) {
        for (Config config : configs) {
            for (var each : config.synonyms()) {
                boolean isOfFile = each.source() == ConfigSource.FILE.code() && each.name().equals(config.name());
                if (isOfFile) to.put(each.name(), each.value());
            }
        }
    }

    /// @param configured a running broker's settings, with null for a value that it hides
    SortedMap<String, String> from(SortedMap<String, String> configured) {
        boolean isTiered = Boolean.parseBoolean(own.getOrDefault(TIER, configured.get(TIER)));
        var copied = new TreeMap<String, String>();
        var lacking = new ArrayList<String>();
        var advised = new ArrayList<String>();
        // A node has only one source of credentials, so its own replaces the cluster's.
        boolean hasCredentials = own.keySet().stream().anyMatch(key -> key.startsWith(CREDENTIALS));
        configured.forEach((key, theirs) -> {
            if (hasCredentials && key.startsWith(CREDENTIALS) && !own.containsKey(key)) return;
            Setting<?> setting = BrokerSettings.TABLE.has(key) ? BrokerSettings.TABLE.get(key)
                    : TierStoreSettings.setting(key);
            boolean isCopied = setting != null && COPIED.matcher(key).matches() && !OWN.matcher(key).matches();
            String value = own.getOrDefault(key, theirs);
            if (NAMED.matcher(key).matches() || isCopied && setting.isSensitive()) {
                if (!own.containsKey(key) && !"".equals(theirs)) advised.add(key);
            } else if (isCopied && value == null) {
                (isTiered && key.startsWith(STORE) ? lacking : advised).add(key);
            } else if (isCopied) {
                if (isTiered && PATH.matcher(key).matches()) expectExists(key, value);
                copied.put(key, value);
            }
        });
        // The broker's audit directory is a path on its own machine, so the new node gets a local one. Without a
        // directory, the other audit settings would have no effect.
        copied.computeIfPresent(AUDIT_DIR, (key, theirs) ->
                own.getOrDefault(key, theirs.isEmpty() ? null : auditDir(folder)));
        if (!lacking.isEmpty()) {
            throw cannotJoin("its brokers do not reveal " + String.join(", ", lacking))
                    .hint("copy each from a broker", "--set " + lacking.getFirst() + "=VALUE");
        }
        if (!advised.isEmpty()) {
            err.println("warning the cluster's brokers have settings that were not copied: "
                    + String.join(", ", advised) + ". Add them to this node's server.properties, and restart it.");
        }
        return copied;
    }

    /// Where a node that a command has made keeps its audit log.
    static String auditDir(Path folder) {
        return folder.resolve("audit").toAbsolutePath().toString();
    }

    private static void expectExists(String key, String path) {
        if (Files.exists(Path.of(path.strip()))) return;
        throw cannotJoin(key + "=" + path + " does not exist on this machine")
                .hint("provide it there", path)
                .hint("or name its place", "--set " + key + "=PATH");
    }

    private static Failure cannotJoin(String why) {
        return Failure.of(Exit.FAILED, "M-2022 CANNOT_JOIN",
                "this node needs the cluster's remote storage, but " + why);
    }
}
