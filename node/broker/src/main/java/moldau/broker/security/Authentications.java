package moldau.broker.security;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Clock;
import moldau.base.Network.Connection;
import moldau.base.World;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;
import moldau.base.fault.Malformed;
import moldau.base.settings.Secret;
import moldau.base.settings.Settings;
import moldau.broker.audit.Actors;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.Listener;
import moldau.broker.config.ListenerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.PluginSettings;
import moldau.broker.config.SecurityProtocol;
import moldau.broker.config.SettingsRefused;
import moldau.broker.config.TokenSettings;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.Credential;
import moldau.broker.connection.ListenerAuthentication;
import moldau.broker.connection.Principal;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.plugin.PrincipalMaker;
import moldau.state.cluster.ClusterImage;

/// How clients prove who they are, listener by listener: by certificates, or by the SASL mechanisms that
/// `sasl.enabled.mechanisms` names.
public final class Authentications {
    private final Map<String, ListenerAuthentication> byName = new ConcurrentHashMap<>();
    /// Of the listeners that use SASL.
    private final Map<String, ListenerMechanisms> mechanisms = new ConcurrentHashMap<>();
    private final ListenerMechanisms.Shared shared;
    private final ScramUsers users;
    private final SuperUserNames superUsers;
    private final NodePlugins plugins;
    private final String interBrokerListener;

    /// @throws SettingsRefused if a listener's authentication settings cannot be used
    public Authentications(World world, NodeSettings node, NodePlugins plugins) {
        this.plugins = plugins;
        this.interBrokerListener = node.interBrokerListener();
        users = new ScramUsers(world.random(), world.clock(), TokenSettings.of(node.settings()));
        superUsers = new SuperUserNames(node.settings(),
                user -> users.has(user) || mechanisms.values().stream().anyMatch(each -> each.hasPassword(user)));
        shared = new ListenerMechanisms.Shared(world, node.settings(), plugins, users, superUsers);
        for (Listener each : node.listeners()) add(world, each, node.settings());
    }

    /// @throws SettingsRefused if the listener's authentication settings cannot be used
    void add(World world, Listener listener, Settings all) {
        byName.put(listener.name(), authentication(world, listener, all));
    }

    /// A listener that is gone must not keep the node unready for lack of its keys.
    void remove(String listener) {
        mechanisms.remove(listener);
    }

    /// The authentication of a listener that uses TLS, SASL or a principal builder.
    ///
    /// @param mechanisms empty without SASL
    /// @param maker the principal builder plug-in, which has the final say on the principal; null without one
    private record Guarded(
            String listener, SecurityProtocol protocol, CertificateNames names,
            Map<String, ListenerMechanisms.Offer> mechanisms,
            PrincipalMaker maker, SuperUserNames superUsers, int frameBytesMax, SaslLogin.Terms terms,
            Clock clock, boolean isBetweenNodes)
            implements ListenerAuthentication {
        @Override
        public Principal recognized(Connection it) {
            // A client certificate is audited as a login only if no SASL authentication follows.
            boolean logsIn = mechanisms.isEmpty() && !it.certifiedName().isEmpty();
            try {
                Principal principal = named(it);
                if (logsIn) record(it, principal.toString(), Outcome.SUCCESS);
                return principal;
            } catch (Malformed nameless) {
                record(it, "", Outcome.denied(nameless.getMessage()));
                throw nameless;
            }
        }

        @Override
        public Credential certificate(Connection it) {
            return !mechanisms.isEmpty() || it.certifiedName().isEmpty() ? Credential.LASTING
                    : CertificateCredential.of(it.tlsSession(), clock, isBetweenNodes);
        }

        private void record(Connection it, String principal, Outcome outcome) {
            terms.audit().record(
                    AuditEntry.login(Actors.at(it.peer().host(), listener).withPrincipal(principal), "TLS", outcome));
        }

        private Principal named(Connection it) {
            if (!mechanisms.isEmpty()) return Principal.ANONYMOUS;
            if (maker != null) return made(it);
            if (it.certifiedName().isEmpty()) return Principal.ANONYMOUS;
            String name = names.of(it.certifiedName());
            if (name == null) throw new Malformed(
                    "no rule in ssl.principal.mapping.rules matches " + it.certifiedName());
            return new Principal("User", name, false);
        }

        private Principal made(Connection it) {
            var made = maker.make(
                    new PrincipalMaker.Context(protocol, it.peer().host(), it.tlsSession(), null, null, Map.of()));
            if (made == null) throw new Malformed(SaslLogin.NAMELESS);
            return made;
        }

        @Override
        public Principal passedOn(byte[] bytes) {
            return maker == null ? Principal.read(bytes) : maker.read(bytes);
        }

        @Override
        public Login login(ClientConnection client) {
            if (mechanisms.isEmpty()) return null;
            if (maker == null) return new SaslLogin(client, mechanisms, terms, (_, proof) -> proof.principal());
            return new SaslLogin(client, mechanisms, terms, (mechanism, proof) -> made(client, mechanism, proof));
        }

        /// Lets the plug-in build the principal. A token's groups are kept, and the check against super users' names
        /// still applies.
        private Principal made(ClientConnection client, String mechanism, Exchange.Result.Proved proof) {
            Principal user = proof.principal();
            Principal made = maker.make(new PrincipalMaker.Context(
                    protocol, client.peer().host(), client.tlsSession(), mechanism, user, proof.negotiated()));
            if (made == null) throw new Malformed(SaslLogin.NAMELESS);
            if (user.claimed() != null) superUsers.check(made);
            return made.withClaimed(user.claimed());
        }
    }

    private ListenerAuthentication authentication(World world, Listener listener, Settings all) {
        SecurityProtocol protocol = listener.protocol();
        PrincipalMaker maker = plugins.principals(listener.name());
        Settings own = ListenerSettings.of(all, listener.name());
        if (maker == null && !PluginSettings.classes(own, AccessSettings.PRINCIPAL_BUILDER_CLASS).isEmpty()) {
            throw SettingsRefused.because("Listener " + listener.name()
                    + ": principal.builder.class can name a plug-in only in the node's file");
        }
        if (protocol == SecurityProtocol.PLAINTEXT && maker == null) return ListenerAuthentication.OPEN;
        boolean isSasl = protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
        try {
            if (isSasl) mechanisms.put(listener.name(), new ListenerMechanisms(shared, listener.name(), own));
            return new Guarded(listener.name(), protocol,
                    new CertificateNames(own.get(AccessSettings.SSL_PRINCIPAL_MAPPING_RULES)),
                    isSasl ? mechanisms.get(listener.name()).offers() : Map.of(), maker, superUsers,
                    own.get(AccessSettings.SASL_SERVER_MAX_RECEIVE_SIZE),
                    new SaslLogin.Terms(own.get(AccessSettings.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS),
                            isSasl ? lifetimesMs(own) : Map.of(), world.audit()),
                    world.clock(), listener.name().equals(interBrokerListener));
        } catch (IllegalArgumentException e) {
            throw SettingsRefused.because("Listener " + listener.name() + ": " + e.getMessage());
        }
    }

    private static Map<String, Long> lifetimesMs(Settings own) {
        var lifetimesMs = new HashMap<String, Long>();
        for (String each : own.get(AccessSettings.SASL_ENABLED_MECHANISMS)) {
            long ms = ListenerSettings.ofMechanism(own, each).get(AccessSettings.CONNECTIONS_MAX_REAUTH_MS);
            lifetimesMs.put(each, Math.max(0, ms));
        }
        return lifetimesMs;
    }

    /// Whether any listener has token issuers whose keys [#look] must refresh.
    boolean needsPeriodicCheck() {
        return mechanisms.values().stream().anyMatch(each -> each.issuers().isPresent());
    }

    /// Refreshes the token issuers' keys that are due. It blocks, and must not be called concurrently.
    void look() {
        for (ListenerMechanisms each : mechanisms.values()) each.issuers().ifPresent(TokenIssuers::look);
    }

    /// Says of each listener that cannot check an issuer's tokens why that is. On any thread.
    public List<String> missingKeys() {
        var reasons = new ArrayList<String>();
        mechanisms.forEach((listener, its) -> {
            for (String why : its.issuers().map(TokenIssuers::missingKeys).orElse(List.of())) {
                reasons.add("listener " + listener + " has no keys of its identity provider: " + why);
            }
        });
        return reasons;
    }

    /// By the name of a listener, in upper case.
    public ListenerAuthentication of(String listener) {
        return byName.get(listener);
    }

    /// Returns what checks the bearer tokens of a listener, or null if it does not offer OAUTHBEARER.
    public TokenCheck tokens(String listener) {
        return mechanisms.get(listener) instanceof ListenerMechanisms its ? its.tokens() : null;
    }

    /// Returns the credential of a password with which a service of this node has logged in to a listener.
    public Credential heldPassword(String listener, String mechanism, String user, Secret password) {
        return mechanisms.get(listener) instanceof ListenerMechanisms its ? its.heldPassword(mechanism, user, password)
                : () -> Credential.Standing.GONE;
    }

    /// Says with which SCRAM password this node logs in to other brokers. Before any listener opens.
    void ownPassword(ScramUsers.Password own) {
        users.ownPassword(own);
    }

    /// Applies new metadata, which holds the SCRAM credentials and delegation tokens. On any thread.
    public void image(ClusterImage image) {
        users.image(image);
    }
}
