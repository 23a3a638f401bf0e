package moldau.cli.sql;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;
import moldau.records.format.DataType;
import moldau.records.json.FieldSelection;

/// Leaves out the fields of struct columns that a query cannot reach, so that they are never decoded. DuckDB says
/// only which columns it needs. Unlike [FieldUses] this never guesses: a struct stays whole unless each mention of its
/// name continues with a dot and one of its fields.
final class StructPruning {
    /// The query's dotted names, such as `o.after.total`.
    private final List<List<String>> paths = new ArrayList<>();
    private final boolean mayUseUnnamed;

    StructPruning(SyntaxTree query) {
        var tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        query.all().forEach(node -> {
            add(node.values("column_names"));
            node.values("using_columns").forEach(each -> add(List.of(each)));
            // In `name.lower()`, the first argument stands before the function's name.
            List<?> call = node.child("qualified_name").values("path");
            if (!call.isEmpty()) add(call.subList(0, call.size() - 1));
            if (node.is("BASE_TABLE")) tables.addAll(List.of(node.text("table_name"), node.text("alias")));
        });
        mayUseUnnamed = query.all().anyMatch(StructPruning::usesUnnamed)
                || paths.stream().anyMatch(each -> tables.contains(each.getLast()));
    }

    private void add(List<?> names) {
        if (!names.isEmpty()) paths.add(names.stream().map(String::valueOf).toList());
    }

    /// Whether this part of a query can reach a column without its name. A table function may run a query in a text.
    private static boolean usesUnnamed(SyntaxTree node) {
        return switch (node.text("type")) {
            case "STAR", "POSITIONAL_REFERENCE", "PIVOT", "SHOW_REF" -> true;
            case "BASE_TABLE" -> !node.values("column_name_alias").isEmpty();
            case "JOIN" -> node.text("ref_type").equals("NATURAL");
            case "TABLE_FUNCTION" -> !node.child("function").function().equals("unnest");
            default -> false;
        };
    }

    /// The outermost fields that the query can reach.
    FieldSelection columns() {
        List<String> names = paths.stream().flatMap(List::stream).distinct().toList();
        // Underscores may have been added to a field's name to make it unique.
        if (mayUseUnnamed || names.stream().anyMatch(each -> each.endsWith("_"))) return FieldSelection.ALL;
        return names.stream().map(FieldSelection.ALL::within).reduce(FieldSelection.NONE, FieldSelection::and);
    }

    /// @param name of the column in SQL
    TopicColumns.Column of(TopicColumns.Column column, String name, DataType declared) {
        if (mayUseUnnamed) return column;
        FieldSelection used = FieldSelection.NONE;
        for (List<String> path : paths) {
            for (int i = 0; i < path.size(); i++) {
                if (!path.get(i).equalsIgnoreCase(name)) continue;
                used = used.and(FieldSelection.of(path.subList(i + 1, path.size())));
            }
        }
        return new TopicColumns.Column(column.name(), pruned(column.type(), used, declared), null);
    }

    private static SqlType pruned(SqlType type, FieldSelection used, DataType declared) {
        // Without a schema the other fields decide the type, and the parts of a date or a decimal belong together.
        boolean isRecord = declared.branches().stream().allMatch(DataType.Fields.class::isInstance);
        if (!isRecord || used.names().isEmpty() || !(type instanceof StructType struct)) return type;
        var fields = new LinkedHashMap<String, SqlType>();
        for (var each : struct.members().entrySet()) {
            String name = each.getKey();
            // A name that had to be made unique depends on the other fields.
            if (!name.equals(each.getValue().name())) return type;
            FieldSelection part = used.field(name);
            if (part != null) fields.put(name, pruned(each.getValue().type(), part, declared.field(name)));
        }
        // For a misspelled field, DuckDB's error suggests the others.
        return fields.size() == used.names().size() ? StructType.partial(fields) : type;
    }
}
