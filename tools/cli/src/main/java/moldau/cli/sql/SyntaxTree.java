package moldau.cli.sql;

import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.registry.json.PlainJson;

/// A node of a query as DuckDB's parser describes it in JSON. A part that is missing is an empty node.
record SyntaxTree(Map<?, ?> parts) {
    /// @throws moldau.cli.terminal.Failure unless the text is one query that only reads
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

    /// A copy of this tree.
    ///
    /// @param changes gives the parts that a node is to have in place of its own
    SyntaxTree changed(Function<SyntaxTree, Map<String, ?>> changes) {
        var copy = new LinkedHashMap<Object, Object>(parts);
        copy.replaceAll((_, part) -> changed(part, changes));
        copy.putAll(changes.apply(this));
        return new SyntaxTree(copy);
    }

    private static Object changed(Object part, Function<SyntaxTree, Map<String, ?>> changes) {
        if (part instanceof List<?> list) return list.stream().map(each -> changed(each, changes)).toList();
        return part instanceof Map<?, ?> map ? new SyntaxTree(map).changed(changes).parts : part;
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
