package moldau.kafkatests;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/// The cluster that a test asks for. Tests that ask for equal ones can use the same nodes.
///
/// @param combined whether the first brokers are the controllers too
/// @param properties of all nodes
/// @param own of single nodes, by their ids
/// @param features levels to format with; empty for the latest
public record ClusterLayout(
        int brokers, int controllers, boolean combined, int disks, String listener, String controllerListener,
        boolean sasl, Map<String, Object> properties, Map<Integer, Map<String, String>> own,
        Map<String, Short> features) {
    private static final String ADMIN_LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"plain-admin\" password=\"plain-admin-secret\"";

    /// The `server.properties` of one node.
    Properties settings(SuiteNode node, String voters) {
        var settings = new Properties();
        String quorum = controllerListener + "://localhost:" + node.quorumPort;
        String clients = listener + "://localhost:" + node.clientPort;
        boolean isBoth = node.isBroker && node.isController;
        settings.put("process.roles", isBoth ? "broker,controller" : node.isBroker ? "broker" : "controller");
        settings.put("node.id", "" + node.id);
        settings.put("listeners", isBoth ? clients + "," + quorum : node.isBroker ? clients : quorum);
        if (node.isBroker) settings.put("advertised.listeners", clients);
        settings.put("inter.broker.listener.name", listener);
        settings.put("controller.listener.names", controllerListener);
        settings.put("listener.security.protocol.map",
                listener + (sasl ? ":SASL_PLAINTEXT," : ":PLAINTEXT,") + controllerListener + ":PLAINTEXT");
        settings.put("controller.quorum.voters", voters);
        settings.put("log.dirs", String.join(",", node.disks()));
        settings.put("log.cleaner.dedupe.buffer.size", "2097152");
        settings.put("unstable.feature.versions.enable", "true");
        settings.put("unstable.api.versions.enable", "true");
        settings.put("moldau.http.listeners", "");
        // Apache Kafka's tests count on its defaults, where Moldau has safer ones.
        if (node.isController) settings.put("default.replication.factor", "1");
        settings.put("min.insync.replicas", "1");
        settings.put("moldau.topic.undelete.hours", "0");
        settings.put("moldau.share.kafka.defaults", "true");
        settings.put("moldau.group.initial.offsets.enable", "false");
        if (node.isBroker) settings.put("moldau.metrics.listeners", node.metricsListener());
        settings.put("moldau.metrics.open", "true");
        if (sasl) settings.putAll(guarded());
        properties.forEach((key, value) -> settings.put(key, String.valueOf(value)));
        settings.putAll(own.getOrDefault(node.id, Map.of()));
        // Many tests write records with timestamp 0, and end before a new node first checks retention. A reused node
        // could make that check in the middle of a test, and delete them.
        if (!settings.containsKey("log.retention.check.interval.ms")) {
            settings.putIfAbsent("log.initial.task.delay.ms", "" + Duration.ofDays(1).toMillis());
        }
        return settings;
    }

    private Map<String, String> guarded() {
        return Map.of(
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "false",
                "super.users", "User:plain-admin;User:ANONYMOUS",
                "listener.name." + listener.toLowerCase(Locale.ROOT) + ".plain.sasl.jaas.config",
                ADMIN_LOGIN + " user_plain-admin=\"plain-admin-secret\" user_plain-user1=\"plain-user1-secret\";");
    }

    /// What a client needs to be let in as the administrator.
    Map<String, String> login() {
        if (!sasl) return Map.of();
        return Map.of(
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", ADMIN_LOGIN + ";");
    }
}
