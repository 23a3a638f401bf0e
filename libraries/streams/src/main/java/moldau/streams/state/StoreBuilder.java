package moldau.streams.state;

import java.util.Map;
import moldau.streams.processor.StateStore;

/// How a store is to be built: one for each task.
public interface StoreBuilder<T extends StateStore> {
    /// Keeps changes in memory until the next commit; only the last one of a key goes on.
    StoreBuilder<T> withCachingEnabled();

    StoreBuilder<T> withCachingDisabled();

    /// Writes changes to a changelog topic, from which the store is restored; the default.
    ///
    /// @param config settings for that topic
    StoreBuilder<T> withLoggingEnabled(Map<String, String> config);

    /// Without a changelog, what a store knows is lost with its instance.
    StoreBuilder<T> withLoggingDisabled();

    T build();

    /// The settings for the changelog topic.
    Map<String, String> logConfig();

    boolean loggingEnabled();

    String name();
}
