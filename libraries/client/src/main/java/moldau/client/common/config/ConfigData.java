package moldau.client.common.config;

import java.util.Map;

/// Values that a provider has found.
public class ConfigData {
    private final Map<String, String> data;
    private final Long ttl;

    public ConfigData(Map<String, String> data, Long ttl) {
        this.data = data;
        this.ttl = ttl;
    }

    public ConfigData(Map<String, String> data) {
        this(data, null);
    }

    public Map<String, String> data() {
        return data;
    }

    /// Returns for how many milliseconds the values are valid, or null if they do not expire.
    public Long ttl() {
        return ttl;
    }
}
