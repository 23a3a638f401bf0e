package moldau.cli.sql;

import java.util.List;
import java.util.stream.Stream;
import moldau.registry.format.DataType;
import moldau.registry.format.LogicalType;

/// What is known about the values of an expression, which mostly come from a topic's field.
///
/// @param type as the query sees it
/// @param table null if the values are computed
/// @param path the field's names in the record, with [#ELEMENT] for the elements of a list or a map
record Origin(SqlType type, DataType declared, TopicTable table, List<String> path) {
    static final String ELEMENT = "[]";
    static final Origin UNKNOWN = computed(ColumnType.UNKNOWN);
    static final Origin TIME = computed(ColumnType.TIME);
    /// Topics have no intervals, so the nearest type stands in.
    static final Origin INTERVAL = computed(ColumnType.TIME_OF_DAY);

    private static Origin computed(SqlType type) {
        return new Origin(type, DataType.Simple.ANY, null, List.of());
    }

    /// @param name in SQL
    Origin field(String name) {
        if (type instanceof StructType struct) {
            return struct.members().entrySet().stream().filter(each -> each.getValue().name().equalsIgnoreCase(name))
                    .map(each -> below(each.getValue().type(), declared.field(each.getKey()), each.getKey()))
                    .findFirst().orElse(UNKNOWN);
        }
        return isJson() ? below(type, declared.field(name), name) : element();
    }

    /// What `->>` takes out by a name or a path such as `$.a.b`. Only a declared timestamp is more than a text.
    Origin textAt(String jsonPath) {
        Origin part = this;
        for (String each : jsonPath.replaceFirst("^\\$\\.", "").split("\\.")) {
            part = part.below(ColumnType.TEXT, part.declared.field(each), each);
        }
        return part.declared.logical() != null && part.spelling() == LogicalType.TIMESTAMP_TEXT ? part : UNKNOWN;
    }

    Origin element() {
        return switch (type) {
            case SqlType.ListOf list -> below(list.element(), declared.element(), ELEMENT);
            case SqlType.MapOf map -> below(map.element(), declared.element(), ELEMENT);
            default -> UNKNOWN;
        };
    }

    private Origin below(SqlType part, DataType itsDeclared, String step) {
        return new Origin(part, itsDeclared, table, Stream.concat(path.stream(), Stream.of(step)).toList());
    }

    private boolean isJson() {
        return type == ColumnType.JSON || type == ColumnType.ANY_JSON;
    }

    /// Whether SQL itself knows the values as times or intervals.
    boolean isTime() {
        return type instanceof ColumnType single && (single.isTime() || single == ColumnType.TIME_OF_DAY);
    }

    boolean isText() {
        return type == ColumnType.TEXT;
    }

    /// Returns how the values spell a time, or null if they do not. Any string of a schema may hold a timestamp.
    LogicalType spelling() {
        DataType.Logical logical = declared.logical();
        if (logical == null) {
            return isText() && declared.branches().contains(DataType.Simple.TEXT) ? LogicalType.TIMESTAMP_TEXT : null;
        }
        boolean isAsDeclared = logical.spelled() == DataType.Simple.TEXT ? isText()
                : type == ColumnType.INTEGER || type instanceof StructType || isJson();
        return isAsDeclared && !logical.isDecimal() ? logical.type() : null;
    }

    /// The origin of a value that is one of these. It is unknown unless all mean the same.
    static Origin common(List<Origin> choices) {
        if (choices.isEmpty()) return UNKNOWN;
        return choices.stream().allMatch(choices.getFirst()::isLike) ? choices.getFirst() : UNKNOWN;
    }

    private boolean isLike(Origin other) {
        if (isTime() && other.isTime()) return true;
        if (!type.equals(other.type) || spelling() != other.spelling()) return false;
        if (!(type instanceof StructType struct)) return !type.isNested() || element().isLike(other.element());
        return declared.equals(other.declared)
                || struct.members().values().stream().allMatch(it -> field(it.name()).isLike(other.field(it.name())));
    }
}
