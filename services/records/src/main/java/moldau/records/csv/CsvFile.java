package moldau.records.csv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.Printable;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.client.Event;
import moldau.records.csv.CsvColumn.Kind;
import moldau.records.format.FieldType;
import moldau.records.input.InputProblems;
import moldau.records.input.InputRecord;
import moldau.records.json.ObjectBytes;
import moldau.records.value.ExportedBytes;
import moldau.records.value.NumberText;
import moldau.wire.batch.Header;

/// A CSV file whose rows become records. Opening it reads all of it, so that the types of its columns and most of its
/// errors are known before a record is sent. Only one row at a time is in memory.
///
/// A file that Moldau has exported is recognized by its column `_offset`. Its keys, timestamps and headers are
/// restored, and each of its cells shows its own type.
public final class CsvFile {
    private static final int PARTITION_DIGITS_MAX = 9;
    private static final List<String> NOT_FIELDS =
            List.of(CsvColumns.TIMESTAMP, CsvColumns.PARTITION, CsvColumns.OFFSET, CsvColumns.KEY, CsvColumns.VALUE);

    /// The fields that a row of an export names in `_nulls` and `_nonfinite`.
    private record Named(Set<?> nulls, Set<?> nonfinite) {
        static final Named NONE = new Named(Set.of(), Set.of());
    }

    private final CsvText text;
    private final CsvOptions options;
    private final CsvLayout layout;
    private final List<String> names;
    private final LooseNames looseNames;
    private final CsvColumn[] columns;
    private final ExportedColumn[] exported;
    private final boolean isExport;
    /// Whether the first column of an export is the index that pandas writes without a name.
    private final boolean hasIndex;
    private final boolean keepsReturns;
    private final boolean hasSchema;
    /// The columns that the user wants as text.
    private final BitSet texts = new BitSet();
    /// The columns of an export in which the user wants each cell to keep its own type.
    private final BitSet mixed = new BitSet();
    /// The columns that hold fields of the value, and no other part of a record.
    private final int[] fieldIndexes;
    private final int keyIndex;
    private final int timeIndex;
    /// How messages name the time column; null if there is none.
    private final String timePlace;
    /// The column that holds a record's whole value; -1 if there is none.
    private final int valueIndex;
    /// The columns that only an export has; -1 for each that is missing.
    private final int offsetIndex;
    private final int partitionIndex;
    private final int nullsIndex;
    private final int nonfiniteIndex;
    private final int headersIndex;
    /// Whether an export shows that it still has the quotes that it was written with.
    private boolean hasOwnQuotes;

    private CsvFile(CsvText text, CsvLayout layout, CsvOptions options, Map<String, FieldType> schema)
            throws IOException {
        this.text = text;
        this.options = options;
        this.layout = layout;
        this.names = layout.names();
        this.looseNames = new LooseNames(names);
        this.offsetIndex = names.indexOf(CsvColumns.OFFSET);
        this.isExport = offsetIndex >= 0;
        this.hasIndex = isExport && layout.header().text(0).isEmpty();
        this.keepsReturns = isExport || text.endsLinesWithFeed();
        this.nonfiniteIndex = isExport ? names.indexOf(CsvColumns.NONFINITE) : -1;
        this.partitionIndex = isExport ? names.indexOf(CsvColumns.PARTITION) : -1;
        this.nullsIndex = isExport ? names.indexOf(CsvColumns.NULLS) : -1;
        this.headersIndex = isExport ? names.indexOf(CsvColumns.HEADERS) : -1;
        this.hasSchema = !schema.isEmpty();
        this.keyIndex = index(options.keyColumn(), CsvColumns.KEY);
        this.timeIndex = index(options.timeColumn(), CsvColumns.TIMESTAMP);
        this.timePlace = timeIndex < 0 ? null : "column " + InputProblems.quoted(names.get(timeIndex));
        // Other programs, such as InfluxDB, call one of their columns `_value` too. It is then a field like the others.
        boolean hasFields = IntStream.range(0, names.size())
                .anyMatch(i -> i != keyIndex && i != timeIndex && !NOT_FIELDS.contains(names.get(i)));
        this.valueIndex = isExport || !hasFields ? names.indexOf(CsvColumns.VALUE) : -1;
        this.fieldIndexes = IntStream.range(0, names.size()).filter(i -> isField(names.get(i))).toArray();
        options.textColumns().forEach(each -> texts.set(index(each, null)));
        options.mixedColumns().forEach(each -> mixed.set(index(each, null)));
        if (!mixed.isEmpty() && (!isExport || layout.separator() != ',' || mixed.intersects(texts))) {
            throw InputProblems.of("--mixed-columns is only for an export, which has commas and the column "
                    + CsvColumns.OFFSET + ", and not for its --text-columns");
        }
        var inSchema = new LooseNames(schema.keySet());
        var fields = new HashSet<String>();
        this.columns = new CsvColumn[names.size()];
        this.exported = new ExportedColumn[names.size()];
        for (int i = 0; i < columns.length; i++) {
            String each = names.get(i);
            String field = Objects.requireNonNullElse(alike(each, inSchema), each);
            if (!fields.add(field)) {
                throw InputProblems.of("two columns stand for the field " + InputProblems.quoted(field));
            }
            boolean isText = texts.get(i) || !isField(each);
            FieldType declared = isText ? CsvColumn.TEXT : schema.getOrDefault(field, CsvColumn.UNDECLARED);
            columns[i] = new CsvColumn(field, declared);
            exported[i] = new ExportedColumn();
        }
    }

    private boolean isField(String name) {
        if (hasIndex && name.equals(names.getFirst())) return false;
        if (name.equals(CsvColumns.VALUE)) return valueIndex < 0;
        return isExport ? !CsvColumns.isReserved(name) : !NOT_FIELDS.contains(name);
    }

    /// @param schema the fields that the values must have; empty without a schema
    /// @param notice is told what was skipped, and why a column is text
    /// @return null if the file has no rows
    public static CsvFile open(Path file, CsvOptions options, Map<String, FieldType> schema, Consumer<String> notice)
            throws IOException {
        var text = new CsvText(file, options.charset());
        CsvLayout layout = CsvLayout.of(text, options, notice);
        if (layout == null) return null;
        var csv = new CsvFile(text, layout, options, schema);
        csv.settleTypes(notice);
        return csv;
    }

    private static String alike(String name, LooseNames candidates) {
        return NOT_FIELDS.contains(name) ? name : candidates.find(name);
    }

    /// The position of the column that the user has named, or else of the column `otherwise`; -1 for neither.
    private int index(String given, String otherwise) {
        int index = names.indexOf(given == null ? otherwise : alike(given, looseNames));
        if (index >= 0 || given == null) return index;
        throw InputProblems.of("there is no column " + InputProblems.quoted(given))
                .hint("the columns", Printable.escape(String.join(", ", names)));
    }

    private void settleTypes(Consumer<String> notice) throws IOException {
        var first = new ArrayList<CsvRow>(1);
        boolean isLayoutGuessed = !options.isLayoutGiven() && !isExport && columns.length > 1;
        Set<CsvCell> known = names.stream().map(CsvCell::of).collect(Collectors.toSet());
        CsvRow last = eachRow(row -> {
            if (isLayoutGuessed) refuseOtherHeader(row, known);
            if (first.isEmpty()) first.add(row);
            see(row);
        });
        if (hasIndex) notice.accept("the first column has no name, and is left out as the index of a data frame");
        if (!hasOwnQuotes) refuseMixedColumns();
        if (last != null && isLayoutGuessed) {
            refuseUnits(first.getFirst());
            refuseTotals(last);
        }
        Notation given = options.decimal() == 0 ? null : Notation.of(options.decimal());
        // Where commas separate the cells, a point is the decimal separator, unless a column casts doubt on that.
        boolean isPointDecimal = layout.separator() == ','
                && Arrays.stream(columns).noneMatch(each -> each.provenNotation() == Notation.COMMA);
        for (CsvColumn each : columns) each.settle(given, isPointDecimal, notice);
        if (last != null && isLayoutGuessed) refuseSums(last);
    }

    private void see(CsvRow row) {
        for (int i : fieldIndexes) {
            if (!showsItsType(row, i)) columns[i].see(row.line(), row.cell(i));
            else if (columns[i].declaredKind() == Kind.ANY) seeExported(row, i);
        }
        if (isExport && !hasOwnQuotes) hasOwnQuotes = showsOwnQuotes(row);
    }

    private void seeExported(CsvRow row, int index) {
        exported[index].see(row.line(), text(row, index), hasTextMark(row, index));
    }

    /// Whether the row has quotes that a program would have dropped. One that puts all texts in quotes does so in the
    /// header too.
    private boolean showsOwnQuotes(CsvRow row) {
        if (layout.header().cell(offsetIndex).isQuoted()) return false;
        for (int i = 0; i < columns.length; i++) {
            if (isQuotedAsText(row, i) && ExportedCell.losesQuotes(row.text(i))) return true;
        }
        return false;
    }

    private void refuseMixedColumns() {
        for (int i : fieldIndexes) {
            if (exported[i].seemsMixed() && columns[i].takesTexts() && !mixed.get(i)) {
                throw exported[i].doubt(names.get(i));
            }
        }
    }

    /// Quotes mark a text in an export, unless a program has saved it with quotes around every cell.
    private boolean isQuotedAsText(CsvRow row, int index) {
        return isExport && row.cell(index).isQuoted() && !row.cell(offsetIndex).isQuoted();
    }

    /// Whether this cell of an export is typed by its own syntax rather than by its column. If a spreadsheet has saved
    /// the export with another separator, it may have decimal commas, so this holds only for quoted cells, lists and
    /// objects. If a schema declares the type, it holds only for cells that the column would parse differently.
    private boolean showsItsType(CsvRow row, int index) {
        if (!isExport || texts.get(index)) return false;
        String cell = text(row, index);
        if (layout.separator() != ',' && !row.cell(index).isQuoted() && !ExportedCell.isStructure(cell)) return false;
        return switch (columns[index].declaredKind()) {
            case ANY -> true;
            case TEXT -> cell.isEmpty() && isQuotedAsText(row, index);
            // Some schemas store a decimal as an object.
            case NUMBER -> ExportedCell.isNumber(cell) ? !isQuotedAsText(row, index) : ExportedCell.isStructure(cell);
            case BOOLEAN, STRUCTURE -> false;
        };
    }

    /// How the file is read: its separator, and the types of its columns.
    public String reading() {
        var byType = new LinkedHashMap<String, List<String>>();
        for (int i : fieldIndexes) {
            byType.computeIfAbsent(columns[i].type(), _ -> new ArrayList<>()).add(columns[i].name);
        }
        String types = isExport && !hasSchema ? "; types as exported" : byType.entrySet().stream()
                .map(each -> "; " + each.getKey() + ": " + Printable.escape(String.join(", ", each.getValue())))
                .collect(Collectors.joining());
        return "separator " + InputProblems.quoted(String.valueOf(layout.separator())) + types;
    }

    private void refuseUnits(CsvRow first) {
        boolean hasNumber = first.texts().stream().anyMatch(each -> each.matches("[-+]?\\d.*"));
        // A dash also stands for a quantity without a unit.
        boolean hasOnlyDashes = first.texts().stream().allMatch(each -> each.isBlank() || each.equals("-"));
        boolean hasUnit = Arrays.stream(columns).anyMatch(each -> each.hasUnitIn(first.line()));
        if (hasNumber || !hasOnlyDashes && !hasUnit) return;
        throw InputProblems.at(first.line(), "the row has text where the other rows have numbers, so it seems to name"
                        + " units or to be a second header; remove it")
                .hint("to send it as a record", "--header-line " + layout.header().line());
    }

    private void refuseTotals(CsvRow last) {
        String label = last.texts().stream().filter(each -> !each.isBlank()).findFirst().orElseThrow();
        if (!CsvTotals.isLabel(label)) return;
        throw InputProblems.at(last.line(), "the last row begins with " + InputProblems.quoted(label)
                        + ", so it seems to be a sum of the others; remove it")
                .hint("to send it as a record", "--header-line " + layout.header().line());
    }

    private void refuseSums(CsvRow last) throws IOException {
        var totals = new CsvTotals(List.of(columns), last);
        if (totals.isSuspect()) eachRow(totals::see);
        String column = totals.summedColumn();
        if (column == null) return;
        throw InputProblems.at(last.line(), "the last row has the sum of column " + InputProblems.quoted(column)
                        + ", so it seems to be a row of totals; remove it")
                .hint("to send it as a record", "--header-line " + layout.header().line());
    }

    /// Rejects a row that looks like a different header. If files with different columns were concatenated, the later
    /// rows would get the wrong field names.
    private void refuseOtherHeader(CsvRow row, Set<CsvCell> known) {
        int count = row.count();
        for (int i = 0; i < row.count(); i++) {
            if (!known.contains(row.cell(i).withoutMark()) && --count <= names.size() / 2) return;
        }
        if (row.texts().stream().distinct().count() < count) return;
        throw InputProblems.at(row.line(), "the row seems to be another header, with other columns than the first")
                .hint("to import files with different columns", "name each of them: --csv FILE FILE")
                .hint("to send it as a record", "--header-line " + layout.header().line());
    }

    /// @return the last row; null if there is none
    private CsvRow eachRow(Consumer<CsvRow> reader) throws IOException {
        CsvRow last = null;
        try (var rows = new CsvRows(text, layout.separator(), true, keepsReturns)) {
            if (isExport) rows.keepSpacesUnlessIn(offsetIndex);
            for (CsvRow row; (row = rows.next()) != null; ) {
                if (row.line() <= layout.header().line() || row.repeats(layout.header())) continue;
                if (row.count() < names.size() || row.width() > names.size()) throw wrongWidth(row);
                reader.accept(row);
                last = row;
            }
        }
        return last;
    }

    private Failure wrongWidth(CsvRow row) {
        int count = row.width() > names.size() ? row.width() : row.count();
        return InputProblems.at(row.line(), "the row has " + count + (count == 1 ? " cell" : " cells")
                        + ", but there are " + names.size() + " column names")
                .hint("cells are separated by", InputProblems.quoted(String.valueOf(layout.separator())))
                .hint("the row begins with", InputProblems.quoted(row.text(0)));
    }

    /// Reads the rows again, in their order.
    ///
    /// @param isTyped whether a record that is made of cells has them as a map, for a serializer, instead of as JSON
    public void forEach(boolean isTyped, Consumer<InputRecord> reader) throws IOException {
        var json = new ObjectBytes(Arrays.stream(columns).map(each -> each.name).toList());
        eachRow(row -> {
            byte[] whole = whole(row, valueIndex);
            boolean isTombstone = isTombstone(row, whole);
            if (whole != null && isExport) refuseChangedFields(row, isTombstone ? null : whole);
            byte[] key = key(row);
            long timestampMs = timestampMs(row);
            boolean isOfCells = !isTombstone && whole == null;
            byte[] bytes = isTombstone ? null : isOfCells && !isTyped ? asJson(row, json) : whole;
            Object value = isOfCells && isTyped ? asMap(row) : null;
            reader.accept(new InputRecord(row.line(), key, timestampMs, bytes, value, headers(row), partition(row)));
        });
    }

    private byte[] key(CsvRow row) {
        byte[] key = whole(row, keyIndex);
        if (key != null || options.keyColumn() == null || options.allowsMissing()) return key;
        throw InputProblems.lacking(row.line(), "column " + InputProblems.quoted(names.get(keyIndex)));
    }

    private int partition(CsvRow row) {
        String cell = partitionIndex < 0 ? "" : row.text(partitionIndex);
        return cell.length() <= PARTITION_DIGITS_MAX && NumberText.isDigits(cell) ? Integer.parseInt(cell) : Event.ANY;
    }

    private String text(CsvRow row, int index) {
        return isExport ? CsvLine.original(row.text(index)) : row.text(index);
    }

    /// Returns a cell as the bytes of a record's key or value. In an export, quotes distinguish empty from null.
    private byte[] whole(CsvRow row, int index) {
        if (index < 0) return null;
        String cell = text(row, index);
        if (cell.isEmpty() && !isQuotedAsText(row, index)) return null;
        return isExport && !isField(names.get(index)) ? ExportedBytes.bytes(cell)
                : cell.getBytes(StandardCharsets.UTF_8);
    }

    /// A tombstone deletes its key from a compacted topic, so an empty row is one only if the user says so.
    private boolean isTombstone(CsvRow row, byte[] whole) {
        if (whole != null) return isExport && row.text(valueIndex).equals(ExportedBytes.TOMBSTONE);
        if (!options.emptyIsTombstone() && !isExport || !isEmpty(row)) return false;
        if (options.emptyIsTombstone()) return true;
        throw InputProblems.at(row.line(), "the row has no fields, so it is a tombstone or a value that was left out")
                .hint("if it is a tombstone", "--tombstone")
                .hint("to export whole values", "add the column _value, as in select *, _value");
    }

    /// The row's whole value is what is sent, so a change to one of its other cells would be lost.
    private void refuseChangedFields(CsvRow row, byte[] whole) {
        WholeValue stored = WholeValue.of(whole);
        for (int i : fieldIndexes) {
            if (stored.agreesWith(names.get(i), text(row, i))) continue;
            throw InputProblems.at(row.line(), "column " + InputProblems.quoted(names.get(i)) + " has "
                            + InputProblems.quoted(text(row, i)) + ", which contradicts the row's " + CsvColumns.VALUE)
                    .hint("to send the row's fields", "empty its cell in " + CsvColumns.VALUE)
                    .hint("to send its whole value", "make the same change there, or remove the column");
        }
    }

    private byte[] asJson(CsvRow row, ObjectBytes json) {
        Named named = named(row);
        json.begin();
        for (int i : fieldIndexes) {
            if (!isExport && columns[i].isJsonNumber(row.cell(i))) {
                json.number(i, row.cell(i));
                continue;
            }
            Object value = field(row, i, named);
            if (value instanceof CsvCell text) json.text(i, text);
            else if (value != null || keepsNull(row, i, named)) json.value(i, value);
        }
        return json.end();
    }

    private Map<String, Object> asMap(CsvRow row) {
        Named named = named(row);
        Map<String, Object> fields = LinkedHashMap.newLinkedHashMap(fieldIndexes.length);
        if (row.chars() > InputLimit.JSON_VALUE.max()) refuseLargeTrees(row);
        for (int i : fieldIndexes) {
            Object value = field(row, i, named);
            if (value instanceof CsvCell text) fields.put(columns[i].name, text.toString());
            else if (value != null || keepsNull(row, i, named)) fields.put(columns[i].name, value);
        }
        return fields;
    }

    /// A serializer holds the trees of all lists and objects of a row at once.
    private void refuseLargeTrees(CsvRow row) {
        long chars = 0;
        for (int i : fieldIndexes) {
            CsvCell cell = row.cell(i).strip();
            boolean mayBeTree = isExport || columns[i].mayParseJson();
            if (mayBeTree && (cell.startsWith('{') || cell.startsWith('['))) chars += cell.length();
        }
        if (chars > InputLimit.JSON_VALUE.max()) throw InputLimit.JSON_VALUE.failure("the JSON in line " + row.line());
    }

    /// A field that is left out gets the schema's default.
    private boolean keepsNull(CsvRow row, int index, Named named) {
        return !hasSchema && !isExport || columns[index].needsNull() || wasNull(row, index, named);
    }

    private boolean wasNull(CsvRow row, int index, Named named) {
        return row.cell(index).isEmpty() && named.nulls.contains(names.get(index)) && !isQuotedAsText(row, index);
    }

    private Object field(CsvRow row, int index, Named named) {
        if (!isExport) return columns[index].value(row.line(), row.cell(index));
        return wasNull(row, index, named) ? null
                : exportedField(row, index, named.nonfinite.contains(names.get(index)));
    }

    /// @param wasNonfinite whether the field was NaN or infinite when it was exported. pandas saves NaN as nothing.
    private Object exportedField(CsvRow row, int index, boolean wasNonfinite) {
        String cell = text(row, index);
        CsvColumn column = columns[index];
        boolean isNumber = wasNonfinite || column.declaredKind() == Kind.NUMBER;
        if (wasNonfinite && cell.isEmpty()) return Double.NaN;
        if (isNumber && NumberText.notFinite(cell) instanceof Double number) return number;
        return showsItsType(row, index) ? column.asDeclared(exported[index].value(cell, hasTextMark(row, index)))
                : column.value(row.line(), CsvCell.of(ExportedCell.text(cell)));
    }

    /// Whether the row has no fields. This checks the raw cells, because a schema can turn an empty cell into `""`.
    private boolean isEmpty(CsvRow row) {
        if (!listed(row, nullsIndex).isEmpty() || !listed(row, nonfiniteIndex).isEmpty()) return false;
        for (int i : fieldIndexes) {
            boolean isAlsoPart = !isExport && (i == keyIndex || i == timeIndex);
            if (!isAlsoPart && (!row.text(i).isEmpty() || isQuotedAsText(row, i))) return false;
        }
        return true;
    }

    private Named named(CsvRow row) {
        if (nullsIndex < 0 && nonfiniteIndex < 0) return Named.NONE;
        return new Named(listed(row, nullsIndex), listed(row, nonfiniteIndex));
    }

    /// The names of the fields that the column `_nulls` or `_nonfinite` lists.
    private Set<?> listed(CsvRow row, int index) {
        String cell = index < 0 ? "" : text(row, index);
        if (cell.isEmpty()) return Set.of();
        if (ExportedCell.value(cell, false) instanceof List<?> list) return new HashSet<>(list);
        throw InputProblems.at(row.line(), names.get(index) + " must be a list of names in JSON");
    }

    private List<Header> headers(CsvRow row) {
        String cell = headersIndex < 0 ? "" : text(row, headersIndex);
        try {
            return cell.isEmpty() ? List.of() : ExportedBytes.headers(cell);
        } catch (IllegalArgumentException e) {
            throw InputProblems.at(row.line(), CsvColumns.HEADERS + ": " + Printable.escape(e.getMessage()));
        }
    }

    /// Whether quotes or an apostrophe mark the cell as a string. The string `-5` is exported with a leading
    /// apostrophe, so that spreadsheets do not run it as a formula, and the number -5 without one.
    private boolean hasTextMark(CsvRow row, int index) {
        return isQuotedAsText(row, index) || row.text(index).startsWith("'");
    }

    private long timestampMs(CsvRow row) {
        String cell = timeIndex < 0 ? "" : row.text(timeIndex).strip();
        if (!cell.isEmpty()) return options.times().timestampMs(row.line(), timePlace, cell);
        if (options.timeColumn() == null || options.allowsMissing()) return Event.NOW;
        throw InputProblems.lacking(row.line(), timePlace);
    }
}
