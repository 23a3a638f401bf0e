package moldau.client.common.serialization;

import java.util.Map;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.NamedClass;

/// What settings say of lists: `default.list.key.serde.inner` and `default.list.key.serde.type`,
/// and the same with `value`.
record ListSettings(Map<String, ?> configs, boolean isKey) {
    private Object needed(String end, String what) {
        String name = "default.list." + (isKey ? "key" : "value") + ".serde." + end;
        Object value = configs.get(name);
        if (value == null) {
            throw new ConfigException(
                    name + " is not set, and nothing else says " + what + ". Set it.");
        }
        return value;
    }

    @SuppressWarnings("unchecked")
    <T> Serde<T> inner() {
        Object value = needed("inner", "how the elements of a list are written");
        return (Serde<T>) NamedClass.instance(NamedClass.of(
                "default.list." + (isKey ? "key" : "value") + ".serde.inner", value, Serde.class));
    }

    @SuppressWarnings("rawtypes")
    Class<? extends java.util.List> type() {
        Object value = needed("type", "which class a list gets");
        return NamedClass.of("default.list." + (isKey ? "key" : "value") + ".serde.type",
                value, java.util.List.class);
    }
}
