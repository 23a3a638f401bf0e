package moldau.registry.record;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The columns in which records are exported: the records' own parts, and then the outermost fields of their values.
/// Three more are added when a record needs them to be imported as it is: `_value` for a value that its fields do not
/// give back, `_nulls` for the names of the fields that are null and not missing, and `_headers`.
public final class CsvColumns {
    public static final String TIMESTAMP = "_timestamp";
    public static final String PARTITION = "_partition";
    public static final String OFFSET = "_offset";
    public static final String KEY = "_key";
    public static final String VALUE = "_value";
    public static final String NULLS = "_nulls";
    public static final String HEADERS = "_headers";
    private static final Set<String> RESERVED = Set.of(TIMESTAMP, PARTITION, OFFSET, KEY, VALUE, NULLS, HEADERS);
    private static final List<String> RECORD_PARTS = List.of(TIMESTAMP, PARTITION, OFFSET, KEY);
    private static final int COLUMNS_MAX = 1_000;

    private final Map<String, FieldPath> columns = new LinkedHashMap<>();
    /// Those of `_value`, `_nulls` and `_headers` that are needed, which come last.
    private final Set<String> additions = new TreeSet<>(Comparator.reverseOrder());
    private final boolean isChosen;
    private long nameChars;

    /// Starts with the timestamp, partition, offset and key. [#widen] adds the other columns.
    public CsvColumns() {
        for (String each : RECORD_PARTS) columns.put(each, FieldPath.of(each));
        isChosen = false;
    }

    /// Has exactly these columns.
    public CsvColumns(List<String> names) {
        for (String each : names) columns.put(each, FieldPath.of(each));
        isChosen = true;
    }

    /// Whether the columns begin as those of an export of whole records.
    public static boolean beginsWithRecordParts(List<String> names) {
        return names.size() >= RECORD_PARTS.size() && names.subList(0, RECORD_PARTS.size()).equals(RECORD_PARTS);
    }

    /// Adds the columns that this record needs. All calls come before [#header].
    public void widen(RecordFields record) {
        if (isChosen) return;
        for (String each : record.names()) {
            if (!canBeColumn(each) || columns.size() >= COLUMNS_MAX) continue;
            if (columns.putIfAbsent(each, FieldPath.ofValue(each)) == null) nameChars += each.length();
        }
        additions.addAll(additions(record).keySet());
    }

    private static boolean canBeColumn(String name) {
        return !RESERVED.contains(name) && !name.isEmpty() && name.equals(name.strip()) && name.indexOf('\r') < 0
                && ExportedCell.keeps(name);
    }

    /// The length of all names that [#widen] has added.
    public long nameChars() {
        return nameChars;
    }

    /// The cells that the record needs beside its fields, by their columns.
    private Map<String, Object> additions(RecordFields record) {
        var cells = new HashMap<String, Object>();
        if (isInFields(record)) {
            List<String> nulls = record.names().stream().filter(each -> record.object().get(each) == null).toList();
            if (!nulls.isEmpty()) cells.put(NULLS, nulls);
        } else {
            // An empty cell in this column shows that a row without fields is a tombstone.
            cells.put(VALUE, ExportedBytes.of(record.evolvedValue()));
        }
        List<?> headers = ExportedBytes.ofHeaders(record.record().headers());
        if (headers != null) cells.put(HEADERS, headers);
        return cells;
    }

    private boolean isInFields(RecordFields record) {
        for (String each : record.names()) {
            if (RESERVED.contains(each) || !columns.containsKey(each)) return false;
        }
        return !record.isMoreThanItsFields() && record.object().values().stream().anyMatch(Objects::nonNull)
                && ExportedCell.keeps(record.object());
    }

    /// Whether the columns can represent this record without loss. Always true if the user has chosen them.
    public boolean holds(RecordFields record) {
        return isChosen || additions.containsAll(cells(record).keySet());
    }

    /// As [#additions], but `_value` stands in for a column `_nulls` that the header lacks.
    private Map<String, Object> cells(RecordFields record) {
        Map<String, Object> cells = additions(record);
        if (!additions.contains(NULLS) && cells.remove(NULLS) != null) {
            cells.put(VALUE, ExportedBytes.of(record.evolvedValue()));
        }
        return cells;
    }

    public String header() {
        return CsvLine.of(Stream.concat(columns.keySet().stream(), additions.stream()).toList());
    }

    public String row(RecordFields record) {
        var row = new ArrayList<>(columns.size());
        // Escape cells for a later import only if there is an offset column, by which the import recognizes an export.
        boolean isForImport = columns.containsKey(OFFSET);
        columns.forEach((name, path) -> {
            Object cell = name.equals(HEADERS) ? ExportedBytes.ofHeaders(record.record().headers())
                    : isChosen || RESERVED.contains(name) ? path.exportedIn(record) : record.object().get(name);
            row.add(isForImport && !RESERVED.contains(name) ? ExportedCell.of(cell) : cell);
        });
        // Quotes around the partition keep an import from taking a value that has no column for a tombstone.
        boolean isLeftOut = record.record().value() != null && !additions.contains(VALUE)
                && row.stream().skip(RECORD_PARTS.size()).allMatch(Objects::isNull);
        if (isLeftOut && beginsWithRecordParts(List.copyOf(columns.keySet()))) {
            row.set(RECORD_PARTS.indexOf(PARTITION), String.valueOf(record.record().partition()));
        }
        Map<String, Object> cells = additions.isEmpty() ? Map.of() : cells(record);
        for (String each : additions) row.add(cells.get(each));
        return CsvLine.of(row);
    }
}
