package moldau.cli.sql;

import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import moldau.base.Printable;
import moldau.records.format.LogicalType;
import org.duckdb.DuckDBFunctions;

/// Collects the places where a query takes a [SpelledTime] as it is spelled, and the values that turn out to be no
/// times while it runs. Each field gets at most one notice of a kind. Thread-safe.
final class TimeNotices {
    private static final int EXPRESSION_CHARS_MAX = 80;

    private final LockedDatabase database;
    /// The name of the SQL function that reports a value, and returns NULL.
    private final String reporter;
    private final Map<List<String>, String> notices = Collections.synchronizedMap(new LinkedHashMap<>());

    /// @param reporter a name that no function has yet
    TimeNotices(LockedDatabase database, String reporter) throws SQLException {
        this.database = database;
        this.reporter = reporter;
        BiFunction<String, String, String> report = (notice, value) -> {
            if (value == null) return null;
            notices.computeIfAbsent(List.of(notice), _ -> notice + ", such as '" + Printable.of(value) + "'");
            return null;
        };
        try (var builder = DuckDBFunctions.scalarFunction()) {
            builder.withName(reporter).withParameters(String.class, String.class).withReturnType(String.class)
                    .withFunction(report).register(database.connection());
        }
    }

    List<String> all() {
        return List.copyOf(notices.values());
    }

    void add(SpelledTime time, String kind, String predicate) {
        notices.putIfAbsent(List.of(time.field(), kind), time.field() + " " + predicate);
    }

    /// Notes that an expression compares or computes with a time's number or text.
    void takenAsSpelled(SpelledTime time, SyntaxTree expression) {
        if (!notices.containsKey(List.of(time.field(), "use"))) takenAsSpelled(time, textOf(expression));
    }

    /// @param user the part of the query that does so
    void takenAsSpelled(SpelledTime time, String user) {
        add(time, "use", (time.kind() == time.type().kind() ? "is " : "gives a difference that is ")
                + time.description() + ", and " + user + " takes it as such; cast it to " + time.sql()
                + " to use it as a time" + (time.type().isCount() ? ", or to bigint if you mean the number" : ""));
    }

    /// Notes that the result has a count that was computed, and so is easily taken for something else.
    void shownAsSpelled(SpelledTime time, SyntaxTree expression) {
        add(time, "result", "makes " + textOf(expression) + " " + time.description() + "; cast it to " + time.sql()
                + " to see it as a time");
    }

    private String textOf(SyntaxTree expression) {
        try {
            String text = expression.with("alias", "").heading(database);
            return Printable.escape(
                    text.length() <= EXPRESSION_CHARS_MAX ? text : text.substring(0, EXPRESSION_CHARS_MAX) + "…");
        } catch (SQLException e) {
            throw database.explained(e);
        }
    }

    /// Returns [SpelledTime#conversion], with a report of the values that it cannot convert.
    String checkedConversion(SpelledTime time, boolean keepsNanos) {
        boolean neverFails = time.type().isCount() && time.kind() != LogicalType.Kind.TIME_OF_DAY;
        if (neverFails) return time.conversion(keepsNanos);
        String type = time.kind() == LogicalType.Kind.TIMESTAMP ? SpelledTime.instant(keepsNanos) : time.sql();
        String conversion = time.conversion(keepsNanos);
        String notice = time.field() + " is NULL, or compared as a text, where it or a text beside it is no time";
        return "coalesce(" + conversion + ", " + report("(" + conversion + ") is null", notice) + "::" + type + ")";
    }

    /// Returns the count `$1`, or NULL with a report if it stands for an infinity, with which no sum makes sense.
    String finiteCount(SpelledTime time) {
        if (time.isInfinite() == null) return "$1";
        String notice = time.field() + " is NULL in computations where its count stands for an infinite time";
        return "if(" + time.isInfinite() + ", " + report(time.isInfinite(), notice) + "::bigint, $1)";
    }

    /// The condition is repeated here, because DuckDB may compute a part of an expression that it then does not need.
    private String report(String condition, String notice) {
        return reporter + "(" + LockedDatabase.literal(notice) + ", if(" + condition + ", $1::varchar, null))";
    }
}
