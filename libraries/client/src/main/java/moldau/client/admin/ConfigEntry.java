package moldau.client.admin;

import java.util.List;
import java.util.Objects;

/// One setting of a resource.
///
/// @param value null if the setting is a secret
/// @param synonyms all sources of a value, in order of precedence
/// @param documentation null unless it was requested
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

    /// Where a setting's value comes from.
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

    /// The type of a setting's value.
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

    /// The value that one source has for a setting.
    public record ConfigSynonym(String name, String value, ConfigSource source) {}
}
