package moldau.records.avro;

import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import moldau.records.format.TimeText;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueSink;
import org.apache.avro.LogicalType;

/// Avro's logical types of dates and times, as ISO 8601 spells them.
final class AvroTime {
    private static final long NANOS = 1_000_000_000;

    private AvroTime() {}

    /// Gives a sink the time that a number counts, or the number itself if it is no time.
    ///
    /// @param type null for none
    static void push(LogicalType type, long number, ValueSink sink) {
        String name = type == null ? "" : type.getName();
        boolean isOfDay = name.startsWith("time-");
        if (name.equals("date")) {
            sink.time(TimeValue.Kind.DATE, number * TimeValue.DAY_SECONDS, 0);
        } else if (isOfDay ? number >= 0 && number < TimeValue.DAY_SECONDS * NANOS / unit(name)
                : name.contains("timestamp-")) {
            long perSecond = NANOS / unit(name);
            TimeValue.Kind kind = isOfDay ? TimeValue.Kind.TIME_OF_DAY
                    : name.startsWith("local-") ? TimeValue.Kind.LOCAL_DATE_TIME : TimeValue.Kind.INSTANT;
            sink.time(kind, Math.floorDiv(number, perSecond), (int) (Math.floorMod(number, perSecond) * unit(name)));
        } else {
            sink.integer(number);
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
