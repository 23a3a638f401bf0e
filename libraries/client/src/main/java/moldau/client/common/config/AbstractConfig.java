package moldau.client.common.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.common.Configurable;
import moldau.client.common.KafkaException;
import moldau.client.common.config.types.Password;
import org.slf4j.LoggerFactory;

/// Settings that a [ConfigDef] has parsed and validated. It tracks which of them are used.
public class AbstractConfig {
    /// A system property that lists the classes which settings may name as providers.
    public static final String AUTOMATIC_CONFIG_PROVIDERS_PROPERTY = "org.apache.kafka.automatic.config.providers";
    public static final String CONFIG_PROVIDERS_CONFIG = "config.providers";
    public static final String CONFIG_PROVIDERS_DOC = "Names of plug-ins that fill in values of settings.";

    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private final ConfigDef definition;
    private final Map<String, Object> originals;
    private final Map<String, Object> values;

    public AbstractConfig(ConfigDef definition, Map<?, ?> originals) {
        this(definition, originals, true);
    }

    public AbstractConfig(ConfigDef definition, Map<?, ?> originals, boolean doLog) {
        this(definition, originals, Map.of(), doLog);
    }

    /// Parses settings with variables.
    ///
    /// @param configProviderProps the names and settings of config providers; if empty, they are taken from `originals`
    public AbstractConfig(ConfigDef definition, Map<?, ?> originals, Map<String, ?> configProviderProps,
            boolean doLog) {
        this.definition = definition;
        this.originals = ConfigVariables.resolve(
                preProcessParsedConfig(Collections.unmodifiableMap(ConfigDef.byName(originals))), configProviderProps);
        this.values = definition.parse(this.originals);
        Map<String, Object> changes = postProcessParsedConfig(Collections.unmodifiableMap(values));
        if (!changes.isEmpty()) {
            values.putAll(changes);
            definition.parse(values);
        }
        if (doLog) LoggerFactory.getLogger(getClass()).debug("Settings: {}", new TreeMap<>(values));
    }

    /// Lets a subclass change the given values before they are parsed.
    protected Map<String, Object> preProcessParsedConfig(Map<String, Object> parsedValues) {
        return parsedValues;
    }

    /// Lets a subclass check values against each other.
    ///
    /// @return the values to override
    protected Map<String, Object> postProcessParsedConfig(Map<String, Object> parsedValues) {
        return Map.of();
    }

    protected Object get(String key) {
        if (!values.containsKey(key)) throw new ConfigException("No setting is named " + key + ".");
        used.add(key);
        return values.get(key);
    }

    /// Counts a setting as used.
    public void ignore(String key) {
        used.add(key);
    }

    public Short getShort(String key) {
        return (Short) get(key);
    }

    public Integer getInt(String key) {
        return (Integer) get(key);
    }

    public Long getLong(String key) {
        return (Long) get(key);
    }

    public Double getDouble(String key) {
        return (Double) get(key);
    }

    @SuppressWarnings("unchecked")
    public List<String> getList(String key) {
        return (List<String>) get(key);
    }

    public Boolean getBoolean(String key) {
        return (Boolean) get(key);
    }

    public String getString(String key) {
        return (String) get(key);
    }

    public Password getPassword(String key) {
        return (Password) get(key);
    }

    public Class<?> getClass(String key) {
        return (Class<?>) get(key);
    }

    /// Returns a setting's type, or null if the setting is not defined.
    public ConfigDef.Type typeOf(String key) {
        ConfigDef.ConfigKey defined = definition.configKeys().get(key);
        return defined == null ? null : defined.type;
    }

    /// Returns a setting's documentation, or null if the setting is not defined.
    public String documentationOf(String key) {
        ConfigDef.ConfigKey defined = definition.configKeys().get(key);
        return defined == null ? null : defined.documentation;
    }

    /// Returns the settings that were given and never read.
    public Set<String> unused() {
        var unused = new HashSet<>(originals.keySet());
        unused.removeAll(used);
        return unused;
    }

    public void logUnused() {
        Set<String> unused = unused();
        if (!unused.isEmpty()) LoggerFactory.getLogger(getClass()).info("These settings were given but not used: {}.",
                unused);
    }

    /// Returns a copy of the given settings, with variables resolved.
    public Map<String, Object> originals() {
        return new TrackingMap(originals, "", false);
    }

    public Map<String, Object> originals(Map<String, Object> configOverrides) {
        Map<String, Object> copy = originals();
        copy.putAll(configOverrides);
        return copy;
    }

    /// Returns the given settings as strings.
    ///
    /// @throws ClassCastException if a value is not a string
    @SuppressWarnings("unchecked")
    public Map<String, String> originalsStrings() {
        originals.forEach((name, value) -> {
            if (!(value instanceof String)) throw new ClassCastException("The value of " + name + " is not a String.");
        });
        return (Map<String, String>) (Map<String, ?>) originals();
    }

    public Map<String, Object> originalsWithPrefix(String prefix) {
        return originalsWithPrefix(prefix, true);
    }

    public Map<String, Object> originalsWithPrefix(String prefix, boolean strip) {
        var found = new TrackingMap(Map.of(), prefix, !strip);
        originals.forEach((name, value) -> {
            if (name.startsWith(prefix) && name.length() > prefix.length()) {
                found.put(strip ? name.substring(prefix.length()) : name, value);
            }
        });
        return found;
    }

    /// Returns all values, with `PREFIX.name` overriding `name`. A setting `PREFIX.word.name` is returned as
    /// `word.name`.
    public Map<String, Object> valuesWithPrefixOverride(String prefix) {
        var found = new TrackingMap(values, prefix, true);
        originalsWithPrefix(prefix).forEach((name, value) -> {
            Map<String, ConfigDef.ConfigKey> keys = definition.configKeys();
            ConfigDef.ConfigKey key = keys.getOrDefault(name, keys.get(name.substring(name.indexOf('.') + 1)));
            if (key != null) found.put(name, ConfigDef.parseValue(key, value, true));
        });
        return found;
    }

    /// Returns only the values with the prefix if there are any, and otherwise all values.
    public Map<String, Object> valuesWithPrefixAllOrNothing(String prefix) {
        Map<String, Object> prefixed = originalsWithPrefix(prefix);
        if (prefixed.isEmpty()) return new TrackingMap(values, "", true);
        var found = new TrackingMap(Map.of(), prefix, true);
        prefixed.forEach((name, value) -> {
            ConfigDef.ConfigKey key = definition.configKeys().get(name);
            if (key != null) found.put(name, ConfigDef.parseValue(key, value, true));
        });
        return found;
    }

    /// Returns a copy of the values of all defined settings, including defaults.
    public Map<String, ?> values() {
        return new TrackingMap(values, "", false);
    }

    public Map<String, ?> nonInternalValues() {
        Map<String, ?> shown = values();
        shown.keySet().removeIf(name -> definition.configKeys().containsKey(name)
                && definition.configKeys().get(name).internalConfig);
        return shown;
    }

    public <T> T getConfiguredInstance(String key, Class<T> t) {
        return getConfiguredInstance(key, t, Map.of());
    }

    /// Creates an instance of the class that a setting names, and configures it if it is [Configurable]. It returns
    /// null if the setting names no class.
    public <T> T getConfiguredInstance(String key, Class<T> t, Map<String, Object> configOverrides) {
        Class<?> named = getClass(key);
        return named == null ? null : made(named, t, originals(configOverrides));
    }

    public <T> List<T> getConfiguredInstances(String key, Class<T> t) {
        return getConfiguredInstances(key, t, Map.of());
    }

    public <T> List<T> getConfiguredInstances(String key, Class<T> t, Map<String, Object> configOverrides) {
        return getConfiguredInstances(getList(key), t, configOverrides);
    }

    /// Creates and configures an instance of each class. If one fails, the earlier ones are closed.
    public <T> List<T> getConfiguredInstances(List<String> classNames, Class<T> t,
            Map<String, Object> configOverrides) {
        var made = new ArrayList<T>();
        if (classNames == null) return made;
        Map<String, Object> settings = originals(configOverrides);
        try {
            // A list that a program gave may hold classes as well as their names.
            for (Object named : (List<?>) classNames) made.add(made(named, t, settings));
            return made;
        } catch (Throwable failed) {
            made.forEach(NamedClass::closeQuietly);
            throw failed;
        }
    }

    private static <T> T made(Object named, Class<T> kind, Map<String, Object> settings) {
        Class<?> type = named instanceof Class<?> given ? given : NamedClass.find(String.valueOf(named));
        if (type == null) throw new KafkaException("There is no class " + named + " on the class path.");
        if (!kind.isAssignableFrom(type)) {
            throw new KafkaException(type.getName() + " has to implement " + kind.getName() + ".");
        }
        T made = kind.cast(NamedClass.instance(type));
        try {
            if (made instanceof Configurable configurable) configurable.configure(settings);
            return made;
        } catch (Throwable failed) {
            NamedClass.closeQuietly(made);
            throw failed;
        }
    }

    @Override
    public boolean equals(Object other) {
        return other != null && getClass() == other.getClass() && originals.equals(((AbstractConfig) other).originals);
    }

    @Override
    public int hashCode() {
        return originals.hashCode();
    }

    /// A copy of some settings that marks each setting as used when a plug-in looks it up.
    private final class TrackingMap extends HashMap<String, Object> {
        private final String prefix;
        private final boolean alsoWithout;

        TrackingMap(Map<String, ?> content, String prefix, boolean alsoWithout) {
            super(content);
            this.prefix = prefix;
            this.alsoWithout = alsoWithout;
        }

        @Override
        public Object get(Object key) {
            if (key instanceof String name) {
                ignore(prefix + name);
                if (alsoWithout) ignore(name);
            }
            return super.get(key);
        }

        /// Serializes as a plain map. Frameworks send settings to other processes, where usage need not be tracked.
        private Object writeReplace() {
            return new HashMap<>(this);
        }
    }
}
