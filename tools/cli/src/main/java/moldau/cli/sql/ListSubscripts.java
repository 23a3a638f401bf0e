package moldau.cli.sql;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tracks a query's list subscripts. DuckDB indexes lists from 1 and JSON arrays from 0, and in release 0.5.0 lists
/// were JSON. A query counts as zero-based if it uses `[0]`, which is always null in a list, or passes an element to a
/// JSON operator. Its constant subscripts are then incremented.
final class ListSubscripts {
    private final Set<SyntaxTree> constants = new HashSet<>();
    private boolean countsFromZero;
    private boolean hasComputed;

    /// Records the subscript, if this use of a list has one.
    void note(FieldUse use) {
        if (use.isWhole() || !(use.path().getFirst() instanceof FieldUse.Index(SyntaxTree subscript))) return;
        Integer index = subscript.integer();
        hasComputed |= index == null;
        // Negative subscripts count from the end in both lists and JSON, so they need no adjustment.
        if (index == null || index < 0) return;
        constants.add(subscript);
        countsFromZero |= index == 0 || use.isByJsonOperator();
    }

    /// Returns the SQL to run, with zero-based subscripts converted to DuckDB's one-based ones.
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

    /// Returns a note on whether subscripts start at 0 or 1; empty if the query has no subscript that this affects.
    Optional<String> remark() {
        if (countsFromZero) {
            return Optional.of("[0] is the first element of a list in this query, as in JSON; without [0] and JSON"
                    + " operators, and in computed subscripts, [1] is");
        }
        return constants.isEmpty() && !hasComputed ? Optional.empty()
                : Optional.of("[1] is the first element of a list, and ->1 is the second");
    }
}
