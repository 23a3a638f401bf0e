package moldau.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import moldau.base.Endpoint;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;
import moldau.base.settings.Secret;
import moldau.base.settings.Settings;
import moldau.base.tls.TlsIdentity;
import moldau.broker.Node;
import moldau.broker.access.NodePass;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.Listener;
import moldau.broker.config.ListenerJaas;
import moldau.broker.config.ListenerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.OidcSettings;
import moldau.broker.config.PluginSettings;
import moldau.broker.config.SecurityProtocol;
import moldau.broker.connection.Credential;
import moldau.client.config.AdminSettings;
import moldau.client.config.Given;
import moldau.client.net.Links;
import moldau.client.net.RedirectedNetwork;
import moldau.http.CallerClients;
import moldau.http.Callers;
import moldau.http.Logins;
import moldau.http.TokenAccess;
import moldau.http.oidc.ProviderTransport;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.wire.sasl.Credentials;
import moldau.wire.sasl.Jaas;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the client settings with which code inside a node connects to its cluster. The node's own jobs use the
/// inter-broker listener and the node's identity. HTTP callers use a client listener and their own identity.
final class NodeClients {
    private static final Logger LOG = LoggerFactory.getLogger(NodeClients.class);

    /// The password-based SASL mechanisms in order of preference. SCRAM comes first, because it never sends the
    /// password.
    private static final List<String> BY_PASSWORD = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN");
    private static final long READ_NANOS = 60_000_000_000L;
    private static final String KEYSTORE = "ssl.keystore.";
    private static final String TRUSTSTORE = "ssl.truststore.";

    private final NodeSettings settings;
    private final InsideAddresses inside;

    /// For the checks before a node starts, which only ask for listeners.
    NodeClients(NodeSettings settings) {
        this(settings, null);
    }

    NodeClients(NodeSettings settings, InsideAddresses inside) {
        this.settings = settings;
        this.inside = inside;
    }

    /// Returns a client listener that requires no authentication; null if there is none.
    Listener open() {
        for (Listener each : clients()) if (each.protocol() == SecurityProtocol.PLAINTEXT) return each;
        for (Listener each : clients()) if (Strangers.mayUse(settings, each)) return each;
        return null;
    }

    /// Returns the listener for callers who do not log in. The inter-broker listener reaches every broker, so it is
    /// preferred where it makes no difference to their permissions. Only a plug-in could tell the two apart.
    private Listener anonymous() {
        for (Listener each : clients()) {
            if (each.name().equals(settings.interBrokerListener()) && each.protocol() == SecurityProtocol.PLAINTEXT
                    && !PluginSettings.hasFolder(settings.settings())) return each;
        }
        return open();
    }

    /// Returns the names of the listeners through which callers reach the cluster, apart from the inter-broker one.
    List<String> outerListeners() {
        return Stream.of(anonymous(), guarded(), forTokens(), forSignOn()).filter(Objects::nonNull).map(Listener::name)
                .filter(name -> !name.equals(settings.interBrokerListener())).distinct().toList();
    }

    /// Where users log in by a password; null if there is no such listener.
    Listener guarded() {
        for (SecurityProtocol wanted : List.of(SecurityProtocol.SASL_SSL, SecurityProtocol.SASL_PLAINTEXT)) {
            for (Listener each : clients()) if (each.protocol() == wanted && !mechanisms(each).isEmpty()) return each;
        }
        return null;
    }

    /// Returns a listener that accepts OAUTHBEARER tokens; null if there is none. If the password listener uses TLS, a
    /// plaintext token listener is not used, because it is not meant for everybody who reaches the console.
    Listener forTokens() {
        Listener encrypted = forTokens(SecurityProtocol.SASL_SSL);
        return encrypted != null || isEncrypted(guarded()) ? encrypted : forTokens(SecurityProtocol.SASL_PLAINTEXT);
    }

    private Listener forTokens(SecurityProtocol protocol) {
        return withTokens(protocol).findFirst().orElse(null);
    }

    private Stream<Listener> withTokens(SecurityProtocol protocol) {
        return clients().stream().filter(each -> each.protocol() == protocol
                && of(each).get(AccessSettings.SASL_ENABLED_MECHANISMS).contains(Credentials.OAUTHBEARER));
    }

    /// Where people log in with the tokens of single sign-on; null if there is no such listener.
    Listener forSignOn() {
        Listener first = forTokens();
        if (first == null || !OidcSettings.isOn(settings.settings())) return first;
        String named = settings.settings().get(OidcSettings.LISTENER);
        Stream<Listener> all = withTokens(first.protocol());
        if (!named.isEmpty()) return all.filter(each -> each.name().equalsIgnoreCase(named)).findFirst().orElse(null);
        return all.filter(each -> settings.settings().get(OidcSettings.ISSUER).equals(
                        OidcSettings.expectedIssuer(ListenerSettings.ofMechanism(of(each), Credentials.OAUTHBEARER))))
                .findFirst().orElse(first);
    }

    /// The console reaches the identity provider in the same way as the listener does.
    ///
    /// @throws IllegalArgumentException if the listener's settings for that cannot be used
    ProviderTransport toProvider(Listener listener) {
        Settings its = ListenerSettings.ofMechanism(of(listener), Credentials.OAUTHBEARER);
        return new ProviderTransport(
                OidcSettings.providerOptions(its, jaas(listener, Credentials.OAUTHBEARER).options()), its.given());
    }

    /// Whether a listener takes passwords or tokens.
    boolean authenticates() {
        return guarded() != null || forTokens() != null;
    }

    /// The listener whose certificate the node uses for https; null if there is none.
    Listener certified() {
        return isEncrypted(guarded()) ? guarded() : isEncrypted(forTokens()) ? forTokens() : null;
    }

    /// @param listener may be null
    private static boolean isEncrypted(Listener listener) {
        return listener != null && listener.protocol() == SecurityProtocol.SASL_SSL;
    }

    /// How an HTTP listener lets in callers with a password or a token.
    ///
    /// @param isHttps whether it is encrypted, in which case it only leads to a Kafka listener that is too
    /// @param prepare is given each caller's clients before they are used
    Logins.Access access(Node node, Callers callers, boolean isHttps, UnaryOperator<CallerClients> prepare) {
        Logins.Users users =
                (user, password, from) -> ofUser(node, user, password, from).stream().map(prepare).toList();
        boolean takesPasswords = isHttps ? isEncrypted(guarded()) : guarded() != null;
        List<Listener> listeners = Stream.of(forSignOn(), forTokens()).filter(Objects::nonNull).distinct().toList();
        TokenAccess tokens = listeners.isEmpty() ? null : new ListenerTokens(node, listeners,
                (listener, from) -> forCaller(to(listener, node), node, from), prepare);
        return new Logins.Access(callers, takesPasswords ? users : null, tokens, null);
    }

    private List<String> mechanisms(Listener listener) {
        var mechanisms = new ArrayList<>(BY_PASSWORD);
        mechanisms.retainAll(of(listener).get(AccessSettings.SASL_ENABLED_MECHANISMS));
        return mechanisms;
    }

    private List<Listener> clients() {
        var clients = new ArrayList<>(settings.listeners());
        clients.removeAll(settings.controllerListeners());
        return clients;
    }

    private Settings of(Listener listener) {
        return ListenerSettings.of(settings.settings(), listener.name());
    }

    /// Returns the listener's current TLS settings, which a dynamic update may have changed since startup.
    private Settings tls(Listener listener, Node node) {
        return node.tlsSettings(listener.name()) instanceof Settings inUse ? inUse : of(listener);
    }

    /// Returns client settings with this node's identity and permissions; null before the node is ready.
    Map<String, String> ofNode(Node node) {
        for (Listener each : clients()) {
            if (!each.name().equals(settings.interBrokerListener())) continue;
            Map<String, String> connection = to(each, node);
            if (connection == null || !isSasl(each)) return connection;
            String mechanism = settings.settings().get(AccessSettings.SASL_MECHANISM_INTER_BROKER_PROTOCOL);
            connection.put("sasl.mechanism", mechanism);
            Jaas.Entry entry = jaas(each, mechanism).required();
            if (mechanism.equals(Credentials.OAUTHBEARER) || !entry.isBuiltIn()) {
                // Reuse the node's own login, because these clients cannot load a plug-in's classes and need no
                // separate token.
                return Given.attach(connection, Map.of(Given.NODE_LOGIN, node.ownLogin(each.name())));
            }
            connection.put("sasl.jaas.config", entry.text());
            if (mechanism.equals(Credentials.GSSAPI)) {
                of(each).given().forEach((key, value) -> {
                    if (key.startsWith("sasl.kerberos.") && AdminSettings.TABLE.has(key)) connection.put(key, value);
                });
                // Kerberos service tickets are issued for the advertised host name.
                connection.put("bootstrap.servers", advertised(each));
            }
            return connection;
        }
        return null;
    }

    /// As [#ofNode], for the node's own work, which needs no ACL beyond `ClusterAction`.
    Map<String, String> ofOwnWork(Node node) {
        return withPass(ofNode(node), node, NodePass::forSelf);
    }

    private static Map<String, String> forCaller(Map<String, String> connection, Node node, String address) {
        if (address.equals(Callers.THIS_MACHINE)) return withoutKey(connection);
        return withPass(withoutKey(connection), node, self -> NodePass.forCaller(self, address));
    }

    /// @return null before the node is ready and registered
    private static Map<String, String> withPass(
            Map<String, String> connection, Node node, Function<BrokerImage, String> pass) {
        // Without an authorizer and an audit log, a pass only marks the client in the list of clients.
        boolean hasAuthorizer = !node.settings().settings().get(AccessSettings.AUTHORIZER_CLASS_NAME).isEmpty();
        if (connection == null) return null;
        ClusterImage image = node.vitals().image();
        BrokerImage self = image == null ? null : image.broker(node.settings().nodeId());
        if (self == null) return hasAuthorizer || node.audit().isOn() ? null : connection;
        connection.put(Links.NODE_PASS, pass.apply(self));
        return connection;
    }

    private static boolean isSasl(Listener listener) {
        return listener.protocol() == SecurityProtocol.SASL_SSL
                || listener.protocol() == SecurityProtocol.SASL_PLAINTEXT;
    }

    private ListenerJaas jaas(Listener listener, String mechanism) {
        return ListenerJaas.read(NodeClients::bytes, of(listener), listener.name(), mechanism);
    }

    private static byte[] bytes(String file) {
        try {
            return WholeFile.read(Path.of(file), InputLimit.KEY_FILE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns client settings for an anonymous caller; null before the node is ready.
    Map<String, String> ofAnybody(Node node, String address) {
        return forCaller(to(anonymous(), node), node, address);
    }

    /// Returns the console's clients for a caller who has no Kafka user.
    CallerClients forConsole(Node node, String address, String user) {
        return new CallerClients(() -> ofAnybody(node, address), user)
                .withShownAddresses(() -> advertised(open()), id -> openAddress(node, id));
    }

    /// Returns where a broker takes clients who do not log in; null if this node does not know that.
    private String openAddress(Node node, int brokerId) {
        ClusterImage image = node.vitals().image();
        BrokerImage broker = image == null ? null : image.broker(brokerId);
        BrokerImage.Listener listener = broker == null ? null : broker.listener(open().name());
        return listener == null ? null : listener.host() + ":" + listener.port();
    }

    /// Returns a user's clients, one set for each SASL mechanism that the password may belong to.
    private List<CallerClients> ofUser(Node node, String user, String password, String address) {
        Listener listener = guarded();
        var ways = new ArrayList<CallerClients>();
        for (String mechanism : mechanisms(listener)) {
            String module = "org.apache.kafka.common.security." + (mechanism.equals("PLAIN") ? "plain." : "scram.")
                    + Credentials.module(mechanism);
            Credential held = node.heldPassword(listener.name(), mechanism, user, new Secret(password));
            ways.add(new CallerClients(() -> {
                Map<String, String> connection = forCaller(to(listener, node), node, address);
                if (connection == null) return null;
                connection.put("sasl.mechanism", mechanism);
                connection.put("sasl.jaas.config",
                        new Jaas.Entry(module, Map.of("username", user, "password", password)).text());
                return connection;
            }, user).withPassword(() -> held.standing() == Credential.Standing.VALID));
        }
        return ways;
    }

    /// Supplies server-side TLS engines with the certificate of the [#certified] listener. A keystore that is replaced
    /// on disk is used within a minute.
    Supplier<SSLEngine> certificate(Node node) {
        Listener listener = certified();
        return new Supplier<>() {
            private TlsIdentity identity =
                    TlsIdentity.read(tls(listener, node), NodeClients::bytes, TlsIdentity.ClientCertificate.NONE);
            private long readNanos = System.nanoTime();

            @Override
            public synchronized SSLEngine get() {
                if (System.nanoTime() - readNanos > READ_NANOS) {
                    readNanos = System.nanoTime();
                    try {
                        identity = identity.renewed(tls(listener, node), NodeClients::bytes, Instant.now());
                    } catch (IllegalArgumentException | UncheckedIOException e) {
                        LOG.warn("The console could not reload its TLS certificate and keeps the previous one:"
                                + " {}", e.getMessage());
                    }
                }
                return identity.accepting(new Endpoint("console", 1));
            }
        };
    }

    /// Removes the node's private key from the settings, so that an HTTP caller cannot authenticate as the node.
    private static Map<String, String> withoutKey(Map<String, String> connection) {
        if (connection == null) return null;
        connection.keySet().removeIf(key -> key.startsWith(KEYSTORE) || key.equals("ssl.key.password"));
        return connection;
    }

    /// Returns the address and TLS settings for connecting to a listener; null before the node is ready.
    private Map<String, String> to(Listener listener, Node node) {
        if (!node.ready().isDone()) return null;
        var connection = new HashMap<String, String>();
        boolean isEncrypted = listener.protocol() == SecurityProtocol.SSL
                || listener.protocol() == SecurityProtocol.SASL_SSL;
        // The certificate is issued for the advertised name, which the routes lead to the socket.
        connection.put("bootstrap.servers",
                isEncrypted ? advertised(listener) : inside.socket(listener.name()).toString());
        connection.put("security.protocol", listener.protocol().name());
        RedirectedNetwork.attach(connection, inside.routes(listener.name()));
        if (!isEncrypted) return connection;
        connection.put(Links.RELOADS_KEYS, "true");
        tls(listener, node).given().forEach((key, value) -> {
            if (key.startsWith("ssl.") && AdminSettings.TABLE.has(key)) connection.put(key, value);
        });
        trustOwn(connection);
        return connection;
    }

    /// Trusts the listener's own certificate if it has no truststore, as may be the case without client authentication.
    private static void trustOwn(Map<String, String> connection) {
        if (connection.keySet().stream().anyMatch(key -> key.startsWith(TRUSTSTORE) && !key.endsWith("type"))) return;
        for (String each : List.of("type", "location", "password")) {
            String value = connection.get(KEYSTORE + each);
            if (value != null) connection.put(TRUSTSTORE + each, value);
        }
        String chain = connection.get(KEYSTORE + "certificate.chain");
        if (chain != null) connection.put(TRUSTSTORE + "certificates", chain);
    }

    private String advertised(Listener listener) {
        return (inside.advertised(listener.name()) instanceof Endpoint at ? at : inside.socket(listener.name()))
                .toString();
    }
}
