package moldau.client.common;

import java.util.Map;
import java.util.Set;
import moldau.client.common.config.ConfigException;

/// Something whose settings may change while it runs.
public interface Reconfigurable extends Configurable {
    /// The names of the settings that may change.
    Set<String> reconfigurableConfigs();

    /// Looks at new settings without taking them.
    void validateReconfiguration(Map<String, ?> configs) throws ConfigException;

    /// Takes settings that have been validated.
    void reconfigure(Map<String, ?> configs);
}
