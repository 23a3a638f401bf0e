package moldau.client.common.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.client.common.config.provider.ConfigProvider;

/// Resolves the variables in a client's settings, with the config providers that those settings name.
public final class ConfigVariables {
    private static final String PROVIDERS = AbstractConfig.CONFIG_PROVIDERS_CONFIG;

    private ConfigVariables() {
    }

    /// Returns the settings with their variables resolved.
    public static Map<String, Object> resolve(Map<String, ?> settings) {
        return resolve(settings, Map.of());
    }

    /// @param aboutProviders names and settings of the providers; if empty, they are among `settings`
    static Map<String, Object> resolve(Map<String, ?> settings, Map<String, ?> aboutProviders) {
        var resolved = new HashMap<String, Object>(settings);
        boolean automatic = aboutProviders == null || aboutProviders.isEmpty();
        Map<String, ?> about = automatic ? settings : aboutProviders;
        if (about.get(PROVIDERS) == null) return resolved;
        var texts = new HashMap<String, String>();
        settings.forEach((name, value) -> {
            if (value instanceof String text) texts.put(name, text);
        });
        var providers = new HashMap<String, ConfigProvider>();
        try {
            for (Object name : (List<?>) ConfigDef.parseType(PROVIDERS, about.get(PROVIDERS), ConfigDef.Type.LIST)) {
                String setting = PROVIDERS + "." + name + ".class";
                Object named = about.get(setting);
                if (named == null) continue;
                if (automatic) requirePermitted(named instanceof Class<?> type ? type.getName() : named.toString());
                ConfigProvider provider = NamedClass.instance(NamedClass.of(setting, named, ConfigProvider.class));
                providers.put(name.toString(), provider);
                provider.configure(under(PROVIDERS + "." + name + ".param.", about));
            }
            resolved.putAll(new ConfigTransformer(providers).transform(texts).data());
            return resolved;
        } finally {
            providers.values().forEach(NamedClass::closeQuietly);
        }
    }

    /// Checks the provider against the allowlist in a system property, which protects programs that accept untrusted
    /// settings.
    private static void requirePermitted(String provider) {
        String property = AbstractConfig.AUTOMATIC_CONFIG_PROVIDERS_PROPERTY;
        String permitted = System.getProperty(property);
        if (permitted != null && Stream.of(permitted.split(",")).map(String::trim).noneMatch(provider::equals)) {
            throw new ConfigException("The provider " + provider + " is not among those that the system property "
                    + property + " permits.");
        }
    }

    /// Returns the settings that start with a prefix, with the prefix removed.
    public static Map<String, Object> under(String prefix, Map<String, ?> settings) {
        var parameters = new HashMap<String, Object>();
        settings.forEach((name, value) -> {
            if (name.startsWith(prefix)) parameters.put(name.substring(prefix.length()), value);
        });
        return parameters;
    }
}
