package moldau.records.condition;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Printable;
import moldau.records.format.EpochUnit;
import moldau.records.format.TimeText;
import moldau.records.format.TimeValue;
import moldau.records.json.PlainJson;
import moldau.records.value.FieldPath;
import moldau.records.value.RecordFields;

/// One comparison of a [Where], such as `total > 100`. It remembers whether any record could be compared at all, so
/// that a search without results can say why. For one thread.
final class FieldComparison implements Predicate<RecordFields> {
    private static final Pattern AGO = Pattern.compile("(?i)now(?:\\s*-\\s*(\\d{1,6})\\s*([smhd]))?");
    private static final Pattern DIGIT = Pattern.compile("\\d");
    private static final int YEAR_DIGITS = 4;
    private static final BigDecimal DAYS_MAX = BigDecimal.valueOf(LocalDate.of(10_000, 1, 1).toEpochDay());
    private static final long TIME_MAX_MS = Duration.ofDays(DAYS_MAX.longValue()).toMillis();
    private static final int INCOMPARABLE = Integer.MIN_VALUE;

    private final FieldPath path;
    private final String sign;
    private final Object wanted;
    /// Null unless the wanted value is a time.
    private final Instant wantedTime;
    private final LocalTime wantedTimeOfDay;
    private final Map<TimeValue.Kind, TimeValue> wantedOfKind = new HashMap<>();
    private final boolean isWholeDay;
    /// Null unless the sign is `contains`.
    private final WordSearch contained;
    /// Whether some record has had the field, even if only as a null or in its schema.
    private boolean isKnown;
    private boolean wasCompared;
    /// A value of the field that could not be compared with the wanted one.
    private Object incomparable;

    /// @throws IllegalArgumentException if `value` is not a value
    FieldComparison(FieldPath path, String sign, String value) {
        this.path = path;
        this.sign = sign.equals("==") ? "=" : sign.equals("<>") ? "!=" : sign.toLowerCase(Locale.ROOT);
        this.wanted = value(value);
        this.wantedTime = wanted instanceof String text ? TimeText.parse(text) : null;
        this.wantedTimeOfDay = wanted instanceof String text ? TimeText.timeOfDay(text) : null;
        this.isWholeDay = wantedTime != null && TimeText.isDate((String) wanted);
        this.contained = this.sign.equals("contains") ? new WordSearch(String.valueOf(wanted)) : null;
    }

    FieldPath path() {
        return path;
    }

    String sign() {
        return sign;
    }

    Object wanted() {
        return wanted;
    }

    Instant wantedTime() {
        return wantedTime;
    }

    private static Object value(String text) {
        Matcher ago = AGO.matcher(text);
        if (ago.matches()) {
            if (ago.group(1) == null) return Instant.now().toString();
            boolean isDays = ago.group(2).equalsIgnoreCase("d");
            return Instant.now().minus(Duration.parse((isDays ? "P" : "PT") + ago.group(1) + ago.group(2))).toString();
        }
        if (TimeText.parse(text) != null) return text;
        if (text.matches("(?s)'[^']*'")) return text.substring(1, text.length() - 1);
        try {
            return PlainJson.read(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(text + " is not a value: put text in double quotes", e);
        }
    }

    @Override
    public boolean test(RecordFields record) {
        if (path.part() == FieldPath.Part.TIMESTAMP && wantedTime != null && contained == null) {
            // An ordinary timestamp need not be written as a text and parsed again.
            long timeMs = record.stored().timestampMs();
            if (timeMs >= 0 && timeMs < TIME_MAX_MS) return acceptsOrder(orderOfTime(Instant.ofEpochMilli(timeMs)));
        }
        if (!isKnown) isKnown = path.isKnownIn(record);
        for (Object each : path.allIn(record)) if (accepts(each)) return true;
        return false;
    }

    private boolean accepts(Object found) {
        if (found == null) return wanted == null && sign.equals("=");
        if (contained != null) {
            wasCompared = true;
            return contained.isIn(found.toString());
        }
        int order = found instanceof TimeValue time ? order(time) : order(found);
        return order == INCOMPARABLE ? isEqualOrNot(found) : acceptsOrder(order);
    }

    private boolean acceptsOrder(int order) {
        wasCompared = true;
        return switch (sign) {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case ">" -> order > 0;
            case "<" -> order < 0;
            case ">=" -> order >= 0;
            default -> order <= 0;
        };
    }

    /// Values without an order, such as booleans and lists, can only be equal or not.
    private boolean isEqualOrNot(Object found) {
        boolean asksEquality = sign.equals("=") || sign.equals("!=");
        // A NaN has no order, but the condition is right to compare its field with a number.
        boolean isNaN = found instanceof Double && wanted instanceof BigDecimal;
        if (isNaN || asksEquality && (wanted == null || wanted.getClass() == found.getClass())) wasCompared = true;
        else incomparable = found;
        return asksEquality && Objects.equals(found, wanted) == sign.equals("=");
    }

    private int order(TimeValue found) {
        if (!(wanted instanceof String text)) return INCOMPARABLE;
        if (found.kind().hasDate() && wantedTime != null) {
            return found.isInfinite() ? Long.signum(found.seconds())
                    : orderOfTime(Instant.ofEpochSecond(found.seconds(), found.nanos()));
        }
        TimeValue other = wantedOfKind.computeIfAbsent(found.kind(), kind -> TimeValue.parse(kind, text));
        if (other != null) return found.compareTo(other);
        // A time may be compared with its beginning, such as `2026-03`.
        return isBeginningOf(found.toString(), text) ? found.toString().compareTo(text) : INCOMPARABLE;
    }

    private int orderOfTime(Instant time) {
        if (time.isBefore(wantedTime)) return -1;
        return (isWholeDay ? time.isBefore(wantedTime.plus(Duration.ofDays(1))) : time.equals(wantedTime)) ? 0 : 1;
    }

    private int order(Object found) {
        if (wanted instanceof BigDecimal other) {
            BigDecimal number = RecordFields.number(found);
            return number == null ? orderOfInfinite(found) : number.compareTo(other);
        }
        Instant time = wantedTime == null ? null : time(found);
        if (time != null) return orderOfTime(time);
        if (!(found instanceof String text && wanted instanceof String other)) return INCOMPARABLE;
        LocalTime timeOfDay = wantedTimeOfDay == null ? null : TimeText.timeOfDay(text);
        if (timeOfDay != null) return timeOfDay.compareTo(wantedTimeOfDay);
        // Ordering a time and a text by their letters would give an answer that means nothing.
        boolean isOrdering = !sign.equals("=") && !sign.equals("!=");
        if (isOrdering && (wantedTime != null || TimeText.parse(text) != null && !isBeginningOf(text, other))) {
            return INCOMPARABLE;
        }
        return text.compareTo(other);
    }

    /// An infinity is a `Double`, or a text in strict JSON. `NaN` has no order.
    private static int orderOfInfinite(Object found) {
        return switch (found instanceof Double || found instanceof String ? found.toString() : "") {
            case "Infinity" -> 1;
            case "-Infinity" -> -1;
            default -> INCOMPARABLE;
        };
    }

    /// Whether `text` has the format of a prefix of `time`, such as `2026-03`.
    private static boolean isBeginningOf(String time, String text) {
        return text.length() >= YEAR_DIGITS && shape(time).startsWith(shape(text));
    }

    private static String shape(String time) {
        return DIGIT.matcher(time).replaceAll("0");
    }

    private static Instant time(Object found) {
        BigDecimal number = RecordFields.number(found);
        if (number == null) return found instanceof String text ? TimeText.parse(text) : null;
        // Without a schema, nobody knows whether such a number counts days, or is a date without separators.
        boolean isSmall = number.signum() > 0 && number.compareTo(DAYS_MAX) < 0;
        return isSmall || EpochUnit.mayBeDate(number.toString()) ? null : TimeText.ofEpoch(number);
    }

    boolean hasRemark() {
        return !wasCompared && (!isKnown || incomparable != null);
    }

    /// Whether this has met no value, and the other comparison asks whether the same field has one.
    boolean isExcusedBy(FieldComparison other) {
        return incomparable == null && other.wanted == null && other.sign.equals("!=")
                && other.path.toString().equals(path.toString());
    }

    /// Why none of the records so far could be compared; otherwise null.
    String remark() {
        if (!hasRemark()) return null;
        String name = "“" + Printable.escape(path.toString()) + "”";
        if (incomparable == null) return "none of the records that were read has " + name;
        return name + " has values such as " + shown(incomparable) + ", which cannot be compared with " + shown(wanted);
    }

    private static String shown(Object value) {
        return Printable.of(PlainJson.write(value)).toString();
    }
}
