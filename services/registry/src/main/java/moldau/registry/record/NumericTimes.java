package moldau.registry.record;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import moldau.base.Printable;
import moldau.registry.format.DataType;

/// Checks numeric input for fields that a schema declares as dates or timestamps. Avro would read any number in the
/// field's own unit, so that Unix seconds would become a day in January 1970. Not thread-safe.
public final class NumericTimes {
    private static final BigDecimal DAYS_MAX = BigDecimal.valueOf(LocalDate.of(9999, 12, 31).toEpochDay());
    /// Databases use this number of days for an infinite date.
    private static final BigDecimal NEVER = BigDecimal.valueOf(Integer.MAX_VALUE);

    private final EpochUnit given;
    private final Consumer<String> notice;
    private final Set<String> reported = new HashSet<>();
    private final Set<String> doubted = new HashSet<>();

    /// @param given what the user says that the numbers count; null if they have not said it
    /// @param notice is told once for each field how its numbers are read, and once if one probably means another time.
    ///     If it is null, such a number is refused.
    public NumericTimes(EpochUnit given, Consumer<String> notice) {
        this.given = given;
        this.notice = notice;
    }

    /// @param value as [moldau.registry.json.PlainJson] has read it; its maps and lists are changed
    /// @return the value, with ISO 8601 in place of the numbers whose unit is given
    /// @throws IllegalArgumentException if a number is refused
    Object checked(Object value, DataType type) {
        return checked(value, type, "");
    }

    @SuppressWarnings("unchecked")
    private Object checked(Object value, DataType type, String path) {
        if (type == DataType.Simple.ANY) return value;
        if (value instanceof Map<?, ?> map) {
            ((Map<String, Object>) map).replaceAll((name, each) -> checked(each, type.field(name),
                    (path.isEmpty() ? "" : path + ".") + (type.element() == DataType.Simple.ANY ? name : "*")));
        } else if (value instanceof List<?> list) {
            ((List<Object>) list).replaceAll(each -> checked(each, type.element(), path + ".*"));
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
            doubt(field, ": " + doubt + "; write it in ISO 8601, or name its unit with moldau produce --time-unit");
        } else if (EpochUnit.likelyOf(number) != own) {
            report(field, number, own.toString(), Objects.toString(own.time(number), "thousands of years away"));
        }
        return number;
    }

    private Object date(BigDecimal number, String field) {
        if (number.abs().compareTo(DAYS_MAX) <= 0) {
            report(field, number, "days", LocalDate.ofEpochDay(number.longValue()).toString());
        } else if (number.abs().compareTo(NEVER) != 0 && number.compareTo(NEVER.add(BigDecimal.ONE).negate()) != 0) {
            doubt(field, " is a date, and " + number + " days from 1970 are thousands of years; write it like"
                    + " 2026-03-04");
        }
        return number;
    }

    private void doubt(String field, String text) {
        if (notice == null) throw new IllegalArgumentException(field + text);
        if (doubted.add(field)) notice.accept("warning: " + field + text);
    }

    private void report(String field, BigDecimal number, String unit, String result) {
        if (notice == null || !reported.add(field)) return;
        notice.accept(field + " counts " + unit + " since 1970 by its schema, so " + number + " is " + result);
    }
}
