package moldau.records.input;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.regex.Pattern;
import moldau.records.format.EpochUnit;
import moldau.records.format.TimeText;
import moldau.records.value.InputValues;

/// How the timestamps of imported records are read: the cells of the time column, the values of a time field in JSON,
/// and the numbers in lines.
///
/// @param format null for ISO 8601 and numbers since 1970
/// @param zone of the times that name none
/// @param unit of numbers since 1970; null to go by their size
public record InputTimes(DateTimeFormatter format, ZoneId zone, EpochUnit unit) {
    /// Matches epoch timestamps. A shorter number is a spreadsheet's count of days, or a date without separators.
    private static final Pattern SINCE_1970 = Pattern.compile("\\d{9,19}(\\.\\d{1,9})?");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?");
    /// A number whose size suggests a later time may as well be one of the early 1970s in a finer unit.
    private static final Instant BY_SIZE_UNTIL = Instant.parse("2100-01-01T00:00:00Z");

    /// @param pattern as `DateTimeFormatter` has it; null for none
    /// @throws IllegalArgumentException if the pattern is invalid
    public static InputTimes of(String pattern, ZoneId zone, EpochUnit unit) {
        if (pattern == null) return new InputTimes(null, zone, unit);
        // A strict formatter refuses 30 February, and needs an era to understand `yyyy`.
        return new InputTimes(new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern(pattern)
                .parseDefaulting(ChronoField.ERA, 1).toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT), zone, unit);
    }

    /// @param place such as `column 'created'`
    public long timestampMs(long line, String place, String cell) {
        try {
            Instant time = format == null ? standard(cell) : formatted(cell);
            if (time != null && time.toEpochMilli() >= 0) return time.toEpochMilli();
        } catch (IllegalArgumentException doubt) {
            throw InputProblems.at(line, InputProblems.quoted(cell) + " in " + place + " " + doubt.getMessage());
        }
        throw InputProblems.at(line, InputProblems.quoted(cell) + " in " + place + " is not a time since 1970"
                        + (format == null ? "" : " in that format"))
                .hint("write times like", "2026-03-01, 2026-03-01 14:30 (UTC), 2026-03-01T14:30:00+01:00")
                .hint("or describe them", "--time-format 'dd.MM.yyyy HH:mm' --time-zone Europe/Prague");
    }

    /// Reads a number in a place that is meant for milliseconds. One that is a likely time in them stays so, because
    /// the user may have named the unit for the fields of a schema.
    public long ofMilliseconds(long line, long number) {
        var exact = BigDecimal.valueOf(number);
        if (number < 0 || EpochUnit.likelyOf(exact) == EpochUnit.MILLISECONDS) return number;
        if (unit != null) return timestampMs(line, "the timestamp", Long.toString(number));
        String doubt = EpochUnit.MILLISECONDS.doubtAbout(exact);
        if (doubt == null) return number;
        throw InputProblems.at(line, "the timestamp " + doubt).hint("say what it counts", "--time-unit s, ms or us");
    }

    /// @return null if it is no time
    private Instant standard(String cell) {
        if (unit != null && NUMBER.matcher(cell).matches()) return unit.time(new BigDecimal(cell));
        if (EpochUnit.mayBeDate(cell)) {
            throw new IllegalArgumentException("may be a date without separators or a number since 1970; add"
                    + " --time-format " + "yyyyMMddHHmmss".substring(0, cell.length()) + " or --time-unit");
        }
        if (SINCE_1970.matcher(cell).matches()) {
            Instant time = TimeText.ofEpoch(new BigDecimal(cell));
            if (time != null && time.isBefore(BY_SIZE_UNTIL)) return time;
            throw new IllegalArgumentException("does not show by its size what it counts; add --time-unit");
        }
        OffsetDateTime time = TimeText.keepingOffset(cell);
        if (time == null) return null;
        if (TimeText.hasOffset(cell)) return time.toInstant();
        return InputValues.inZone(time.toLocalDate(), TimeText.isDate(cell) ? null : time.toLocalTime(), zone)
                .toInstant();
    }

    private Instant formatted(String cell) {
        try {
            TemporalAccessor parsed = format.parse(cell);
            LocalTime time = parsed.query(TemporalQueries.localTime());
            // With `hh` and without AM or PM, the hour is not known.
            if (time == null && parsed.isSupported(ChronoField.HOUR_OF_AMPM)) return null;
            ZoneId own = parsed.query(TemporalQueries.zone());
            // An offset, or a name such as CEST, tells apart the times that a zone repeats. Europe/Prague does not.
            boolean isRegion = own != null && own.getId().contains("/") && cell.contains(own.getId());
            boolean isExact = !isRegion || parsed.isSupported(ChronoField.OFFSET_SECONDS);
            if (isExact && parsed.isSupported(ChronoField.INSTANT_SECONDS)) return Instant.from(parsed);
            return InputValues.inZone(LocalDate.from(parsed), time, own == null ? zone : own).toInstant();
        } catch (DateTimeException e) {
            return null;
        }
    }
}
