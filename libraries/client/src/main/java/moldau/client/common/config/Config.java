package moldau.client.common.config;

import java.util.List;

/// The outcome of validating some settings.
public class Config {
    private final List<ConfigValue> values;

    public Config(List<ConfigValue> configValues) {
        values = configValues;
    }

    public List<ConfigValue> configValues() {
        return values;
    }
}
