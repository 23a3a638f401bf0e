package moldau.cli.sql;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.records.json.PlainJson;

/// A node of a query as DuckDB's parser describes it in JSON. A part that is missing is an empty node.
record SyntaxTree(Map<?, ?> parts) {
    /// @throws moldau.base.failure.Failure unless the text is one query that only reads
    static SyntaxTree parse(LockedDatabase database, String sql) throws SQLException {
        var all = new SyntaxTree((Map<?, ?>) PlainJson.read(
                database.value("select json_serialize_sql(" + LockedDatabase.literal(sql) + ")")));
        if (all.text("error_type").equals("parser")) {
            throw LockedDatabase.failure(Printable.escape(all.text("error_message")))
                    .hint("a name with - or . needs double quotes", "select * from \"web-clicks\"");
        }
        List<SyntaxTree> statements = all.list("statements");
        if (statements.size() != 1) throw LockedDatabase.failure("give exactly one SELECT, DESCRIBE or SUMMARIZE");
        return statements.getFirst();
    }

    /// Parses an expression, and puts the values in the places of `$1`, `$2` and so on.
    static SyntaxTree expression(LockedDatabase database, String template, List<SyntaxTree> values)
            throws SQLException {
        // Without its location, no node of the template equals one of the user's query.
        return parse(database, "select " + template).child("node").list("select_list").getFirst()
                .replaced(node -> node.text("class").equals("PARAMETER")
                        ? values.get(Integer.parseInt(node.text("identifier")) - 1).with("alias", "")
                        : node.with("query_location", null));
    }

    static SyntaxTree column(List<String> names) {
        return new SyntaxTree(Map.of("class", "COLUMN_REF", "type", "COLUMN_REF", "column_names", names));
    }

    String text(String name) {
        return parts.get(name) instanceof String text ? text : "";
    }

    SyntaxTree child(String name) {
        return new SyntaxTree(parts.get(name) instanceof Map<?, ?> map ? map : Map.of());
    }

    List<?> values(String name) {
        return parts.get(name) instanceof List<?> list ? list : List.of();
    }

    List<SyntaxTree> list(String name) {
        return values(name).stream().map(each -> new SyntaxTree((Map<?, ?>) each)).toList();
    }

    boolean is(String type) {
        return text("type").equals(type);
    }

    /// The value of a constant; null unless this is a text.
    String string() {
        return child("literal").text("kind").equals("STRING") ? child("literal").text("text") : null;
    }

    /// The value of a constant; null unless this is a small integer.
    Integer integer() {
        String text = child("literal").text("text");
        return string() == null && text.matches("-?\\d{1,9}") ? Integer.valueOf(text) : null;
    }

    /// The value of a constant; null unless this is a number in decimal digits.
    BigDecimal number() {
        String text = child("literal").text("text").replace("_", "");
        return string() == null && text.matches("-?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,3})?")
                ? new BigDecimal(text) : null;
    }

    boolean has(String flag) {
        return Boolean.TRUE.equals(parts.get(flag));
    }

    /// The name of the function that this node calls, in lower case; empty if it is no call.
    String function() {
        return text("function_name").toLowerCase(Locale.ROOT);
    }

    List<SyntaxTree> arguments() {
        return list("arguments").stream().map(each -> each.child("expression")).toList();
    }

    SyntaxTree withCall(String function, List<SyntaxTree> arguments) {
        return with("function_name", function).with("qualified_name", Map.of("path", List.of(function)))
                .with("arguments", arguments.stream().map(each -> Map.of("expression", each.parts)).toList());
    }

    /// What a comparison compares.
    List<SyntaxTree> operands() {
        return parts.containsKey("children") ? list("children") : operandNames().stream().map(this::child).toList();
    }

    private List<String> operandNames() {
        return parts.containsKey("input") ? List.of("input", "lower", "upper") : List.of("left", "right");
    }

    SyntaxTree withOperands(List<SyntaxTree> operands) {
        if (parts.containsKey("children")) return with("children", operands.stream().map(SyntaxTree::parts).toList());
        SyntaxTree copy = this;
        for (int i = 0; i < operands.size(); i++) copy = copy.with(operandNames().get(i), operands.get(i).parts);
        return copy;
    }

    /// A copy of this node with another part, or without it if that is null.
    SyntaxTree with(String name, Object part) {
        var copy = new LinkedHashMap<Object, Object>(parts);
        copy.compute(name, (_, _) -> part);
        return new SyntaxTree(copy);
    }

    /// A copy of this tree in which each node is replaced, after the nodes below it.
    SyntaxTree replaced(UnaryOperator<SyntaxTree> replacement) {
        var copy = new LinkedHashMap<Object, Object>(parts);
        copy.replaceAll((_, part) -> replaced(part, replacement));
        return replacement.apply(new SyntaxTree(copy));
    }

    private static Object replaced(Object part, UnaryOperator<SyntaxTree> replacement) {
        if (part instanceof List<?> list) return list.stream().map(each -> replaced(each, replacement)).toList();
        return part instanceof Map<?, ?> map ? new SyntaxTree(map).replaced(replacement).parts : part;
    }

    /// This node and all nodes below it.
    Stream<SyntaxTree> all() {
        return nodes(parts);
    }

    private static Stream<SyntaxTree> nodes(Object part) {
        if (part instanceof Collection<?> list) return list.stream().flatMap(SyntaxTree::nodes);
        return part instanceof Map<?, ?> map
                ? Stream.concat(Stream.of(new SyntaxTree(map)), nodes(map.values())) : Stream.empty();
    }

    /// Whether a column of this name is used anywhere below this node.
    boolean mentions(String column) {
        return all().flatMap(each -> each.values("column_names").stream())
                .anyMatch(each -> column.equalsIgnoreCase((String) each));
    }

    /// Whether this query at most shows a column as it is, and neither computes nor compares anything with it.
    boolean onlyShows(String column) {
        SyntaxTree select = child("node");
        if (!select.is("SELECT_NODE") || !select.child("from_table").is("BASE_TABLE")
                || all().filter(each -> each.is("SELECT_NODE")).count() > 1) {
            return false;
        }
        List<SyntaxTree> shown = select.list("select_list").stream()
                .filter(each -> each.is("STAR") || each.is("COLUMN_REF") && each.text("alias").isEmpty()).toList();
        Stream<SyntaxTree> uses = all().filter(each -> each.is("STAR") || each.is("COLUMN_REF") && each.values(
                "column_names").stream().anyMatch(name -> bare((String) name).equalsIgnoreCase(bare(column))));
        return uses.allMatch(use -> shown.stream().anyMatch(each -> each.parts == use.parts));
    }

    /// Strips the trailing underscores that are appended to a column's name to make it unique.
    private static String bare(String name) {
        return name.replaceFirst("_+$", "");
    }

    /// The name of the column that selects this computed expression.
    String heading(LockedDatabase database) throws SQLException {
        return text("alias").isEmpty() ? asQuery(database).substring("SELECT ".length()) : text("alias");
    }

    /// A query that selects all columns of this one.
    SyntaxTree asSubquery(LockedDatabase database) throws SQLException {
        SyntaxTree outer = parse(database, "from (select 1)").child("node");
        return outer.with("from_table", outer.child("from_table").with("subquery", Map.of("node", parts)).parts);
    }

    /// The text of a query that selects this expression.
    String asQuery(LockedDatabase database) throws SQLException {
        var select = PlainJson.object("type", "SELECT_NODE", "cte_map", Map.of(), "select_list", List.of(parts),
                "from_table", Map.of("type", "EMPTY"), "aggregate_handling", "STANDARD_HANDLING");
        return new SyntaxTree(Map.of("node", select)).asStatement(database);
    }

    /// The text of this statement.
    String asStatement(LockedDatabase database) throws SQLException {
        var json = PlainJson.object("error", false, "statements", List.of(parts));
        return database.value("select json_deserialize_sql(" + LockedDatabase.literal(PlainJson.write(json)) + ")");
    }
}
