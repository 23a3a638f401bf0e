package moldau.cli.sql;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.records.format.LogicalType;
import moldau.records.format.LogicalType.Kind;
import moldau.records.format.TimeText;

/// Decides for each operation of a query how it takes a [SpelledTime]. There are three outcomes, and none is silently
/// wrong:
///
/// 1. The operand is converted to a time, because DuckDB has the operation only for times, or because the operand meets
///    a time that is spelled otherwise.
/// 2. It stays as it is spelled, because that gives the right result, which may be a spelled time again.
/// 3. It stays as it is spelled, and a notice says so.
///
/// Which functions take times is not listed here. DuckDB is asked, through [CallBinding].
final class TimeRule {
    private static final Pattern NUMBER_TYPE = Pattern.compile("(?i)\\w*int(eger)?|double|float|decimal\\([\\d, ]+\\)");
    /// Milliseconds, microseconds and nanoseconds are this many digits apart.
    private static final int UNIT_DIGITS = 3;

    private final CallBinding binding;
    private final TimeNotices notices;

    TimeRule(CallBinding binding, TimeNotices notices) {
        this.binding = binding;
        this.notices = notices;
    }

    OperandReading of(SqlOperation operation) {
        if (operation.node().is("OPERATOR_CAST")) return ofCast(operation);
        return operation.peers().isEmpty() ? ofCall(operation) : ofPeers(operation);
    }

    /// What a call without arguments gives, such as `now()` or `current_date`.
    Origin ofOperandless(SyntaxTree call) {
        OperandReading reading = binding.of(new SqlOperation(call, List.of(), List.of()), Map.of(), Map.of());
        return reading == null ? Origin.UNKNOWN : reading.result();
    }

    /// Notes that a part of the query passes these values on, and that [NameScope] cannot follow them any further.
    void lose(Stream<Origin> origins, String part) {
        origins.flatMap(Origin::timesWithin).findFirst().ifPresent(each -> notices.takenAsSpelled(each, part));
    }

    /// A cast to a number is how a query says that it means the count.
    private OperandReading ofCast(SqlOperation cast) {
        Origin from = cast.origins().getFirst();
        OperandReading reading = binding.of(new SqlOperation(cast.node(), cast.operands(), List.of(Origin.NULL)),
                Map.of(), Map.of());
        Origin result = reading == null ? Origin.UNKNOWN : reading.result();
        SpelledTime time = from.time();
        if (time == null || time.type() == LogicalType.TIMESTAMP_TEXT && result.isTime()) {
            return OperandReading.asWritten(result);
        }
        if (result.isTime()) return new OperandReading(Map.of(0, notices.checkedConversion(time, true)), result);
        boolean staysText = from.isText() && ColumnType.TEXT.sql().equalsIgnoreCase(result.sql());
        if (staysText) return OperandReading.asWritten(from);
        if (time.isDeclared() && !isNumber(result)) notices.takenAsSpelled(time, cast.node());
        return OperandReading.asWritten(result);
    }

    private static boolean isNumber(Origin origin) {
        return origin.sql() != null && NUMBER_TYPE.matcher(origin.sql()).matches();
    }

    /// Whether a value is converted where SQL needs a time. A whole column of texts changes its type instead, see
    /// [Typing#inferred].
    private static boolean isConverted(Origin origin) {
        return origin.holdsTimes() && !(origin.isText() && origin.path().size() == 1 && origin.looksLikeTimes());
    }

    private OperandReading ofPeers(SqlOperation operation) {
        List<Origin> peers = operation.peers().stream().map(operation.origins()::get).toList();
        List<Origin> spelled = peers.stream().filter(each -> each.time() != null).toList();
        List<String> literals = operation.peers().stream().map(i -> operation.operands().get(i).string())
                .filter(Objects::nonNull).toList();
        if (spelled.isEmpty()) return OperandReading.asWritten(resultOfPeers(operation));
        if (peers.stream().anyMatch(Origin::isTime)) return convertPeers(operation, TimeRule::isConverted, false);
        boolean areTexts = spelled.stream().allMatch(each -> each.isText() && !each.time().type().isCount());
        boolean hasOthers = hasOthers(operation);
        boolean keepsNanos = operation.isComparison() && literals.stream()
                .allMatch(each -> ColumnType.NANO_TIME.timeCell(each) != null);
        if (operation.isComparison() && areTexts && hasOthers) {
            if (comparesTextAsTime(operation, spelled, literals)) {
                return compareWithText(operation, spelled, keepsNanos && spelled.stream().allMatch(Origin::hasNanos));
            }
        } else if (needsConversion(operation, spelled, literals, areTexts)) {
            return convertPeers(operation, each -> each.time() != null,
                    keepsNanos && spelled.stream().allMatch(Origin::hasNanos));
        }
        boolean areAlike = spelled.stream().allMatch(spelled.getFirst()::isLike);
        // A text that is chosen among others, such as 'never', is still the text that it was.
        if (!areAlike || hasOthers && (operation.isComparison() || !areTexts)) {
            spelled.stream().filter(each -> each.isDeclaredTime() || operation.isOrdering() && each.holdsTimes())
                    .forEach(each -> notices.takenAsSpelled(each.time(), operation.node()));
        }
        return OperandReading.asWritten(resultOfPeers(operation));
    }

    /// Whether a spelled time has a peer that is none.
    private static boolean hasOthers(SqlOperation operation) {
        return operation.peers().stream().map(operation.origins()::get)
                .anyMatch(each -> each.time() == null && each != Origin.NULL);
    }

    /// Whether a comparison of texts with literals or computed values means times.
    private static boolean comparesTextAsTime(SqlOperation comparison, List<Origin> texts, List<String> literals) {
        boolean isDeclared = texts.stream().anyMatch(Origin::isDeclaredTime);
        if (comparison.origins().stream().anyMatch(TimeRule::isNumber) || SqlOperation.isAny(comparison.node())) {
            return false;
        }
        if (texts.size() + literals.size() == comparison.operands().size()) {
            return isDeclared || literals.stream().allMatch(each -> TimeText.parse(each) != null);
        }
        return (isDeclared || comparison.isOrdering()) && texts.stream().allMatch(Origin::holdsTimes);
    }

    /// Whether spelled times that meet no time of SQL's have to become times all the same.
    private static boolean needsConversion(SqlOperation operation, List<Origin> spelled, List<String> literals,
            boolean areTexts) {
        if (!areTexts && !literals.isEmpty()) {
            // The digits that `->>` gives may also be compared with any text, such as an empty one.
            if (spelled.stream().allMatch(Origin::isText)) {
                return literals.stream().allMatch(it -> TimeText.parse(it) != null || TimeText.timeOfDay(it) != null);
            }
            return literals.stream().allMatch(each -> JsonCells.exact(each.strip()) == null && !each.startsWith("{"));
        }
        if (hasOthers(operation)) return false;
        Origin first = spelled.getFirst();
        if (!spelled.stream().allMatch(first::isLike)) return spelled.stream().allMatch(Origin::holdsTimes);
        if (!operation.isComparison()) return false;
        // Equal counts are equal times, but infinite dates are out of order, and one time has many texts.
        if (!first.isText()) return first.time().isDays() && operation.isOrdering();
        return (operation.isOrdering() || spelled.stream().anyMatch(Origin::isDeclaredTime))
                && spelled.stream().allMatch(Origin::holdsTimes);
    }

    private OperandReading convertPeers(SqlOperation operation, Predicate<Origin> converts, boolean keepsNanos) {
        var conversions = new HashMap<Integer, String>();
        var types = new HashMap<Integer, String>();
        // A local timestamp would ignore the offset of a literal.
        boolean wantsInstants = operation.isComparison() || operation.node().is("OPERATOR_COALESCE");
        for (int each : operation.peers()) {
            Origin origin = operation.origins().get(each);
            if (origin.time() == null || !converts.test(origin)) continue;
            boolean isInstant = wantsInstants && origin.time().kind() == Kind.TIMESTAMP;
            types.put(each, isInstant ? SpelledTime.instant(keepsNanos) : origin.time().sql());
            String conversion = notices.checkedConversion(origin.time(), keepsNanos);
            conversions.put(each, isInstant ? "(" + conversion + ")::" + types.get(each) : conversion);
        }
        if (operation.isComparison()) return new OperandReading(conversions, Origin.BOOLEAN);
        OperandReading reading = binding.of(operation, conversions, types);
        return reading == null ? new OperandReading(conversions, Origin.UNKNOWN) : reading;
    }

    /// Both sides are converted in the same way. A text that is no time is still compared as a text.
    private OperandReading compareWithText(SqlOperation comparison, List<Origin> texts, boolean keepsNanos) {
        SpelledTime time = texts.getFirst().time();
        // Any string may be unequal to a date, and nobody needs to be told.
        String conversion = time.isDeclared() || comparison.isOrdering() ? notices.checkedConversion(time, keepsNanos)
                : time.conversion(keepsNanos);
        return new OperandReading(comparison.peers().stream().collect(
                Collectors.toMap(each -> each, _ -> conversion.replace("$1", "($1::varchar)"))), Origin.BOOLEAN,
                "coalesce($1, $2)");
    }

    private Origin resultOfPeers(SqlOperation operation) {
        if (operation.isComparison()) return Origin.BOOLEAN;
        Origin common = Origin.common(operation.peers().stream()
                .filter(each -> !operation.operands().get(each).is("VALUE_CONSTANT")).map(operation.origins()::get)
                .toList());
        if (common.time() != null || common.type().isNested()) return common;
        // Structs that spell a field in different ways become one struct.
        operation.peers().stream().map(operation.origins()::get).filter(each -> each.type().isNested())
                .flatMap(Origin::timesWithin).findFirst()
                .ifPresent(each -> notices.takenAsSpelled(each, operation.node()));
        OperandReading reading = binding.of(operation, Map.of(), Map.of());
        return reading == null ? Origin.UNKNOWN : reading.result();
    }

    private OperandReading ofCall(SqlOperation call) {
        List<Origin> origins = call.origins();
        if (choosesFirst(call)) return OperandReading.asWritten(origins.getFirst());
        OperandReading asWritten = binding.of(call, Map.of(), Map.of());
        boolean meetsTime = origins.stream().anyMatch(Origin::isTime) || call.node().has("is_operator")
                && call.operands().stream().anyMatch(it -> it.string() != null && JsonCells.exact(it.string()) == null);
        boolean isDeclared = origins.stream().anyMatch(Origin::isDeclaredTime);
        OperandReading asTimes = isDeclared || asWritten == null ? asTimes(call) : null;
        boolean isMixed = meetsTime || !haveOneUnit(origins);
        // A call that gives no time either way, such as `concat`, only passes the spelled values on.
        if (asTimes != null
                && (asWritten == null || isMixed && (asTimes.result().isTime() || asWritten.result().isTime()))) {
            if (!asTimes.result().isTime()) noteLostParts(call);
            return asTimes;
        }
        Origin counted = asWritten == null || !isDeclared ? null : counted(call, asWritten.result(), asTimes);
        if (counted != null) return withFiniteCounts(call, counted);
        OperandReading reading = asWritten == null ? OperandReading.asWritten(Origin.UNKNOWN) : asWritten;
        for (Origin each : origins) {
            if (!takesAsSpelled(call.node().function(), each, reading.result())) continue;
            each.timesWithin().findFirst().ifPresent(time -> notices.takenAsSpelled(time, call.node()));
        }
        return reading;
    }

    /// Whether the spelling of the times in an operand can show in the result of a function, or in what the query does
    /// with it. The JSON of a whole struct is meant to have that spelling.
    private static boolean takesAsSpelled(String function, Origin operand, Origin result) {
        if (function.equals("count") || function.equals("approx_count_distinct")) return false;
        if (operand.isDeclaredTime()) return true;
        if (operand.type() instanceof SqlType.ListOf) return !function.matches("len|(array_)?length|.*json.*");
        return result.sql() == null || result.sql().matches("(?is)(struct|map)\\(.*|.*]");
    }

    /// Whether a call returns one of the values of its first argument. [TimeOrder] sees to it that it is the right one.
    private static boolean choosesFirst(SqlOperation call) {
        String name = call.node().function();
        if (name.equals("min") || name.equals("max")) return call.operands().size() == 1;
        return FieldUses.CHOOSING.matcher(name).matches() && call.operands().size() <= 2;
    }

    /// @return null if there is nothing to convert, or DuckDB has no such operation on times
    private OperandReading asTimes(SqlOperation call) {
        var conversions = new HashMap<Integer, String>();
        var types = new HashMap<Integer, String>();
        for (int i = 0; i < call.origins().size(); i++) {
            Origin each = call.origins().get(i);
            if (!isConverted(each)) continue;
            conversions.put(i, notices.checkedConversion(each.time(), false));
            types.put(i, each.time().sql());
        }
        return conversions.isEmpty() ? null : binding.of(call, conversions, types);
    }

    private static List<SpelledTime> declaredTimes(List<Origin> origins) {
        return origins.stream().filter(Origin::isDeclaredTime).map(Origin::time).toList();
    }

    private static boolean haveOneUnit(List<Origin> origins) {
        List<SpelledTime> times = declaredTimes(origins);
        return times.stream().allMatch(each -> each.hasUnitOf(times.getFirst()));
    }

    /// A schema's duration is one number, so the days and months that its source had are gone.
    private void noteLostParts(SqlOperation call) {
        boolean wantsWhole = call.node().function().startsWith("epoch")
                || call.operands().stream().anyMatch(each -> "epoch".equalsIgnoreCase(each.string()));
        for (SpelledTime each : declaredTimes(call.origins())) {
            if (wantsWhole || each.type().kind() != Kind.DURATION) continue;
            notices.add(each, "parts", "has no days or months, so its hours go beyond 24; epoch() gives its seconds");
        }
    }

    /// Returns what a call on counts of one unit gives, if the same call on times gives that in this unit. So a date
    /// plus a number is a count of days again, and the difference of two timestamps a duration.
    ///
    /// @param asTimes null if DuckDB has no such operation on times
    private static Origin counted(SqlOperation call, Origin number, OperandReading asTimes) {
        List<SpelledTime> times = declaredTimes(call.origins());
        SpelledTime first = times.getFirst();
        if (!isNumber(number) || !first.type().isCount() || !haveOneUnit(call.origins())) return null;
        String name = call.node().function();
        if (name.equals("-") && times.size() == 2 && first.isLike(times.getLast()) && first.kind() != Kind.DURATION) {
            return first.isDays() ? number : Origin.computed(number.sql(), first.difference());
        }
        if (first.kind() == Kind.DURATION && CallBinding.isMissingForIntervals(call)) {
            return Origin.computed(number.sql(), first);
        }
        if (asTimes == null || changesUnit(call)) return null;
        return times.stream().filter(each -> each.sql().equalsIgnoreCase(asTimes.result().sql()))
                .findFirst().map(each -> Origin.computed(number.sql(), each)).orElse(null);
    }

    /// Whether a call scales a count by thousands, as in `took / 1000`. That is how a query converts it to another
    /// unit, so the result cannot be taken for a shorter duration in the same one.
    private static boolean changesUnit(SqlOperation call) {
        if (!call.node().function().matches("[*/]|multiply")) return false;
        return IntStream.range(0, call.operands().size()).filter(i -> call.origins().get(i).time() == null)
                .mapToObj(call.operands()::get).flatMap(SyntaxTree::all).map(SyntaxTree::number)
                .anyMatch(each -> each != null && Math.abs(each.stripTrailingZeros().scale()) >= UNIT_DIGITS);
    }

    private OperandReading withFiniteCounts(SqlOperation call, Origin result) {
        var conversions = new HashMap<Integer, String>();
        for (int i = 0; i < call.origins().size(); i++) {
            Origin each = call.origins().get(i);
            if (each.isDeclaredTime() && each.table() != null) conversions.put(i, notices.finiteCount(each.time()));
        }
        boolean wraps = result.time() != null && result.time().kind() == Kind.TIME_OF_DAY
                && call.node().has("is_operator");
        return new OperandReading(conversions, result, wraps ? result.time().withinDay() : "$1");
    }
}
