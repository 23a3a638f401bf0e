package moldau.client.common.config;

import java.util.Objects;

/// A resource that has settings, such as a topic or a broker.
///
/// @param name empty for the defaults of all resources of this type
public record ConfigResource(Type type, String name) {
    public ConfigResource {
        Objects.requireNonNull(type, "A resource needs a type.");
        Objects.requireNonNull(name, "A resource needs a name. Use the empty string for the default resource.");
    }

    public boolean isDefault() {
        return name.isEmpty();
    }

    /// The types of resources that have settings.
    public enum Type {
        GROUP(32),
        CLIENT_METRICS(16),
        BROKER_LOGGER(8),
        BROKER(4),
        TOPIC(2),
        UNKNOWN(0);

        private final byte id;

        Type(int id) {
            this.id = (byte) id;
        }

        public byte id() {
            return id;
        }

        public static Type forId(byte id) {
            for (Type each : values()) if (each.id == id) return each;
            return UNKNOWN;
        }
    }
}
