package moldau.cli.sql;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.records.json.FieldSelection;

/// The type of a nested record.
final class StructType implements SqlType {
    static final StructType EMPTY = new StructType(Map.of());

    /// @param name in SQL, which may differ from the name in the record
    record Member(int position, String name, SqlType type) {}

    private final Map<String, SqlType> fields;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final int size;
    private final FieldSelection selection;

    /// @param fields by their names in the record; the caller does not change the map any more
    StructType(Map<String, SqlType> fields) {
        this(fields, FieldSelection.ALL);
    }

    private StructType(Map<String, SqlType> fields, FieldSelection selection) {
        this.selection = selection;
        this.fields = fields;
        var taken = new HashSet<String>();
        fields.forEach((name, type) -> members.put(name, new Member(members.size(), freeName(name, taken), type)));
        size = fields.values().stream().mapToInt(SqlType::size).sum();
    }

    /// A struct that shows these fields of a record, and ignores the others.
    static StructType partial(Map<String, SqlType> fields) {
        return new StructType(fields, fields.entrySet().stream()
                .map(it -> it.getValue().selection().within(it.getKey()))
                .reduce(FieldSelection.NONE, FieldSelection::and));
    }

    @Override
    public FieldSelection selection() {
        return selection;
    }

    /// Names in SQL ignore letter case, and names in JSON do not. So a field gets underscores until its name is free.
    ///
    /// @param taken in lower case; the result is added
    static String freeName(String field, Set<String> taken) {
        String name = field.isEmpty() ? "_" : field.replace('\0', '_');
        while (!taken.add(name.toLowerCase(Locale.ROOT))) name += "_";
        return name;
    }

    Map<String, SqlType> fields() {
        return fields;
    }

    /// Returns the struct's members, keyed by their field names in the record.
    Map<String, Member> members() {
        return members;
    }

    @Override
    public int size() {
        return Math.max(1, size);
    }

    /// An empty struct is declared as JSON, because Parquet has no struct without fields.
    @Override
    public String sql() {
        if (fields.isEmpty()) return ColumnType.JSON.sql();
        return members.values().stream().map(each -> LockedDatabase.identifier(each.name) + " " + each.type.sql())
                .collect(Collectors.joining(", ", "struct(", ")"));
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof StructType struct && fields.equals(struct.fields);
    }

    @Override
    public int hashCode() {
        return fields.hashCode();
    }
}
