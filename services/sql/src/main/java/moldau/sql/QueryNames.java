package moldau.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.records.json.FieldSelection;

/// The fields that a query can reach, so that the others need not be decoded. It resolves no name: each one that
/// could be a field's counts, and a struct stays whole unless each mention of it continues with a dot.
final class QueryNames {
    /// The query's dotted names, such as `o.after.total`.
    private final List<List<String>> paths = new ArrayList<>();
    /// By each name in those, what follows it.
    private final Map<String, List<List<String>>> continuations = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final boolean mayUseUnnamed;

    QueryNames(SyntaxTree query) {
        var tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        query.all().forEach(node -> {
            add(node.values("column_names"));
            node.values("using_columns").forEach(each -> add(List.of(each)));
            // In `name.lower()`, the first argument stands before the function's name.
            List<?> call = node.child("qualified_name").values("path");
            if (!node.function().isEmpty() && !call.isEmpty()) add(call.subList(0, call.size() - 1));
            if (node.is("BASE_TABLE")) tables.addAll(List.of(node.text("table_name"), node.text("alias")));
        });
        // Underscores may have been added to a field's name to make it unique.
        mayUseUnnamed = query.all().anyMatch(QueryNames::usesUnnamed)
                || paths.stream().anyMatch(each -> tables.contains(each.getLast()))
                || paths.stream().flatMap(List::stream).anyMatch(each -> each.endsWith("_"));
    }

    private void add(List<?> names) {
        if (names.isEmpty()) return;
        List<String> path = names.stream().map(String::valueOf).toList();
        paths.add(path);
        for (int i = 0; i < path.size(); i++) {
            continuations.computeIfAbsent(path.get(i), _ -> new ArrayList<>()).add(path.subList(i + 1, path.size()));
        }
    }

    /// Whether this part of a query can reach a column without its name. A table function may run a query in a text.
    private static boolean usesUnnamed(SyntaxTree node) {
        return switch (node.text("type")) {
            case "STAR", "POSITIONAL_REFERENCE", "PIVOT" -> true;
            case "BASE_TABLE" -> !node.values("column_name_alias").isEmpty();
            case "JOIN" -> node.text("ref_type").equals("NATURAL");
            case "TABLE_FUNCTION" -> node.child("function").function().startsWith("query");
            default -> false;
        };
    }

    boolean mentions(String name) {
        return continuations.containsKey(name);
    }

    /// Whether the query has this name in this letter case.
    boolean spells(String name) {
        return paths.stream().anyMatch(each -> each.contains(name));
    }

    /// The outermost fields that the query can reach, each as a whole.
    FieldSelection columns() {
        if (mayUseUnnamed) return FieldSelection.ALL;
        return union(continuations.keySet().stream().filter(each -> Column.Own.named(each) == null)
                .map(FieldSelection.ALL::within).toList());
    }

    /// The parts of one column that the query can reach.
    FieldSelection within(String column) {
        if (mayUseUnnamed) return FieldSelection.ALL;
        return union(continuations.getOrDefault(column, List.of()).stream().map(FieldSelection::of).toList());
    }

    /// Joins halves, because each union copies its parts.
    private static FieldSelection union(List<FieldSelection> all) {
        if (all.size() <= 1) return all.isEmpty() ? FieldSelection.NONE : all.getFirst();
        return union(all.subList(0, all.size() / 2)).and(union(all.subList(all.size() / 2, all.size())));
    }
}
