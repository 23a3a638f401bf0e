package moldau.client.net;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.spi.LoginModule;
import moldau.base.Endpoint;
import moldau.base.World;
import moldau.base.settings.Kind;
import moldau.base.settings.SecurityKeys;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.base.tls.TlsEngines;
import moldau.client.common.config.ConfigDef;
import moldau.client.common.config.NamedClass;
import moldau.client.common.security.auth.AuthenticateCallbackHandler;
import moldau.client.common.security.auth.SecurityProviderCreator;
import moldau.client.common.security.auth.SslEngineFactory;
import moldau.client.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import moldau.client.common.security.oauthbearer.OAuthBearerLoginModule;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.Given;
import moldau.client.config.TableDefinitions;
import moldau.wire.ScramMechanism;
import moldau.wire.sasl.BackgroundRenewal;
import moldau.wire.sasl.Bearer;
import moldau.wire.sasl.Credentials;
import moldau.wire.sasl.Jaas;
import moldau.wire.sasl.Mechanism;

/// Loads the custom classes that a client's settings name for TLS and SASL.
final class SecurityPlugins {
    private static final List<Setting<String>> SETTINGS = List.of(SecuritySettings.SSL_ENGINE_FACTORY_CLASS,
            SecuritySettings.SASL_LOGIN_CALLBACK_HANDLER_CLASS, SecuritySettings.SECURITY_PROVIDERS);

    private final Settings settings;
    private final Map<String, Object> values;
    private final List<AutoCloseable> open = new CopyOnWriteArrayList<>();

    static boolean areNamed(Settings settings) {
        for (Setting<String> each : SETTINGS) if (!settings.find(each).orElse("").isEmpty()) return true;
        return hasProvidedMechanism(settings) || hasOwnPasswordModule(settings);
    }

    private static boolean usesSasl(Settings settings) {
        return settings.get(ConnectionSettings.SECURITY_PROTOCOL).toUpperCase(Locale.ROOT).startsWith("SASL_");
    }

    private static boolean takesPassword(String mechanism) {
        return mechanism.equals("PLAIN") || ScramMechanism.of(mechanism) != null;
    }

    private static boolean hasProvidedMechanism(Settings settings) {
        String mechanism = settings.get(SecuritySettings.SASL_MECHANISM);
        return usesSasl(settings) && !takesPassword(mechanism) && !mechanism.equals(Credentials.OAUTHBEARER)
                && !mechanism.equals(Credentials.GSSAPI);
    }

    /// Whether the name and password come from a login module on the class path that is not Kafka's.
    private static boolean hasOwnPasswordModule(Settings settings) {
        if (!usesSasl(settings) || !takesPassword(settings.get(SecuritySettings.SASL_MECHANISM))) return false;
        return settings.find(SecuritySettings.SASL_JAAS_CONFIG).map(text -> Jaas.entry(text.reveal()))
                .filter(entry -> !entry.isBuiltIn())
                .map(entry -> NamedClass.find(entry.module())).isPresent();
    }

    /// Prepares the plug-ins' configuration: all given settings, plus the security settings with their parsed types and
    /// defaults.
    SecurityPlugins(Settings settings) {
        this.settings = settings;
        this.values = Given.withObjects(settings.given());
        values.putAll(TableDefinitions.add(new ConfigDef(), SecuritySettings.TABLE,
                key -> SecuritySettings.TABLE.get(key).kind() != Kind.CLASS
                        || !values.containsKey(key)).parse(settings.given()));
        for (var each : new Given(values).all(SecurityKeys.SECURITY_PROVIDERS,
                SecurityProviderCreator.class).reversed()) {
            java.security.Security.insertProviderAt(each.getProvider(), 1);
        }
    }

    /// Null if no factory is named.
    TlsEngines engines() {
        SslEngineFactory factory = named(SecuritySettings.SSL_ENGINE_FACTORY_CLASS, SslEngineFactory.class);
        if (factory == null) return null;
        open.add(factory);
        factory.configure(values);
        String nameCheck = settings.find(SecuritySettings.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM).orElse("");
        return new TlsEngines() {
            @Override
            public SSLEngine accepting(Endpoint peer) {
                return factory.createServerSslEngine(peer.host(), peer.port());
            }

            @Override
            public SSLEngine connecting(Endpoint to) {
                try {
                    return factory.createClientSslEngine(to.host(), to.port(), nameCheck);
                } catch (Throwable thrown) {
                    // An IllegalStateException fails only the handshake. Any other exception would fail the event loop.
                    throw new IllegalStateException(factory.getClass().getName() + " failed: " + thrown, thrown);
                }
            }
        };
    }

    /// Returns the SASL mechanism of a security provider, or null if the mechanism is built in.
    Mechanism mechanism() {
        if (!hasProvidedMechanism(settings)) return null;
        String name = settings.get(SecuritySettings.SASL_MECHANISM);
        List<AppConfigurationEntry> entries = loginEntries();
        ModuleLogin login = logIn(entries);
        CallbackHandler handler = handler(SecuritySettings.SASL_CLIENT_CALLBACK_HANDLER_CLASS, entries);
        return new ProvidedMechanism(name, settings.find(SecuritySettings.SASL_KERBEROS_SERVICE_NAME).orElse("kafka"),
                values, login.subject(), handler == null ? login::answer : handler);
    }

    /// Null unless a login module of the program's provides the name and password for PLAIN or SCRAM.
    Credentials credentials(World world) {
        if (!hasOwnPasswordModule(settings)) return null;
        String mechanism = settings.get(SecuritySettings.SASL_MECHANISM);
        return Credentials.of(world, settings, mechanism,
                new Jaas.Entry(Credentials.module(mechanism), logIn(loginEntries()).userOptions()));
    }

    private ModuleLogin logIn(List<AppConfigurationEntry> entries) {
        var login = new ModuleLogin(entries, handler(SecuritySettings.SASL_LOGIN_CALLBACK_HANDLER_CLASS, entries));
        open.add(login);
        return login;
    }

    /// Returns the entry of `sasl.jaas.config`, or else those of the JVM's JAAS configuration.
    private List<AppConfigurationEntry> loginEntries() {
        String needs = "sasl.mechanism " + settings.get(SecuritySettings.SASL_MECHANISM)
                + " is not built in (PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER and GSSAPI are), and needs ";
        Jaas.Entry entry = settings.find(SecuritySettings.SASL_JAAS_CONFIG).map(text -> Jaas.entry(text.reveal()))
                .orElse(null);
        if (entry == null) {
            var ofJvm = Configuration.getConfiguration().getAppConfigurationEntry(ModuleLogin.SECTION);
            if (ofJvm == null) throw new IllegalArgumentException(needs + "a login module in sasl.jaas.config.");
            return List.of(ofJvm);
        }
        Class<?> module = NamedClass.find(entry.module());
        if (module == null) throw new IllegalArgumentException(needs + entry.module() + " on the class path.");
        String name = NamedClass.of(SecurityKeys.SASL_JAAS_CONFIG, module, LoginModule.class).getName();
        return List.of(new AppConfigurationEntry(
                name, AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, entry.options()));
    }

    /// Null if the setting names no handler.
    private CallbackHandler handler(Setting<String> setting, List<AppConfigurationEntry> entries) {
        AuthenticateCallbackHandler handler = named(setting, AuthenticateCallbackHandler.class);
        if (handler == null) return null;
        open.add(handler::close);
        handler.configure(values, settings.get(SecuritySettings.SASL_MECHANISM), entries);
        return handler;
    }

    /// Null if no handler is named, or the mechanism is not OAUTHBEARER.
    Bearer.Supplier tokens(World world) {
        if (!settings.get(SecuritySettings.SASL_MECHANISM).equals(Credentials.OAUTHBEARER)) return null;
        var handler = named(SecuritySettings.SASL_LOGIN_CALLBACK_HANDLER_CLASS, AuthenticateCallbackHandler.class);
        if (handler == null) return null;
        Jaas.Entry entry = settings.find(SecuritySettings.SASL_JAAS_CONFIG).map(text -> Jaas.entry(text.reveal()))
                .orElse(new Jaas.Entry(OAuthBearerLoginModule.class.getName(), Map.of()));
        if (addsNothing(handler, entry)) return null;
        open.add(handler::close);
        handler.configure(values, Credentials.OAUTHBEARER, List.of(new AppConfigurationEntry(
                entry.module(), AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, entry.options())));
        var tokens = new HandlerTokens(handler, settings.get(SecuritySettings.SASL_LOGIN_REFRESH_WINDOW_FACTOR));
        return handler instanceof BackgroundRenewal.Exempt ? tokens
                : new BackgroundRenewal(tokens, world.web()::inBackground);
    }

    /// Returns whether this is Kafka's standard handler without customization. The engine's own token source is used
    /// then, which does the same and also accepts tokens that are not JWTs.
    private boolean addsNothing(AuthenticateCallbackHandler handler, Jaas.Entry entry) {
        String ours = OAuthBearerLoginCallbackHandler.class.getPackageName();
        return handler.getClass() == OAuthBearerLoginCallbackHandler.class
                && entry.options().keySet().stream().noneMatch(name -> name.startsWith("extension_"))
                && Stream.of(SecuritySettings.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS,
                        SecuritySettings.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS)
                        .map(this::find)
                        .allMatch(part -> part == null || part.getPackageName().equals(ours));
    }

    /// Instantiates the class that a setting names, or returns null as [#find] does.
    private <T> T named(Setting<String> setting, Class<T> kind) {
        Class<?> found = find(setting);
        return found == null ? null : NamedClass.instance(NamedClass.of(setting.key(), found, kind));
    }

    /// Returns null if the setting names no class, or one that [MissingPlugins] lets the client do without.
    private Class<?> find(Setting<String> setting) {
        String name = settings.find(setting).orElse("");
        if (name.isEmpty()) return null;
        Class<?> found = values.get(setting.key()) instanceof Class<?> given ? given : NamedClass.find(name);
        if (found == null) MissingPlugins.handle(setting.key(), name);
        return found;
    }

    void close() {
        open.forEach(NamedClass::closeQuietly);
        open.clear();
    }
}
