package moldau.trials.docs;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A table of PostgreSQL with random columns, and the statements that fill, change and alter it.
final class RandomTable {
    private static final int FIRST_ROWS = 25;
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
    /// Debezium takes its scale for 2046, so the sink cannot create such a column.
    private static final String HUNDREDS = "numeric(4,-2)";
    private static final List<String> TYPES = List.of("smallint", "integer", "bigint", "float8", "boolean", "text",
            "uuid", "numeric(20,8)", "numeric(9,2)", "numeric", HUNDREDS, "numeric(3,5)", "date", "time",
            "time(3)", "timestamp", "timestamp(3)", "timestamptz", "timetz", "bytea", "jsonb", "integer[]");
    private static final Set<String> UNORDERED = Set.of("bytea", "jsonb", "integer[]");
    /// The types whose defaults Debezium's source and sink both carry.
    private static final List<String> WITH_DEFAULTS = List.of("smallint", "integer", "bigint", "float8", "boolean",
            "text", "numeric(9,2)", "date", "timestamp");

    /// @param values few literals, so that filters meet them exactly
    private record Column(String name, String type, boolean isNullable, List<String> values) {
        String definition() {
            return name + " " + type + (isNullable ? "" : " not null");
        }
    }

    final String name;
    private final Random random;
    private final List<Column> columns = new ArrayList<>();
    private int columnsMade;
    private int rowsMade;

    RandomTable(String name, Random random) {
        this.name = name;
        this.random = random;
        for (int i = random.nextInt(4, 9); i > 0; i--) addColumn(any(TYPES), random.nextInt(3) > 0);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Column addColumn(String type, boolean isNullable) {
        columns.add(new Column("c" + columnsMade++, type, isNullable,
                Stream.generate(() -> literal(type)).limit(8).toList()));
        return columns.getLast();
    }

    private String literal(String type) {
        return switch (type) {
            case "smallint" -> Short.toString((short) random.nextInt());
            case "integer" -> Integer.toString(random.nextInt());
            case "bigint" -> Long.toString(random.nextLong());
            case "float8", "numeric(9,2)" -> decimal(999_999_999, 2);
            case "boolean" -> Boolean.toString(random.nextBoolean());
            case "numeric(20,8)" -> decimal(Long.MAX_VALUE, 8);
            case "numeric" -> decimal(999_999_999, random.nextInt(7));
            case HUNDREDS -> decimal(9_999, -2);
            case "numeric(3,5)" -> decimal(999, 5);
            default -> "'" + text(type) + "'";
        };
    }

    private String decimal(long unscaledMax, int scale) {
        return BigDecimal.valueOf(random.nextLong(-unscaledMax, unscaledMax), scale).toPlainString();
    }

    private String text(String type) {
        long second = any(List.of(-1_000_000_000L, 0L, 1_772_000_000L)) + random.nextInt(any(List.of(2, 200_000)));
        String time = SECONDS.format(LocalDateTime.ofEpochSecond(second, 0, ZoneOffset.UTC))
                + any(List.of("", ".5", type.endsWith("(3)") ? ".123" : ".123456"));
        return switch (type) {
            case "date" -> time.substring(0, 10);
            case "time", "time(3)" -> time.substring(11);
            case "timetz" -> time.substring(11) + "+00:00";
            case "timestamp", "timestamp(3)" -> time;
            case "timestamptz" -> time + any(List.of("Z", "+05:30", "-08:00"));
            case "uuid" -> new UUID(random.nextLong(), random.nextLong()).toString();
            case "bytea" -> "\\x" + HexFormat.of().toHexDigits(random.nextInt());
            case "jsonb" -> "{\"n\": " + random.nextInt(9) + "}";
            case "integer[]" -> "{1," + random.nextInt() + "}";
            default -> any(List.of("", "tea", "Tea", "čaj", "9", "10", "a b"));
        };
    }

    private String value(Column column) {
        return column.isNullable && random.nextInt(5) == 0 ? "null" : any(column.values);
    }

    private String each(Function<Column, String> part) {
        return columns.stream().map(part).collect(Collectors.joining(", "));
    }

    /// The name of the sink's table.
    private String copy() {
        return "shop_public_" + name;
    }

    String create() {
        boolean needsCopy = columns.stream().anyMatch(each -> each.type.equals(HUNDREDS));
        return "create table " + name + " (id serial primary key, " + each(this::withDefault) + ");\n"
                + (needsCopy ? "create table " + copy() + " (like " + name + " including indexes);\n" : "")
                + "alter table " + name + " replica identity full;\n" + insert(FIRST_ROWS);
    }

    /// The rows have null in such columns too, which must not become the default.
    private String withDefault(Column column) {
        return column.definition() + (WITH_DEFAULTS.contains(column.type) ? " default " + any(column.values) : "");
    }

    private String insert(int rows) {
        return Stream.generate(() -> "(" + ++rowsMade + ", " + each(this::value) + ")").limit(rows)
                .collect(Collectors.joining(", ", "insert into " + name + " values ", ";\n"));
    }

    /// One `ALTER TABLE`, and then inserts, updates and a deletion.
    String change() {
        String alter = "alter table " + name + " " + alteration() + ";\n";
        Column updated = any(columns);
        return alter + insert(3) + "update %s set %s = %s where id %% 5 = %d;\ndelete from %1$s where id = %d;\n"
                .formatted(name, updated.name, value(updated), random.nextInt(5), random.nextInt(FIRST_ROWS));
    }

    private String alteration() {
        Column old = any(columns);
        int choice = random.nextInt(5);
        // The sink drops no columns, so it could not fill one that must not be null.
        if (choice == 0 && old.isNullable) {
            columns.remove(old);
            return "drop column " + old.name;
        }
        if (old.type.equals("integer")) return "alter column " + old.name + " type bigint";
        if (old.type.equals("timestamp(3)")) return "alter column " + old.name + " type timestamp(6)";
        if (choice == 1 && WITH_DEFAULTS.contains(old.type)) {
            return "alter column " + old.name + " set default " + any(old.values);
        }
        if (choice == 2) return "add column " + addColumn(any(TYPES).replace(HUNDREDS, "text"), true).definition();
        Column added = addColumn(any(WITH_DEFAULTS), choice == 3);
        return "add column " + added.definition() + " default " + any(added.values);
    }

    /// A condition on the row `after` that SQL and `--where` both understand.
    String filter() {
        return comparison() + any(List.of("", "", " and " + comparison(), " or " + comparison()));
    }

    private String comparison() {
        Column column = any(columns);
        if (UNORDERED.contains(column.type)) return "after.id > " + random.nextInt(FIRST_ROWS);
        List<String> signs = column.type.equals("boolean") ? List.of("=") : List.of("=", "!=", "<", "<=", ">", ">=");
        return "after." + column.name + " " + any(signs) + " " + any(column.values);
    }

    /// A query for the cells in which the copy differs. Numbers are compared as they are, so that no cast rounds them.
    String differences() {
        String copy = copy();
        return "select '%s', id from %1$s a full join %s b using (id) where a.id + b.id is null;\n"
                .formatted(name, copy) + columns.stream().map(each -> """
                        select '%s.%s %s', id, a.%2$s, b.%2$s from %1$s a join %s b using (id)
                        where a.%2$s is distinct from b.%2$s%s limit 1;
                        """.formatted(name, each.name, each.type, copy, each.type.equals("jsonb") ? "::jsonb" : ""))
                .collect(Collectors.joining());
    }
}
