package moldau.records.csv;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import moldau.records.format.EpochUnit;
import moldau.records.format.TimeText;
import moldau.records.value.RecordFields;

/// How the cells of the time column are read, and the values of a time field in JSON.
///
/// @param format null for ISO 8601 and numbers since 1970
/// @param zone of the times that name none
/// @param unit of numbers since 1970; null to go by their size
public record CsvTimes(DateTimeFormatter format, ZoneId zone, EpochUnit unit) {
    /// Matches epoch timestamps. A shorter number is a spreadsheet's count of days, or a date without separators.
    private static final Pattern SINCE_1970 = Pattern.compile("\\d{9,19}(\\.\\d{1,9})?");

    /// Tells the user which time unit was guessed from the magnitude of an epoch timestamp, once per unit.
    public static final class UnitReport {
        private final CsvTimes times;
        private final Consumer<String> notice;
        private final Set<EpochUnit> reported = EnumSet.noneOf(EpochUnit.class);

        public UnitReport(CsvTimes times, Consumer<String> notice) {
            this.times = times;
            this.notice = notice;
        }

        public void see(long line, String place, String cell) {
            if (times.format != null || times.unit != null || !SINCE_1970.matcher(cell).matches()) return;
            var number = new BigDecimal(cell);
            EpochUnit unit = EpochUnit.bySize(number);
            if (EpochUnit.mayBeDate(cell) || !reported.add(unit)) return;
            notice.accept("line " + line + ": " + cell + " in " + place + " is read as " + unit + " since 1970, which"
                    + " is " + unit.time(number) + "; --time-unit or --time-format says otherwise");
        }
    }

    /// @param place such as `column 'created'`
    public long timestampMs(long line, String place, String cell) {
        String where = CsvProblems.quoted(cell) + " in " + place;
        if (format == null && unit == null && EpochUnit.mayBeDate(cell)) {
            throw CsvProblems.at(line, where + " may be a date without separators or a number since 1970")
                    .hint("if it is a date", "--time-format " + "yyyyMMddHHmmss".substring(0, cell.length()))
                    .hint("if it is a number", "--time-unit s or ms");
        }
        Instant time = parse(cell);
        if (time != null && time.toEpochMilli() >= 0) return time.toEpochMilli();
        throw CsvProblems.at(line, where + " is not a time since 1970" + (format == null ? "" : " in that format"))
                .hint("write times like", "2026-03-01, 2026-03-01 14:30 (UTC), 2026-03-01T14:30:00+01:00")
                .hint("or describe them", "--time-format 'dd.MM.yyyy HH:mm' --time-zone Europe/Prague");
    }

    /// Whether the zone's clocks show this time twice or never, because they change for the summer or the winter.
    public boolean isUnclear(String cell) {
        if (zone.getRules().isFixedOffset()) return false;
        Instant inUtc = new CsvTimes(format, ZoneOffset.UTC, unit).parse(cell);
        return inUtc != null && !inUtc.equals(parse(cell))
                && zone.getRules().getValidOffsets(LocalDateTime.ofInstant(inUtc, ZoneOffset.UTC)).size() != 1;
    }

    /// Returns the warning for a timestamp that a daylight saving change repeats or skips (see [#isUnclear]).
    public String unclearNotice(long line) {
        return "line " + line + " has a time that " + zone + " repeats or skips when its clocks change; such times get"
                + " the offset from before the change";
    }

    /// @return null if it is no time
    private Instant parse(String cell) {
        return format == null ? standard(cell) : formatted(cell);
    }

    private Instant standard(String cell) {
        BigDecimal number = RecordFields.number(cell);
        if (number != null && unit != null) return unit.time(number);
        if (SINCE_1970.matcher(cell).matches()) return TimeText.ofEpoch(number);
        Instant time = TimeText.parse(cell);
        if (time == null || TimeText.hasOffset(cell)) return time;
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
