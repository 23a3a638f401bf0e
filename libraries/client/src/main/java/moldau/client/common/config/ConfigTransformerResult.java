package moldau.client.common.config;

import java.util.Map;

/// Settings whose variables have been filled in.
public class ConfigTransformerResult {
    private final Map<String, String> data;
    private final Map<String, Long> ttls;

    public ConfigTransformerResult(Map<String, String> data, Map<String, Long> ttls) {
        this.data = data;
        this.ttls = ttls;
    }

    public Map<String, String> data() {
        return data;
    }

    /// Returns for how many milliseconds the values of each path are valid.
    public Map<String, Long> ttls() {
        return ttls;
    }
}
