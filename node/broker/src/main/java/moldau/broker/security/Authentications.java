package moldau.broker.security;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import moldau.base.Kerberos;
import moldau.base.Network.Connection;
import moldau.base.Work;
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
import moldau.broker.config.OidcSettings;
import moldau.broker.config.SecurityProtocol;
import moldau.broker.config.SettingsRefused;
import moldau.broker.config.TokenSettings;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.ListenerAuthentication;
import moldau.broker.connection.Principal;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.plugin.PrincipalMaker;
import moldau.state.cluster.ClusterImage;
import moldau.wire.ScramMechanism;
import moldau.wire.sasl.Credentials;
import moldau.wire.sasl.Jaas;
import moldau.wire.sasl.JaasFile;
import moldau.wire.sasl.Urls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How clients prove who they are, listener by listener: by certificates, or by the SASL mechanisms that
/// `sasl.enabled.mechanisms` names.
public final class Authentications {
    static final String OAUTHBEARER = "OAUTHBEARER";

    private static final Logger LOG = LoggerFactory.getLogger(Authentications.class);
    private static final String PLAIN = "PLAIN";
    private static final String JAAS = ".sasl.jaas.config";
    /// Of a JAAS option that names a user and holds a password.
    private static final String USER = "user_";

    private final Map<String, ListenerAuthentication> byName = new ConcurrentHashMap<>();
    private final List<IssuerKeys> issuers = new CopyOnWriteArrayList<>();
    private final Map<String, BearerTokens> tokensByListener = new ConcurrentHashMap<>();
    /// The users of PLAIN on all listeners.
    private final Set<String> plainUsers = ConcurrentHashMap.newKeySet();
    private final ScramUsers users;
    private final SuperUserNames superUsers;
    /// The URL of the provider for single sign-on, or empty.
    private final String provider;
    private final NodePlugins plugins;

    /// @throws SettingsRefused if a listener is to ask for a log-in and cannot
    public Authentications(World world, NodeSettings node, NodePlugins plugins) {
        this.plugins = plugins;
        users = new ScramUsers(world.random(), world.clock(), TokenSettings.of(node.settings()));
        superUsers = new SuperUserNames(node.settings(), user -> plainUsers.contains(user) || users.has(user));
        provider = node.settings().get(OidcSettings.ISSUER);
        for (Listener each : node.listeners()) add(world, each, node.settings());
    }

    /// @throws SettingsRefused if it is to ask for a log-in and cannot
    void add(World world, Listener listener, Settings all) {
        byName.put(listener.name(), authentication(world, listener, all));
    }

    /// What stands behind a listener.
    ///
    /// @param mechanisms empty where nobody has to log in
    /// @param maker has the last word on who a client is; null without such a plug-in
    private record Guarded(
            String listener, SecurityProtocol protocol, CertificateNames names,
            Map<String, Supplier<Exchange>> mechanisms,
            PrincipalMaker maker, SuperUserNames superUsers, int frameBytesMax, SaslLogin.Terms terms, Work work)
            implements ListenerAuthentication {
        @Override
        public Principal recognized(Connection it) {
            // Where SASL follows, that is the login.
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
            var made = maker.make(new PrincipalMaker.Arrival(protocol, it.peer().host(), it.tlsSession(), null, null));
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
            if (maker == null) return new SaslLogin(client, mechanisms, terms, work, (_, user) -> user);
            return new SaslLogin(client, mechanisms, terms, work, (mechanism, user) -> made(client, mechanism, user));
        }

        /// The plug-in renames the user. The groups of a token stay, and so does the rule for its name.
        private Principal made(ClientConnection client, String mechanism, Principal user) {
            Principal made = maker.make(
                    new PrincipalMaker.Arrival(protocol, client.peer().host(), client.tlsSession(), mechanism, user));
            if (made == null) throw new Malformed(SaslLogin.NAMELESS);
            if (user.claimed() != null) superUsers.check(made);
            return made.withClaimed(user.claimed());
        }
    }

    private ListenerAuthentication authentication(World world, Listener listener, Settings all) {
        SecurityProtocol protocol = listener.protocol();
        PrincipalMaker maker = plugins.principals(listener.name());
        if (protocol == SecurityProtocol.PLAINTEXT && maker == null) return ListenerAuthentication.OPEN;
        Settings own = ListenerSettings.of(all, listener.name());
        boolean isSasl = protocol == SecurityProtocol.SASL_PLAINTEXT || protocol == SecurityProtocol.SASL_SSL;
        try {
            return new Guarded(listener.name(), protocol,
                    new CertificateNames(own.get(AccessSettings.SSL_PRINCIPAL_MAPPING_RULES)),
                    isSasl ? mechanisms(world, own, listener) : Map.of(), maker, superUsers,
                    own.get(AccessSettings.SASL_SERVER_MAX_RECEIVE_SIZE),
                    new SaslLogin.Terms(own.get(AccessSettings.CONNECTION_FAILED_AUTHENTICATION_DELAY_MS),
                            isSasl ? lifetimesMs(own) : Map.of(), world.audit()),
                    world.work());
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

    private Map<String, Supplier<Exchange>> mechanisms(World world, Settings own, Listener listener) {
        List<String> enabled = own.get(AccessSettings.SASL_ENABLED_MECHANISMS);
        var offered = new LinkedHashMap<String, Supplier<Exchange>>();
        for (String each : enabled) {
            ScramMechanism scram = ScramMechanism.of(each);
            if (each.equals(PLAIN)) {
                Map<String, Secret> passwords = passwords(world, own, listener.name());
                plainUsers.addAll(passwords.keySet());
                offered.put(each, () -> new Exchange.Plain(passwords));
            } else if (scram != null) {
                offered.put(each, () -> new Exchange.ByScram(scram, users));
            } else if (each.equals(OAUTHBEARER)) {
                Settings its = ListenerSettings.ofMechanism(own, each);
                var keys = new IssuerKeys(world.clock(), url -> Urls.read(world, url, List.of(), null), provider, its);
                var tokens = new BearerTokens(world.clock(), keys, superUsers, its);
                issuers.add(keys);
                tokensByListener.put(listener.name(), tokens);
                offered.put(each, () -> new Exchange.ByToken(tokens));
            } else if (each.equals(Credentials.GSSAPI) && enabled.size() > 1
                    && find(world, own, listener.name(), each) == null) {
                // The default of the setting has it, and lists are copied: others can log in all the same.
                LOG.warn("GSSAPI authentication is disabled on listener {}: {}",
                        listener.name(), missing(listener.name(), each));
            } else if (each.equals(Credentials.GSSAPI)) {
                Supplier<Kerberos.Talk> key = key(world, own, listener.name());
                var names = new KerberosNames(
                        world.kerberos().realm(), own.get(AccessSettings.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES));
                offered.put(each, () -> new Exchange.ByTicket(key, names));
            } else {
                LOG.warn("Listener {} does not offer the SASL mechanism {}, because Moldau does not support it",
                        listener.name(), each);
            }
        }
        if (offered.isEmpty()) {
            throw new IllegalArgumentException("sasl.enabled.mechanisms contains no supported mechanism: " + enabled
                    + "; expected PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or GSSAPI");
        }
        return offered;
    }

    private static Supplier<Kerberos.Talk> key(World world, Settings own, String listener) {
        Jaas.Entry entry = jaas(world, own, listener, Credentials.GSSAPI);
        Credentials.check(Credentials.GSSAPI, entry);
        return world.kerberos().acceptor(entry.option("keyTab"), entry.option("principal"));
    }

    private static Map<String, Secret> passwords(World world, Settings own, String listener) {
        var passwords = new HashMap<String, Secret>();
        jaas(world, own, listener, PLAIN).options().forEach((name, value) -> {
            if (name.startsWith(USER)) passwords.put(name.substring(USER.length()), new Secret(value));
        });
        return passwords;
    }

    /// The entry of one mechanism: `listener.name.<name>.<mechanism>.sasl.jaas.config` (KIP-85), or else
    /// that of `KafkaServer` in the file of the whole process.
    ///
    /// @param own settings of the listener
    /// @throws IllegalArgumentException if it is missing, or none
    static Jaas.Entry jaas(World world, Settings own, String listener, String mechanism) {
        Jaas.Entry entry = find(world, own, listener, mechanism);
        if (entry == null) throw new IllegalArgumentException(missing(listener, mechanism));
        return entry;
    }

    /// @return null if it is missing
    private static Jaas.Entry find(World world, Settings own, String listener, String mechanism) {
        String text = own.given().get(mechanism.toLowerCase(Locale.ROOT) + JAAS);
        if (text != null) return Jaas.entry(text);
        return JaasFile.find(world::file, List.of(listener.toLowerCase(Locale.ROOT) + ".KafkaServer", "KafkaServer"),
                Credentials.module(mechanism));
    }

    private static String missing(String listener, String mechanism) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + mechanism.toLowerCase(Locale.ROOT) + JAAS
                + " is missing: "
                + (mechanism.equals(Credentials.GSSAPI) ? "it must name this node's"
                        + " keytab" : "it must list the users and"
                        + " their passwords");
    }

    /// Whether there is something to [#look] at.
    boolean wantsLooking() {
        return !issuers.isEmpty();
    }

    /// Fetches what may have changed elsewhere. Blocks; one call at a time.
    void look() {
        for (IssuerKeys each : issuers) each.look();
    }

    /// By the name of a listener, in upper case.
    public ListenerAuthentication of(String listener) {
        return byName.get(listener);
    }

    /// Returns what checks the bearer tokens of a listener, or null if it does not offer OAUTHBEARER.
    public BearerTokens tokens(String listener) {
        return tokensByListener.get(listener);
    }

    /// What the cluster knows of its users from now on. On any thread.
    public void image(ClusterImage image) {
        users.image(image);
    }
}
