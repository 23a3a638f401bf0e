package moldau.cli.sql;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tracks a query's list subscripts. DuckDB indexes lists from 1 and JSON arrays from 0, and in release 0.5.0 lists
/// were JSON. A query counts as zero-based if it uses `[0]`, which is always null in a list, or passes an element to a
/// JSON operator. Its constant subscripts are then incremented. A script for a later release gets no guess.
final class ListSubscripts {
    private final Set<SyntaxTree> constants = new HashSet<>();
    private final boolean guesses;
    private boolean countsFromZero;
    private boolean hasComputed;

    ListSubscripts(ScriptRelease release) {
        this.guesses = release != ScriptRelease.LATER;
    }

    /// Records the subscript, if this use of a list has one.
    void note(FieldUse use) {
        if (use.isWhole() || !(use.path().getFirst() instanceof FieldUse.Index(SyntaxTree subscript))) return;
        Integer index = subscript.integer();
        hasComputed |= index == null;
        // Negative subscripts count from the end in both lists and JSON, so they need no adjustment.
        if (index == null || index < 0) return;
        constants.add(subscript);
        countsFromZero |= guesses && (index == 0 || use.isByJsonOperator());
    }

    /// Returns the query with zero-based subscripts converted to DuckDB's one-based ones.
    SyntaxTree adjusted(LockedDatabase database, SyntaxTree query) throws SQLException {
        if (!countsFromZero) return query;
        // A column without an alias is named after its expression, as the user wrote it.
        var named = new HashMap<SyntaxTree, SyntaxTree>();
        for (SyntaxTree each : query.child("node").list("select_list")) {
            if (each.is("STAR") || each.all().noneMatch(constants::contains)) continue;
            named.put(each, each.with("alias", each.heading(database)));
        }
        return query.replaced(node -> named.getOrDefault(node, node)).replaced(node -> !constants.contains(node) ? node
                : node.with("literal", Map.of("kind", "INTEGER", "text", Integer.toString(node.integer() + 1))));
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
