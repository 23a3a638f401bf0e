package moldau.records.value;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import moldau.base.Printable;
import moldau.records.format.DataType;
import moldau.records.format.EpochUnit;
import moldau.records.format.TimeText;
import moldau.records.format.TimeValue;
import moldau.records.subject.SchemaType;

/// Fits what people and programs write to the times and floats of a schema. Times are read by [TimeText]. Numbers for
/// times are checked, because Avro would read any number in the field's own unit, so that Unix seconds would become a
/// day in January 1970.
///
/// @param unit what the user says that the numbers count; null if they have not said it
/// @param zone of the times that name none; null if the user has not said it, which means UTC in a file
/// @param isOfFile false for the callers of a service, who have no options, and so must give an instant its offset
public record InputValues(EpochUnit unit, ZoneId zone, boolean isOfFile) {
    public static final InputValues OF_SERVICE = new InputValues(null, null, false);

    /// Spreadsheets count days from this one.
    private static final LocalDate SHEET_EPOCH = LocalDate.of(1899, 12, 30);
    private static final int SHEET_YEAR_MIN = 2000;
    private static final int SHEET_YEAR_MAX = 2039;
    private static final BigDecimal DAYS_MAX = BigDecimal.valueOf(LocalDate.of(9999, 12, 31).toEpochDay());
    /// Databases use this number of days for an infinite date.
    private static final BigDecimal NEVER = BigDecimal.valueOf(Integer.MAX_VALUE);

    /// The spelling that all three formats take, unless it lacks an offset that the format needs.
    private static final Pattern STANDARD = Pattern.compile(".{10}T\\d\\d:\\d\\d:[\\d.]+(?:Z|[-+]\\d\\d:\\d\\d)?");

    /// @param value as [moldau.records.json.PlainJson] represents values
    /// @return a copy, with ISO 8601 in place of other spellings, and of the numbers whose unit is given
    /// @throws IllegalArgumentException if a time is refused
    public Object checked(Object value, DataType type, SchemaType format) {
        return checked(value, type, "", format);
    }

    private Object checked(Object value, DataType declared, String path, SchemaType format) {
        if (declared == DataType.Simple.ANY) return value;
        DataType type = declared.logical() == null ? declared : declared.logical().asTimestamp();
        if (value instanceof Map<?, ?> map) return fields(map, type, path, format);
        if (value instanceof List<?> list) {
            return list.stream().map(each -> checked(each, type.element(), path + ".*", format)).toList();
        }
        if (value instanceof String text && !type.branches().contains(DataType.Simple.TEXT)) {
            return spelled(text, type, path, format == SchemaType.JSON && type == declared);
        }
        if (value instanceof BigDecimal number && type.branches().stream().noneMatch(DataType::isNumber)) {
            for (DataType each : type.branches()) {
                if (each == DataType.Simple.DATE) return date(number, path);
                if (each instanceof DataType.Time time && time.kind() != TimeValue.Kind.TIME_OF_DAY) {
                    return timestamp(number, time, path);
                }
            }
        }
        return value;
    }

    private Object fields(Map<?, ?> fields, DataType type, String path, SchemaType format) {
        var checked = new LinkedHashMap<>();
        fields.forEach((name, each) -> {
            DataType declared = type.field((String) name);
            // Avro's JSON wraps the value of a union in an object that names its branch.
            boolean isBranch = format == SchemaType.AVRO && declared == DataType.Simple.ANY;
            checked.put(name, isBranch ? checked(each, type, path, format)
                    : checked(each, declared, (path.isEmpty() ? "" : path + ".") + name, format));
        });
        return checked;
    }

    /// @param keepsText whether the format stores a time as text, which need not have an offset
    private Object spelled(String text, DataType type, String path, boolean keepsText) {
        if (type == DataType.Simple.DOUBLE || type == DataType.Simple.FLOAT) {
            return NumberText.notFinite(text) instanceof Double number ? number : text;
        }
        // Which of several times is meant shows only in the spelling.
        OffsetDateTime time = type.branches().size() > 1 ? null : TimeText.keepingOffset(text);
        if (time == null) return text;
        if (type == DataType.Simple.DATE) {
            boolean isDay = time.toLocalTime().equals(LocalTime.MIDNIGHT) && time.getOffset().equals(ZoneOffset.UTC);
            return isDay ? time.toLocalDate().toString() : text;
        }
        if (!(type instanceof DataType.Time(TimeValue.Kind kind, int _))) return text;
        boolean isStandard = STANDARD.matcher(text).matches();
        if (TimeText.hasOffset(text)) return isStandard ? text : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
        if (kind != TimeValue.Kind.INSTANT || keepsText && zone == null) {
            return isStandard ? text : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
        }
        if (!isOfFile) throw refusal(path, "needs an offset from UTC, such as Z");
        try {
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(inZone(time.toLocalDate(),
                    TimeText.isDate(text) ? null : time.toLocalTime(), zone == null ? ZoneOffset.UTC : zone));
        } catch (IllegalArgumentException doubt) {
            throw refusal(path, doubt.getMessage());
        }
    }

    /// @param time null for the start of the day
    /// @throws IllegalArgumentException if the zone's clocks show this time twice or never
    public static ZonedDateTime inZone(LocalDate day, LocalTime time, ZoneId zone) {
        if (time == null) return day.atStartOfDay(zone);
        ZoneOffsetTransition change = zone.getRules().getTransition(day.atTime(time));
        if (change == null) return day.atTime(time).atZone(zone);
        throw new IllegalArgumentException("is " + day + " " + time + ", which " + zone
                + (change.isGap() ? " skips" : " repeats") + " when its clocks change; give that time its offset, "
                + change.getOffsetBefore() + " or " + change.getOffsetAfter() + ", or name one as --time-zone");
    }

    private Object timestamp(BigDecimal number, DataType.Time type, String path) {
        EpochUnit own = EpochUnit.withDigits(type.digits());
        if (unit == null) {
            String doubt = own.doubtAbout(number);
            if (doubt == null) return number;
            throw refusal(path, "counts " + own + ", and " + doubt + "; write it in ISO 8601"
                    + (isOfFile ? ", or name its unit with --time-unit" : ""));
        }
        Instant time = unit.time(number);
        if (time == null && unit == own) return number;
        if (time == null) throw refusal(path, "is a time, and " + number + " " + unit + " are too many");
        return type.kind() == TimeValue.Kind.INSTANT ? time.toString()
                : LocalDateTime.ofInstant(time, ZoneOffset.UTC).toString();
    }

    private Object date(BigDecimal number, String path) {
        if (number.abs().compareTo(NEVER) == 0 || number.compareTo(NEVER.add(BigDecimal.ONE).negate()) == 0) {
            return number;
        }
        if (number.abs().compareTo(DAYS_MAX) > 0) {
            throw refusal(path, "is a date, and " + number + " days from 1970 are thousands of years; write it like"
                    + " 2026-03-04");
        }
        LocalDate inSheet = SHEET_EPOCH.plusDays(number.longValue());
        boolean mayBeOfSheet = inSheet.getYear() >= SHEET_YEAR_MIN && inSheet.getYear() <= SHEET_YEAR_MAX;
        if (!mayBeOfSheet || !isOfFile || unit != null) return number;
        throw refusal(path, "is a date, and " + number + " is " + inSheet + " in a spreadsheet, but "
                + LocalDate.ofEpochDay(number.longValue()) + " in days since 1970; write the date, or add --time-unit"
                + " to say that numbers count from 1970");
    }

    private static IllegalArgumentException refusal(String path, String why) {
        return new IllegalArgumentException((path.isEmpty() ? "it" : Printable.escape(path)) + " " + why);
    }
}
