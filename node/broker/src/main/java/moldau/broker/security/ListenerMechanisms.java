package moldau.broker.security;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import moldau.base.Kerberos;
import moldau.base.World;
import moldau.base.settings.Secret;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.ListenerJaas;
import moldau.broker.config.ListenerSettings;
import moldau.broker.config.OidcSettings;
import moldau.broker.config.PluginSettings;
import moldau.broker.connection.Credential;
import moldau.broker.plugin.LoginHandler;
import moldau.broker.plugin.NodePlugins;
import moldau.wire.ScramMechanism;
import moldau.wire.sasl.Credentials;
import moldau.wire.sasl.Jaas;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The SASL mechanisms that one listener offers, each with what checks its credentials.
final class ListenerMechanisms {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerMechanisms.class);
    private static final String PLAIN = "PLAIN";
    /// Begins a JAAS option that names a user and holds a password.
    private static final String USER = "user_";
    private static final Secret DUMMY_PASSWORD = new Secret("");

    /// What all listeners of a node share.
    ///
    /// @param inFile the settings that the node was started with
    record Shared(World world, Settings inFile, NodePlugins plugins, ScramUsers users, SuperUserNames superUsers) {}

    /// @param isPlugin whether a plug-in takes part, so that no step may run on an event loop
    record Offer(Supplier<Exchange> exchanges, LoginThreads threads, boolean isPlugin) {}

    private final Shared node;
    private final Map<String, Offer> offers = new LinkedHashMap<>();
    private final Map<String, Secret> passwords = new HashMap<>();
    /// Null without OAUTHBEARER.
    private TokenCheck tokens;
    /// Null unless the node checks tokens by itself.
    private TokenIssuers issuers;

    /// Blocks.
    ///
    /// @param own the listener's settings
    /// @throws IllegalArgumentException if they cannot be used
    ListenerMechanisms(Shared node, String listener, Settings own) {
        this.node = node;
        List<String> enabled = own.get(AccessSettings.SASL_ENABLED_MECHANISMS);
        for (String each : enabled) {
            var jaas = ListenerJaas.read(node.world::file, own, listener, each);
            if (each.equals(Credentials.GSSAPI) && enabled.size() > 1 && jaas.entry() == null) {
                // GSSAPI is the setting's default, and often stays in copied lists. The other mechanisms must still
                // work.
                LOG.warn("GSSAPI authentication is disabled on listener {}: {}", listener, jaas.missing());
            } else if (ScramMechanism.of(each) != null
                    || List.of(PLAIN, Credentials.OAUTHBEARER, Credentials.GSSAPI).contains(each)) {
                offers.put(each, offer(jaas, ListenerSettings.ofMechanism(own, each)));
            } else {
                LOG.warn("Listener {} does not offer the SASL mechanism {}, because Moldau does not support it",
                        listener, each);
            }
        }
        if (offers.isEmpty()) {
            throw new IllegalArgumentException("sasl.enabled.mechanisms contains no supported mechanism: " + enabled
                    + "; expected PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or GSSAPI");
        }
    }

    private Offer offer(ListenerJaas jaas, Settings its) {
        Settings inFile =
                ListenerSettings.ofMechanism(ListenerSettings.of(node.inFile, jaas.listener()), jaas.mechanism());
        LoginHandler handler = handler(jaas, its, inFile);
        return handler == null ? new Offer(builtIn(jaas, its, inFile), new LoginThreads(node.world, 1), false)
                : new Offer(ofPlugin(jaas, its, handler), new LoginThreads(node.world, LoginHandler.CALLS_MAX), true);
    }

    /// Returns null if the settings name no plug-in. As in Apache Kafka, a handler replaces the validator.
    private LoginHandler handler(ListenerJaas jaas, Settings its, Settings inFile) {
        Setting<String> setting = AccessSettings.SASL_SERVER_CALLBACK_HANDLER_CLASS;
        if (PluginSettings.classes(its, setting).isEmpty() && jaas.mechanism().equals(Credentials.OAUTHBEARER)) {
            setting = SecuritySettings.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS;
        }
        if (PluginSettings.classes(its, setting).isEmpty()) return null;
        if (!its.find(setting).equals(inFile.find(setting))) {
            throw new IllegalArgumentException(setting.key() + " can name a plug-in only in the node's file");
        }
        return node.plugins.loginHandler(setting, jaas);
    }

    private Supplier<Exchange> ofPlugin(ListenerJaas jaas, Settings its, LoginHandler handler) {
        if (jaas.mechanism().equals(PLAIN)) return () -> new Exchange.Plain(handler::accepts);
        if (ScramMechanism.of(jaas.mechanism()) instanceof ScramMechanism scram) {
            return () -> new Exchange.ByScram(scram, new PluginScramUsers(handler, node.users));
        }
        assert jaas.mechanism().equals(Credentials.OAUTHBEARER) : jaas;
        tokens = new PluginTokens(
                handler, node.world.clock(), new GroupsClaim(its.get(OidcSettings.GROUPS_CLAIM)), node.superUsers);
        return () -> new Exchange.ByToken(tokens);
    }

    private Supplier<Exchange> builtIn(ListenerJaas jaas, Settings its, Settings inFile) {
        if (jaas.mechanism().equals(Credentials.GSSAPI)) return kerberos(jaas.required(), its);
        for (Jaas.Entry each : jaas.entry() == null ? jaas.all() : List.of(jaas.entry())) {
            if (each.isBuiltIn()) continue;
            throw new IllegalArgumentException("the JAAS module " + each.module() + " may refuse clients, and Moldau"
                    + " does not ask it. Use " + Credentials.module(jaas.mechanism()) + ", and check credentials with a"
                    + " plug-in in " + AccessSettings.SASL_SERVER_CALLBACK_HANDLER_CLASS.key());
        }
        if (jaas.mechanism().equals(PLAIN)) {
            jaas.required().options().forEach((name, value) -> {
                if (name.startsWith(USER)) passwords.put(name.substring(USER.length()), new Secret(value));
            });
            return () -> new Exchange.Plain(this::isListed);
        }
        if (ScramMechanism.of(jaas.mechanism()) instanceof ScramMechanism scram) {
            return () -> new Exchange.ByScram(scram, node.users);
        }
        issuers = TokenIssuers.of(node.world, its, inFile, jaas);
        tokens = new BearerTokens(node.world.clock(), issuers, node.superUsers, its);
        return () -> new Exchange.ByToken(tokens);
    }

    private Supplier<Exchange> kerberos(Jaas.Entry entry, Settings its) {
        Credentials.check(Credentials.GSSAPI, entry);
        Kerberos kerberos = node.world.kerberos();
        Supplier<Kerberos.GssExchange> key = kerberos.acceptor(entry.option("keyTab"), entry.option("principal"));
        var names = new KerberosNames(kerberos.realm(), its.get(AccessSettings.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES));
        return () -> new Exchange.ByTicket(key, names);
    }

    /// A password is compared in any case, so that the time does not tell whether there is such a user.
    private boolean isListed(String user, Secret password) {
        return passwords.getOrDefault(user, DUMMY_PASSWORD).matches(password) && hasPassword(user);
    }

    /// As [Authentications#heldPassword].
    Credential heldPassword(String mechanism, String user, Secret password) {
        return !offers.get(mechanism).isPlugin() && ScramMechanism.of(mechanism) instanceof ScramMechanism scram
                ? node.users.heldPassword(scram, user, password) : Credential.LASTING;
    }

    /// Whether the JAAS entry of PLAIN lists this user.
    boolean hasPassword(String user) {
        return passwords.containsKey(user);
    }

    /// By the names of the mechanisms.
    Map<String, Offer> offers() {
        return offers;
    }

    /// Null without OAUTHBEARER.
    TokenCheck tokens() {
        return tokens;
    }

    Optional<TokenIssuers> issuers() {
        return Optional.ofNullable(issuers);
    }
}
