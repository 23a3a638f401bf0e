package moldau.cli.sql;

import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The names that one part of a query can use. It follows an expression through subqueries, joins and aliases back to
/// its [Origin]. Unlike [FieldUses] it never guesses: what it cannot follow is unknown.
final class NameScope {
    private static final Pattern GIVES_TIME = Pattern.compile("now|today|(get_)?current_(date|(local)?time(stamp)?)"
            + "|localtime(stamp)?|transaction_timestamp|make_(date|time\\w*)|to_timestamp|(try_)?strptime|date_?trunc"
            + "|time_bucket|date_add|last_day|timezone");
    private static final Pattern GIVES_INTERVAL =
            Pattern.compile("age|to_(year|quarter|month|week|day|hour|minute|(milli|micro)?second)s");
    private static final Pattern TIME_TYPE = Pattern.compile("(?i)date(time)?|time.*");

    /// A column of a table or a result.
    ///
    /// @param name null for columns whose number and names are not known
    /// @param expression by which its query selects it
    record Named(String table, String name, Origin origin, SyntaxTree expression) {
        static final Named OTHERS = new Named("", null, Origin.UNKNOWN, null);

        static Named of(String table, String name, Origin origin) {
            if (name == null) return OTHERS;
            return new Named(table, name, origin,
                    SyntaxTree.column(table.isEmpty() ? List.of(name) : List.of(table, name)));
        }
    }

    private final NameScope outer;
    private final Map<String, List<Named>> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<Named> columns = new ArrayList<>();
    private final List<Named> result = new ArrayList<>();
    private final Map<Object, NameScope> inner = new IdentityHashMap<>();
    private final Map<Object, Origin> origins = new IdentityHashMap<>();
    /// Whether a join has merged columns, so that `*` selects fewer than the tables have.
    private boolean mergesColumns;
    private boolean groupsByAll;

    NameScope(Collection<TopicTable> topics) {
        outer = null;
        for (TopicTable each : topics) tables.put(each.topic, each.viewColumns());
    }

    private NameScope(NameScope outer) {
        this.outer = outer;
        tables.putAll(outer.tables);
    }

    /// The scope within a `SELECT` or a set operation that stands in this one.
    NameScope within(SyntaxTree query) {
        if (inner.containsKey(query.parts())) return inner.get(query.parts());
        var scope = new NameScope(this);
        inner.put(query.parts(), scope);
        for (SyntaxTree each : query.child("cte_map").list("map")) {
            SyntaxTree clause = each.child("value");
            scope.tables.put(each.text("key"),
                    renamed(scope.within(clause.child("query_node")).result, "", clause.values("aliases")));
        }
        if (query.is("SELECT_NODE")) {
            scope.groupsByAll = query.text("aggregate_handling").equals("FORCE_AGGREGATES");
            scope.addTable(query.child("from_table"));
            query.list("select_list").forEach(scope::select);
        } else {
            scope.combine(query);
        }
        return scope;
    }

    /// The scope within a lambda that is applied to the elements of a list.
    NameScope withinLambda(SyntaxTree lambda, Origin list) {
        var scope = new NameScope(this);
        lambda.child("lhs").all().flatMap(each -> each.values("column_names").stream()).forEach(name -> scope.columns
                .add(Named.of("", (String) name, scope.columns.isEmpty() ? list.element() : Origin.UNKNOWN)));
        return scope;
    }

    /// The columns of this query's result.
    List<Named> result() {
        return result;
    }

    boolean groupsByAll() {
        return groupsByAll;
    }

    private void combine(SyntaxTree operation) {
        List<List<Named>> parts = operation.list("children").stream().map(each -> within(each).result).toList();
        if (parts.isEmpty() || parts.stream().anyMatch(each -> each.contains(Named.OTHERS))) {
            result.add(Named.OTHERS);
            return;
        }
        boolean isByName = operation.text("setop_type").endsWith("BY_NAME");
        for (Named first : parts.getFirst()) {
            Stream<Named> all = parts.stream().flatMap(part -> isByName
                    ? part.stream().filter(each -> each.name.equalsIgnoreCase(first.name))
                    : part.stream().skip(result.size()).limit(1));
            result.add(Named.of("", first.name, Origin.common(all.map(Named::origin).toList())));
        }
        if (isByName) result.add(Named.OTHERS);
    }

    private void addTable(SyntaxTree table) {
        if (table.is("JOIN")) {
            addTable(table.child("left"));
            addTable(table.child("right"));
            mergesColumns |= !table.values("using_columns").isEmpty() || table.text("ref_type").equals("NATURAL")
                    || table.text("join_type").matches("SEMI|ANTI");
            return;
        }
        List<Named> own = switch (table.text("type")) {
            case "EMPTY" -> List.of();
            case "BASE_TABLE" -> tables.getOrDefault(table.text("table_name"), List.of(Named.OTHERS));
            case "SUBQUERY" -> within(table.child("subquery").child("node")).result;
            default -> List.of(table.child("function").function().equals("unnest")
                    ? Named.of("", "unnest", originOf(table.child("function"))) : Named.OTHERS);
        };
        columns.addAll(renamed(own, table.text(table.text("alias").isEmpty() ? "table_name" : "alias"),
                table.values("column_name_alias")));
    }

    private static List<Named> renamed(List<Named> columns, String table, List<?> names) {
        if (!names.isEmpty() && columns.contains(Named.OTHERS)) return List.of(Named.OTHERS);
        return IntStream.range(0, columns.size()).mapToObj(i -> Named.of(table,
                i < names.size() ? (String) names.get(i) : columns.get(i).name, columns.get(i).origin)).toList();
    }

    private void select(SyntaxTree item) {
        List<?> names = item.values("column_names");
        Origin unnested = item.function().equals("unnest") && !item.arguments().isEmpty()
                ? originOf(item.arguments().getFirst()) : null;
        if (item.is("STAR") && !item.has("columns")) {
            selectAll(item);
        } else if (unnested != null && item.arguments().size() == 1 && unnested.type() instanceof StructType) {
            result.addAll(membersOf(unnested, ""));
        } else if (unnested != null && originOf(item) == Origin.UNKNOWN || item.all().anyMatch(
                each -> each.has("columns"))) {
            result.add(Named.OTHERS);
        } else {
            String name = item.text("alias");
            if (name.isEmpty() && !names.isEmpty()) name = (String) names.getLast();
            result.add(new Named("", name, originOf(item), item));
        }
    }

    private void selectAll(SyntaxTree star) {
        String relation = star.text("relation_name");
        List<Named> all = columns.stream().filter(it -> relation.isEmpty() || it.table.equalsIgnoreCase(relation))
                .toList();
        if (all.isEmpty()) all = membersOf(column(List.of(relation)), relation);
        if (mergesColumns || !star.values("qualified_exclude_list").isEmpty()) result.add(Named.OTHERS);
        for (Named each : all) {
            if (star.values("exclude_list").stream().anyMatch(it -> it.toString().equalsIgnoreCase(each.name))) {
                continue;
            }
            String name = star.list("rename_list").stream()
                    .filter(it -> it.child("key").text("column").equalsIgnoreCase(each.name))
                    .map(it -> it.text("value")).findFirst().orElse(each.name);
            result.add(star.list("replace_list").stream().filter(it -> it.text("key").equalsIgnoreCase(each.name))
                    .map(it -> new Named("", name, originOf(it.child("value")), it.child("value"))).findFirst()
                    .orElse(new Named("", name, each.origin, each.expression)));
        }
    }

    private static List<Named> membersOf(Origin origin, String struct) {
        if (!(origin.type() instanceof StructType type)) return List.of(Named.OTHERS);
        return type.members().values().stream().map(it -> Named.of(struct, it.name(), origin.field(it.name())))
                .toList();
    }

    Origin originOf(SyntaxTree expression) {
        if (!origins.containsKey(expression.parts())) origins.put(expression.parts(), follow(expression));
        return origins.get(expression.parts());
    }

    /// The origin of the one column that a subquery in an expression selects.
    Origin originOfRows(SyntaxTree subquery) {
        return Origin.common(within(subquery.child("subquery").child("node")).result.stream().map(Named::origin)
                .toList());
    }

    private Origin follow(SyntaxTree node) {
        List<SyntaxTree> children = node.list("children");
        return switch (node.text("type")) {
            case "COLUMN_REF" -> column(node.values("column_names").stream().map(String.class::cast).toList());
            case "STRUCT_EXTRACT", "ARRAY_EXTRACT" -> children.getLast().string() instanceof String name
                    ? originOf(children.getFirst()).field(name) : originOf(children.getFirst()).element();
            case "OPERATOR_COALESCE" ->
                    children.stream().map(this::originOf).anyMatch(Origin::isTime) ? Origin.TIME
                            : common(children.stream());
            case "CASE_EXPR" -> common(Stream.concat(Stream.of(node.child("else_expr")),
                    node.list("case_checks").stream().map(each -> each.child("then_expr"))));
            case "OPERATOR_CAST" -> {
                String type = node.child("type_expr").text("type_name");
                yield TIME_TYPE.matcher(type).matches() ? Origin.TIME
                        : type.equalsIgnoreCase("interval") ? Origin.INTERVAL : Origin.UNKNOWN;
            }
            case "SUBQUERY" -> node.text("subquery_type").equals("SCALAR") ? originOfRows(node) : Origin.UNKNOWN;
            default -> ofCall(node.function(), node.arguments());
        };
    }

    private Origin common(Stream<SyntaxTree> choices) {
        return Origin.common(choices.filter(each -> !each.is("VALUE_CONSTANT")).map(this::originOf).toList());
    }

    private Origin ofCall(String function, List<SyntaxTree> arguments) {
        if (GIVES_TIME.matcher(function).matches()) return Origin.TIME;
        if (GIVES_INTERVAL.matcher(function).matches()) return Origin.INTERVAL;
        if (arguments.isEmpty()) return Origin.UNKNOWN;
        Origin first = originOf(arguments.getFirst());
        Origin last = originOf(arguments.getLast());
        return switch (function) {
            case "min", "max" -> arguments.size() == 1 ? first : Origin.UNKNOWN;
            case "nullif" -> first;
            case "->>", "json_extract_string" ->
                    arguments.getLast().string() instanceof String path ? first.textAt(path) : Origin.UNKNOWN;
            case "greatest", "least", "ifnull" -> common(arguments.stream());
            case "if" -> common(arguments.stream().skip(1));
            case "unnest" -> arguments.size() == 1 ? first.element() : Origin.UNKNOWN;
            case "*" -> first == Origin.INTERVAL || last == Origin.INTERVAL ? Origin.INTERVAL : Origin.UNKNOWN;
            case "+" -> first.isTime() || last.isTime() ? Origin.TIME : Origin.UNKNOWN;
            // The difference of two dates is a number.
            case "-" -> last == Origin.INTERVAL || first.isTime() && arguments.getLast().integer() != null
                    ? Origin.TIME : Origin.UNKNOWN;
            default -> FieldUses.CHOOSING.matcher(function).matches() ? first : Origin.UNKNOWN;
        };
    }

    private Origin column(List<String> names) {
        String first = names.getFirst();
        for (Named each : columns) {
            if (names.size() > 1 && first.equalsIgnoreCase(each.table) && names.get(1).equalsIgnoreCase(each.name)) {
                return below(each, names.subList(2, names.size()));
            }
        }
        List<String> fields = names.subList(1, names.size());
        for (Named each : columns) if (first.equalsIgnoreCase(each.name)) return below(each, fields);
        if (first.matches("(?i)current_date|(current_|local)time(stamp)?")) return Origin.TIME;
        if (columns.contains(Named.OTHERS)) return Origin.UNKNOWN;
        for (Named each : result) if (first.equalsIgnoreCase(each.name)) return below(each, fields);
        return outer == null ? Origin.UNKNOWN : outer.column(names);
    }

    private static Origin below(Named column, List<String> fields) {
        Origin origin = column.origin;
        for (String each : fields) origin = origin.field(each);
        return origin;
    }
}
