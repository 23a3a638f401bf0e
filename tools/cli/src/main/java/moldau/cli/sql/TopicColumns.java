package moldau.cli.sql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.registry.format.DataType;
import moldau.registry.record.CsvColumns;
import tools.jackson.core.JsonParser;

/// The fields that the values of a topic are known to have. Its schema or a sample gives the first idea of them.
/// Readers widen it whenever a record does not fit, and the query is then run again, so no value is ever dropped.
/// For any thread.
final class TopicColumns {
    /// Values whose names are data, such as maps by user id, have fields without end.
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
    private boolean hasWidened;
    private boolean isCut;

    TopicColumns() {
        this(Own.KEY.type, Own.VALUE.type, Set.of());
    }

    /// @param key the type of the column of whole keys; so is `value`
    /// @param inferred the fields whose types come from their values, whatever a schema says
    TopicColumns(ColumnType key, ColumnType value, Set<String> inferred) {
        this.inferred = inferred;
        chosen = Map.of(Own.KEY, key, Own.VALUE, value);
    }

    /// Gives each field of a schema a column, whether or not a record has it.
    synchronized void declare(DataType value) {
        for (DataType branch : value.branches()) {
            if (!(branch instanceof DataType.Fields record)) continue;
            for (String name : record.types().keySet()) {
                if (!makeRoomFor(name)) continue;
                SqlType type = DeclaredTypes.of(declaredType(record, name));
                declared.merge(name, type, TypeWidening::union);
                put(name, TypeWidening.union(fields.get(name), type));
            }
        }
    }

    /// As [#declare], in place of what the records have shown so far.
    synchronized void startOver(DataType value) {
        fields.clear();
        declare(value);
    }

    /// What counts of a record's schema for one of its fields.
    DataType declaredType(DataType record, String field) {
        return inferred.contains(field) ? DataType.Simple.ANY : record.field(field);
    }

    /// Makes room for a value that has no column, or did not fit it.
    ///
    /// @param value is at the value's start
    synchronized void widen(String field, JsonParser value, DataType itsType) {
        if (makeRoomFor(field)) put(field, TypeWidening.toHold(fields.get(field), value, itsType));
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

    /// The columns as they are known now. From here on, [#hasWidened] tells whether they were too narrow.
    synchronized List<Column> fix() {
        hasWidened = false;
        var columns = new ArrayList<Column>();
        for (Own each : Own.values()) columns.add(new Column(each.column, chosen.getOrDefault(each, each.type), each));
        fields.forEach((name, type) -> columns.add(new Column(name, type, null)));
        return columns;
    }

    synchronized boolean has(String field) {
        return fields.containsKey(field);
    }

    synchronized boolean hasWidened() {
        return hasWidened;
    }

    /// Whether there are more fields than columns.
    synchronized boolean isCut() {
        return isCut;
    }
}
