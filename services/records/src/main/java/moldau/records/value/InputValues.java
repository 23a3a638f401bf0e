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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import moldau.base.Printable;
import moldau.records.format.DataType;
import moldau.records.format.EpochUnit;
import moldau.records.format.TimeText;

/// Fits what people and programs write to the times and floats of a schema. Times are read by [TimeText]. Numbers for
/// times are checked, because Avro would read any number in the field's own unit, so that Unix seconds would become a
/// day in January 1970. Not thread-safe.
public final class InputValues {
    private static final BigDecimal DAYS_MAX = BigDecimal.valueOf(LocalDate.of(9999, 12, 31).toEpochDay());
    /// Databases use this number of days for an infinite date.
    private static final BigDecimal NEVER = BigDecimal.valueOf(Integer.MAX_VALUE);

    /// The spelling that all three formats take, unless it lacks an offset that the format needs.
    private static final Pattern STANDARD = Pattern.compile(".{10}T\\d\\d:\\d\\d:[\\d.]+(?:Z|[-+]\\d\\d:\\d\\d)?");

    private final EpochUnit given;
    private final ZoneId zone;
    private final Consumer<String> notice;
    private final Set<String> reported = new HashSet<>();
    private final Set<String> zoned = new HashSet<>();

    /// @param given what the user says that the numbers count; null if they have not said it
    /// @param notice is told once for each field how its times are read. If it is null, a time whose offset is in
    ///     doubt is refused.
    public InputValues(EpochUnit given, Consumer<String> notice) {
        this(given, null, notice);
    }

    /// @param zone of the times that name none; null if the user has not said it, which means UTC
    public InputValues(EpochUnit given, ZoneId zone, Consumer<String> notice) {
        this.zone = zone;
        this.given = given;
        this.notice = notice;
    }

    /// @param value as [moldau.records.json.PlainJson] has read it; its maps and lists are changed
    /// @param keepsText whether the format stores a time as text, which need not have an offset
    /// @return the value, with ISO 8601 in place of other spellings, and of the numbers whose unit is given
    /// @throws IllegalArgumentException if a number is refused
    Object checked(Object value, DataType type, boolean keepsText) {
        return checked(value, type, "", keepsText);
    }

    @SuppressWarnings("unchecked")
    private Object checked(Object value, DataType type, String path, boolean keepsText) {
        if (type == DataType.Simple.ANY) return value;
        if (value instanceof Map<?, ?> map) {
            ((Map<String, Object>) map).replaceAll((name, each) -> checked(each, type.field(name),
                    (path.isEmpty() ? "" : path + ".") + (type.element() == DataType.Simple.ANY ? name : "*"),
                    keepsText));
        } else if (value instanceof List<?> list) {
            ((List<Object>) list).replaceAll(each -> checked(each, type.element(), path + ".*", keepsText));
        } else if (value instanceof String text && !type.branches().contains(DataType.Simple.TEXT)) {
            return spelled(text, type, path.isEmpty() ? "it" : path, keepsText);
        } else if (value instanceof BigDecimal number && type.branches().stream().noneMatch(DataType::isNumber)) {
            String field = path.isEmpty() ? "it" : Printable.escape(path);
            for (DataType each : type.branches()) {
                if (each == DataType.Simple.DATE) return date(number, field);
                if (each instanceof DataType.Time time && time.kind() != DataType.Time.Kind.TIME_OF_DAY) {
                    return timestamp(number, time, field);
                }
            }
        }
        return value;
    }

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
        if (!(type instanceof DataType.Time(DataType.Time.Kind kind, int _))) return text;
        boolean isStandard = STANDARD.matcher(text).matches();
        if (TimeText.hasOffset(text)) return isStandard ? text : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
        if (kind != DataType.Time.Kind.INSTANT || keepsText && zone == null) {
            return isStandard ? text : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
        }
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(inZone(time.toLocalDateTime(), path));
    }

    private ZonedDateTime inZone(LocalDateTime time, String path) {
        String field = Printable.escape(path);
        if (zone == null) {
            if (notice == null) throw new IllegalArgumentException(field + " needs an offset from UTC, such as Z");
            if (zoned.add(field)) {
                notice.accept(field + " has times without an offset, which are read as UTC; --time-zone names another");
            }
            return time.atZone(ZoneOffset.UTC);
        }
        if (zone.getRules().getValidOffsets(time).size() != 1 && zoned.add(field)) {
            String doubt = field + " has " + time + ", which " + zone + " repeats or skips when its clocks change";
            if (notice == null) throw new IllegalArgumentException(doubt);
            notice.accept("warning: " + doubt + "; such times get the offset from before the change");
        }
        return time.atZone(zone);
    }

    private Object timestamp(BigDecimal number, DataType.Time type, String field) {
        EpochUnit own = EpochUnit.withDigits(type.digits());
        if (given != null) {
            Instant time = given.time(number);
            if (time == null && given == own) return number;
            if (time == null) throw new IllegalArgumentException(field + ": " + number + " " + given + " are too many");
            return type.kind() == DataType.Time.Kind.INSTANT ? time.toString()
                    : LocalDateTime.ofInstant(time, ZoneOffset.UTC).toString();
        }
        String doubt = own.doubtAbout(number);
        if (doubt != null) {
            throw new IllegalArgumentException(field + ": " + doubt
                    + "; write it in ISO 8601, or name its unit with moldau produce --time-unit");
        }
        if (EpochUnit.likelyOf(number) != own) {
            report(field, number, own.toString(), Objects.toString(own.time(number), "thousands of years away"));
        }
        return number;
    }

    private Object date(BigDecimal number, String field) {
        if (number.abs().compareTo(DAYS_MAX) <= 0) {
            report(field, number, "days", LocalDate.ofEpochDay(number.longValue()).toString());
        } else if (number.abs().compareTo(NEVER) != 0 && number.compareTo(NEVER.add(BigDecimal.ONE).negate()) != 0) {
            throw new IllegalArgumentException(field + " is a date, and " + number
                    + " days from 1970 are thousands of years; write it like 2026-03-04");
        }
        return number;
    }

    private void report(String field, BigDecimal number, String unit, String result) {
        if (notice == null || !reported.add(field)) return;
        notice.accept(field + " counts " + unit + " since 1970 by its schema, so " + number + " is " + result);
    }
}
