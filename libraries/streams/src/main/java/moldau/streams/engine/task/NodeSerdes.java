package moldau.streams.engine.task;

import moldau.client.common.config.ConfigException;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.store.TakesDefaults;
import moldau.streams.errors.StreamsException;

/// Finds serializers and deserializers for nodes: their own, or the application's.
record NodeSerdes(StreamTask task, String node) {
    @SuppressWarnings("unchecked")
    Serializer<Object> serializer(Serializer<?> given, boolean isKey) {
        Object found = withTaskDefaults(given != null ? given : fallback(isKey).serializer());
        return (Serializer<Object>) found;
    }

    @SuppressWarnings("unchecked")
    Deserializer<Object> deserializer(Deserializer<?> given, boolean isKey) {
        Object found = withTaskDefaults(given != null ? given : fallback(isKey).deserializer());
        return (Deserializer<Object>) found;
    }

    private Object withTaskDefaults(Object made) {
        if (made instanceof TakesDefaults wrapping) {
            wrapping.defaults(task.stores::keySerde, task.stores::valueSerde);
            wrapping.application(task.stores.applicationId());
        }
        return made;
    }

    private Serde<?> fallback(boolean isKey) {
        Serde<?> serde = isKey ? task.stores.keySerde() : task.stores.valueSerde();
        if (serde != null) return serde;
        String kind = isKey ? "key" : "value";
        String setting = isKey ? StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG
                : StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG;
        throw new StreamsException("Node " + node + " has no serde for its " + kind + "s. Give it one, or set "
                + setting + ".", new ConfigException(setting + " is not set."));
    }
}
