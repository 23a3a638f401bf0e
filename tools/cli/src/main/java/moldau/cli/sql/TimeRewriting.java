package moldau.cli.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.cli.sql.NameScope.Named;
import moldau.registry.format.LogicalType;
import moldau.registry.record.TimeText;

/// Rewrites a query so that times which a schema spells as numbers, texts or objects are compared and sorted as times.
/// The columns keep their types, so the values are printed as they were written, and a count is still a number beside
/// another number.
final class TimeRewriting {
    /// The functions that take times, and neither numbers nor texts in their place.
    private static final Pattern ON_TIMES = Pattern.compile("date_?(trunc|part|diff|sub|add)|time_bucket|strftime|age"
            + "|epoch(_us|_ns)?|timezone|last_day|(iso)?year(week)?|isodow|quarter|month(name)?|week(day|ofyear)?"
            + "|day(name|of\\w+)?|hour|minute|(milli|micro)?second|century|decade|julian|isfinite|isinf");
    private static final Pattern BY_SECOND_ARGUMENT = Pattern.compile("arg_?(max|min)(_null)?|(max|min)_by");
    private static final Pattern ORDERING = Pattern.compile("COMPARE_((LESS|GREATER)THAN\\w*|BETWEEN)");

    private final LockedDatabase database;
    private final Set<String> remarks = new LinkedHashSet<>();

    TimeRewriting(LockedDatabase database) {
        this.database = database;
    }

    /// Returns a tree that equals the statement if nothing has to change.
    SyntaxTree of(SyntaxTree statement, List<TopicTable> tables) throws SQLException {
        return tables.stream().anyMatch(TopicTable::hasSchema) ? node(statement, new NameScope(tables)) : statement;
    }

    Set<String> remarks() {
        return remarks;
    }

    private SyntaxTree node(SyntaxTree node, NameScope outer) throws SQLException {
        boolean isQuery = node.is("SELECT_NODE") || node.is("SET_OPERATION_NODE");
        NameScope scope = isQuery ? outer.within(node) : outer;
        var parts = new LinkedHashMap<Object, Object>();
        for (var each : node.parts().entrySet()) {
            String name = (String) each.getKey();
            parts.put(name, switch (name) {
                case "select_list" -> selected(node, scope);
                case "modifiers" -> modifiers(node, scope);
                case "orders", "arg_orders" -> orders(node.list(name), scope, List.of());
                case "arguments" -> arguments(node, scope);
                default -> part(each.getValue(), scope);
            });
        }
        var copy = new SyntaxTree(parts);
        if (node.is("SET_OPERATION_NODE") && !copy.values("modifiers").equals(node.values("modifiers"))) {
            // A set operation can be sorted only by its own columns.
            return copy.with("modifiers", List.of()).asSubquery(database).with("modifiers", parts.get("modifiers"));
        }
        if (node.text("type").startsWith("COMPARE_")) return comparison(node, copy, scope);
        if (node.is("OPERATOR_COALESCE") && scope.originOf(node).isTime()) return comparison(node, copy, scope);
        if (node.text("subquery_type").equals("ANY") && scope.originOfRows(node).isTime()
                && isConverted(scope.originOf(node.child("child")))) {
            String time = TimeConversions.of(scope.originOf(node.child("child")).spelling(), false);
            return copy.with("child", filled(time, copy.child("child")).parts());
        }
        if (node.is("OPERATOR_CAST") && scope.originOf(node).isTime()) {
            Origin from = scope.originOf(node.child("child"));
            if (from.spelling() == null || from.spelling() == LogicalType.TIMESTAMP_TEXT) return copy;
            return copy.with("child", filled(TimeConversions.of(from.spelling(), true), copy.child("child")).parts());
        }
        return node.arguments().isEmpty() ? copy : call(node, copy, scope);
    }

    private Object part(Object part, NameScope scope) throws SQLException {
        if (part instanceof Map<?, ?> map) return node(new SyntaxTree(map), scope).parts();
        if (!(part instanceof List<?> list)) return part;
        var copy = new ArrayList<>();
        for (Object each : list) copy.add(part(each, scope));
        return copy;
    }

    private List<Object> arguments(SyntaxTree call, NameScope scope) throws SQLException {
        var all = new ArrayList<>();
        for (SyntaxTree each : call.list("arguments")) {
            SyntaxTree argument = each.child("expression");
            boolean isLambda = argument.is("LAMBDA") && !all.isEmpty();
            all.add(part(each.parts(),
                    isLambda ? scope.withinLambda(argument, scope.originOf(call.arguments().getFirst())) : scope));
        }
        return all;
    }

    /// A column keeps the name that its expression had.
    private List<Object> selected(SyntaxTree query, NameScope scope) throws SQLException {
        var all = new ArrayList<>();
        for (SyntaxTree each : query.list("select_list")) {
            SyntaxTree item = node(each, scope);
            all.add((item.equals(each) || each.is("STAR") ? item : item.with("alias", each.heading(database))).parts());
        }
        return all;
    }

    private List<Object> modifiers(SyntaxTree query, NameScope scope) throws SQLException {
        var all = new ArrayList<>();
        for (SyntaxTree each : query.list("modifiers")) {
            all.add((each.is("ORDER_MODIFIER") ? each.with("orders", orders(each.list("orders"), scope, scope.result()))
                    : node(each, scope)).parts());
        }
        return all;
    }

    /// @param result the columns that a key may name by their alias or position
    private List<Object> orders(List<SyntaxTree> orders, NameScope scope, List<Named> result) throws SQLException {
        var all = new ArrayList<>();
        for (SyntaxTree order : orders) {
            List<Named> keys = keys(order.child("expression"), scope, result);
            if (keys.stream().allMatch(each -> sortKey(each.origin()) == null)) {
                all.add(part(order.parts(), scope));
                continue;
            }
            for (int i = 0; i < keys.size(); i++) {
                for (SyntaxTree each : sortedBy(keys.get(i), i + 1, scope, !result.isEmpty() && scope.groupsByAll())) {
                    all.add(order.with("expression", each.parts()).parts());
                }
            }
        }
        return all;
    }

    /// @param position of the column in `ORDER BY ALL`
    /// @param needsAggregate as after `GROUP BY ALL`, where a further expression is not taken for one of the groups
    private List<SyntaxTree> sortedBy(Named key, int position, NameScope scope, boolean needsAggregate)
            throws SQLException {
        String time = sortKey(key.origin());
        if (time == null) return List.of(filled(Integer.toString(position)));
        SyntaxTree value = node(key.expression(), scope);
        if (needsAggregate && value.all().map(SyntaxTree::function).noneMatch(FieldUses.CHOOSING.asMatchPredicate())) {
            value = filled("any_value($1)", value);
        }
        // Texts that are no times come last, in their own order.
        return List.of(filled(time, value), filled("if(" + time + " is null, $1, null)", value));
    }

    private static List<Named> keys(SyntaxTree key, NameScope scope, List<Named> result) {
        if (key.is("STAR")) {
            boolean isAll = key.child("expr").parts().isEmpty() && !result.contains(Named.OTHERS);
            return isAll ? result : List.of();
        }
        if (key.integer() instanceof Integer position && position > 0) {
            return result.stream().takeWhile(each -> each.name() != null).skip(position - 1).limit(1).toList();
        }
        List<?> names = key.values("column_names");
        return List.of(result.stream()
                .filter(each -> names.size() == 1 && names.getFirst().toString().equalsIgnoreCase(each.name()))
                .findFirst().orElseGet(() -> new Named("", "", scope.originOf(key), key)));
    }

    /// Returns the conversion by which values are sorted, or null if their own order is right.
    private String sortKey(Origin origin) {
        if (!origin.isText() || origin.spelling() == null) return null;
        if (holdsTimes(origin)) return TimeConversions.of(origin.spelling(), hasNanos(origin));
        if (sampled(origin) == ColumnType.TEXT_AND_TIMES) {
            remarks.add(origin.table().topic + ": " + ColumnViews.quoted(String.join(".", origin.path()))
                    + " is sorted as text, because only some of its values are times");
        }
        return null;
    }

    private static SqlType sampled(Origin origin) {
        return origin.table().sampledType(origin.path());
    }

    private static boolean looksLikeTimes(Origin origin) {
        return sampled(origin) instanceof ColumnType type && type.isTime();
    }

    private static boolean holdsTimes(Origin origin) {
        return origin.spelling() != null && (origin.declared().logical() != null || looksLikeTimes(origin));
    }

    private static boolean hasNanos(Origin origin) {
        return origin.spelling() == LogicalType.EPOCH_NANOS
                || origin.spelling() == LogicalType.TIMESTAMP_TEXT && sampled(origin) == ColumnType.NANO_TIME;
    }

    /// Whether a value is converted where SQL needs a time. A whole column of texts changes its type instead, see
    /// [Typing#inferred].
    private static boolean isConverted(Origin origin) {
        return holdsTimes(origin) && !(origin.isText() && origin.path().size() == 1 && looksLikeTimes(origin));
    }

    private SyntaxTree comparison(SyntaxTree node, SyntaxTree copy, NameScope scope) throws SQLException {
        List<Origin> origins = node.operands().stream().map(scope::originOf).toList();
        List<Origin> fields = origins.stream().filter(each -> each.spelling() != null).toList();
        if (fields.isEmpty()) return copy;
        List<String> literals = node.operands().stream().map(SyntaxTree::string).filter(Objects::nonNull).toList();
        boolean hasTime = origins.stream().anyMatch(Origin::isTime);
        if (!hasTime && !comparesTimes(node, fields, literals)) return copy;
        boolean keepsNanos = !hasTime && fields.stream().allMatch(TimeRewriting::hasNanos)
                && literals.stream().allMatch(each -> ColumnType.NANO_TIME.timeCell(each) != null);
        boolean isTextWithText = !hasTime && fields.size() < origins.size()
                && fields.stream().allMatch(Origin::isText);
        var operands = new ArrayList<SyntaxTree>();
        for (SyntaxTree each : copy.operands()) {
            Origin origin = isTextWithText ? fields.getFirst() : origins.get(operands.size());
            boolean converts = hasTime ? isConverted(origin) : origin.spelling() != null;
            SyntaxTree value = isTextWithText ? filled("$1::varchar", each) : each;
            operands.add(converts ? filled(TimeConversions.forComparison(origin.spelling(), keepsNanos), value) : each);
        }
        // A text that is no time is still compared as a text.
        return isTextWithText ? filled("coalesce($1, $2)", copy.withOperands(operands), copy)
                .with("alias", copy.text("alias")) : copy.withOperands(operands);
    }

    /// Whether a comparison means times, although none of its operands is one in SQL.
    private static boolean comparesTimes(SyntaxTree node, List<Origin> fields, List<String> literals) {
        boolean isOrdering = ORDERING.matcher(node.text("type")).matches();
        if (fields.size() + literals.size() < node.operands().size()) {
            // A computed bound is a time wherever its text is one.
            return isOrdering && fields.stream().allMatch(each -> each.isText() && holdsTimes(each));
        }
        if (!literals.isEmpty()) return literals.stream().allMatch(each -> isTime(each, fields.getFirst()));
        boolean areAlike = fields.stream().map(Origin::spelling).distinct().count() == 1;
        if (areAlike && !(fields.getFirst().isText() && isOrdering)) return false;
        return fields.stream().allMatch(TimeRewriting::holdsTimes);
    }

    private static boolean isTime(String literal, Origin field) {
        if (!field.isText()) return JsonCells.exact(literal.strip()) == null && !literal.startsWith("{");
        return field.declared().logical() != null || TimeText.parse(literal) != null;
    }

    private SyntaxTree call(SyntaxTree node, SyntaxTree copy, NameScope scope) throws SQLException {
        String name = node.function();
        List<Origin> origins = node.arguments().stream().map(scope::originOf).toList();
        var arguments = new ArrayList<>(copy.arguments());
        if ((name.equals("min") || name.equals("max")) && sortKey(origins.getFirst()) instanceof String key) {
            arguments.add(1, filled(key, arguments.getFirst()));
            return filled("coalesce($1, $2)", copy.withCall("arg_" + name, arguments), copy)
                    .with("alias", copy.text("alias"));
        }
        if (name.matches("greatest|least") && sortKey(scope.originOf(node)) instanceof String key) {
            String pair = "if($1 is null, null, {'time': " + key + ", 'text': $1})";
            for (int i = 0; i < arguments.size(); i++) arguments.set(i, filled(pair, arguments.get(i)));
            return filled("($1).text", copy.withCall(name, arguments)).with("alias", copy.text("alias"));
        }
        if (BY_SECOND_ARGUMENT.matcher(name).matches() && origins.size() > 1) {
            if (sortKey(origins.get(1)) instanceof String key) arguments.set(1, filled(key, arguments.get(1)));
        }
        for (int i = 0; i < arguments.size(); i++) {
            Origin each = origins.get(i);
            if (each.spelling() == null || !needsTime(name, each, origins) || !isConverted(each)) continue;
            arguments.set(i, filled(TimeConversions.of(each.spelling(), false), arguments.get(i)));
        }
        return arguments.equals(copy.arguments()) ? copy : copy.withCall(name, arguments);
    }

    private static boolean needsTime(String function, Origin argument, List<Origin> all) {
        boolean isCount = argument.spelling().isCount();
        boolean hasTime = all.stream().anyMatch(Origin::isTime);
        return switch (function) {
            // A count of days may be added to the first day of 1970.
            case "+", "date_add" -> !isCount || all.contains(Origin.INTERVAL)
                    || hasTime && argument.spelling() != LogicalType.EPOCH_DAYS;
            case "-" -> !isCount || hasTime;
            case "greatest", "least" -> hasTime;
            case "epoch_ms" -> !isCount;
            default -> ON_TIMES.matcher(function).matches();
        };
    }

    private SyntaxTree filled(String template, SyntaxTree... values) throws SQLException {
        return SyntaxTree.expression(database, template, List.of(values));
    }
}
