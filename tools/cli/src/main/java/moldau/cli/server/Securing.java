package moldau.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.tls.Authority;
import moldau.base.tls.Authority.Issued;
import moldau.base.tls.Authority.Spec;
import moldau.broker.config.AuditSettings;
import moldau.broker.config.BrokerSettings;
import moldau.cli.local.ClientFiles;
import moldau.cli.local.NewNode;
import moldau.cli.local.NewUser;
import moldau.cli.local.NodeFolders;
import moldau.cli.local.SecretFile;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.server.MetricsAccess;

/// `--secure`: sets up a node that requires authentication and TLS. Its files are created once, in `moldau-secure/`,
/// and the same command later restarts the same node. With `--join`, the node joins such a cluster, using the address
/// and token of the [FirstInvitation] or of `moldau server invite`. [GeneratedNode] says when `--secure` is implied.
///
/// ```text
///   ca.pem, ca.key       the cluster's CA certificate, and its key, which only the first node has
///   node.pem             key and certificate of this node
///   server.properties    its settings
///   client.properties    the admin's credentials, for local commands and any Kafka client
///   metrics.token        what Prometheus sends to all nodes
///   audit/               its audit log
/// ```
final class Securing {
    static final String USER = "admin";
    /// The common name in all node certificates. One `super.users` entry thus also covers nodes that join later.
    private static final String NODES = "node";
    static final int PORT = 9092;
    private static final Duration YEARS_10 = Duration.ofDays(3_650);

    private final Terminal terminal;
    private final Arguments given;
    private final Path folder = Path.of(NodeFolders.SECURE);
    private String password = "";
    private boolean isFounded;
    private FirstInvitation invitation;

    Securing(Terminal terminal, Arguments given) {
        this.terminal = terminal;
        this.given = given;
    }

    /// Invites two more nodes if this run has founded a cluster for several machines. Call it when the node is ready.
    void inviteIfNew() {
        FirstInvitation.forget();
        if (isFounded && given.has("--listen")) invitation = FirstInvitation.open();
    }

    /// Returns null if this run has invited nobody.
    FirstInvitation invitation() {
        return invitation;
    }

    /// Returns the admin user's password if this run has generated it, or else an empty string.
    String password() {
        return password;
    }

    /// Whether this node has the CA's private key, and so can invite other nodes.
    boolean invites() {
        return Files.exists(folder.resolve("ca.key"));
    }

    /// Creates the node's files unless they exist, and returns the path of its `server.properties`.
    String properties() {
        Path file = folder.resolve("server.properties");
        if (Files.exists(file)) return file.toString();
        if (given.has("--join")) {
            join();
            return file.toString();
        }
        String host = given.get("--listen", "127.0.0.1");
        if (host.indexOf(':') >= 0) {
            throw given.grammar().misused("a secure node needs a host name or an IPv4 address; with an IPv6 address,"
                    + " give its name, or add --plaintext");
        }
        int port = port(host);
        if (given.has("--listen")) FormerCluster.expectNone(host, port + 1, " --secure");
        password = NewUser.randomPassword();
        SecretFile.folder(folder);
        String authority = certificates(host);
        clientFiles(host, port, authority).write(USER, password);
        var node = new NewNode(folder, 1, true, host, port, List.of(host + ":" + (port + 1)));
        node.found(settings(host, port, true), List.of(NewUser.credential(USER, password)));
        isFounded = true;
        return file.toString();
    }

    private int port(String host) {
        int port = given.has("--port") ? given.integer("--port", PORT) : NewNode.freePorts(host, PORT);
        if (port < 1 || port > 65_000) throw given.grammar().misused("--port must be between 1 and 65000");
        // Check the port now, before it is saved in any configuration file.
        if (NewNode.freePorts(host, port) != port) {
            throw Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE", "the address " + host + ":" + port
                    + " or the next port is already in use").hint("another", "--port " + NewNode.freePorts(host, port));
        }
        return port;
    }

    private ClientFiles clientFiles(String host, int port, String authority) {
        return new ClientFiles(folder.resolve("client.properties"), Map.of("bootstrap.servers", host + ":" + port,
                "security.protocol", "SASL_SSL", "ssl.truststore.type", "PEM",
                "ssl.truststore.certificates", authority));
    }

    /// Redeems a join token for a certificate, and connects with it to find this node's id and role.
    private void join() {
        KeyPair keys = Authority.newKeys();
        JoinClient.Accepted accepted = new JoinClient(given.get("--join", "")).redeem(JoinToken.asked(terminal, given),
                given.get("--listen", ""), keys, this::port);
        JoinResponse welcome = accepted.welcome();
        SecretFile.folder(folder);
        SecretFile.write(folder.resolve("ca.pem"), welcome.authority());
        SecretFile.write(folder.resolve("node.pem"), Authority.keyPem(keys) + welcome.certificate());
        if (!welcome.metricsToken().isEmpty()) SecretFile.write(metricsToken(), welcome.metricsToken() + "\n");
        String host = accepted.address();
        var asNode = Map.of("security.protocol", "SSL", "ssl.keystore.type", "PEM",
                "ssl.keystore.location", folder.resolve("node.pem").toString(), "ssl.truststore.type", "PEM",
                "ssl.truststore.location", folder.resolve("ca.pem").toString());
        Session.run(welcome.brokers(), asNode, cluster -> {
            int port = port(host);
            make(Place.in(cluster, new Endpoint(host, portForBrokers(host, port)), terminal), welcome,
                    InheritedSettings.of(cluster, terminal, given, folder, welcome.shared(), "SASL_SSL,BROKERS"),
                    host, port);
            return Exit.OK;
        });
    }

    private void make(Place place, JoinResponse welcome, Map<String, String> inherited, String host, int port) {
        List<String> controllers = place.controllersWith(host, port + 1);
        Map<String, String> settings = settings(host, port, place.votes());
        settings.putAll(inherited);
        settings.putAll(welcome.shared());
        if (!welcome.user().isEmpty()) clientFiles(host, port, welcome.authority()).write(welcome.user());
        new NewNode(folder, place.id(), place.votes(), host, port, controllers).join(place.clusterId(), settings);
    }

    /// Describes a node certificate to issue. It is backdated by a day to tolerate clock skew.
    static Spec wish(String subject, List<String> hosts) {
        Instant now = Instant.now();
        List<String> all = Stream.concat(hosts.stream(), Stream.of("127.0.0.1", "localhost")).distinct().toList();
        return new Spec(subject, all, now.minus(Duration.ofDays(1)), now.plus(YEARS_10));
    }

    /// Creates and saves the CA and this node's certificate, and returns the CA's certificate as PEM.
    private String certificates(String host) {
        Instant now = Instant.now();
        var authority = new Authority(new Spec("CN=Moldau CA", List.of(), now.minus(Duration.ofDays(1)),
                now.plus(YEARS_10)));
        Issued node = authority.issue(wish("CN=" + NODES, List.of(host)));
        SecretFile.write(folder.resolve("ca.key"), authority.keyPem());
        SecretFile.write(folder.resolve("ca.pem"), authority.pem());
        SecretFile.write(folder.resolve("node.pem"), node.bothPem());
        return authority.pem();
    }

    private static int portForBrokers(String host, int port) {
        return NewNode.freePorts(host, port + 2);
    }

    private Map<String, String> settings(String host, int port, boolean votes) {
        String brokers = host + ":" + portForBrokers(host, port);
        var settings = new LinkedHashMap<String, String>();
        settings.put("listeners", "SASL_SSL://" + host + ":" + port + ",BROKERS://" + brokers
                + (votes ? ",CONTROLLER://" + host + ":" + (port + 1) : ""));
        settings.put("listener.security.protocol.map", "SASL_SSL:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL");
        settings.put("inter.broker.listener.name", "BROKERS");
        settings.put("listener.name.brokers.ssl.client.auth", "required");
        if (votes) settings.put("listener.name.controller.ssl.client.auth", "required");
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512,SCRAM-SHA-256");
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", folder.resolve("node.pem").toAbsolutePath().toString());
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", folder.resolve("ca.pem").toAbsolutePath().toString());
        // Authenticated users need ACLs. Only the admin user, who grants them, and the nodes are super users.
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:" + USER + ";User:CN=" + NODES);
        settings.put(AuditSettings.DIR.key(), InheritedSettings.auditDir(folder));
        settings.put(BrokerSettings.MOLDAU_METRICS_TOKEN_FILE.key(), metricsToken().toString());
        return settings;
    }

    private Path metricsToken() {
        return folder.resolve(MetricsAccess.FILE).toAbsolutePath();
    }
}
