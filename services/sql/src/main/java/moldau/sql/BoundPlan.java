package moldau.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Lists what a query does with which types, from the plan that DuckDB's binder makes of it. DuckDB has resolved the
/// names there, expanded the macros and added its own casts.
final class BoundPlan {
    static final String ORDER_BY = "order by";
    /// A cast that the query has.
    static final String CAST = "cast";
    /// A cast that DuckDB has added.
    static final String IMPLICIT_CAST = "implicit cast";
    /// Brackets after a value of JSON, which DuckDB binds as `json_extract`.
    static final String JSON_SUBSCRIPT = "json subscript";

    /// A function, a comparison, a cast or a sort key.
    ///
    /// @param name of the function, or of the comparison, such as `COMPARE_EQUAL`
    /// @param caller the name of the function that takes the result; empty if there is none
    /// @param output null if it is part of a condition, a group or a sort key
    record Operation(String name, List<SyntaxTree> operands, SyntaxTree result, String caller, Output output) {
        SyntaxTree first() {
            return operands.getFirst();
        }

        /// Whether the two compute different columns from the same rows, so that neither affects the other.
        boolean isBeside(Operation other) {
            return output != null && other.output != null && output.step == other.output.step
                    && output.column != other.output.column;
        }
    }

    /// One of the columns that a step of the plan computes.
    record Output(int step, int column) {}

    private final Set<String> casts;
    private final Set<String> subscripts;
    private final Map<Object, String> callers = new IdentityHashMap<>();
    private final Map<Object, Output> outputs = new IdentityHashMap<>();

    private BoundPlan(SyntaxTree query) {
        casts = placesOf("OPERATOR_CAST", query);
        subscripts = placesOf("ARRAY_EXTRACT", query);
    }

    /// @param query the syntax tree of `sql`
    /// @throws SQLException if the query does not bind
    static List<Operation> operations(LockedDatabase database, String sql, SyntaxTree query) throws SQLException {
        SyntaxTree plan = bind(database, sql);
        if (plan.text("error").equals("true")) {
            // This fails with the message that DuckDB's users know.
            database.execute("describe from query(" + LockedDatabase.literal(sql) + ")");
            throw new SQLException(plan.text("error_message"));
        }
        return plan.all().map(new BoundPlan(query)::operation).filter(each -> !each.operands.isEmpty()).toList();
    }

    /// Why the query does not bind; empty if it does. Unlike a failing statement, this leaves the transaction open.
    static String error(LockedDatabase database, String sql) throws SQLException {
        return bind(database, sql).text("error_message");
    }

    private static SyntaxTree bind(LockedDatabase database, String sql) throws SQLException {
        return SyntaxTree.of(database.value("select json_serialize_plan(" + LockedDatabase.literal(sql)
                + ", optimize := false, skip_null := true)"));
    }

    private static Set<String> placesOf(String type, SyntaxTree query) {
        return query.all().filter(each -> each.is(type)).map(BoundPlan::place).collect(Collectors.toSet());
    }

    private static String place(SyntaxTree node) {
        return node.text("query_location") + "+" + node.text("query_location_length");
    }

    /// Nodes come here before those below them.
    private Operation operation(SyntaxTree node) {
        if (node.text("type").matches("LOGICAL_(PROJECTION|AGGREGATE.*|WINDOW)")) noteOutputs(node);
        var operands = new ArrayList<SyntaxTree>();
        if (node.parts().containsKey("expression_class")) operands.addAll(node.list("children"));
        for (String each : List.of("expression", "left", "right", "input")) {
            if (node.child(each).parts().containsKey("expression_class")) operands.add(node.child(each));
        }
        String name = operands.isEmpty() ? "" : name(node, operands.getFirst());
        operands.forEach(each -> callers.put(each.parts(), name));
        return new Operation(name, operands, node, callers.getOrDefault(node.parts(), ""), outputs.get(node.parts()));
    }

    private void noteOutputs(SyntaxTree step) {
        int number = outputs.size();
        List<SyntaxTree> columns = step.list("expressions");
        for (int i = 0; i < columns.size(); i++) {
            var output = new Output(number, i);
            columns.get(i).all().forEach(each -> outputs.put(each.parts(), output));
        }
    }

    private String name(SyntaxTree node, SyntaxTree operand) {
        if (node.parts().containsKey("null_order")) return ORDER_BY;
        if (node.parts().containsKey("comparison")) return node.text("comparison");
        if (node.is("OPERATOR_CAST")) {
            // A cast that DuckDB adds takes the place of its operand, which may be a cast of the query.
            boolean isAdded = operand.is("OPERATOR_CAST") && place(operand).equals(place(node));
            return casts.contains(place(node)) && !isAdded ? CAST : IMPLICIT_CAST;
        }
        List<?> path = node.child("qname").values("path");
        if (path.isEmpty() || node.text("type").startsWith("COMPARE_")) return node.text("type");
        boolean isSubscript = path.getLast().equals("json_extract") && subscripts.contains(place(node));
        return isSubscript ? JSON_SUBSCRIPT : (String) path.getLast();
    }

    private static SyntaxTree typeOf(SyntaxTree expression) {
        return expression.is("VALUE_CONSTANT") ? expression.child("value").child("type")
                : expression.child("return_type");
    }

    /// The name of an expression's type, without its parameters, such as `DECIMAL` or `JSON`.
    static String type(SyntaxTree expression) {
        SyntaxTree type = typeOf(expression);
        return type.child("type_info").text("alias").equals("JSON") ? "JSON" : type.text("id");
    }

    /// Whether an expression has this type, or is a struct, a list or a map with values of it.
    static boolean holds(SyntaxTree expression, String type) {
        return typeOf(expression).all()
                .anyMatch(each -> type.equals(each.parts().get("id")) || type.equals(each.parts().get("alias")));
    }

    /// The decimal places of an expression whose type is `DECIMAL`.
    static int scale(SyntaxTree expression) {
        String scale = typeOf(expression).child("type_info").text("scale");
        return scale.isEmpty() ? 0 : Integer.parseInt(scale);
    }

    /// The value of a constant, also behind casts; null for any other expression.
    static Object constant(SyntaxTree expression) {
        return expression.is("OPERATOR_CAST") ? constant(expression.list("children").getFirst())
                : expression.child("value").parts().get("value");
    }
}
