package moldau.streams.engine.store;

import moldau.client.common.serialization.Serde;

/// A serializer, deserializer or serde around another one that may be the application's default. It
/// is told the defaults once, before its first use.
public interface TakesDefaults {
    /// @param keySerde null if none is set
    /// @param valueSerde null if none is set
    void defaults(Serde<?> keySerde, Serde<?> valueSerde);

    /// Is told with the defaults which application it works for.
    default void application(String applicationId) {}
}
