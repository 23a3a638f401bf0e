package moldau.sql;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.failure.InputLimit;
import moldau.records.json.PlainJson;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// A node of a parsed or a bound query, as DuckDB describes it in JSON. A part that is missing is an empty node.
record SyntaxTree(Map<?, ?> parts) {
    /// DuckDB limits the depth of an expression to 1,000, and each of its levels takes several of JSON.
    private static final JsonFactory DEEP = JsonFactory.builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build()).build();

    /// @throws moldau.base.failure.Failure unless the text is one query that only reads
    static SyntaxTree parse(LockedDatabase database, String sql) throws SQLException {
        if (sql.getBytes(StandardCharsets.UTF_8).length > InputLimit.QUERY.max()) {
            throw InputLimit.QUERY.failure("the text");
        }
        SyntaxTree all = of(database.value("select json_serialize_sql(" + LockedDatabase.literal(sql) + ")"));
        if (LockedDatabase.isTooDeep(all.text("error_message")) || levels(all.parts) > InputLimit.QUERY_DEPTH.max()) {
            throw LockedDatabase.tooDeep();
        }
        if (all.text("error_type").equals("parser")) {
            throw LockedDatabase.failure(Printable.escape(all.text("error_message")))
                    .hint("a name with - or . needs double quotes", "select * from \"web-clicks\"");
        }
        List<SyntaxTree> statements = all.list("statements");
        if (statements.size() != 1) throw LockedDatabase.failure("give exactly one SELECT, DESCRIBE or SUMMARIZE");
        return statements.getFirst();
    }

    /// How many expressions lie within each other.
    private static int levels(Object part) {
        Collection<?> inner = part instanceof Map<?, ?> map ? map.values()
                : part instanceof List<?> list ? list : List.of();
        int deepest = 0;
        for (Object each : inner) deepest = Math.max(deepest, levels(each));
        return part instanceof Map<?, ?> map && map.containsKey("class") ? deepest + 1 : deepest;
    }

    static SyntaxTree of(String json) {
        try (JsonParser parser = DEEP.createParser(ObjectReadContext.empty(), json)) {
            parser.nextToken();
            return new SyntaxTree((Map<?, ?>) PlainJson.value(parser));
        }
    }

    /// A text, a number or a flag, as it is written.
    String text(String name) {
        return parts.get(name) == null ? "" : parts.get(name).toString();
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
        return type.equals(parts.get("type"));
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    /// The name of the function that this node calls, in lower case; empty if it is no call.
    String function() {
        return text("function_name").toLowerCase(Locale.ROOT);
    }

    /// This node and all nodes below it.
    Stream<SyntaxTree> all() {
        var found = new ArrayList<Object>(List.of(parts));
        for (int i = 0; i < found.size(); i++) {
            if (found.get(i) instanceof Map<?, ?> map) found.addAll(map.values());
            else if (found.get(i) instanceof List<?> list) found.addAll(list);
        }
        return found.stream().filter(Map.class::isInstance).map(each -> new SyntaxTree((Map<?, ?>) each));
    }

    /// The text of a query that selects this expression.
    String asQuery(LockedDatabase database) throws SQLException {
        var select = PlainJson.object("type", "SELECT_NODE", "cte_map", Map.of(), "select_list", List.of(parts),
                "from_table", Map.of("type", "EMPTY"), "aggregate_handling", "STANDARD_HANDLING");
        var json = PlainJson.object("error", false, "statements", List.of(Map.of("node", select)));
        return database.value("select json_deserialize_sql(" + LockedDatabase.literal(PlainJson.write(json)) + ")");
    }
}
