package moldau.cli.values;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Random queries that reach into the structs, lists and maps of any table that has a column `_offset`.
final class NestedQueries {
    private static final Pattern SINGLE = Pattern.compile("BIGINT|DOUBLE|VARCHAR|BOOLEAN|TIMESTAMP WITH TIME ZONE");

    /// @param list the last list on the way to the value; null if there is none
    /// @param rest the way from an element of that list to the value
    /// @param example one of its values, as a constant
    private record Value(String sql, String type, String list, String rest, String example) {
        boolean isNumber() {
            return type.equals("BIGINT") || type.equals("DOUBLE");
        }
    }

    private final PlainDuckDb database;
    private final Scalars scalars;
    private final String table;

    NestedQueries(PlainDuckDb database, Scalars scalars, String table) {
        this.database = database;
        this.scalars = scalars;
        this.table = table;
    }

    String next() {
        Value one = value();
        Value two = value();
        String from = " from " + table + " where " + condition();
        if (one.list != null && scalars.oneIn(2)) return overList(one, from);
        return switch (scalars.random().nextInt(8)) {
            case 0 -> "select count(*) n, " + aggregate(one, one.sql) + " a" + from;
            case 1 -> "select " + one.sql + " g, " + aggregate(two, two.sql) + " a" + from + " group by 1 order by 1";
            case 2 -> "select _offset, " + one.sql + " a" + from + " order by " + two.sql + " desc, _offset limit 20";
            case 3 -> "select distinct " + one.sql + " a, " + two.sql + " b" + from + " order by all";
            case 4 -> "select _offset, rank() over (partition by " + one.sql + " order by " + two.sql + ") r" + from
                    + " order by 1";
            case 5 -> "with part as (select *" + from + ") select count(*) n from part l join " + table + " r on l."
                    + one.sql + " = r." + one.sql;
            case 6 -> "select max(x) m from (select " + one.sql + " x" + from + ") where " + comparison(one, "x");
            default -> "select _offset, " + one.sql + " a, " + two.sql + " b" + from + " order by _offset";
        };
    }

    private String overList(Value value, String from) {
        String element = "e" + value.rest;
        return switch (scalars.random().nextInt(3)) {
            case 0 -> "select " + aggregate(value, element) + " a from (select unnest(" + value.list + ") e"
                    + from + ")";
            case 1 -> "select sum(len(list_filter(" + value.list + ", lambda e: " + comparison(value, element)
                    + ")))::bigint n" + from;
            default -> "select list_transform(" + value.list + ", lambda e: " + element + ") l" + from
                    + " order by _offset";
        };
    }

    private String aggregate(Value value, String sql) {
        if (value.isNumber() && scalars.oneIn(2)) return "sum((" + sql + " * 2)::decimal(38, 6))";
        return scalars.pick(List.of("min(", "max(", "count(", "count(distinct ")) + sql + ")";
    }

    private String condition() {
        Value value = value();
        String test = scalars.oneIn(8) ? value.sql + " is null" : comparison(value, value.sql);
        return scalars.oneIn(3) ? test + scalars.pick(List.of(" or ", " or ", " and ")) + condition() : test;
    }

    /// A number is often compared with a whole one, to which DuckDB would round a number in JSON.
    private String comparison(Value value, String sql) {
        String other = value.isNumber() && scalars.oneIn(2) ? value.example.replaceFirst("\\..*", "") : value.example;
        return sql + scalars.pick(List.of(" > ", " <= ", " = ", " <> ", " >= ")) + other;
    }

    private Value value() {
        return Stream.generate(() -> descend(name("* exclude (_offset)"), null, "")).filter(Objects::nonNull)
                .findFirst().orElseThrow();
    }

    /// @return null if the way has led to JSON, or to nothing but nulls
    private Value descend(String sql, String list, String rest) {
        String type = database.column("select typeof(" + sql + ") from " + table + " limit 1").getFirst();
        if (type.endsWith("[]")) return descend(sql + scalars.pick(List.of("[1]", "[2]", "[-1]")), sql, "");
        if (type.startsWith("STRUCT") || type.startsWith("MAP")) {
            String key = type.startsWith("MAP") ? example("unnest(map_keys(" + sql + "))", true) : "";
            if (key == null) return null;
            String step = key.isEmpty() ? "." + name("unnest(" + sql + ")") : "[" + key + "]";
            return descend(sql + step, list, rest + step);
        }
        String example = SINGLE.matcher(type).matches() ? example(sql, type.matches("VARCHAR|TIME.*")) : null;
        return example == null ? null : new Value(sql, type, list, rest, example);
    }

    private String name(String columns) {
        return '"' + scalars.pick(database.column("describe select " + columns + " from " + table)) + '"';
    }

    private String example(String sql, boolean isQuoted) {
        List<String> all = database.column("select x::varchar from (select " + sql + " x from " + table
                + ") where x is not null limit 50");
        if (all.isEmpty()) return null;
        return isQuoted ? "'" + scalars.pick(all).replace("'", "''") + "'" : scalars.pick(all);
    }
}
