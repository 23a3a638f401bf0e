package moldau.broker.security;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Network;
import moldau.base.Work;
import moldau.base.World;
import moldau.base.settings.SecurityKeys;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ListenerJaas;
import moldau.broker.config.ListenerSettings;
import moldau.broker.config.OidcSettings;
import moldau.broker.config.PluginSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.plugin.NodePlugins;
import moldau.wire.sasl.Credentials;
import moldau.wire.sasl.Jaas;
import moldau.wire.sasl.Mechanism;
import moldau.wire.sasl.SaslNetwork;

/// How this node logs in to other nodes, and to the sources of its mirrors.
public final class OutgoingLogins {
    private static final int THREADS_MAX = 8;

    /// Who has written the settings of a login.
    public enum Author {
        /// The node's operator, in a file on this machine.
        OPERATOR,
        /// A client, who must choose neither code to run nor files to read.
        CLIENT
    }

    private record NamedPlugin(String key, String name) {}

    private final World world;
    private final NodePlugins plugins;
    /// An identity provider that hangs must not take the threads that flush logs.
    private final Work work;

    public OutgoingLogins(World world, NodePlugins plugins) {
        this.world = world;
        this.plugins = plugins;
        this.work = world.workApart("outgoing-login", () -> THREADS_MAX);
    }

    /// Returns the mechanism with which this node logs in to the given listener of other nodes.
    ///
    /// @throws IllegalArgumentException if the settings cannot be used
    Mechanism toNodes(Settings node, String listener, String mechanism) {
        Settings own = ListenerSettings.of(node, listener);
        Settings its = ListenerSettings.ofMechanism(own, mechanism);
        Jaas.Entry entry = entry(node, listener, mechanism);
        var client = new HashMap<>(its.given());
        client.put(SecurityKeys.SASL_MECHANISM, mechanism);
        // A node accepts values here that a client would refuse, and uses only the factor.
        String factor = SecurityKeys.SASL_LOGIN_REFRESH_WINDOW_FACTOR;
        client.keySet().removeIf(key -> key.startsWith("sasl.login.refresh.") && !key.equals(factor));
        client.computeIfPresent(factor, (_, text) -> Double.toString(Math.clamp(Double.parseDouble(text), 0.5, 1)));
        Settings settings = Settings.parse(SecuritySettings.TABLE, client).orThrow();
        if (mechanism.equals(Credentials.OAUTHBEARER) && plugin(settings, entry) == null) {
            entry = new Jaas.Entry(entry.module(), OidcSettings.providerOptions(its, entry.options()));
        }
        return open(settings, entry);
    }

    Jaas.Entry entry(Settings node, String listener, String mechanism) {
        return ListenerJaas.read(world::file, ListenerSettings.of(node, listener), listener, mechanism).required();
    }

    /// For a mirror's source. The broker's own JAAS file is never used, because its credentials would go there.
    ///
    /// @throws IllegalArgumentException if the settings cannot be used
    public Mechanism toSource(Settings client, Author author) {
        String text = client.given().get(SecurityKeys.SASL_JAAS_CONFIG);
        if (text == null && !client.get(SecuritySettings.SASL_MECHANISM).equals(Credentials.OAUTHBEARER)) {
            throw new IllegalArgumentException("sasl.jaas.config is missing");
        }
        Jaas.Entry entry = text != null ? Jaas.entry(text)
                : new Jaas.Entry(Credentials.module(Credentials.OAUTHBEARER), Map.of());
        if (author == Author.OPERATOR) return open(client, entry);
        if (plugin(client, entry) instanceof NamedPlugin named) {
            throw new IllegalArgumentException(named.key + " names a class, which a mirror loads only for a file in "
                    + BrokerSettings.MOLDAU_MIRRORS_CREDENTIALS_DIR.key());
        }
        var options = new HashMap<>(entry.options());
        options.keySet().removeIf(key -> key.endsWith("store.location"));
        return open(client, new Jaas.Entry(entry.module(), options));
    }

    private Mechanism open(Settings client, Jaas.Entry entry) {
        NamedPlugin named = plugin(client, entry);
        if (named == null) {
            return Credentials.of(world, client, client.get(SecuritySettings.SASL_MECHANISM), entry)
                    .toMechanism(world.random());
        }
        var all = new HashMap<>(client.given());
        all.put(SecurityKeys.SASL_JAAS_CONFIG, entry.text());
        try {
            return plugins.login(named.key, named.name, all);
        } catch (SettingsRefused e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /// Returns the class that gives the credentials, or null if the login needs none.
    private static NamedPlugin plugin(Settings client, Jaas.Entry entry) {
        if (!client.get(SecuritySettings.SASL_MECHANISM).equals(Credentials.OAUTHBEARER)) {
            return entry.isBuiltIn() ? null : new NamedPlugin(SecurityKeys.SASL_JAAS_CONFIG, entry.module());
        }
        for (Setting<String> each : List.of(SecuritySettings.SASL_LOGIN_CALLBACK_HANDLER_CLASS,
                SecuritySettings.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS)) {
            String name = client.find(each).orElse("");
            if (PluginSettings.isPlugin(name)) return new NamedPlugin(each.key(), name);
        }
        return null;
    }

    /// The network on which each new connection logs in with this mechanism.
    public Network network(Network inner, Mechanism mechanism) {
        return new SaslNetwork(inner, work, mechanism);
    }
}
