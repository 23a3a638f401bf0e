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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    /// This is no `BigDecimal`, because loading that class would delay the start of every `produce`.
    private static final long DAYS_MAX = LocalDate.of(9999, 12, 31).toEpochDay();
    /// Databases use this number of days for an infinite date.
    private static final long NEVER = Integer.MAX_VALUE;

    /// @param value as [moldau.records.json.PlainJson] represents values
    /// @return the value with ISO 8601 in place of other spellings, and of the numbers whose unit is given. What
    ///         changes is copied.
    /// @throws IllegalArgumentException if a time is refused
    public Object checked(Object value, DataType type, SchemaType format) {
        try {
            return fitted(value, type, format);
        } catch (Refusal refusal) {
            String path = refusal.path.isEmpty() ? "it" : Printable.escape(String.join(".", refusal.path));
            throw new IllegalArgumentException(path + " " + refusal.getMessage());
        }
    }

    /// Learns its path on the way out, so that the values that fit need none.
    private static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final ArrayDeque<String> path = new ArrayDeque<>();

        Refusal(String why) {
            super(why, null, false, false);
        }

        Refusal within(String name) {
            path.addFirst(name);
            return this;
        }
    }

    private Object fitted(Object value, DataType declared, SchemaType format) {
        if (declared instanceof DataType.Simple simple && isFinal(value, simple)) return value;
        DataType type = declared.logical() == null ? declared : declared.logical().asTimestamp();
        if (value instanceof String text) {
            return type.withoutRecords().contains(DataType.Simple.TEXT) ? text
                    : spelled(text, type, format == SchemaType.JSON && type == declared);
        }
        if (value instanceof BigDecimal number) return counted(number, type);
        if (value instanceof Map<?, ?> map) return fields(map, type, format);
        return value instanceof List<?> list ? elements(list, type.element(), format) : value;
    }

    /// Most values have such a type, at which nothing is to be fitted.
    private static boolean isFinal(Object value, DataType.Simple type) {
        return type == DataType.Simple.ANY || type == DataType.Simple.TEXT && value instanceof String
                || type != DataType.Simple.DATE && (value instanceof BigDecimal || value instanceof Boolean);
    }

    private Object counted(BigDecimal number, DataType type) {
        for (DataType each : type.withoutRecords()) if (each.isNumber()) return number;
        for (DataType each : type.withoutRecords()) {
            if (each == DataType.Simple.DATE) return date(number);
            if (each instanceof DataType.Time time && time.kind() != TimeValue.Kind.TIME_OF_DAY) {
                return timestamp(number, time);
            }
        }
        return number;
    }

    private Object elements(List<?> list, DataType type, SchemaType format) {
        List<Object> copy = null;
        try {
            for (int i = 0; i < list.size(); i++) {
                Object fitted = fitted(list.get(i), type, format);
                if (fitted == list.get(i)) continue;
                if (copy == null) copy = new ArrayList<>(list);
                copy.set(i, fitted);
            }
        } catch (Refusal refusal) {
            throw refusal.within("*");
        }
        return copy == null ? list : copy;
    }

    private Object fields(Map<?, ?> fields, DataType type, SchemaType format) {
        // An object with one field may name a branch. Of others, only the fields that could change are looked at.
        Collection<?> names = type instanceof DataType.Fields record && fields.size() > 1
                && record.convertible().size() < fields.size() ? record.convertible() : fields.keySet();
        Map<Object, Object> copy = null;
        for (Object name : names) {
            Object given = fields.get(name);
            DataType declared = type.field((String) name);
            // Avro's JSON wraps the value of a union in an object that names its branch.
            boolean isBranch = format == SchemaType.AVRO && declared == DataType.Simple.ANY;
            Object fitted;
            try {
                fitted = fitted(given, isBranch ? type : declared, format);
            } catch (Refusal refusal) {
                throw isBranch ? refusal : refusal.within((String) name);
            }
            if (fitted == given) continue;
            if (copy == null) copy = new LinkedHashMap<>(fields);
            copy.put(name, fitted);
        }
        return copy == null ? fields : copy;
    }

    /// @param keepsText whether the format stores a time as text, which need not have an offset
    private Object spelled(String text, DataType type, boolean keepsText) {
        if (type == DataType.Simple.DOUBLE || type == DataType.Simple.FLOAT) {
            return NumberText.notFinite(text) instanceof Double number ? number : text;
        }
        // Which of several times is meant shows only in the spelling.
        OffsetDateTime time = type.branches().size() > 1 ? null : TimeText.keepingOffset(text);
        if (time == null) return text;
        if (type == DataType.Simple.DATE) {
            boolean isDay = time.toLocalTime().equals(LocalTime.MIDNIGHT) && time.getOffset().equals(ZoneOffset.UTC);
            return isDay && !TimeText.isDate(text) ? time.toLocalDate().toString() : text;
        }
        if (!(type instanceof DataType.Time(TimeValue.Kind kind, int _))) return text;
        // All three formats take the standard spelling, unless it lacks an offset that the format needs.
        boolean isStandard = TimeText.isStandard(text);
        if (TimeText.hasOffset(text)) return isStandard ? text : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time);
        if (kind != TimeValue.Kind.INSTANT || keepsText && zone == null) {
            return isStandard ? text : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
        }
        if (!isOfFile) throw new Refusal("needs an offset from UTC, such as Z");
        try {
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(inZone(time.toLocalDate(),
                    TimeText.isDate(text) ? null : time.toLocalTime(), zone == null ? ZoneOffset.UTC : zone));
        } catch (IllegalArgumentException doubt) {
            throw new Refusal(doubt.getMessage());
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

    private Object timestamp(BigDecimal number, DataType.Time type) {
        EpochUnit own = EpochUnit.withDigits(type.digits());
        if (unit == null) {
            String doubt = own.doubtAbout(number);
            if (doubt == null) return number;
            throw new Refusal("counts " + own + ", and " + doubt + "; write it in ISO 8601"
                    + (isOfFile ? ", or name its unit with --time-unit" : ""));
        }
        Instant time = unit.time(number);
        if (time == null && unit == own) return number;
        if (time == null) throw new Refusal("is a time, and " + number + " " + unit + " are too many");
        return type.kind() == TimeValue.Kind.INSTANT ? time.toString()
                : LocalDateTime.ofInstant(time, ZoneOffset.UTC).toString();
    }

    private Object date(BigDecimal number) {
        if (number.abs().compareTo(BigDecimal.valueOf(NEVER)) == 0
                || number.compareTo(BigDecimal.valueOf(-NEVER - 1)) == 0) {
            return number;
        }
        if (number.abs().compareTo(BigDecimal.valueOf(DAYS_MAX)) > 0) {
            throw new Refusal("is a date, and " + number + " days from 1970 are thousands of years; write it like"
                    + " 2026-03-04");
        }
        LocalDate inSheet = SHEET_EPOCH.plusDays(number.longValue());
        boolean mayBeOfSheet = inSheet.getYear() >= SHEET_YEAR_MIN && inSheet.getYear() <= SHEET_YEAR_MAX;
        if (!mayBeOfSheet || !isOfFile || unit != null) return number;
        throw new Refusal("is a date, and " + number + " is " + inSheet + " in a spreadsheet, but "
                + LocalDate.ofEpochDay(number.longValue()) + " in days since 1970; write the date, or add --time-unit"
                + " to say that numbers count from 1970");
    }
}
