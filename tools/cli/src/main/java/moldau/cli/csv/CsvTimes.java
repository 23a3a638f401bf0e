package moldau.cli.csv;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.regex.Pattern;
import moldau.cli.options.Arguments;
import moldau.registry.record.RecordFields;
import moldau.registry.record.TimeText;

/// How the cells of the time column are read.
///
/// @param format null for ISO 8601 and numbers since 1970
/// @param zone of the times that name none
record CsvTimes(DateTimeFormatter format, ZoneId zone) {
    /// Digits such as `202512291030`, which are a date with its time, and also a number of milliseconds.
    private static final Pattern COMPACT =
            Pattern.compile("(19|20)\\d\\d(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])([01]\\d|2[0-3])([0-5]\\d){1,2}");
    private static final Pattern WITH_OFFSET = Pattern.compile(".*\\d:\\d\\d[\\d:.,]*[^\\d:.,].*");

    static CsvTimes of(Arguments given) {
        given.require("--time-format", "--time-column");
        given.require("--time-zone", "--time-column");
        try {
            ZoneId zone = ZoneId.of(given.get("--time-zone", "Z"));
            if (!given.has("--time-format")) return new CsvTimes(null, zone);
            // A strict formatter refuses 30 February, and needs an era to understand `yyyy`.
            return new CsvTimes(new DateTimeFormatterBuilder().parseCaseInsensitive()
                    .appendPattern(given.get("--time-format", "")).parseDefaulting(ChronoField.ERA, 1)
                    .toFormatter(Locale.ENGLISH).withResolverStyle(ResolverStyle.STRICT), zone);
        } catch (DateTimeException e) {
            throw given.grammar().misused("--time-zone must be a zone such as Europe/Prague or +01:00");
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused("--time-format must be a pattern such as 'dd.MM.yyyy HH:mm'");
        }
    }

    long timestampMs(long line, String column, String cell) {
        String where = CsvProblems.quoted(cell) + " in column " + CsvProblems.quoted(column);
        if (format == null && COMPACT.matcher(cell).matches()) {
            throw CsvProblems.at(line, where + " may be a date without separators or a number since 1970")
                    .hint("if it is a date", "--time-format " + "yyyyMMddHHmmss".substring(0, cell.length()));
        }
        Instant time = parse(cell);
        if (time != null && time.toEpochMilli() >= 0) return time.toEpochMilli();
        throw CsvProblems.at(line, where + " is not a time since 1970" + (format == null ? "" : " in that format"))
                .hint("write times like", "2026-03-01, 2026-03-01 14:30 (UTC), 2026-03-01T14:30:00+01:00")
                .hint("or describe them", "--time-format 'dd.MM.yyyy HH:mm' --time-zone Europe/Prague");
    }

    /// Whether the zone's clocks show this time twice or never, because they change for the summer or the winter.
    boolean isUnclear(String cell) {
        if (zone.getRules().isFixedOffset()) return false;
        Instant inUtc = new CsvTimes(format, ZoneOffset.UTC).parse(cell);
        return inUtc != null && !inUtc.equals(parse(cell))
                && zone.getRules().getValidOffsets(LocalDateTime.ofInstant(inUtc, ZoneOffset.UTC)).size() != 1;
    }

    /// @return null if it is no time
    private Instant parse(String cell) {
        return format == null ? standard(cell) : formatted(cell);
    }

    private Instant standard(String cell) {
        // A shorter number is a spreadsheet's count of days, or a date without separators.
        if (cell.matches("\\d{9,19}")) return TimeText.ofEpoch(RecordFields.number(cell));
        Instant time = TimeText.parse(cell);
        if (time == null || WITH_OFFSET.matcher(cell).matches()) return time;
        return time.atZone(ZoneOffset.UTC).withZoneSameLocal(zone).toInstant();
    }

    private Instant formatted(String cell) {
        try {
            TemporalAccessor parsed = format.parse(cell);
            LocalTime time = parsed.query(TemporalQueries.localTime());
            // With `hh` and without AM or PM, the hour is not known.
            if (time == null && parsed.isSupported(ChronoField.HOUR_OF_AMPM)) return null;
            // An offset, or a name such as CEST, tells apart the times that a zone repeats.
            if (parsed.isSupported(ChronoField.INSTANT_SECONDS)) return Instant.from(parsed);
            ZoneId own = parsed.query(TemporalQueries.zone());
            return LocalDate.from(parsed).atTime(time == null ? LocalTime.MIDNIGHT : time)
                    .atZone(own == null ? zone : own).toInstant();
        } catch (DateTimeException e) {
            return null;
        }
    }
}
