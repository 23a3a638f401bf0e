package moldau.records.json;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The fields of a value that a reader uses, at every level of nested records. A decoder gives at least these, and
/// what it gives for the others means nothing. Names ignore letter case, as in SQL. A list is never taken apart.
public final class FieldSelection {
    public static final FieldSelection ALL = new FieldSelection();
    /// A record without any of its fields.
    public static final FieldSelection NONE = new FieldSelection();

    private final Map<String, FieldSelection> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /// Has a bit for the length of each selected name, modulo 64. Most other names are known by that alone.
    private long lengths;

    private FieldSelection() {}

    /// Selects the whole value at the end of a path.
    public static FieldSelection of(List<String> path) {
        FieldSelection selection = ALL;
        for (String each : path.reversed()) selection = selection.within(each);
        return selection;
    }

    /// Returns the selection of a record whose field of this name is read as this selection says.
    public FieldSelection within(String name) {
        var outer = new FieldSelection();
        outer.fields.put(name, this);
        outer.lengths = 1L << name.length();
        return outer;
    }

    public FieldSelection and(FieldSelection other) {
        if (isAll() || other.isAll()) return ALL;
        var both = new FieldSelection();
        both.fields.putAll(fields);
        other.fields.forEach((name, each) -> both.fields.merge(name, each, FieldSelection::and));
        both.lengths = lengths | other.lengths;
        return both;
    }

    public boolean isAll() {
        return this == ALL;
    }

    /// Returns what is used of a field, or null if nothing is.
    public FieldSelection field(String name) {
        if (isAll()) return ALL;
        return (lengths & 1L << name.length()) == 0 ? null : fields.get(name);
    }

    /// The fields that are selected by name; empty for [#ALL].
    public Set<String> names() {
        return Collections.unmodifiableSet(fields.keySet());
    }

    @Override
    public String toString() {
        return isAll() ? "*" : fields.toString();
    }
}
