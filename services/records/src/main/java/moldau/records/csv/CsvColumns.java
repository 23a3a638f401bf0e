package moldau.records.csv;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.records.json.NotFinite;
import moldau.records.value.ExportedBytes;
import moldau.records.value.FieldPath;
import moldau.records.value.RecordFields;

/// The columns in which records are exported: the records' own parts, and then the outermost fields of their values.
/// Four more are added when a record needs them to be imported as it is: `_value` for a value that its fields do not
/// give back, `_nulls` for the names of the fields that are null and not missing, `_headers`, and in a plain export
/// `_nonfinite` for the names of the fields that are NaN or infinite.
public final class CsvColumns {
    public static final String TIMESTAMP = "_timestamp";
    public static final String PARTITION = "_partition";
    public static final String OFFSET = "_offset";
    public static final String KEY = "_key";
    public static final String VALUE = "_value";
    public static final String NULLS = "_nulls";
    public static final String NONFINITE = "_nonfinite";
    public static final String HEADERS = "_headers";
    private static final Set<String> RESERVED =
            Set.of(TIMESTAMP, PARTITION, OFFSET, KEY, VALUE, NULLS, NONFINITE, HEADERS);
    private static final List<String> RECORD_PARTS = List.of(TIMESTAMP, PARTITION, OFFSET, KEY);
    /// An import takes a row of this many cells, with all additions.
    private static final int COLUMNS_MAX = InputLimit.CSV_COLUMNS.max() - (RESERVED.size() - RECORD_PARTS.size());

    private final Map<String, FieldPath> columns = new LinkedHashMap<>();
    /// Those of `_value`, `_nulls`, `_nonfinite` and `_headers` that are needed, which come last.
    private final Set<String> additions = new TreeSet<>(Comparator.reverseOrder());
    private final boolean isChosen;
    private final boolean isPlain;
    private long nameChars;

    /// Starts with the timestamp, partition, offset and key. [#widen] adds the other columns.
    public CsvColumns(boolean isPlain) {
        this.isPlain = isPlain;
        for (String each : RECORD_PARTS) columns.put(each, FieldPath.of(each));
        isChosen = false;
    }

    /// Has exactly these columns.
    public CsvColumns(List<String> names) {
        for (String each : names) columns.put(each, FieldPath.of(each));
        isChosen = true;
        isPlain = false;
    }

    /// Whether a column of an export is no field of the value.
    static boolean isReserved(String name) {
        return RESERVED.contains(name);
    }

    /// Adds the columns that this record needs. All calls come before [#names].
    ///
    /// @throws Failure if there are too many
    public void widen(RecordFields record) {
        if (isChosen) return;
        for (String each : record.names()) {
            if (columns.containsKey(each) || !canBeColumn(each)) continue;
            if (columns.size() == COLUMNS_MAX) {
                throw Failure.of(Exit.FAILED, "M-2045 COLUMNS_DO_NOT_FIT", "the records have more fields than the "
                                + InputLimit.CSV_COLUMNS.max() + " columns of a CSV file can hold")
                        .hint("choose the columns", "moldau consume -o csv --columns _key,_value");
            }
            columns.put(each, FieldPath.ofValue(each));
            nameChars += each.length();
        }
        additions.addAll(additions(record).keySet());
    }

    /// Adds `_value` for records that [#widen] will not see, which may be tombstones or no objects.
    public void expectOthers() {
        if (!isChosen) additions.add(VALUE);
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
            List<String> nonfinite =
                    record.names().stream().filter(it -> record.exported(it) instanceof Double).toList();
            if (isPlain && !nonfinite.isEmpty()) cells.put(NONFINITE, nonfinite);
        } else {
            cells.put(VALUE, wholeValue(record.evolvedValue()));
        }
        List<?> headers = ExportedBytes.ofHeaders(record.stored().headers());
        if (headers != null) cells.put(HEADERS, headers);
        return cells;
    }

    private static Object wholeValue(byte[] value) {
        return value == null ? new CsvLine.Spelled(ExportedBytes.TOMBSTONE) : ExportedBytes.of(value);
    }

    private boolean isInFields(RecordFields record) {
        for (String each : record.names()) {
            if (RESERVED.contains(each) || !columns.containsKey(each)) return false;
        }
        if (hasBareNaN(record.stored().value())) return false;
        // A row whose cells a program may save as empty could not be imported again.
        Collection<Object> values = record.object().values();
        return !record.isMoreThanItsFields() && !values.stream().allMatch(CsvCells::looksMissing)
                && record.names().stream().allMatch(each -> isKeptByItsCell(record, each));
    }

    /// Without a schema, such a field is read as null. A value with a schema begins with a zero byte.
    private static boolean hasBareNaN(byte[] value) {
        if (value == null || value.length == 0 || value[0] == 0) return false;
        var text = new String(value, StandardCharsets.ISO_8859_1);
        return text.contains("NaN") && NotFinite.occursIn(text);
    }

    /// NaN and the infinities come back as numbers only if a schema or the column `_nonfinite` says so.
    private boolean isKeptByItsCell(RecordFields record, String name) {
        Object field = record.object().get(name);
        return field instanceof Double ? isPlain || columns.get(name).isDeclaredIn(record) : ExportedCell.keeps(field);
    }

    /// The first column that this record needs and the header lacks. It is null if there is none, and always if the
    /// user has chosen the columns.
    public String lacking(RecordFields record) {
        if (isChosen) return null;
        for (String each : record.names()) if (!columns.containsKey(each) && canBeColumn(each)) return each;
        for (String each : cells(record).keySet()) if (!additions.contains(each)) return each;
        return null;
    }

    /// As [#additions], but `_value` stands in for a column `_nulls` that the header lacks.
    private Map<String, Object> cells(RecordFields record) {
        Map<String, Object> cells = additions(record);
        if (!additions.contains(NULLS) && cells.remove(NULLS) != null) {
            cells.put(VALUE, ExportedBytes.of(record.evolvedValue()));
        }
        // Among the numbers of its column, such a cell is a number without being named.
        if (!additions.contains(NONFINITE)) cells.remove(NONFINITE);
        return cells;
    }

    public List<String> names() {
        var names = new ArrayList<>(columns.keySet());
        names.addAll(additions);
        return names;
    }

    /// Returns the record's line, without a line break.
    public String row(RecordFields record, CsvCells writer) {
        var row = new ArrayList<>(columns.size());
        columns.forEach((name, path) -> row.add(cell(record, name, path)));
        Map<String, Object> cells = additions.isEmpty() ? Map.of() : cells(record);
        for (String each : additions) row.add(cells.get(each));
        return writer.row(names(), row, name -> columns.get(name).isDeclaredIn(record));
    }

    private Object cell(RecordFields record, String name, FieldPath path) {
        if (name.equals(HEADERS)) return ExportedBytes.ofHeaders(record.stored().headers());
        // An import recognizes an export by its offsets, and only then looks for the marks of tombstones.
        boolean isMarked = name.equals(VALUE) && record.stored().value() == null && columns.containsKey(OFFSET);
        if (isMarked) return wholeValue(null);
        if (path.inner() == null) return path.exportedIn(record);
        return isChosen ? path.exportedIn(record) : record.exported(name);
    }
}
