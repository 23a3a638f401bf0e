package moldau.client.admin;

import java.util.List;
import java.util.Objects;

/// One config of a resource.
///
/// @param value null if it is a secret
/// @param synonyms where else a value is given, the one that counts first
/// @param documentation null if it was not asked for
public record ConfigEntry(
        String name, String value, ConfigSource source, boolean isSensitive, boolean isReadOnly,
        List<ConfigSynonym> synonyms, ConfigType type, String documentation) {
    public ConfigEntry(String name, String value) {
        this(name, value, ConfigSource.UNKNOWN, false, false, List.of(), ConfigType.UNKNOWN, null);
    }

    public ConfigEntry {
        Objects.requireNonNull(name, "A config needs a name.");
    }

    public boolean isDefault() {
        return source == ConfigSource.DEFAULT_CONFIG;
    }

    @Override
    public String toString() {
        return "ConfigEntry(name=" + name + ", value=" + (isSensitive ? "Redacted" : value) + ", source=" + source
                + ", isSensitive=" + isSensitive + ", isReadOnly=" + isReadOnly + ", synonyms=" + synonyms + ", type="
                + type + ", documentation=" + documentation + ")";
    }

    /// Where a value is given.
    public enum ConfigSource {
        DYNAMIC_TOPIC_CONFIG(1),
        DYNAMIC_BROKER_LOGGER_CONFIG(6),
        DYNAMIC_BROKER_CONFIG(2),
        DYNAMIC_DEFAULT_BROKER_CONFIG(3),
        DYNAMIC_CLIENT_METRICS_CONFIG(7),
        DYNAMIC_GROUP_CONFIG(8),
        STATIC_BROKER_CONFIG(4),
        DEFAULT_CONFIG(5),
        UNKNOWN(0);

        private final int id;

        ConfigSource(int id) {
            this.id = id;
        }

        static ConfigSource of(byte id) {
            for (ConfigSource each : values()) if (each.id == id) return each;
            return UNKNOWN;
        }
    }

    /// What a value has to be.
    public enum ConfigType {
        UNKNOWN,
        BOOLEAN,
        STRING,
        INT,
        SHORT,
        LONG,
        DOUBLE,
        LIST,
        CLASS,
        PASSWORD;

        static ConfigType of(byte id) {
            return id > 0 && id < values().length ? values()[id] : UNKNOWN;
        }
    }

    /// A value that is given somewhere.
    public record ConfigSynonym(String name, String value, ConfigSource source) {}
}
