package moldau.records.format;

import java.util.AbstractMap;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A value of an Avro union together with the name of its branch, as in `{"shop.OrderCancelled": {"order": "7"}}`.
public final class NamedBranch extends AbstractMap<String, Object> {
    private final String name;
    private final Object value;

    public NamedBranch(String name, Object value) {
        this.name = name;
        this.value = value;
    }

    String name() {
        return name;
    }

    public Object value() {
        return value;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        return Collections.singletonMap(name, value).entrySet();
    }

    /// A decoded value without the names of its branches, so that one path finds a field in every branch.
    public static Object unnamed(Object decoded) {
        var plain = new ValueTree(false);
        ValueTree.push(decoded, plain);
        return plain.value();
    }

    public static boolean occursIn(Object decoded) {
        if (decoded instanceof NamedBranch) return true;
        Collection<?> parts = decoded instanceof Map<?, ?> map ? map.values()
                : decoded instanceof List<?> list ? list : null;
        if (parts == null) return false;
        for (Object each : parts) if (occursIn(each)) return true;
        return false;
    }
}
