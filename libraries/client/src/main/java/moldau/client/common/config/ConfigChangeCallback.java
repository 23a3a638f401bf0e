package moldau.client.common.config;

/// Is notified when a config provider's values change.
public interface ConfigChangeCallback {
    void onChange(String path, ConfigData data);
}
