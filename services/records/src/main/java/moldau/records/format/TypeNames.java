package moldau.records.format;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Adds the field `_type` to the records of a union, with the full name of each one's type. Without it, a deposit and
/// a withdrawal that have the same fields would be the same row. Thread-safe.
public final class TypeNames {
    public static final String FIELD = "_type";

    private final boolean namesAll;
    private final DataType type;
    private final Map<DataType, Boolean> named = new ConcurrentHashMap<>();
    private final boolean occurs;

    /// @param namesAll false to add names only where the fields may not tell the records apart
    public TypeNames(DataType type, boolean namesAll) {
        this.type = type;
        this.namesAll = namesAll;
        this.occurs = occursIn(type, new HashSet<>());
    }

    /// Whether two of these records can have the same fields that are not null.
    public static boolean areAlike(Collection<DataType.Fields> records) {
        return records.stream().anyMatch(one -> records.stream()
                .anyMatch(other -> !one.name().equals(other.name()) && mayHold(one, other) && mayHold(other, one)));
    }

    private static boolean mayHold(DataType.Fields one, DataType.Fields other) {
        return other.types().keySet().stream().allMatch(name -> {
            Declaration field = other.declaration(name);
            boolean isAlwaysThere = field.isRequired() || field.number() > 0 && field.defaultValue().get() != null;
            return !isAlwaysThere || one.types().containsKey(name);
        });
    }

    /// The branches that are records with a name.
    public static List<DataType.Fields> recordsOf(DataType type) {
        return type.latest().branches().stream().filter(DataType.Fields.class::isInstance)
                .map(DataType.Fields.class::cast).filter(each -> each.name() != null).toList();
    }

    private boolean isNamed(DataType place) {
        return place.latest() instanceof DataType.OneOf union
                && named.computeIfAbsent(union, _ -> namesAll || areAlike(recordsOf(union)));
    }

    private boolean occursIn(DataType place, Set<DataType> seen) {
        if (!seen.add(place)) return false;
        return isNamed(place) || place.branches().stream().flatMap(each -> each instanceof DataType.Fields record
                ? record.types().values().stream() : Stream.of(each.element())).anyMatch(each -> occursIn(each, seen));
    }

    /// Whether the type has a union whose records get names.
    public boolean occurs() {
        return occurs;
    }

    /// Returns a copy of a decoded value with `_type`, and without [NamedBranch]es.
    ///
    /// @param namesWhole whether the outermost record gets its name in any case, because its topic has others
    public Object addedTo(Object value, boolean namesWhole) {
        return added(value, type, namesWhole);
    }

    private Object added(Object value, DataType place, boolean mustName) {
        if (value instanceof NamedBranch branch) return added(branch.value(), place, mustName);
        if (value instanceof List<?> list) return list.stream().map(it -> added(it, place.element(), false)).toList();
        if (!(value instanceof Map<?, ?> fields)) return value;
        var copy = new LinkedHashMap<Object, Object>(fields);
        copy.replaceAll((name, each) -> added(each, place.field((String) name), false));
        String name = value instanceof NamedRecord record ? record.name()
                : place.latest() instanceof DataType.Fields message ? message.name() : null;
        if (name != null && (mustName || isNamed(place)) && place.field(FIELD) == DataType.Simple.ANY) {
            copy.put(FIELD, name);
        }
        return copy;
    }
}
