package moldau.cli.connect;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.client.config.AdminSettings;

/// The settings of a Connect worker: those that the user has chosen, and defaults for what they leave open.
/// A default never replaces a chosen setting. This class does no I/O.
final class WorkerSettings {
    static final String BROKERS = "bootstrap.servers";
    static final String PROTOCOL = "security.protocol";
    static final String LISTENERS = "listeners";
    static final String GROUP = "group.id";
    static final String PLUGINS = "plugin.path";
    static final int PORT = 8083;
    /// Workers before Kafka 3.5 do not have this class.
    static final String VARIABLES = "org.apache.kafka.common.config.provider.EnvVarConfigProvider";
    static final String SECRET_NAMES = "CONNECT_SECRET_.*";

    private static final String APACHE = "org.apache.kafka.";
    private static final int REPLICAS_MAX = 3;
    /// The setting prefixes of the connectors' clients, which inherit only `bootstrap.servers` from the worker.
    private static final List<String> CLIENTS = List.of("producer.", "consumer.", "admin.");
    /// Every client has these settings too, but they do not describe the connection.
    private static final Set<String> NOT_SHARED = Set.of("client.id", "retries", "default.api.timeout.ms",
            "config.providers", "metric.reporters", "bootstrap.controllers");
    /// Moldau's clients know these login modules in any package, and Apache's clients only in their own.
    private static final Pattern LOGIN_MODULE =
            Pattern.compile("\\s*(?:moldau\\.[\\w.]*\\.)?(Plain|Scram|OAuthBearer)LoginModule\\b");

    private final Map<String, String> settings;

    WorkerSettings(Map<String, String> chosen) {
        settings = new LinkedHashMap<>(chosen);
    }

    static String onLoopback(int port) {
        return "http://127.0.0.1:" + port;
    }

    /// Whether a client setting says how to connect, so that the worker and all of its clients should have it.
    static boolean isOfConnection(String key) {
        return AdminSettings.TABLE.has(key) && !NOT_SHARED.contains(key);
    }

    /// Adds the command's connection settings as defaults for the worker and its connectors' clients.
    WorkerSettings connectedBy(Map<String, String> connection) {
        // A client that the user has pointed elsewhere, or secured differently, must not get these credentials.
        List<String> clients = CLIENTS.stream()
                .filter(each -> !settings.containsKey(each + BROKERS) && !settings.containsKey(each + PROTOCOL))
                .toList();
        connection.forEach((key, value) -> {
            if (!isOfConnection(key)) return;
            settings.putIfAbsent(key, forApache(key, value));
            // The clients get the worker's effective value, so that connectors never have more privileges than the
            // worker.
            if (!key.equals(BROKERS)) clients.forEach(each -> settings.putIfAbsent(each + key, settings.get(key)));
        });
        return this;
    }

    private static String forApache(String key, String value) {
        if (key.endsWith(".class")) return value.replaceFirst("^moldau\\.client\\.common\\.", APACHE + "common.");
        Matcher module = LOGIN_MODULE.matcher(value);
        if (!key.equals("sasl.jaas.config") || !module.lookingAt()) return value;
        String mechanism = module.group(1);
        return APACHE + "common.security." + mechanism.toLowerCase(Locale.ROOT) + "." + mechanism
                + "LoginModule" + value.substring(module.end());
    }

    /// Adds what every worker needs.
    WorkerSettings withDefaults() {
        settings.putIfAbsent(LISTENERS, onLoopback(PORT));
        for (String converter : List.of("key.converter", "value.converter")) {
            if (settings.putIfAbsent(converter, APACHE + "connect.json.JsonConverter") == null) {
                // The console, `moldau sql` and most consumers expect plain JSON.
                settings.putIfAbsent(converter + ".schemas.enable", "false");
            }
        }
        // With Apache's default of a minute, a sink that keeps up would be shown as lagging.
        settings.putIfAbsent("offset.flush.interval.ms", "5000");
        // With Apache's default, a sink would store the records of aborted transactions.
        settings.putIfAbsent("consumer.isolation.level", "read_committed");
        return this;
    }

    /// A connector's settings are stored in a topic and served over REST, so its passwords stay in variables.
    WorkerSettings withSecretsFromVariables() {
        if (settings.putIfAbsent("config.providers", "env") == null) {
            settings.putIfAbsent("config.providers.env.class", VARIABLES);
            settings.putIfAbsent("config.providers.env.param.allowlist.pattern", SECRET_NAMES);
        }
        return this;
    }

    /// Adds the group and the three topics of a distributed worker.
    ///
    /// @param brokers counts the cluster's brokers, or returns -1 to leave replication to the cluster's default
    WorkerSettings distributed(String group, IntSupplier brokers) {
        settings.putIfAbsent(GROUP, group);
        int replicas = 0;
        for (var each : Map.of("config", "-configs", "offset", "-offsets", "status", "-status").entrySet()) {
            settings.putIfAbsent(each.getKey() + ".storage.topic", settings.get(GROUP).strip() + each.getValue());
            String factor = each.getKey() + ".storage.replication.factor";
            if (settings.containsKey(factor)) continue;
            if (replicas == 0) replicas = Math.min(REPLICAS_MAX, brokers.getAsInt());
            settings.put(factor, Integer.toString(replicas));
        }
        return this;
    }

    WorkerSettings orElse(String key, String value) {
        settings.putIfAbsent(key, value);
        return this;
    }

    /// Adds entries to a setting that is a list.
    void extend(String key, List<String> entries) {
        settings.merge(key, String.join(",", entries), (chosen, more) -> chosen + "," + more);
    }

    /// Returns an empty text for a setting that is not there.
    String get(String key) {
        return settings.getOrDefault(key, "").strip();
    }

    /// All settings, passwords included.
    Map<String, String> all() {
        return Map.copyOf(settings);
    }
}
