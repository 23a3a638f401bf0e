package moldau.records.format;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/// The unit of a numeric timestamp since 1970.
public enum EpochUnit {
    SECONDS, MILLISECONDS, MICROSECONDS, NANOSECONDS;

    /// The threshold for guessing a unit: as seconds this number is in the year 5138, and as milliseconds in 1973.
    private static final BigDecimal USUAL_SECONDS_MAX = BigDecimal.valueOf(100_000_000_000L);
    /// The start of the year 10000.
    private static final BigDecimal SECONDS_MAX = BigDecimal.valueOf(253_402_300_800L);
    private static final Instant LIKELY_FROM = Instant.parse("1990-01-01T00:00:00Z");
    private static final Instant LIKELY_UNTIL = Instant.parse("2100-01-01T00:00:00Z");
    private static final Pattern COMPACT_DATE =
            Pattern.compile("(19|20)\\d\\d(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])(([01]\\d|2[0-3])([0-5]\\d){1,2})?");

    /// @param digits of a second's fraction
    public static EpochUnit withDigits(int digits) {
        return values()[digits / 3];
    }

    /// The unit that a number's size suggests; null if it is too large for each.
    static EpochUnit bySize(BigDecimal number) {
        for (EpochUnit each : values()) {
            if (each.seconds(number).abs().compareTo(USUAL_SECONDS_MAX) < 0) return each;
        }
        return null;
    }

    /// Returns the unit in which a number is a time between 1990 and 2100, or null if there is none.
    public static EpochUnit likelyOf(BigDecimal number) {
        EpochUnit unit = bySize(number);
        if (unit == null) return null;
        Instant time = unit.time(number);
        return time.isAfter(LIKELY_FROM) && time.isBefore(LIKELY_UNTIL) ? unit : null;
    }

    /// Whether these digits are also a date without separators, such as `20260304` or `202603041030`.
    public static boolean mayBeDate(String digits) {
        return COMPACT_DATE.matcher(digits).matches();
    }

    /// @return null if the time is thousands of years away
    public Instant time(BigDecimal number) {
        BigDecimal seconds = seconds(number);
        if (seconds.abs().compareTo(SECONDS_MAX) >= 0) return null;
        long whole = seconds.longValue();
        return Instant.ofEpochSecond(whole, seconds.subtract(BigDecimal.valueOf(whole)).movePointRight(9).longValue());
    }

    private BigDecimal seconds(BigDecimal number) {
        return number.movePointLeft(3 * ordinal());
    }

    /// Why a number that should count this unit probably means something else; null if nothing suggests that.
    public String doubtAbout(BigDecimal number) {
        EpochUnit likely = likelyOf(number);
        if (likely == this || likely == null && !mayBeDate(number.toString())) return null;
        return number + " looks like " + (likely == null ? "a date without separators"
                : likely + " since 1970 (" + likely.time(number) + ")") + ", but as " + this + " it is "
                + Objects.toString(time(number), "after the year 9999");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
