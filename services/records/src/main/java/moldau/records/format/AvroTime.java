package moldau.records.format;

import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.apache.avro.LogicalType;

/// Avro's logical types of dates and times, as ISO 8601 spells them.
final class AvroTime {
    private static final long NANOS = 1_000_000_000;

    private AvroTime() {}

    /// @param type null for none
    /// @return the number itself if it is no time
    static Object shown(LogicalType type, long number) {
        if (type == null) return number;
        String name = type.getName();
        try {
            if (name.equals("date")) return LocalDate.ofEpochDay(number).toString();
            if (name.startsWith("time-")) {
                return DateTimeFormatter.ISO_TIME.format(LocalTime.ofNanoOfDay(Math.multiplyExact(number, unit(name))));
            }
            if (!name.contains("timestamp-")) return number;
            long perSecond = NANOS / unit(name);
            Instant at = Instant.ofEpochSecond(number / perSecond, number % perSecond * unit(name));
            return name.startsWith("local-") ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(at.atOffset(ZoneOffset.UTC))
                    : at.toString();
        } catch (DateTimeException | ArithmeticException e) {
            return number;
        }
    }

    /// @param type null for none
    /// @return null if the text is no such time, or is finer than the type
    static Long number(LogicalType type, String text) {
        String name = type == null ? "" : type.getName();
        try {
            if (name.equals("date")) return LocalDate.parse(text).toEpochDay();
            if (name.startsWith("time-")) return units(0, LocalTime.parse(text).toNanoOfDay(), unit(name));
            if (!name.contains("timestamp-")) return null;
            // Databases and spreadsheets put a space before the time of day.
            Instant at = name.startsWith("local-")
                    ? LocalDateTime.parse(text.replace(' ', 'T')).toInstant(ZoneOffset.UTC)
                    : TimeText.parseWithOffset(text);
            return at == null ? null : units(at.getEpochSecond(), at.getNano(), unit(name));
        } catch (DateTimeException | ArithmeticException e) {
            return null;
        }
    }

    private static Long units(long seconds, long nanos, long unit) {
        if (nanos % unit != 0) return null;
        // Use BigInteger, because for the earliest times the product overflows a long before the fraction is added.
        return BigInteger.valueOf(seconds).multiply(BigInteger.valueOf(NANOS / unit))
                .add(BigInteger.valueOf(nanos / unit)).longValueExact();
    }

    /// Returns the unit of a logical time type in nanoseconds.
    private static long unit(String name) {
        return name.endsWith("-millis") ? 1_000_000 : name.endsWith("-micros") ? 1_000 : 1;
    }
}
