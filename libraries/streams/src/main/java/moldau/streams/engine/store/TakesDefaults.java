package moldau.streams.engine.store;

import java.util.function.Supplier;
import moldau.client.common.serialization.Serde;

/// A serializer, deserializer or serde around another one that may be the application's default. It
/// is told the defaults once, before its first use.
public interface TakesDefaults {
    /// @param keySerde creates the default, or gives null if none is set
    /// @param valueSerde creates the default, or gives null if none is set
    void defaults(Supplier<Serde<?>> keySerde, Supplier<Serde<?>> valueSerde);

    /// Is told with the defaults which application it works for.
    default void application(String applicationId) {}
}
