package moldau.client.common.config.provider;

import java.io.Closeable;
import java.util.Set;
import moldau.client.common.Configurable;
import moldau.client.common.config.ConfigChangeCallback;
import moldau.client.common.config.ConfigData;

/// A plug-in that supplies values for settings, by path and key. It must be thread-safe.
public interface ConfigProvider extends Configurable, Closeable {
    /// All values at a path.
    ConfigData get(String path);

    ConfigData get(String path, Set<String> keys);

    default void subscribe(String path, Set<String> keys, ConfigChangeCallback callback) {
        throw subscriptionUnsupported();
    }

    default void unsubscribe(String path, Set<String> keys, ConfigChangeCallback callback) {
        throw subscriptionUnsupported();
    }

    default void unsubscribeAll() {
        throw subscriptionUnsupported();
    }

    private UnsupportedOperationException subscriptionUnsupported() {
        return new UnsupportedOperationException(getClass().getName() + " does not support subscribing to changes.");
    }
}
