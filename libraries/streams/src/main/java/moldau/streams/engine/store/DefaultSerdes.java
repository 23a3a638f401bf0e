package moldau.streams.engine.store;

import java.util.function.Supplier;
import moldau.client.common.config.ConfigException;
import moldau.client.common.serialization.Serde;

/// Finds the serde of a store that may have been given none.
///
/// The application's serdes are asked for only when they are needed, because a mock context throws if it has none.
///
/// @param keySerde gives the application's, or null
/// @param valueSerde gives the application's, or null
record DefaultSerdes(Supplier<Serde<?>> keySerde, Supplier<Serde<?>> valueSerde, String applicationId) {
    static DefaultSerdes of(StoreContext context) {
        return new DefaultSerdes(context::keySerde, context::valueSerde, context.applicationId());
    }

    /// @param given the store's own serde, or null for the application's default
    <T> Serde<T> serde(Serde<T> given, String store, boolean isKey) {
        Serde<?> serde = given != null ? given : isKey ? keySerde.get() : valueSerde.get();
        if (serde == null) {
            String kind = isKey ? "key" : "value";
            throw new ConfigException("Store " + store + " needs a serde for its " + kind + "s:"
                    + " give it one, or set default." + kind + ".serde.");
        }
        if (serde instanceof TakesDefaults wrapping) {
            wrapping.defaults(keySerde, valueSerde);
            wrapping.application(applicationId);
        }
        @SuppressWarnings("unchecked")
        Serde<T> typed = (Serde<T>) serde;
        return typed;
    }
}
