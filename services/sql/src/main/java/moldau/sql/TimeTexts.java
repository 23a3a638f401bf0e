package moldau.sql;

import static moldau.sql.BoundPlan.constant;
import static moldau.sql.BoundPlan.holds;
import static moldau.sql.BoundPlan.type;

import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.records.format.TimeText;
import moldau.sql.BoundPlan.Operation;

/// How the texts of one field spell times. DuckDB orders them as texts, which is right only if they are spelled alike.
final class TimeTexts {
    private static final int DATE_LENGTH = 10;
    private static final int YEAR_DAYS_MAX = 366;
    /// A year, a month, a day or a time without a zone.
    private static final Pattern BEGINNING = Pattern.compile("\\d{4}(-\\d\\d){0,2}([T ][\\d:.]+)?");
    private static final Pattern UTC = Pattern.compile("| ?(Z|UTC|\\+[0:]+)");

    /// @param separator what stands before the time of day
    /// @param zone what stands after it
    private record Spelling(char separator, String zone, int length) {
        static Spelling of(String timestamp) {
            int end = DATE_LENGTH + 1;
            while (end < timestamp.length() && "0123456789:.".indexOf(timestamp.charAt(end)) >= 0) end++;
            return new Spelling(timestamp.charAt(DATE_LENGTH), timestamp.substring(end), end);
        }
    }

    private final Set<Spelling> spellings = new HashSet<>();
    /// The days, as [#dayOf] counts them, whose very beginning is among the times.
    private final BitSet midnights = new BitSet();
    private boolean hasOthers;

    /// Those of a field that has times and other texts.
    static TimeTexts mixed() {
        var texts = new TimeTexts();
        texts.hasOthers = true;
        return texts;
    }

    /// Whether this text would change nothing. Once times and other texts have met, no use of their order is right.
    boolean covers(String text) {
        return hasOthers && (hasTimestamps() || TimeText.keepingOffset(text) == null);
    }

    void add(String text) {
        OffsetDateTime time = TimeText.keepingOffset(text);
        if (time == null || TimeText.isDate(text)) {
            hasOthers = true;
            return;
        }
        spellings.add(Spelling.of(text));
        if (time.toLocalTime().equals(LocalTime.MIDNIGHT)) midnights.set(dayOf(time));
    }

    private static int dayOf(OffsetDateTime time) {
        return time.getYear() * YEAR_DAYS_MAX + time.getDayOfYear();
    }

    TimeTexts addAll(TimeTexts other) {
        spellings.addAll(other.spellings);
        hasOthers |= other.hasOthers;
        midnights.or(other.midnights);
        return this;
    }

    boolean hasTimestamps() {
        return !spellings.isEmpty();
    }

    /// Whether the texts of both fields can be compared with each other.
    boolean isLike(TimeTexts other) {
        return new TimeTexts().addAll(this).addAll(other).areSortable();
    }

    /// Whether a plan orders these texts in another way than their times.
    ///
    /// @param marked the plan in which they are `JSON`
    boolean areMisorderedBy(List<Operation> marked) {
        return marked.stream().anyMatch(each -> {
            List<SyntaxTree> operands = Refusals.ordered(each);
            return operands.stream().anyMatch(it -> holds(it, "JSON")) && !keepsOrder(each.name(), operands);
        });
    }

    private boolean keepsOrder(String operation, List<SyntaxTree> operands) {
        // A text is above its own beginning, even if both are the same time. That does not matter to these two.
        boolean isHalfOpen = operation.matches("COMPARE_(LESSTHAN|GREATERTHANOREQUALTO)")
                && constant(operands.getFirst()) == null;
        List<String> bounds = operands.stream().filter(each -> holds(each, "JSON")).map(BoundPlan::constant)
                .filter(String.class::isInstance).map(String.class::cast).toList();
        boolean hasOtherTexts = operands.stream().anyMatch(each -> each.is("OPERATOR_CAST") && constant(each) == null
                && type(each.list("children").getFirst()).equals("VARCHAR"));
        if (hasOtherTexts) return false;
        boolean areBeginnings = operation.startsWith("COMPARE_") && bounds.size() == operands.size() - 1
                && bounds.stream().allMatch(each -> isBeginning(each, isHalfOpen));
        return areBeginnings || areSortable() && bounds.stream().allMatch(this::isSpelledAlike);
    }

    private boolean haveOneZone() {
        return !hasOthers && spellings.stream().map(each -> each.separator + each.zone).distinct().count() == 1;
    }

    /// A letter is above the digits, so `12:00:00Z` would come after `12:00:00.5Z`.
    private boolean areSortable() {
        return haveOneZone() && (spellings.size() == 1 || !spellings.iterator().next().zone.matches("\\p{L}+"));
    }

    private boolean isSpelledAlike(String bound) {
        return TimeText.parse(bound) != null && !TimeText.isDate(bound) && spellings.contains(Spelling.of(bound));
    }

    /// Whether a bound such as `2026-03-01` parts the texts as it parts their times.
    private boolean isBeginning(String bound, boolean isHalfOpen) {
        if (!haveOneZone() || !BEGINNING.matcher(bound).matches()) return false;
        Spelling own = spellings.iterator().next();
        if (!UTC.matcher(own.zone).matches()) return false;
        if (bound.length() <= DATE_LENGTH) {
            return isHalfOpen || TimeText.keepingOffset(bound) instanceof OffsetDateTime day
                    && !midnights.get(dayOf(day));
        }
        return isHalfOpen && bound.charAt(DATE_LENGTH) == own.separator
                && spellings.stream().allMatch(each -> bound.length() <= each.length);
    }
}
