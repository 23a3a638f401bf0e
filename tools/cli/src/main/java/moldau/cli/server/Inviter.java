package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.tls.Authority;
import moldau.cli.local.NewNode;
import moldau.cli.local.SettingsFile;
import moldau.server.MetricsAccess;

/// The secure node in the working directory, as the one that lets others in. It knows where to wait for them, and
/// what to give to each.
final class Inviter {
    /// The ports between belong to the controller and to the listener for other brokers.
    static final int PORTS_AFTER_CLIENTS = 3;
    /// The settings that are sent to a joining node, because they must be equal on all nodes.
    private static final List<String> SHARED = List.of("authorizer.class.name", "super.users",
            "allow.everyone.if.no.acl.found", "sasl.enabled.mechanisms", "delegation.token.secret.key",
            "ssl.principal.mapping.rules", "moldau.durability");
    /// The prefixes of further shared settings. All nodes must accept the same OAuth tokens, and read the same user
    /// name and groups from them.
    private static final List<String> SHARED_PREFIXES = List.of("moldau.oidc.", "sasl.oauthbearer.");

    private final SecureFolder folder;
    private final Map<String, String> node;
    private final Authority authority;
    /// The subject name that all node certificates share.
    private final String subject;

    /// @param folder must have the CA's key
    Inviter(SecureFolder folder) {
        this.folder = folder;
        this.node = folder.settings();
        this.authority = folder.authority();
        this.subject = folder.certificate("node.pem").getSubjectX500Principal().getName();
    }

    String host() {
        String clients = endpoint("SASL_SSL");
        return clients.substring(0, clients.lastIndexOf(':'));
    }

    /// Returns the first free port after those of the node.
    int freePort() {
        int ofClients = Integer.parseInt(endpoint("SASL_SSL").substring(host().length() + 1));
        return NewNode.freePorts(host(), ofClients + PORTS_AFTER_CLIENTS);
    }

    /// @throws IOException if the port cannot be bound
    Invitations listen(int port) throws IOException {
        return new Invitations(Clock.systemUTC(), authority, host(), port);
    }

    JoinResponse welcome(List<String> addresses, PublicKey key) {
        return new JoinResponse(authority.pem(), authority.issue(Securing.wish(subject, addresses), key),
                endpoint("BROKERS"), shared(), user(), metricsToken());
    }

    private Map<String, String> shared() {
        var shared = new TreeMap<>(node);
        shared.keySet().removeIf(key -> !SHARED.contains(key) && SHARED_PREFIXES.stream().noneMatch(key::startsWith));
        return shared;
    }

    /// Returns the admin's `sasl.jaas.config`, so that commands also work on the new node; empty if it is unreadable.
    private String user() {
        Path file = folder.file("client.properties");
        if (!Files.isReadable(file)) return "";
        return SettingsFile.read(file.toString()).getOrDefault("sasl.jaas.config", "");
    }

    /// One job of Prometheus has one token for all its targets.
    private String metricsToken() {
        try {
            return MetricsAccess.tokenFile(SettingsFile.ofNode(folder.file("server.properties").toString()))
                    .createIfMissing().read();
        } catch (IOException _) {
            // The new node then generates a token of its own.
            return "";
        }
    }

    private String endpoint(String listener) {
        for (String each : node.getOrDefault("listeners", "").split(",")) {
            if (each.strip().startsWith(listener + "://")) return each.strip().substring(listener.length() + 3);
        }
        throw Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS", "the node has no listener " + listener);
    }
}
