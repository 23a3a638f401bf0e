package moldau.sql;

import static moldau.sql.BoundPlan.constant;
import static moldau.sql.BoundPlan.holds;
import static moldau.sql.BoundPlan.scale;
import static moldau.sql.BoundPlan.type;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.sql.BoundPlan.Operation;

/// The operations that DuckDB would carry out, and whose results would be silently wrong. Each method only looks at the
/// types in a [BoundPlan].
final class Refusals {
    /// The operations that go by the order of all their operands.
    private static final Pattern ORDERS = Pattern.compile("order by|COMPARE_(LESS|GREATER|BETWEEN|NOT_BETWEEN).*"
            + "|min|max|least|greatest|median|mad|.*quantile.*|(list|array)_(.*sort|grade_up|aggr.*)");
    /// The operations that go by the order of their second operand.
    private static final Pattern ORDERS_BY_SECOND = Pattern.compile("arg_?(min|max).*|(min|max)_by");
    /// The functions that mean the text of JSON, with its quotes.
    private static final Pattern TAKES_JSON_AS_TEXT = Pattern.compile("json.*|string_agg|\\|\\||concat.*");
    /// The functions on times whose results have no nanoseconds anyway.
    private static final Pattern OF_CALENDAR = Pattern.compile(
            "date_?(trunc|part|diff)|time_bucket|strftime|timezone|.*(year|quarter|month|week|day|dow|hour|minute).*");
    private static final Pattern HAS_OFFSET = Pattern.compile(":\\d\\d(\\.\\d+)? ?[-+](?![0:]+$)[\\d:]+$");
    private static final Pattern BEGINS_LIKE_JSON = Pattern.compile("[-\\d\"{\\[]|true$|false$|null$");
    /// The texts of JSON that nobody would write for a number or a text.
    private static final Pattern MEANT_AS_JSON = Pattern.compile("[\"{\\[]|true$|false$|null$");
    static final Set<String> EQUALITIES = Set.of("COMPARE_EQUAL", "COMPARE_NOTEQUAL", "COMPARE_IN",
            "COMPARE_NOT_IN", "COMPARE_DISTINCT_FROM", "COMPARE_NOT_DISTINCT_FROM");
    /// The aggregates that cut their result to the places of a `DECIMAL`, and their further parameters.
    static final Map<String, String> INTERPOLATING = Map.of("median", "", "mad", "", "quantile_cont", ", q");
    private static final Set<String> SUBSCRIPTS = Set.of("array_extract", "list_extract", "list_element");

    private Refusals() {}

    /// @throws Failure for the first such operation
    static void check(List<Operation> plan) {
        for (Operation each : plan) {
            checkSubscript(each);
            checkJson(each);
            checkDecimal(each);
            checkTime(each);
        }
    }

    private static void checkSubscript(Operation call) {
        Object index = constant(call.operands().getLast());
        if (SUBSCRIPTS.contains(call.name()) && type(call.first()).equals("LIST") && BigDecimal.ZERO.equals(index)) {
            throw LockedDatabase.failure("subscripts begin at 1, so [0] of " + named(call.first()) + " is always NULL")
                    .hint("for the first element", "[1]");
        }
        if (call.name().equals(BoundPlan.JSON_SUBSCRIPT) && String.valueOf(index).matches("(\\$\\[)?\\d+]?")) {
            throw needsCast(named(call.first()) + " is JSON, whose elements count from 0 and not from 1")
                    .hint("for the first element", "NAME->0, or (NAME::json[])[1]");
        }
    }

    private static void checkJson(Operation call) {
        for (SyntaxTree each : ordered(call)) {
            if (!holds(each, "JSON")) continue;
            throw mixed(each, "would be ordered as text").hint("to leave it out", "select * exclude (NAME)");
        }
        if (call.name().equals(BoundPlan.IMPLICIT_CAST) && type(call.first()).equals("JSON")
                && !TAKES_JSON_AS_TEXT.matcher(call.caller()).matches()) {
            throw mixed(call.first(), "would be converted to " + type(call.result()) + " unasked");
        }
        // DuckDB joins a subquery to its outer query by `is not distinct from`, which must stay possible.
        if (EQUALITIES.contains(call.name()) && !call.name().contains("DISTINCT") && type(call.first()).equals("JSON")
                && !areMeantAsJson(call.operands())) {
            throw mixed(call.first(), "would be compared as JSON, in which 7, 7.0 and \"7\" differ");
        }
        if (EQUALITIES.contains(call.name()) && call.first().is("OPERATOR_CAST")
                && type(call.first()).equals("VARCHAR")) {
            SyntaxTree source = call.first().list("children").getFirst();
            boolean lacksQuotes = call.operands().stream().anyMatch(each ->
                    constant(each) instanceof String text && !BEGINS_LIKE_JSON.matcher(text).lookingAt());
            if (type(source).equals("JSON") && lacksQuotes) throw mixed(source, "keeps its quotes as VARCHAR");
        }
    }

    /// Whether the query spells one of these values as JSON, or gets each of them from a function of JSON.
    private static boolean areMeantAsJson(List<SyntaxTree> values) {
        return values.stream().anyMatch(each -> constant(each) instanceof String it
                        && MEANT_AS_JSON.matcher(it).lookingAt())
                || values.stream().allMatch(each -> each.child("qname").values("path").stream()
                        .anyMatch(name -> ("" + name).matches("->|.*json.*")));
    }

    private static void checkDecimal(Operation call) {
        if (!type(call.first()).equals("DECIMAL")) return;
        boolean losesPlaces = call.name().equals(BoundPlan.IMPLICIT_CAST) && type(call.result()).equals("DECIMAL")
                && scale(call.result()) < scale(call.first());
        if (losesPlaces) {
            throw needsCast("DuckDB would round " + named(call.first()) + " to " + scale(call.result())
                    + " decimal places, because it meets a DECIMAL of 38 digits")
                    .hint("cast both", "NAME::decimal(38, " + scale(call.first()) + "), or NAME::double");
        }
        if (INTERPOLATING.containsKey(call.name())) {
            throw needsCast(call.name() + " would cut its result to the decimal places of " + named(call.first()))
                    .hint("write", "NAME::double");
        }
    }

    private static void checkTime(Operation call) {
        if (!call.name().equals(BoundPlan.IMPLICIT_CAST)) return;
        if (type(call.result()).matches("TIME(STAMP)?(_NS)?") && constant(call.first()) instanceof String text
                && HAS_OFFSET.matcher(text).find()) {
            throw needsCast("DuckDB would ignore the offset of '" + Printable.escape(text) + "', because it meets a "
                    + type(call.result()) + " without a zone").hint("either", "write the time in UTC")
                    .hint("or, for a timestamp", "timestamptz '" + Printable.escape(text) + "'");
        }
        if (type(call.first()).endsWith("_NS") && type(call.result()).matches("TIME.*(?<!_NS)")
                && !OF_CALENDAR.matcher(call.caller()).matches()) {
            throw needsCast("DuckDB would round the nanoseconds of " + named(call.first()))
                    .hint("for microseconds", "NAME::timestamptz, or NAME::timestamp")
                    .hint("for the exact number", "epoch_ns(NAME)");
        }
    }

    static Failure ofTimeTexts(String field) {
        return needsCast("'" + Printable.escape(field) + "' is text with times in it, and the order of these texts is"
                        + " not that of the times")
                .hint("for its times", "try_cast(NAME as timestamptz), which is NULL for other texts")
                .hint("for the order of texts", "NAME::varchar");
    }

    /// The operands by whose order an operation goes.
    static List<SyntaxTree> ordered(Operation call) {
        if (ORDERS_BY_SECOND.matcher(call.name()).matches()) return call.operands().subList(1, 2);
        return ORDERS.matcher(call.name()).matches() ? call.operands() : List.of();
    }

    private static Failure mixed(SyntaxTree value, String harm) {
        return withCasts(needsCast(named(value) + " is JSON, as a field with values of several types is, and " + harm));
    }

    /// Adds the casts that may help where DuckDB finds that types do not fit.
    ///
    /// @param cause DuckDB's message, which names these types
    static Failure withCastsFor(String cause, Failure failure) {
        if (cause.contains("JSON")) return withCasts(failure);
        if (!cause.startsWith("Binder Error")) return failure;
        if (cause.contains("_NS")) return failure.hint("for a time with nanoseconds", "NAME::timestamptz");
        if (cause.contains("VARCHAR")) {
            return failure.hint("for a text, or a field that has only nulls", "NAME::timestamptz, or NAME::double");
        }
        return cause.contains("DATE") || cause.contains("TIMESTAMP")
                ? failure.hint("for a time as the record's text", "(_value->>'NAME')") : failure;
    }

    /// Adds the ways from JSON to another type.
    private static Failure withCasts(Failure failure) {
        return failure.hint("for the numbers of JSON", "try_cast(NAME as double), which is NULL for other values")
                .hint("for its times", "try_cast(NAME as timestamptz)")
                .hint("for its text", "(NAME->>'$')");
    }

    static Failure needsCast(String message) {
        return Failure.of(Exit.FAILED, "M-2082 NEEDS_CAST", message);
    }

    /// A column or a field of a struct by its name.
    private static String named(SyntaxTree value) {
        List<SyntaxTree> operands = value.list("children");
        boolean isField = value.child("qname").values("path").contains("struct_extract");
        Object name = isField ? constant(operands.getLast()) : value.text("alias");
        return name instanceof String text && !text.isEmpty() ? "'" + Printable.escape(text) + "'" : "a value";
    }
}
