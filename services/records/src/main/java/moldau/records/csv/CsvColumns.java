package moldau.records.csv;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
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

    private static final class Column {
        private final String name;
        private final FieldPath path;
        private final int index;
        /// The field that has last come after this one in a record, and its column.
        private String followerName;
        private Column follower;

        Column(String name, FieldPath path, int index) {
            this.name = name;
            this.path = path;
            this.index = index;
        }
    }

    private final List<Column> columns = new ArrayList<>();
    private final Map<String, Column> byName = new HashMap<>();
    /// Those of `_value`, `_nulls`, `_nonfinite` and `_headers` that are needed, which come last.
    private final Set<String> additions = new TreeSet<>(Comparator.reverseOrder());
    private final boolean isChosen;
    private final boolean isPlain;
    private long nameChars;
    /// The last result of [#names].
    private List<String> names = List.of();
    /// The last timestamp and its cell. The records of a batch mostly have the same.
    private long lastTimestampMs;
    private Object lastTimestamp;

    /// Starts with the timestamp, partition, offset and key. [#widen] adds the other columns.
    public CsvColumns(boolean isPlain) {
        this.isPlain = isPlain;
        for (String each : RECORD_PARTS) append(each, FieldPath.of(each));
        isChosen = false;
    }

    /// Has exactly these columns.
    public CsvColumns(List<String> names) {
        for (String each : names) append(each, FieldPath.of(each));
        isChosen = true;
        isPlain = false;
    }

    private void append(String name, FieldPath path) {
        var column = new Column(name, path, columns.size());
        if (byName.putIfAbsent(name, column) == null) columns.add(column);
    }

    /// Records mostly have their fields in the same order, and their names are the very same strings.
    ///
    /// @return null if no column has this name
    private Column after(Column before, String name) {
        if (before.follower == null || before.followerName != name) {
            before.followerName = name;
            before.follower = byName.get(name);
        }
        return before.follower;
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
        var row = new Row(record);
        if (row.lackingField != null) {
            for (String each : record.ordered().keySet()) {
                if (!byName.containsKey(each) && canBeColumn(each)) add(each);
            }
            row = new Row(record);
        }
        if (!row.needs.isEmpty()) additions.addAll(row.needs.keySet());
    }

    private void add(String field) {
        if (columns.size() == COLUMNS_MAX) {
            throw Failure.of(Exit.FAILED, "M-2045 COLUMNS_DO_NOT_FIT", "the records have more fields than the "
                            + InputLimit.CSV_COLUMNS.max() + " columns of a CSV file can hold")
                    .hint("choose the columns", "moldau consume -o csv --columns _key,_value");
        }
        append(field, FieldPath.ofValue(field));
        nameChars += field.length();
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

    /// Returns the same object until a column is added.
    public List<String> names() {
        if (names.size() < columns.size() + additions.size()) {
            var all = new ArrayList<String>();
            for (Column each : columns) all.add(each.name);
            all.addAll(additions);
            names = List.copyOf(all);
        }
        return names;
    }

    /// Returns the record's line, without a line break.
    public String row(RecordFields record, CsvCells writer) {
        return rowOf(record).line(writer);
    }

    public Row rowOf(RecordFields record) {
        return new Row(record);
    }

    private static Object wholeValue(byte[] value) {
        return value == null ? new CsvLine.Spelled(ExportedBytes.TOMBSTONE) : ExportedBytes.of(value);
    }

    private Object timestampOf(RecordFields record, FieldPath path) {
        if (lastTimestamp == null || record.stored().timestampMs() != lastTimestampMs) {
            lastTimestampMs = record.stored().timestampMs();
            lastTimestamp = path.exportedIn(record);
        }
        return lastTimestamp;
    }

    /// Without a schema, such a field is read as null. A value with a schema begins with a zero byte.
    private static boolean hasBareNaN(byte[] value) {
        if (value == null || value.length == 0 || value[0] == 0) return false;
        var text = new String(value, StandardCharsets.ISO_8859_1);
        return text.contains("NaN") && NotFinite.occursIn(text);
    }

    /// One record in the columns as they are now. Its fields are examined once, however much is asked about it.
    public final class Row {
        private final RecordFields record;
        /// The value's fields, by the indexes of their columns.
        private final Object[] fields = new Object[columns.size()];
        /// The cells that the record needs beside its fields, by their columns.
        private final Map<String, Object> needs = new HashMap<>();
        /// The first field that could have a column, and has none.
        private String lackingField;
        /// The column of the last field that was examined and has one.
        private Column lastColumn;
        private boolean areKept = true;
        /// A row whose cells a program may save as empty could not be imported again.
        private boolean looksEmpty = true;

        private Row(RecordFields record) {
            this.record = record;
            if (isChosen) return;
            if (!examineFields()) {
                needs.clear();
                needs.put(VALUE, wholeValue(record.evolvedValue()));
            }
            List<?> headers = ExportedBytes.ofHeaders(record.stored().headers());
            if (headers != null) needs.put(HEADERS, headers);
        }

        /// @return whether the cells of the fields give the value back
        private boolean examineFields() {
            lastColumn = columns.getFirst();
            record.ordered().forEach(this::examine);
            return areKept && !looksEmpty && !hasBareNaN(record.stored().value()) && !record.isMoreThanItsFields();
        }

        private void examine(String name, Object field) {
            Column column = after(lastColumn, name);
            if (column != null) {
                fields[column.index] = field;
                lastColumn = column;
            } else if (lackingField == null && canBeColumn(name)) {
                lackingField = name;
            }
            areKept = areKept && column != null && isKeptByItsCell(field, column.path);
            looksEmpty = looksEmpty && CsvCells.looksMissing(field);
            if (field == null) nameIn(NULLS, name);
            if (isPlain && record.exported(name, field) instanceof Double) nameIn(NONFINITE, name);
        }

        /// NaN and the infinities come back as numbers only if a schema or the column `_nonfinite` says so.
        private boolean isKeptByItsCell(Object field, FieldPath path) {
            if (path.inner() == null) return false;
            return field instanceof Double ? isPlain || path.isDeclaredIn(record) : ExportedCell.keeps(field);
        }

        @SuppressWarnings("unchecked")
        private void nameIn(String addition, String field) {
            ((List<String>) needs.computeIfAbsent(addition, _ -> new ArrayList<String>())).add(field);
        }

        /// As `needs`, but `_value` stands in for a column `_nulls` that the header lacks.
        private Map<String, Object> added() {
            if (!additions.contains(NULLS) && needs.remove(NULLS) != null) {
                needs.put(VALUE, ExportedBytes.of(record.evolvedValue()));
            }
            // Among the numbers of its column, such a cell is a number without being named.
            if (!additions.contains(NONFINITE)) needs.remove(NONFINITE);
            return needs;
        }

        /// The first column that this record needs and the header lacks. It is null if there is none, and always if the
        /// user has chosen the columns.
        public String lacking() {
            if (lackingField != null || needs.isEmpty()) return lackingField;
            for (String each : added().keySet()) if (!additions.contains(each)) return each;
            return null;
        }

        /// Returns the line without its line break.
        public String line(CsvCells writer) {
            var cells = new Object[columns.size() + additions.size()];
            int count = 0;
            for (; count < columns.size(); count++) cells[count] = cell(columns.get(count));
            if (!additions.isEmpty()) {
                Map<String, Object> added = added();
                for (String each : additions) cells[count++] = added.get(each);
            }
            return writer.row(names(), Arrays.asList(cells), index -> columns.get(index).path.isDeclaredIn(record));
        }

        private Object cell(Column column) {
            String name = column.name;
            FieldPath path = column.path;
            if (!isChosen && path.inner() != null) return record.exported(name, fields[column.index]);
            if (path.part() == FieldPath.Part.TIMESTAMP) return timestampOf(record, path);
            if (name.equals(HEADERS)) return ExportedBytes.ofHeaders(record.stored().headers());
            // An import recognizes an export by its offsets, and only then looks for the marks of tombstones.
            boolean isMarked = name.equals(VALUE) && record.stored().value() == null && byName.containsKey(OFFSET);
            return isMarked ? wholeValue(null) : path.exportedIn(record);
        }
    }
}
