package moldau.client.common;

import java.util.Map;
import java.util.Set;
import moldau.client.common.config.ConfigException;

/// A class whose settings can change at runtime.
public interface Reconfigurable extends Configurable {
    /// The names of the settings that may change.
    Set<String> reconfigurableConfigs();

    /// Checks new settings without applying them.
    void validateReconfiguration(Map<String, ?> configs) throws ConfigException;

    /// Applies settings that have been validated.
    void reconfigure(Map<String, ?> configs);
}
