package moldau.tables.columns;

import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/// How the fields of schemas find a column whose name is not theirs.
///
/// @param marks each is another name that leads to the column, the [number][Declared.Field#number] of a Protobuf field,
///     or the [exact spelling][#spelling] of a field whose name another one of its schema has taken
/// @param namedMs the timestamp of the record that gave the column its name
record ColumnNote(SortedSet<String> marks, long namedMs) {
    static final ColumnNote NONE = new ColumnNote(new TreeSet<>(), 0);

    static String spelling(String field) {
        return "=" + field;
    }

    ColumnNote with(Collection<String> more) {
        var all = new TreeSet<>(marks);
        all.addAll(more);
        return new ColumnNote(all, namedMs);
    }

    ColumnNote namedAt(long timeMs) {
        return new ColumnNote(marks, timeMs);
    }
}
