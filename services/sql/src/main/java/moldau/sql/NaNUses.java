package moldau.sql;

import static moldau.sql.BoundPlan.constant;
import static moldau.sql.BoundPlan.holds;
import static moldau.sql.BoundPlan.type;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import moldau.base.Printable;
import moldau.sql.BoundPlan.Operation;

/// DuckDB counts NaN as above all numbers. A query may show a field that has it, but to compute with that field, it
/// must say what NaN is to mean.
final class NaNUses {
    private NaNUses() {}

    /// @param marked the plan in which the fields with NaN are `FLOAT`, a type that no column has otherwise
    static boolean computes(List<Operation> marked) {
        return marked.stream().anyMatch(NaNUses::computesWithFloat);
    }

    /// @param marked the plan in which this field is `FLOAT`
    /// @throws moldau.base.failure.Failure if the query computes with it, and does not test it for NaN
    static void checkColumn(String field, List<Operation> marked) {
        check(field, marked, NaNUses::computesWithFloat, each -> type(each).equals("FLOAT"));
    }

    /// As [#checkColumn], for a field that the query takes out of `_value`, and casts to a number.
    static void checkExtracted(String field, List<Operation> plan) {
        Predicate<String> isPath = Pattern.compile("(^|[./\"])" + Pattern.quote(field) + "\"?$").asPredicate();
        check(field, plan, each -> each.name().equals(BoundPlan.CAST) && type(each.result()).matches("DOUBLE|FLOAT")
                && each.first().list("children").stream()
                        .anyMatch(it -> constant(it) instanceof String path && isPath.test(path)), _ -> true);
    }

    private static void check(String field, List<Operation> plan, Predicate<Operation> computes,
            Predicate<SyntaxTree> isField) {
        List<Operation> tests = plan.stream().filter(each -> isTest(each) && each.result().all().anyMatch(isField))
                .toList();
        // To count the NaNs in one column of a result does not keep them out of the next.
        if (plan.stream().filter(computes).noneMatch(each -> tests.stream().allMatch(each::isBeside))) return;
        throw Refusals.needsCast(Printable.escape(field) + " has NaN, which SQL counts as above all numbers, and"
                        + " which makes a sum NaN")
                .hint("to leave it out", "nullif(NAME, 'NaN'), or where not isnan(NAME)");
    }

    private static boolean computesWithFloat(Operation call) {
        return Refusals.ordered(call).stream().anyMatch(each -> holds(each, "FLOAT"))
                || call.name().endsWith(BoundPlan.CAST) && holds(call.first(), "FLOAT")
                        && !holds(call.result(), "FLOAT") && !type(call.result()).matches("VARCHAR|JSON");
    }

    private static boolean isTest(Operation call) {
        return call.name().matches("isnan|isfinite") || Refusals.EQUALITIES.contains(call.name())
                && call.operands().stream().anyMatch(each -> "nan".equalsIgnoreCase("" + constant(each)));
    }
}
