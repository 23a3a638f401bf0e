package moldau.records.format;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Times as records and people write them: ISO 8601, also with a space before the time of day. A time without an
/// offset is in UTC, so that a condition means the same on every machine.
public final class TimeText {
    private static final String CLOCK = "\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?";
    private static final Pattern TIME_OF_DAY = Pattern.compile(CLOCK);
    private static final Pattern TIME =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[T ](" + CLOCK + ") ?(Z|UTC|[+-]\\d\\d(?::?\\d\\d)?)?)?");
    private static final int DATE_LENGTH = 10;

    private TimeText() {}

    /// @return null if the text is not a time; the start of the day for a date
    public static Instant parse(String text) {
        return keepingOffset(text) instanceof OffsetDateTime time ? time.toInstant() : null;
    }

    /// Reads a time that must name its offset. It may also have any other form of ISO 8601 that Java reads, such as the
    /// years beyond 9999 in which a decoded timestamp can lie.
    ///
    /// @return null if the text is no such time
    public static Instant parseWithOffset(String text) {
        try {
            return hasOffset(text) ? parse(text) : OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
        } catch (DateTimeException e) {
            return null;
        }
    }

    /// As [#parse], and keeps the offset.
    public static OffsetDateTime keepingOffset(String text) {
        if (text.length() < DATE_LENGTH || text.charAt(4) != '-') return null;
        Matcher parts = TIME.matcher(text);
        if (!parts.matches()) return null;
        try {
            LocalTime clock = parts.group(2) == null ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group(2));
            boolean isUtc = parts.group(3) == null || parts.group(3).equals("UTC");
            return LocalDate.parse(parts.group(1)).atTime(clock)
                    .atOffset(isUtc ? ZoneOffset.UTC : ZoneOffset.of(parts.group(3)));
        } catch (DateTimeException e) {
            return null;
        }
    }

    /// Whether a text that [#parse] accepts names a whole day.
    public static boolean isDate(String time) {
        return time.length() == DATE_LENGTH;
    }

    /// Whether the text is a time that names its offset from UTC.
    public static boolean hasOffset(String text) {
        Matcher parts = TIME.matcher(text);
        return parts.matches() && parts.group(3) != null;
    }

    /// @return null if the text is not a time of day without a date
    public static LocalTime timeOfDay(String text) {
        try {
            return TIME_OF_DAY.matcher(text).matches() ? LocalTime.parse(text) : null;
        } catch (DateTimeException e) {
            return null;
        }
    }

    /// Reads a number as seconds, milliseconds, microseconds or nanoseconds since 1970, whichever its size suggests.
    ///
    /// @return null if it is too large for each of them
    public static Instant ofEpoch(BigDecimal number) {
        EpochUnit unit = EpochUnit.bySize(number);
        return unit == null ? null : unit.time(number);
    }
}
