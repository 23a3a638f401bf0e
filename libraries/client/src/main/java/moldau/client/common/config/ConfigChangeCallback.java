package moldau.client.common.config;

/// Hears that a provider's values have changed.
public interface ConfigChangeCallback {
    void onChange(String path, ConfigData data);
}
