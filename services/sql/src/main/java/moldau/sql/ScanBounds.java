package moldau.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import moldau.records.csv.CsvColumns;

/// The partitions, offsets and times outside of which a query needs no record of a topic. The bounds may be wider than
/// the query's conditions, because DuckDB still applies those.
final class ScanBounds {
    /// Clock keywords. The parser reports them as column references, but they are constant within a query.
    private static final Set<String> CLOCKS = Set.of("current_date", "current_timestamp");
    private static final Set<String> CONSTANT_CLASSES = Set.of("", "CONSTANT", "CAST", "TYPE", "FUNCTION");

    /// Both ends are included.
    static final class Range {
        long least = Long.MIN_VALUE;
        long most = Long.MAX_VALUE;

        boolean contains(long value) {
            return value >= least && value <= most;
        }
    }

    final Range partitions = new Range();
    final Range offsets = new Range();
    final Range timesMs = new Range();
    /// How many records, whichever they are, give the whole result.
    long rowsMax = Long.MAX_VALUE;
    private final Map<String, Range> byColumn =
            Map.of(CsvColumns.PARTITION, partitions, CsvColumns.OFFSET, offsets, CsvColumns.TIMESTAMP, timesMs);
    private final LockedDatabase database;
    private final SyntaxTree query;
    private final List<SyntaxTree> references;
    private String tableName;

    /// @param references the places where the query names the topic
    ScanBounds(LockedDatabase database, SyntaxTree query, List<SyntaxTree> references) throws SQLException {
        this.database = database;
        this.query = query;
        this.references = references;
        SyntaxTree table = references.getFirst();
        if (references.size() > 1 || !table.values("column_name_alias").isEmpty() || isSampled(table)) return;
        tableName = table.text(table.text("alias").isEmpty() ? "table_name" : "alias");
        for (SyntaxTree select : query.all().toList()) {
            if (select.child("from_table").parts() != table.parts() || isSampled(select)) continue;
            narrow(select.child("where_clause"));
            limit(select);
        }
    }

    /// The bounds in a new transaction, whose `now()` is later.
    ScanBounds renewed() throws SQLException {
        return new ScanBounds(database, query, references);
    }

    /// Only a `SELECT` that does nothing but show a few rows, such as `from clicks limit 10`, can do with any records.
    /// It may be a part of the query, so that `describe` reads the same records.
    private void limit(SyntaxTree select) {
        List<SyntaxTree> modifiers = select.list("modifiers");
        boolean onlyShows = select.all().allMatch(each -> each.text("class").matches("|STAR|COLUMN_REF|CONSTANT"))
                && select.child("where_clause").isEmpty() && select.values("group_expressions").isEmpty()
                && select.text("aggregate_handling").equals("STANDARD_HANDLING");
        if (!onlyShows || modifiers.size() != 1 || !modifiers.getFirst().child("offset").isEmpty()) return;
        SyntaxTree limit = modifiers.getFirst();
        String count = limit.child("limit").child("literal").text("text");
        boolean isPercent = limit.parts().values().stream().anyMatch(each -> ("" + each).matches(".*PERCENT.*"));
        if (limit.is("LIMIT_MODIFIER") && !isPercent && count.matches("\\d{1,9}")) rowsMax = Long.parseLong(count);
    }

    private static boolean isSampled(SyntaxTree node) {
        return !node.child("sample").parts().isEmpty();
    }

    private void narrow(SyntaxTree condition) throws SQLException {
        SyntaxTree left = condition.child("left");
        SyntaxTree right = condition.child("right");
        List<SyntaxTree> children = condition.list("children");
        switch (condition.text("type")) {
            case "CONJUNCTION_AND" -> {
                for (SyntaxTree each : children) narrow(each);
            }
            case "COMPARE_LESSTHAN", "COMPARE_LESSTHANOREQUALTO" -> ordered(left, right);
            case "COMPARE_GREATERTHAN", "COMPARE_GREATERTHANOREQUALTO" -> ordered(right, left);
            case "COMPARE_EQUAL" -> {
                ordered(left, right);
                ordered(right, left);
            }
            case "COMPARE_BETWEEN" -> {
                ordered(condition.child("lower"), condition.child("input"));
                ordered(condition.child("input"), condition.child("upper"));
            }
            case "COMPARE_IN" -> among(children.getFirst(), children.subList(1, children.size()));
            default -> { }
        }
    }

    /// Notes that `low` is at most `high`.
    private void ordered(SyntaxTree low, SyntaxTree high) throws SQLException {
        Range below = rangeOf(low);
        Range above = rangeOf(high);
        Double most = below == null ? null : valueOf(high, below);
        Double least = above == null ? null : valueOf(low, above);
        if (most != null) below.most = Math.min(below.most, (long) Math.ceil(most));
        if (least != null) above.least = Math.max(above.least, (long) Math.floor(least));
    }

    private void among(SyntaxTree column, List<SyntaxTree> candidates) throws SQLException {
        Range range = rangeOf(column);
        if (range == null) return;
        double least = Double.POSITIVE_INFINITY;
        double most = Double.NEGATIVE_INFINITY;
        for (SyntaxTree each : candidates) {
            Double value = valueOf(each, range);
            if (value == null) return;
            least = Math.min(least, value);
            most = Math.max(most, value);
        }
        range.least = Math.max(range.least, (long) Math.floor(least));
        range.most = Math.min(range.most, (long) Math.ceil(most));
    }

    /// @return null unless the expression is one of the table's columns that can be bounded
    private Range rangeOf(SyntaxTree expression) {
        List<?> names = expression.values("column_names");
        boolean isOurs = names.size() == 1 || names.size() == 2 && tableName.equalsIgnoreCase((String) names.get(0));
        return isOurs ? byColumn.get(((String) names.getLast()).toLowerCase(Locale.ROOT)) : null;
    }

    /// @return null unless the expression has one value for all rows
    private Double valueOf(SyntaxTree expression, Range range) throws SQLException {
        if (!expression.all().allMatch(ScanBounds::isConstant)) return null;
        String number = range == timesMs ? "epoch(try_cast(x as timestamptz)) * 1000" : "try_cast(x as double)";
        String value = database.value("select " + number + " from (" + expression.asQuery(database) + ") t(x)");
        return value == null || value.equalsIgnoreCase("NaN") ? null : Double.valueOf(value);
    }

    private static boolean isConstant(SyntaxTree node) {
        List<?> names = node.values("column_names");
        if (names.size() == 1) return CLOCKS.contains(((String) names.getFirst()).toLowerCase(Locale.ROOT));
        return CONSTANT_CLASSES.contains(node.text("class"))
                && !node.text("function_name").matches(".*(random|uuid|unnest).*");
    }
}
