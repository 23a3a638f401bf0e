package moldau.cli.sql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.records.csv.CsvColumns;
import moldau.records.format.DataType;
import tools.jackson.core.JsonParser;

/// The known fields of a topic's values, initially taken from its schema or a sample. Readers widen the types whenever
/// a record does not fit, and the query is then run again, so no value is dropped. Thread-safe.
final class TopicColumns {
    /// Limits the columns, because objects that use data as keys, such as maps by user id, have unbounded field names.
    static final int FIELDS_MAX = 1_000;

    /// The parts that every record has, in the order of their columns.
    enum Own {
        TIMESTAMP(CsvColumns.TIMESTAMP, ColumnType.TIME),
        PARTITION(CsvColumns.PARTITION, ColumnType.INTEGER),
        OFFSET(CsvColumns.OFFSET, ColumnType.INTEGER),
        KEY(CsvColumns.KEY, ColumnType.TEXT),
        VALUE(CsvColumns.VALUE, ColumnType.TEXT),
        HEADERS("_headers", ColumnType.JSON);

        final String column;
        final ColumnType type;

        Own(String column, ColumnType type) {
            this.column = column;
            this.type = type;
        }
    }

    /// @param own null for a field of the value
    record Column(String name, SqlType type, Own own) {}

    private final Map<String, SqlType> fields = new LinkedHashMap<>();
    private final Map<String, SqlType> declared = new HashMap<>();
    private final Map<Own, ColumnType> chosen;
    private final Set<String> inferred;
    final boolean nestsJson;
    private boolean hasWidened;
    private boolean isCut;

    TopicColumns() {
        this(Own.KEY.type, Own.VALUE.type, Set.of(), ScriptRelease.LATER);
    }

    /// @param key the type of the column `_key`
    /// @param value the type of the column `_value`
    /// @param inferred the fields whose types come from their values, whatever a schema says
    TopicColumns(ColumnType key, ColumnType value, Set<String> inferred, ScriptRelease release) {
        this.nestsJson = release == ScriptRelease.UP_TO_0_5;
        this.inferred = inferred;
        chosen = Map.of(Own.KEY, key, Own.VALUE, value);
    }

    /// Gives each field of a schema a column, whether or not a record has it.
    synchronized void declare(DataType value) {
        if (nestsJson) return;
        for (DataType branch : value.branches()) {
            if (!(branch.spelled() instanceof DataType.Fields record)) continue;
            for (String name : record.types().keySet()) {
                if (!makeRoomFor(name)) continue;
                SqlType type = DeclaredTypes.of(declaredType(record, name));
                declared.merge(name, type, TypeWidening::union);
                put(name, TypeWidening.union(fields.get(name), type));
            }
        }
    }

    /// Discards the fields inferred so far, and declares those of this schema.
    synchronized void startOver(DataType value) {
        fields.clear();
        declare(value);
    }

    /// Returns a field's type in the record's schema, or `ANY` if its type is to be inferred from the values.
    DataType declaredType(DataType record, String field) {
        if (nestsJson) return onlyNumbers(record.field(field));
        return inferred.contains(field) ? DataType.Simple.ANY : record.field(field);
    }

    /// What JSON cannot show: that digits in quotes are a number, or that a number is exact.
    private static DataType onlyNumbers(DataType type) {
        if (!type.branches().stream().allMatch(DataType::isNumber)) return DataType.Simple.ANY;
        boolean isDecimal = type.latest() instanceof DataType.Decimal it && it != DataType.Decimal.UNSIGNED_64;
        return isDecimal ? type : DataType.Simple.INT64;
    }

    /// Adds a column for a new field, or widens its type so that this value fits.
    ///
    /// @param value a parser positioned at the start of the value
    synchronized void widen(String field, JsonParser value, DataType itsType) {
        if (!makeRoomFor(field)) return;
        put(field, nestsJson ? TypeWidening.toHoldAsJson(fields.get(field), value, itsType)
                : TypeWidening.toHold(fields.get(field), value, itsType));
    }

    private boolean makeRoomFor(String field) {
        if (fields.containsKey(field)) return true;
        isCut |= fields.size() == FIELDS_MAX;
        if (fields.size() == FIELDS_MAX) return false;
        put(field, ColumnType.UNKNOWN);
        return true;
    }

    private void put(String field, SqlType type) {
        hasWidened |= !type.equals(fields.put(field, type));
    }

    /// Whether a schema makes this field a text.
    synchronized boolean isDeclaredText(String field) {
        return declared.get(field) instanceof ColumnType type && type.isText();
    }

    /// Whether records that were not read yet may show parts of this field that no schema declares.
    synchronized boolean mayHaveMore(String field) {
        SqlType type = fields.get(field);
        return type.contains(ColumnType.UNKNOWN::equals) || type.isNested() && !type.equals(declared.get(field));
    }

    /// Returns a snapshot of the columns, and resets [#hasWidened], which then tells whether the snapshot is outdated.
    synchronized List<Column> fix() {
        hasWidened = false;
        var columns = new ArrayList<Column>();
        for (Own each : Own.values()) columns.add(new Column(each.column, chosen.getOrDefault(each, each.type), each));
        fields.forEach((name, type) -> columns.add(new Column(name, type, null)));
        return columns;
    }

    /// @param path as in [Origin]
    synchronized SqlType typeAt(List<String> path) {
        return typeAt(new StructType(fields), path);
    }

    private static SqlType typeAt(SqlType type, List<String> path) {
        if (path.isEmpty()) return type;
        return typeAt(switch (type) {
            case StructType struct -> path.getFirst().equals(Origin.ELEMENT)
                    ? TypeWidening.union(struct.fields().values())
                    : struct.fields().getOrDefault(path.getFirst(), ColumnType.UNKNOWN);
            case SqlType.ListOf list -> list.element();
            case SqlType.MapOf map -> map.element();
            default -> ColumnType.UNKNOWN;
        }, path.subList(1, path.size()));
    }

    synchronized boolean has(String field) {
        return fields.containsKey(field);
    }

    synchronized boolean hasWidened() {
        return hasWidened;
    }

    /// Whether some fields have no column, because [#FIELDS_MAX] was reached.
    synchronized boolean isCut() {
        return isCut;
    }
}
