package moldau.cli.sql;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.records.format.DataType;
import moldau.records.format.LogicalType;

/// What is known about the values of an expression, which mostly come from a topic's field.
///
/// @param sql their type in SQL; null if it is not known
/// @param time how they spell a time; null if they do not
/// @param type of a field, as the query sees it
/// @param table null if the values are computed
/// @param path the field's names in the record, with [#ELEMENT] for the elements of a list or a map
record Origin(String sql, SpelledTime time, SqlType type, DataType declared, TopicTable table, List<String> path) {
    static final String ELEMENT = "[]";
    static final Origin UNKNOWN = computed(null);
    static final Origin NULL = computed(ColumnType.MISSING.sql());
    static final Origin BOOLEAN = computed("boolean");
    private static final Pattern TIME_TYPE = Pattern.compile("(?i)date|interval|time[\\w ]*");

    static Origin ofField(SqlType type, DataType declared, TopicTable table, List<String> path) {
        LogicalType spelling = spelling(type, declared);
        SpelledTime time = spelling == null ? null : new SpelledTime(spelling, spelling.kind(),
                table.topic + ": " + ColumnViews.quoted(String.join(".", path)), declared.logical() != null);
        return new Origin(type.sql(), time, type, declared, table, path);
    }

    /// Any string of a schema may hold a timestamp.
    private static LogicalType spelling(SqlType type, DataType declared) {
        boolean isText = type == ColumnType.TEXT;
        DataType.Logical logical = declared.logical();
        if (logical == null) {
            return isText && declared.branches().contains(DataType.Simple.TEXT) ? LogicalType.TIMESTAMP_TEXT : null;
        }
        boolean isAsDeclared = logical.spelled() == DataType.Simple.TEXT ? isText
                : type == ColumnType.INTEGER || type instanceof StructType || isJson(type)
                        || isText && logical.type().isCount();
        return isAsDeclared && !logical.isDecimal() ? logical.type() : null;
    }

    static Origin computed(String sql) {
        return computed(sql, null);
    }

    static Origin computed(String sql, SpelledTime time) {
        return new Origin(sql, time, ColumnType.UNKNOWN, DataType.Simple.ANY, null, List.of());
    }

    /// @param name in SQL
    Origin field(String name) {
        if (type instanceof StructType struct) {
            return struct.members().entrySet().stream().filter(each -> each.getValue().name().equalsIgnoreCase(name))
                    .map(each -> below(each.getValue().type(), declared.field(each.getKey()), each.getKey()))
                    .findFirst().orElse(UNKNOWN);
        }
        return isJson(type) ? below(type, declared.field(name), name) : element();
    }

    /// What `->>` takes out by a name or a path such as `$.a.b`. Only a declared time is more than a text.
    Origin textAt(String jsonPath) {
        Origin part = this;
        for (String each : jsonPath.replaceFirst("^\\$\\.", "").split("\\.")) {
            part = part.below(ColumnType.TEXT, part.declared.field(each), each);
        }
        return part.isDeclaredTime() ? part : computed(ColumnType.TEXT.sql());
    }

    Origin element() {
        return switch (type) {
            case SqlType.ListOf list -> below(list.element(), declared.element(), ELEMENT);
            case SqlType.MapOf map -> below(map.element(), declared.element(), ELEMENT);
            default -> sql != null && sql.matches("[\\w ]+(\\([\\d, ]+\\))?\\[]")
                    ? computed(sql.substring(0, sql.length() - ELEMENT.length())) : UNKNOWN;
        };
    }

    private Origin below(SqlType part, DataType itsDeclared, String step) {
        return ofField(part, itsDeclared, table, Stream.concat(path.stream(), Stream.of(step)).toList());
    }

    private static boolean isJson(SqlType type) {
        return type == ColumnType.JSON || type == ColumnType.ANY_JSON;
    }

    /// Whether SQL itself knows the values as times or intervals.
    boolean isTime() {
        return isTime(sql);
    }

    static boolean isTime(String sql) {
        return sql != null && TIME_TYPE.matcher(sql).matches();
    }

    boolean isText() {
        return type == ColumnType.TEXT;
    }

    /// Whether a schema says that the values spell times.
    boolean isDeclaredTime() {
        return time != null && time.isDeclared();
    }

    /// Whether the values spell times, by their schema or by the topic's sample.
    boolean holdsTimes() {
        return time != null && (time.isDeclared() || looksLikeTimes());
    }

    /// The type that the sample's values of this field would have without a schema.
    SqlType sampledType() {
        return table.sampledType(path);
    }

    boolean looksLikeTimes() {
        return sampledType() instanceof ColumnType single && single.isTime();
    }

    boolean hasNanos() {
        return time.kind() == LogicalType.Kind.TIMESTAMP && (time.type() == LogicalType.EPOCH_NANOS
                || time.type() == LogicalType.TIMESTAMP_TEXT && sampledType() == ColumnType.NANO_TIME);
    }

    /// The declared times in these values, which may be structs, lists or maps.
    Stream<SpelledTime> timesWithin() {
        if (isDeclaredTime()) return Stream.of(time);
        if (!(type instanceof StructType struct)) return type.isNested() ? element().timesWithin() : Stream.empty();
        return struct.members().entrySet().stream()
                .flatMap(it -> below(it.getValue().type(), declared.field(it.getKey()), it.getKey()).timesWithin());
    }

    /// The origin of a value that is one of these. It is unknown unless all mean the same.
    static Origin common(List<Origin> choices) {
        List<Origin> known = choices.stream().filter(each -> each != NULL).toList();
        if (known.isEmpty()) return choices.isEmpty() ? UNKNOWN : NULL;
        return known.stream().allMatch(known.getFirst()::isLike) ? known.getFirst() : UNKNOWN;
    }

    boolean isLike(Origin other) {
        if (isTime() && other.isTime()) return true;
        if (time != null || other.time != null) {
            return time != null && time.isLike(other.time) && isText() == other.isText();
        }
        if (sql == null || other.sql == null) return false;
        if (!type.isNested() && !other.type.isNested()) return sql.equalsIgnoreCase(other.sql);
        if (!type.equals(other.type)) return false;
        if (!(type instanceof StructType struct)) return element().isLike(other.element());
        return declared.equals(other.declared)
                || struct.members().values().stream().allMatch(it -> field(it.name()).isLike(other.field(it.name())));
    }
}
