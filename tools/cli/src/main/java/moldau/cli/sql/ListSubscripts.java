package moldau.cli.sql;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The numbers by which a query picks elements of a topic's lists. DuckDB counts a list from 1 and JSON from 0, and
/// queries for release 0.5.0 had JSON. A query shows that it counts from 0 by `[0]`, which in a list is always null, or
/// by giving an element to a JSON operator. Its numbers are then raised by one.
final class ListSubscripts {
    private final Set<SyntaxTree> constants = new HashSet<>();
    private boolean countsFromZero;
    private boolean hasComputed;

    /// @param use of a list
    void note(FieldUse use) {
        if (use.isWhole() || !(use.path().getFirst() instanceof FieldUse.Index(SyntaxTree subscript))) return;
        Integer index = subscript.integer();
        hasComputed |= index == null;
        // Both count from the end alike.
        if (index == null || index < 0) return;
        constants.add(subscript);
        countsFromZero |= index == 0 || use.isByJsonOperator();
    }

    /// The query as DuckDB is to run it.
    String adjusted(LockedDatabase database, SyntaxTree query, String sql) throws SQLException {
        if (!countsFromZero) return sql;
        // A column without an alias is named after its expression, as the user wrote it.
        var names = new HashMap<SyntaxTree, String>();
        for (SyntaxTree each : query.child("node").list("select_list")) {
            if (!each.text("alias").isEmpty() || each.is("STAR") || each.all().noneMatch(constants::contains)) continue;
            names.put(each, each.asQuery(database).substring("SELECT ".length()));
        }
        return query.changed(node -> {
            if (names.containsKey(node)) return Map.of("alias", names.get(node));
            if (!constants.contains(node)) return Map.of();
            return Map.of("literal", Map.of("kind", "INTEGER", "text", Integer.toString(node.integer() + 1)));
        }).asStatement(database);
    }

    /// Empty if the query picks no element from the start of a list.
    Optional<String> remark() {
        if (countsFromZero) {
            return Optional.of("[0] is the first element of a list in this query, as in JSON; without [0] and JSON"
                    + " operators, and in computed subscripts, [1] is");
        }
        return constants.isEmpty() && !hasComputed ? Optional.empty()
                : Optional.of("[1] is the first element of a list, and ->1 is the second");
    }
}
