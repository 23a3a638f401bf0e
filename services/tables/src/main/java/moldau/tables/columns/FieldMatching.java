package moldau.tables.columns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import moldau.tables.columns.Declared.Field;
import org.apache.iceberg.types.Types.NestedField;

/// Finds the columns that a struct already has for the fields of one schema. No column gets two of them.
final class FieldMatching {
    private final Map<String, List<NestedField>> byMark = new HashMap<>();
    private final BiPredicate<NestedField, Field> takes;
    private final Map<String, NestedField> matches = new HashMap<>();
    private final Set<Integer> claimed = new HashSet<>();

    private FieldMatching(List<NestedField> struct, Map<Integer, ColumnNote> notes,
            BiPredicate<NestedField, Field> takes) {
        this.takes = takes;
        for (NestedField each : struct) add(each.name(), each);
        for (NestedField each : struct) {
            for (String mark : notes.getOrDefault(each.fieldId(), ColumnNote.NONE).marks()) add(mark, each);
        }
    }

    /// Returns the columns by the names of their fields. The surest signs count first.
    ///
    /// @param columnName gives a field's name as a column would have it
    /// @param takes tells whether a column can hold a field's values, if need be after a change of its type
    static Map<String, NestedField> of(List<Field> fields, List<NestedField> struct, Map<Integer, ColumnNote> notes,
            Function<String, String> columnName, BiPredicate<NestedField, Field> takes) {
        var matching = new FieldMatching(struct, notes, takes);
        for (Field each : fields) matching.claim(each, each.number());
        for (Field each : fields) matching.claim(each, ColumnNote.spelling(each.name()));
        for (Field each : fields) matching.claim(each, columnName.apply(each.name()));
        for (Field each : fields) each.aliases().forEach(alias -> matching.claim(each, columnName.apply(alias)));
        return matching.matches;
    }

    private void add(String mark, NestedField column) {
        byMark.computeIfAbsent(mark, _ -> new ArrayList<>()).add(column);
    }

    private void claim(Field field, String mark) {
        for (NestedField each : byMark.getOrDefault(mark, List.of())) {
            if (matches.containsKey(field.name())) return;
            if (takes.test(each, field) && claimed.add(each.fieldId())) matches.put(field.name(), each);
        }
    }
}
