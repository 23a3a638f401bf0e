package moldau.broker.security;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Containment;
import moldau.base.Endpoint;
import moldau.base.Network;
import moldau.base.Printable;
import moldau.base.World;
import moldau.base.audit.Audit;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;
import moldau.base.settings.Secret;
import moldau.base.settings.Settings;
import moldau.base.tls.TlsIdentity;
import moldau.base.tls.TlsNetwork;
import moldau.broker.audit.Actors;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ClientAuth;
import moldau.broker.config.Listener;
import moldau.broker.config.ListenerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SecurityProtocol;
import moldau.broker.config.SettingsRefused;
import moldau.wire.ScramMechanism;
import moldau.wire.sasl.Jaas;
import moldau.wire.sasl.Mechanism;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The plaintext or TLS network of each listener, and the networks by which this node connects to brokers and
/// controllers. An outgoing connection uses the keystore and truststore of the listener that it connects to.
///
/// Keys are read at the start, and again when they have changed.
public final class ListenerNetworks {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerNetworks.class);

    private final World world;
    private final Settings settings;
    private final List<Listener> listenersOfFile;
    private final Containment containment;
    private final Map<String, Network> byName = new ConcurrentHashMap<>();
    private final Map<String, ListenerKeys> keys = new ConcurrentHashMap<>();
    private final OutgoingLogins logins;
    private final Map<String, Mechanism> ownLogins = new ConcurrentHashMap<>();
    private final Map<String, ScramUsers.Password> ownPasswords = new ConcurrentHashMap<>();
    private final OwnPrincipals principals;
    private final Network toBrokers;
    private final Network toControllers;

    /// Blocks: keys and certificates are read.
    ///
    /// @throws SettingsRefused if a listener's keys cannot be used
    public ListenerNetworks(World world, NodeSettings node, OutgoingLogins logins, Containment containment) {
        this.logins = logins;
        this.world = world;
        this.containment = containment;
        this.settings = node.settings();
        this.principals = new OwnPrincipals(node);
        this.listenersOfFile = node.listeners();
        for (Listener each : node.listeners()) add(settings, each.name(), each.protocol(), true);
        String controllers = settings.get(BrokerSettings.CONTROLLER_LISTENER_NAMES).getFirst()
                .toUpperCase(Locale.ROOT);
        add(settings, controllers, node.controllerProtocol(), false);
        toControllers = loggedIn(controllers, node.controllerProtocol(),
                settings.get(AccessSettings.SASL_MECHANISM_CONTROLLER_PROTOCOL));
        toBrokers = loggedIn(node.interBrokerListener(), protocol(node),
                settings.get(AccessSettings.SASL_MECHANISM_INTER_BROKER_PROTOCOL));
    }

    /// Returns the inter-broker listener's protocol, or null if this node has no such listener.
    private static SecurityProtocol protocol(NodeSettings node) {
        for (Listener each : node.listeners()) {
            if (each.name().equals(node.interBrokerListener())) return each.protocol();
        }
        return null;
    }

    /// Returns the network for connecting to this listener on other nodes, with a SASL login if the protocol needs one.
    private Network loggedIn(String listener, SecurityProtocol protocol, String mechanism) {
        Network network = byName.getOrDefault(listener, world.network());
        if (protocol == SecurityProtocol.PLAINTEXT) principals.addAnonymous(listener);
        if (protocol == SecurityProtocol.SSL) {
            var asked = clientAuth(settings, listener, protocol, ListenerSettings.of(settings, listener));
            principals.addCertificate(listener, keys.get(listener), asked != TlsIdentity.ClientCertificate.NONE);
        }
        if (protocol != SecurityProtocol.SASL_PLAINTEXT && protocol != SecurityProtocol.SASL_SSL) return network;
        try {
            ownLogins.put(listener, logins.toNodes(settings, listener, mechanism));
            Jaas.Entry entry = logins.entry(settings, listener, mechanism);
            principals.addSasl(listener, mechanism, entry);
            if (ScramMechanism.of(mechanism) instanceof ScramMechanism scram) {
                ownPasswords.put(listener, new ScramUsers.Password(scram, entry.options().getOrDefault("username", ""),
                        new Secret(entry.options().getOrDefault("password", ""))));
            }
            return logins.network(network, ownLogins.get(listener));
        } catch (IllegalArgumentException e) {
            throw SettingsRefused.because(
                    "This node cannot authenticate to other nodes on listener " + listener + ": " + e.getMessage());
        }
    }

    private void add(Settings all, String listener, SecurityProtocol protocol, boolean listens) {
        if (byName.containsKey(listener)) return;
        byName.put(listener, isEncrypted(protocol) ? encrypted(all, listener, protocol, listens)
                : world.network());
    }

    /// Sets up the network of an added listener. Blocks.
    ///
    /// @throws SettingsRefused if its keys cannot be used
    void add(Settings all, Listener listener) {
        add(all, listener.name(), listener.protocol(), true);
    }

    void remove(String listener) {
        byName.remove(listener);
        keys.remove(listener);
    }

    private static boolean isEncrypted(SecurityProtocol protocol) {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    private static TlsIdentity.ClientCertificate clientAuth(
            Settings all, String listener, SecurityProtocol protocol, Settings own) {
        boolean counts = ClientAuth.decidingKey(all.given(), listener, protocol.code()).isPresent();
        return switch (counts ? own.get(AccessSettings.SSL_CLIENT_AUTH) : "none") {
            case "required" -> TlsIdentity.ClientCertificate.REQUIRED;
            case "requested" -> TlsIdentity.ClientCertificate.REQUESTED;
            default -> TlsIdentity.ClientCertificate.NONE;
        };
    }

    private Network encrypted(Settings all, String listener, SecurityProtocol protocol, boolean listens) {
        Settings own = ListenerSettings.of(all, listener);
        ListenerKeys identity;
        try {
            identity = new ListenerKeys(listener, own, world::file, clientAuth(all, listener, protocol, own));
        } catch (IllegalArgumentException e) {
            throw SettingsRefused.because("Listener " + listener + ": " + e.getMessage());
        }
        if (listens && !identity.areThere()) {
            throw SettingsRefused.because("Listener " + listener + " uses TLS but has no private key. Set"
                    + " ssl.keystore.location, or ssl.keystore.key and ssl.keystore.certificate.chain.");
        }
        identity.warn(world.clock().wallMs());
        keys.put(listener, identity);
        return new TlsNetwork(world.network(), world.clock(), world.work(), identity,
                new Failures(listener, containment, world.audit()));
    }

    /// Enforces a stored `ssl.client.auth=required` on the listeners of the file, until it is deleted. On the
    /// controller's loop.
    ///
    /// @param now the node's current settings
    public void followClientAuth(Settings now) {
        for (Listener each : listenersOfFile) {
            short protocol = each.protocol().code();
            ListenerKeys its = keys.get(each.name());
            if (its == null || ClientAuth.requiringKey(settings.given(), each.name(), protocol).isPresent()) continue;
            Optional<String> key = ClientAuth.requiringKey(now.given(), each.name(), protocol);
            if (!its.overrideClientAuth(key.isPresent()) || key.isEmpty()) continue;
            LOG.warn("Listener {} requires client certificates because of the dynamic setting {}, although the"
                    + " configuration file does not. To do without them, delete that setting of this broker with"
                    + " kafka-configs.sh.", each.name(), key.get());
        }
    }

    /// Whether any listener has TLS keys that [#look] must check.
    boolean needsPeriodicCheck() {
        return !keys.isEmpty();
    }

    /// Reloads the keys that have changed. It blocks, and must not be called concurrently.
    ///
    /// @param now the node's current settings
    void look(Settings now) {
        keys.forEach((listener, each) -> {
            checkKeys(listener, each, now);
            each.warn(world.clock().wallMs());
        });
    }

    /// Returns the settings from which a listener has its present keys, or null if it has none. On any thread.
    public Settings tlsSettings(String listener) {
        return keys.get(listener) instanceof ListenerKeys its ? its.inUse() : null;
    }

    /// Returns the seconds until each listener's certificate expires. On any thread.
    public Map<String, Long> secondsLeft() {
        var left = new TreeMap<String, Long>();
        long now = world.clock().wallMs();
        keys.forEach((listener, each) -> {
            if (each.areThere()) left.put(listener, each.secondsLeft(now));
        });
        return left;
    }

    private void checkKeys(String listener, ListenerKeys keys, Settings effective) {
        Settings own;
        try {
            own = ListenerSettings.of(effective, listener);
        } catch (SettingsRefused wrong) {
            return; // The previous keys stay in use.
        }
        keys.look(own, world.clock().wallMs());
    }

    private record Failures(String listener, Containment containment, Audit audit) implements TlsNetwork.Failed {
        @Override
        public void handshakeFailed(Endpoint peer, String why) {
            LOG.info("The TLS handshake with {} on listener {} failed: {}", peer, listener, Printable.of(why));
            audit.record(AuditEntry.login(Actors.at(peer.host(), listener), "TLS", Outcome.denied(why)));
        }

        @Override
        public boolean containsBug(Throwable bug) {
            containment.report(Containment.Part.REQUEST, "TLS handshake on listener " + listener, bug);
            return true;
        }
    }

    /// The network a listener of this node is to listen on.
    ///
    /// @param name in upper case
    public Network of(String name) {
        return byName.get(name);
    }

    /// How this node logs in to that listener of other nodes; null if it does not.
    public Mechanism ownLogin(String listener) {
        return ownLogins.get(listener);
    }

    /// Empty unless this node logs in to that listener of other nodes by SCRAM.
    Optional<ScramUsers.Password> ownPassword(String listener) {
        return Optional.ofNullable(ownPasswords.get(listener));
    }

    public OwnPrincipals principals() {
        return principals;
    }

    /// Returns the network for connections to other brokers.
    public Network toBrokers() {
        return toBrokers;
    }

    /// Returns the network for connections to controllers.
    public Network toControllers() {
        return toControllers;
    }
}
