package moldau.tables.rows;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.function.Function;
import moldau.records.format.DataType;
import moldau.records.format.LogicalType;
import org.apache.iceberg.types.Types;

/// The columns of dates and times. Iceberg's timestamps have microseconds, so finer digits are cut off. Times of day
/// and durations become strings, because several engines have no type for them.
final class TimeColumns {
    private static final long MICROS = 1_000_000;
    private static final long DAY_SECONDS = 86_400;
    /// About 290,000 years, which is a little less than 64 bits of microseconds hold.
    private static final long SECONDS_MAX = 9_150_000_000_000L;

    private TimeColumns() {}

    static ScalarColumn date(String path) {
        return dates(value -> value instanceof String text ? startOf(LocalDate.parse(text)) : null, path);
    }

    /// @param mayBeCount whether a number counts the type's units since 1970, as in Avro
    static ScalarColumn of(DataType.Time time, boolean mayBeCount, String path) {
        if (time.kind() == DataType.Time.Kind.TIME_OF_DAY) {
            return strings(value -> value instanceof String text
                    ? DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.parse(text)) : null, "a time of day", path);
        }
        boolean hasZone = time.kind() == DataType.Time.Kind.INSTANT;
        LogicalType unit = time.digits() == 3 ? LogicalType.EPOCH_MILLIS
                : time.digits() == 6 ? LogicalType.EPOCH_MICROS : LogicalType.EPOCH_NANOS;
        return timestamps(hasZone, value -> value instanceof String text ? instant(text, hasZone)
                : mayBeCount ? (Instant) unit.meaningOf(value, null) : null, path);
    }

    /// @param name of its Connect schema, or null
    static ScalarColumn of(DataType.Logical logical, String name, String path) {
        // Debezium counts the timestamps of a database that have no zone as if they were in UTC.
        boolean hasZone = name == null || !name.startsWith("io.debezium.") || name.contains("Zoned");
        return switch (logical.type().kind()) {
            case DATE -> dates(value -> (Instant) logical.meaningOf(value), path);
            case TIMESTAMP -> timestamps(hasZone, value -> (Instant) logical.meaningOf(value), path);
            case TIME_OF_DAY -> strings(value -> timeOfDay((Duration) logical.meaningOf(value)), "a time of day", path);
            case DURATION -> strings(value -> Objects.toString(logical.meaningOf(value), null), "a duration", path);
            case DECIMAL -> throw new IllegalArgumentException(logical.toString());
        };
    }

    private static ScalarColumn dates(Function<Object, Instant> meaning, String path) {
        return new ScalarColumn(Types.DateType.get(), (value, out) ->
                out.number(Math.floorDiv(inRange(value, meaning, "a date", path).getEpochSecond(), DAY_SECONDS)));
    }

    private static ScalarColumn timestamps(boolean hasZone, Function<Object, Instant> meaning, String path) {
        String expected = hasZone ? "a timestamp with a time zone" : "a timestamp without a time zone";
        return new ScalarColumn(hasZone ? Types.TimestampType.withZone() : Types.TimestampType.withoutZone(),
                (value, out) -> {
                    Instant time = inRange(value, meaning, expected, path);
                    out.number(time.getEpochSecond() * MICROS + time.getNano() / 1_000);
                });
    }

    private static ScalarColumn strings(Function<Object, String> spelling, String expected, String path) {
        return new ScalarColumn(Types.StringType.get(),
                (value, out) -> out.text(read(value, spelling, expected, path)));
    }

    static boolean isInRange(long epochMs) {
        return epochMs >= 0 && epochMs / 1_000 < SECONDS_MAX;
    }

    private static Instant inRange(Object value, Function<Object, Instant> meaning, String expected, String path) {
        Instant time = read(value, meaning, expected, path);
        if (Math.abs(time.getEpochSecond()) < SECONDS_MAX) return time;
        throw Misfit.of(path, expected + " that Iceberg can hold", value);
    }

    private static <T> T read(Object value, Function<Object, T> meaning, String expected, String path) {
        try {
            T read = meaning.apply(value);
            if (read != null) return read;
        } catch (DateTimeException _) {
            // It is refused below, in the words of all other misfits.
        }
        throw Misfit.of(path, expected, value);
    }

    /// Databases allow 24:00, and MySQL's `TIME` is a span of any sign.
    private static String timeOfDay(Duration sinceMidnight) {
        if (sinceMidnight == null) return null;
        Duration span = sinceMidnight.abs();
        String belowHours = DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIDNIGHT.plus(span)).substring(2);
        return (sinceMidnight.isNegative() ? "-" : "") + (span.toHours() < 10 ? "0" : "") + span.toHours() + belowHours;
    }

    private static Instant instant(String text, boolean hasZone) {
        Instant usual = usualInstant(text, hasZone);
        if (usual != null) return usual;
        String iso = text.replace(' ', 'T');
        return hasZone ? OffsetDateTime.parse(iso).toInstant() : LocalDateTime.parse(iso).toInstant(ZoneOffset.UTC);
    }

    /// Reads the form `2026-03-01T09:30:00.25Z`, or returns null. The JDK's parser would take longer than all the rest
    /// of a row.
    private static Instant usualInstant(String text, boolean hasZone) {
        int end = text.length() - (hasZone ? 1 : 0);
        if (end < 19 || end == 20 || end > 29 || hasZone && text.charAt(end) != 'Z') return null;
        var parts = new int[7];
        int part = 0;
        for (int i = 0; i < end; i++) {
            char each = text.charAt(i);
            char expected = i < 20 ? "0000-00-00T00:00:00.".charAt(i) : '0';
            if (expected == '0' && each >= '0' && each <= '9') parts[part] = parts[part] * 10 + each - '0';
            else if (expected != '0' && each == expected) part++;
            else return null;
        }
        for (int i = Math.max(end, 20); i < 29; i++) parts[6] *= 10;
        return LocalDateTime.of(parts[0], parts[1], parts[2], parts[3], parts[4], parts[5], parts[6])
                .toInstant(ZoneOffset.UTC);
    }

    private static Instant startOf(LocalDate day) {
        return day.atStartOfDay().toInstant(ZoneOffset.UTC);
    }
}
