package moldau.tables.source;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;

/// What a copy knows about the table in the database. Debezium sends no `ALTER TABLE`, so a change of the columns shows
/// only in the schema of the next row that changes.
///
/// @param origin names the table; null until a change has come, and [#SEVERAL] once those of another have come too
/// @param columns in the database's order; empty until a change with a schema has come
/// @param since the first change that had these columns; null until then
/// @param key names the fields of the primary key; null until a key with fields has come
/// @param truncation the latest; null if there was none
public record SourceTable(String origin, List<Column> columns, ChangeMark since, String key, ChangeMark truncation) {
    public static final String SEVERAL = "";
    public static final String PROPERTY = "moldau.source";

    /// @param name of the copy's column
    /// @param formerFields its names before it was renamed
    /// @param fill what the rows have that are older than the column, as a `RowFile` spells it; null if that is unknown
    /// @param absentAt a change at which the table lacked this column; null if none is known
    public record Column(String field, String name, List<String> formerFields, String fill, ChangeMark absentAt) {
        private static Column of(JsonFields stored) {
            return new Column(stored.text("field"), stored.text("name"),
                    ((List<?>) stored.all().get("former")).stream().map(Object::toString).toList(),
                    stored.text("fill", null), ChangeMark.parse(stored.text("absent", null)));
        }

        private Map<String, Object> stored() {
            return PlainJson.object("field", field, "name", name, "former", formerFields, "fill", fill,
                    "absent", Objects.toString(absentAt, null));
        }
    }

    public static SourceTable of(Map<String, String> properties) {
        JsonFields stored = JsonFields.read(properties.getOrDefault(PROPERTY, "{\"columns\":[]}"));
        return new SourceTable(stored.text("origin", null), stored.objects("columns").stream().map(Column::of).toList(),
                ChangeMark.parse(stored.text("since", null)), stored.text("key", null),
                ChangeMark.parse(stored.text("truncation", null)));
    }

    /// Empty for a table that is no copy.
    public Map<String, String> properties() {
        if (origin == null) return Map.of();
        return Map.of(PROPERTY, PlainJson.write(PlainJson.object("origin", origin,
                "columns", columns.stream().map(Column::stored).toList(), "since", Objects.toString(since, null),
                "key", key, "truncation", Objects.toString(truncation, null))));
    }

    /// The name that a column of the copy has in the database. A table that is no copy has only its own names.
    public String fieldOf(String column) {
        return columns.stream().filter(each -> each.name.equals(column)).map(Column::field).findAny().orElse(column);
    }

    public SourceTable withChangeOf(String table) {
        return table.equals(origin) || isOfSeveral() ? this
                : new SourceTable(origin == null ? table : SEVERAL, columns, since, key, truncation);
    }

    /// Whether one topic has the changes of several tables, such as shards. What one of them drops, others may have.
    public boolean isOfSeveral() {
        return SEVERAL.equals(origin);
    }

    public SourceTable withColumns(List<Column> later, ChangeMark first) {
        return new SourceTable(origin, later, first, key, truncation);
    }

    public SourceTable withKey(String later) {
        return new SourceTable(origin, columns, since, later, truncation);
    }

    public SourceTable truncatedAt(ChangeMark change) {
        return truncation != null && change.wasSentBefore(truncation) ? this
                : new SourceTable(origin, columns, since, key, change);
    }

    /// Whether the row of this change is gone already.
    public boolean hasTruncated(ChangeMark change) {
        return truncation != null && change.wasSentBefore(truncation);
    }
}
