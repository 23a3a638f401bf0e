package moldau.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// Finds the plug-in classes that a node's settings name. Kafka's own classes do not count, because Moldau has their
/// function built in.
public final class PluginSettings {
    private static final Set<String> BUILT_IN = Set.of(
            AccessSettings.STANDARD_AUTHORIZER, ReplicationSettings.RACK_AWARE,
            AccessSettings.PRINCIPAL_BUILDER_CLASS.preset(), BrokerSettings.METRIC_REPORTERS.preset().getFirst());
    /// Apache Kafka's own classes for TLS and logins. Their packages differ between its releases.
    private static final Set<String> BUILT_IN_SECURITY = Set.of(
            "BrokerJwtValidator", "ClientCredentialsJwtRetriever", "ClientJwtValidator",
            "CommonNameLoggingSslEngineFactory", "DefaultJwtRetriever", "DefaultJwtValidator",
            "DefaultSslEngineFactory", "FileJwtRetriever", "OAuthBearerLoginCallbackHandler",
            "OAuthBearerUnsecuredLoginCallbackHandler", "OAuthBearerUnsecuredValidatorCallbackHandler",
            "OAuthBearerValidatorCallbackHandler", "PlainServerCallbackHandler", "SaslServerCallbackHandler",
            "ScramServerCallbackHandler");

    private PluginSettings() {}

    /// Whether the value of a setting names a class that would have to be loaded.
    public static boolean isPlugin(String value) {
        String name = value.strip();
        boolean isBuiltIn = BUILT_IN.contains(name) || name.startsWith("org.apache.kafka.common.security.")
                && BUILT_IN_SECURITY.contains(name.substring(name.lastIndexOf('.') + 1));
        return !name.isEmpty() && !isBuiltIn;
    }

    /// Whether the operator allows classes to be loaded.
    public static boolean hasFolder(Settings settings) {
        return !settings.get(BrokerSettings.MOLDAU_PLUGINS).isEmpty();
    }

    /// @param setting whose value is the name of a class, or a list of them
    public static List<String> classes(Settings settings, Setting<?> setting) {
        var names = new ArrayList<String>();
        for (String each : settings.text(setting).orElse("").split(",")) {
            if (isPlugin(each)) names.add(each.strip());
        }
        return names;
    }

    /// Returns a warning for each plug-in setting that is ignored because no plug-in directory is set. Security
    /// plug-ins are not covered, because a node does not start without them.
    static List<String> warnings(Settings settings) {
        if (hasFolder(settings)) return List.of();
        var warnings = new ArrayList<String>();
        for (Setting<?> each : List.of(
                BrokerSettings.CREATE_TOPIC_POLICY_CLASS_NAME, BrokerSettings.ALTER_CONFIG_POLICY_CLASS_NAME,
                BrokerSettings.CLIENT_QUOTA_CALLBACK_CLASS, BrokerSettings.METRIC_REPORTERS,
                ReplicationSettings.REPLICA_SELECTOR_CLASS)) {
            if (classes(settings, each).isEmpty()) continue;
            warnings.add(each.key() + " has no effect: plug-ins are loaded only from the directory that "
                    + BrokerSettings.MOLDAU_PLUGINS.key() + " names.");
        }
        return warnings;
    }
}
