package moldau.records.format;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.regex.Pattern;

/// Times as records and people write them: ISO 8601, also with a space before the time of day. A time without an
/// offset is in UTC, so that a condition means the same on every machine.
public final class TimeText {
    private static final int DATE_LENGTH = 10;
    /// The lengths of `10:30` and `10:30:00`.
    private static final int MINUTES_LENGTH = 5;
    private static final int SECONDS_LENGTH = 8;
    private static final int FRACTION_DIGITS_MAX = 9;
    private static final Pattern OFFSET = Pattern.compile("UTC|[+-]\\d\\d(?::?\\d\\d)?");
    private static final int TIMESTAMP_LENGTH = 24;
    private static final long DAY_MS = 86_400_000;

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
        int clockEnd = timeEnd(text);
        String offset = clockEnd < 0 ? null : offset(text, clockEnd);
        if (offset == null) return null;
        try {
            LocalDate day = LocalDate.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, DATE_LENGTH));
            return OffsetDateTime.of(day, isDate(text) ? LocalTime.MIDNIGHT : clock(text, DATE_LENGTH + 1, clockEnd),
                    offset.isEmpty() || offset.equals("UTC") ? ZoneOffset.UTC : ZoneOffset.of(offset));
        } catch (DateTimeException e) {
            return null;
        }
    }

    /// Returns where the date and its time of day end, or -1 if the text does not begin so. Java's own parsers and a
    /// regular expression would each take longer than all the rest of a record's import.
    private static int timeEnd(String text) {
        if (!hasShape(text, 0, "0000-00-00")) return -1;
        if (isDate(text)) return DATE_LENGTH;
        char separator = text.charAt(DATE_LENGTH);
        return separator == 'T' || separator == ' ' ? clockEnd(text, DATE_LENGTH + 1) : -1;
    }

    /// @return -1 if no time of day begins there
    private static int clockEnd(String text, int start) {
        if (!hasShape(text, start, "00:00")) return -1;
        if (!hasShape(text, start + MINUTES_LENGTH, ":00")) return start + MINUTES_LENGTH;
        int point = start + SECONDS_LENGTH;
        if (!hasShape(text, point, ".0")) return point;
        int end = point + 1;
        while (end <= point + FRACTION_DIGITS_MAX && hasShape(text, end, "0")) end++;
        return end;
    }

    /// @param shape in which 0 stands for any digit
    private static boolean hasShape(String text, int start, String shape) {
        if (text.length() - start < shape.length()) return false;
        for (int i = 0; i < shape.length(); i++) {
            char each = text.charAt(start + i);
            if (shape.charAt(i) == '0' ? each < '0' || each > '9' : each != shape.charAt(i)) return false;
        }
        return true;
    }

    /// @return empty if the text names no offset; null if something else follows its time of day
    private static String offset(String text, int clockEnd) {
        int start = text.startsWith(" ", clockEnd) ? clockEnd + 1 : clockEnd;
        if (start == text.length()) return "";
        if (start == text.length() - 1 && text.charAt(start) == 'Z') return "Z";
        String rest = text.substring(start);
        return OFFSET.matcher(rest).matches() ? rest : null;
    }

    private static LocalTime clock(String text, int start, int end) {
        int point = start + SECONDS_LENGTH;
        int nanos = 0;
        for (int at = point + 1; at <= point + FRACTION_DIGITS_MAX; at++) {
            nanos = 10 * nanos + (at < end ? text.charAt(at) - '0' : 0);
        }
        return LocalTime.of(number(text, start, start + 2), number(text, start + 3, start + MINUTES_LENGTH),
                end < point ? 0 : number(text, point - 2, point), nanos);
    }

    private static int number(String digits, int start, int end) {
        int number = 0;
        for (int at = start; at < end; at++) number = 10 * number + digits.charAt(at) - '0';
        return number;
    }

    /// Writes a record's timestamp as `Instant` does, whose formatter costs a good part of an export's time.
    public static String ofMillis(long timeMs) {
        int ofDayMs = (int) Math.floorMod(timeMs, DAY_MS);
        int seconds = ofDayMs / 1_000;
        int millis = ofDayMs % 1_000;
        var text = new StringBuilder(TIMESTAMP_LENGTH).append(LocalDate.ofEpochDay(Math.floorDiv(timeMs, DAY_MS)));
        appendTwoDigits(text.append('T'), seconds / 3_600);
        appendTwoDigits(text.append(':'), seconds / 60 % 60);
        appendTwoDigits(text.append(':'), seconds % 60);
        if (millis != 0) appendTwoDigits(text.append('.').append((char) ('0' + millis / 100)), millis % 100);
        return text.append('Z').toString();
    }

    private static void appendTwoDigits(StringBuilder text, int number) {
        text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
    }

    /// Whether a text that [#parse] accepts names a whole day.
    public static boolean isDate(String time) {
        return time.length() == DATE_LENGTH;
    }

    /// Whether the text is a time that names its offset from UTC.
    public static boolean hasOffset(String text) {
        int clockEnd = timeEnd(text);
        return clockEnd >= 0 && offset(text, clockEnd) instanceof String offset && !offset.isEmpty();
    }

    /// Whether a text that [#parse] accepts is spelled as RFC 3339 has it, except that it may lack the offset.
    public static boolean isStandard(String time) {
        int clockEnd = timeEnd(time);
        int rest = time.length() - clockEnd;
        return clockEnd > DATE_LENGTH + SECONDS_LENGTH && time.charAt(DATE_LENGTH) == 'T'
                && (rest == 0 || time.charAt(clockEnd) == 'Z' || hasShape(time, clockEnd + 1, "00:00"));
    }

    /// @return null if the text is not a time of day without a date
    public static LocalTime timeOfDay(String text) {
        try {
            return clockEnd(text, 0) == text.length() ? clock(text, 0, text.length()) : null;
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
