package moldau.streams.engine.store;

import moldau.client.common.config.ConfigException;
import moldau.client.common.serialization.Serde;

/// Finds the serde of a store that may have been given none.
final class Defaults {
    private Defaults() {}

    /// @param given null for the application's
    static <T> Serde<T> serde(Serde<T> given, StoreContext context, String store, boolean isKey) {
        Serde<?> serde = given != null ? given : isKey ? context.keySerde() : context.valueSerde();
        if (serde == null) {
            String kind = isKey ? "key" : "value";
            throw new ConfigException("Store " + store + " needs a serde for its " + kind + "s:"
                    + " give it one, or set default." + kind + ".serde.");
        }
        if (serde instanceof TakesDefaults wrapping) {
            wrapping.defaults(context.keySerde(), context.valueSerde());
            wrapping.application(context.applicationId());
        }
        @SuppressWarnings("unchecked")
        Serde<T> typed = (Serde<T>) serde;
        return typed;
    }
}
