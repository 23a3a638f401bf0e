package moldau.client.common.config;

import moldau.client.common.KafkaException;

/// A setting has an invalid value, or a required setting is missing.
public class ConfigException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public ConfigException(String message) {
        super(message);
    }

    public ConfigException(String name, Object value) {
        this(name, value, null);
    }

    public ConfigException(String name, Object value, String message) {
        super("Invalid value " + value + " for configuration " + name
                + (message == null ? "" : ": " + message));
    }
}
