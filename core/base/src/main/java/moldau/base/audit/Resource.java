package moldau.base.audit;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// What an action is about.
///
/// @param type such as `topic`, `group`, `user` or `subject`
/// @param details what was asked for, in order. They never hold a secret or the content of a record.
public record Resource(String type, String name, Map<String, String> details) {
    public static final Resource CLUSTER = new Resource("cluster", "kafka-cluster");

    public Resource(String type, String name) {
        this(type, name, Map.of());
    }

    public static Resource topic(String name) {
        return new Resource("topic", name);
    }

    public static Resource group(String name) {
        return new Resource("group", name);
    }

    /// Returns a copy with one more detail.
    public Resource with(String key, Object value) {
        return with(Map.of(key, String.valueOf(value)));
    }

    public Resource with(Map<String, String> more) {
        var all = new LinkedHashMap<>(details);
        all.putAll(more);
        return new Resource(type, name, Collections.unmodifiableMap(all));
    }
}
