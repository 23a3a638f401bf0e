package moldau.records.format;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A date, a timestamp, a time of day or a duration. Its text is ISO 8601, or PostgreSQL's `infinity`.
///
/// @param seconds since 1970 for a date or a timestamp, in UTC if it has no zone; [#INFINITE] or its negative for an
///     infinite one. A time of day counts from midnight, and may leave the day: databases allow 24:00 and more.
/// @param nanos to add to the seconds; never negative
public record TimeValue(Kind kind, long seconds, int nanos) implements Comparable<TimeValue> {
    public static final long INFINITE = Long.MAX_VALUE;
    public static final long DAY_SECONDS = 86_400;
    private static final Pattern CLOCK = Pattern.compile("(-?)(\\d{2,13})(:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)");

    /// Each of the first three can stand for the ones before it.
    public enum Kind {
        DATE, LOCAL_DATE_TIME, INSTANT, TIME_OF_DAY, DURATION;

        public boolean hasDate() {
            return this != TIME_OF_DAY && this != DURATION;
        }
    }

    public static TimeValue of(Kind kind, Duration since) {
        return new TimeValue(kind, since.getSeconds(), since.getNano());
    }

    public static TimeValue of(Kind kind, Instant time) {
        return new TimeValue(kind, time.getEpochSecond(), time.getNano());
    }

    /// Returns the date or the timestamp that a text without a schema is taken for, or null if it is neither.
    public static TimeValue parse(String text) {
        Instant time = TimeText.parse(text);
        if (time == null) return null;
        Kind kind = TimeText.isDate(text) ? Kind.DATE : TimeText.hasOffset(text) ? Kind.INSTANT : Kind.LOCAL_DATE_TIME;
        return of(kind, time);
    }

    /// The inverse of [#toString]. Returns null if the text is no time of this kind.
    public static TimeValue parse(Kind kind, String text) {
        if (kind.hasDate() && (text.equals("infinity") || text.equals("-infinity"))) {
            return new TimeValue(kind, text.startsWith("-") ? -INFINITE : INFINITE, 0);
        }
        try {
            return switch (kind) {
                case DATE -> new TimeValue(kind, LocalDate.parse(text).toEpochDay() * DAY_SECONDS, 0);
                case LOCAL_DATE_TIME -> of(kind, LocalDateTime.parse(text.replace(' ', 'T')).toInstant(ZoneOffset.UTC));
                case INSTANT -> TimeText.parseWithOffset(text) instanceof Instant time ? of(kind, time) : null;
                case TIME_OF_DAY -> clock(CLOCK.matcher(text)) instanceof TimeValue time ? time
                        : (TimeValue) LogicalType.TIME_TEXT.meant(text, null);
                // SQL prints an interval as hours, minutes and seconds.
                case DURATION -> of(kind, clock(CLOCK.matcher(text)) instanceof TimeValue span ? span.duration()
                        : Duration.parse(text.contains("P") ? text : "PT" + text));
            };
        } catch (DateTimeException _) {
            return null;
        }
    }

    private static TimeValue clock(Matcher parts) {
        if (!parts.matches()) return null;
        Duration span = Duration.ofHours(Long.parseLong(parts.group(2)))
                .plusNanos(LocalTime.parse("00" + parts.group(3)).toNanoOfDay());
        return of(Kind.TIME_OF_DAY, parts.group(1).isEmpty() ? span : span.negated());
    }

    public boolean isInfinite() {
        return Math.abs(seconds) == INFINITE;
    }

    /// The type with the fewest digits that holds it.
    public ValueType.Time type() {
        return new ValueType.Time(kind, nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 3 : nanos % 1_000 == 0 ? 6 : 9);
    }

    public Duration duration() {
        return Duration.ofSeconds(seconds, nanos);
    }

    @Override
    public int compareTo(TimeValue other) {
        return seconds == other.seconds ? Integer.compare(nanos, other.nanos) : Long.compare(seconds, other.seconds);
    }

    @Override
    public String toString() {
        if (kind.hasDate() && isInfinite()) return seconds > 0 ? "infinity" : "-infinity";
        return switch (kind) {
            case DATE -> LocalDate.ofEpochDay(Math.floorDiv(seconds, DAY_SECONDS)).toString();
            case LOCAL_DATE_TIME -> DateTimeFormatter.ISO_LOCAL_DATE_TIME
                    .format(LocalDateTime.ofEpochSecond(seconds, nanos, ZoneOffset.UTC));
            case INSTANT -> Instant.ofEpochSecond(seconds, nanos).toString();
            case TIME_OF_DAY -> {
                Duration span = duration().abs();
                yield (seconds < 0 ? "-" : "") + (span.toHours() < 10 ? "0" : "") + span.toHours()
                        + DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIDNIGHT.plus(span)).substring(2);
            }
            case DURATION -> duration().toString();
        };
    }
}
