package moldau.streams.state;

import java.util.Map;
import moldau.streams.processor.StateStore;

/// Builds one instance of a store for each task.
public interface StoreBuilder<T extends StateStore> {
    /// Caches changes until the next commit, so that only the last change of each key is passed on.
    StoreBuilder<T> withCachingEnabled();

    StoreBuilder<T> withCachingDisabled();

    /// Writes changes to a changelog topic, from which the store can be restored. This is the default.
    ///
    /// @param config the settings of that topic
    StoreBuilder<T> withLoggingEnabled(Map<String, String> config);

    /// Turns the changelog off. The store's contents are then lost with its instance.
    StoreBuilder<T> withLoggingDisabled();

    T build();

    /// Returns the settings of the changelog topic.
    Map<String, String> logConfig();

    boolean loggingEnabled();

    String name();
}
