package moldau.registry.record;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The columns in which records are exported: the records' own parts, and then the outermost fields of their values.
/// The column `_value` holds each value that has no place in those.
public final class CsvColumns {
    public static final String TIMESTAMP = "_timestamp";
    public static final String PARTITION = "_partition";
    public static final String OFFSET = "_offset";
    public static final String KEY = "_key";
    public static final String VALUE = "_value";
    private static final Set<String> RESERVED = Set.of(TIMESTAMP, PARTITION, OFFSET, KEY, VALUE);
    private static final int COLUMNS_MAX = 1_000;

    private final Map<String, FieldPath> columns = new LinkedHashMap<>();
    private final boolean isChosen;
    private long nameChars;

    /// Begins with the records' own parts; [#widen] adds the others.
    public CsvColumns() {
        for (String each : List.of(TIMESTAMP, PARTITION, OFFSET, KEY)) columns.put(each, FieldPath.of(each));
        isChosen = false;
    }

    /// Has exactly these columns.
    public CsvColumns(List<String> names) {
        for (String each : names) columns.put(each, FieldPath.of(each));
        isChosen = true;
    }

    /// Adds the columns that this record needs. All calls come before [#header].
    public void widen(RecordFields record) {
        if (isChosen || isInFields(record)) return;
        for (String each : record.names()) {
            if (RESERVED.contains(each) || columns.size() >= COLUMNS_MAX) continue;
            if (columns.putIfAbsent(each, FieldPath.ofValue(each)) == null) nameChars += each.length();
        }
        if (!isInFields(record)) columns.put(VALUE, FieldPath.of(VALUE));
    }

    /// The length of all names that [#widen] has added.
    public long nameChars() {
        return nameChars;
    }

    private boolean isInFields(RecordFields record) {
        if (record.record().value() == null) return true;
        for (String each : record.names()) {
            if (RESERVED.contains(each) || !columns.containsKey(each)) return false;
        }
        // A row with only empty cells stands for a tombstone.
        return record.object().values().stream().anyMatch(Objects::nonNull);
    }

    /// Whether the row of this record holds all of its value that was asked for.
    public boolean holds(RecordFields record) {
        return isChosen || isInFields(record) || columns.containsKey(VALUE);
    }

    public String header() {
        return CsvLine.of(List.copyOf(columns.keySet()));
    }

    public String row(RecordFields record) {
        var cells = new ArrayList<>(columns.size());
        // An import recognizes an export by its offsets. No other reader has a use for marked texts.
        boolean isForImport = columns.containsKey(OFFSET);
        columns.forEach((name, path) -> {
            Object cell = !isChosen && name.equals(VALUE) && isInFields(record) ? null : path.in(record);
            cells.add(isForImport && !RESERVED.contains(name) ? ExportedCell.of(cell) : cell);
        });
        return CsvLine.of(cells);
    }
}
