package moldau.records.avro;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import moldau.records.format.TimeText;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueSink;
import org.apache.avro.LogicalType;

/// One of Avro's logical types of dates and times, as ISO 8601 spells it.
///
/// @param kind null for a number that is no time
/// @param unitNanos of a timestamp or a time of day
record AvroTime(TimeValue.Kind kind, long unitNanos) {
    static final AvroTime NONE = new AvroTime(null, 1);

    private static final long NANOS = 1_000_000_000;

    /// @param type null for none
    static AvroTime of(LogicalType type) {
        String name = type == null ? "" : type.getName();
        long unitNanos = name.endsWith("-millis") ? 1_000_000 : name.endsWith("-micros") ? 1_000 : 1;
        if (name.equals("date")) return new AvroTime(TimeValue.Kind.DATE, unitNanos);
        if (name.startsWith("time-")) return new AvroTime(TimeValue.Kind.TIME_OF_DAY, unitNanos);
        if (name.startsWith("local-timestamp-")) return new AvroTime(TimeValue.Kind.LOCAL_DATE_TIME, unitNanos);
        return name.startsWith("timestamp-") ? new AvroTime(TimeValue.Kind.INSTANT, unitNanos) : NONE;
    }

    /// The digits of a second's fraction.
    int digits() {
        return unitNanos == 1_000_000 ? 3 : unitNanos == 1_000 ? 6 : 9;
    }

    /// Gives a sink the time that a number counts, or the number itself if it is no time.
    void push(long number, ValueSink sink) {
        if (kind == null || kind == TimeValue.Kind.TIME_OF_DAY
                && (number < 0 || number >= TimeValue.DAY_SECONDS * NANOS / unitNanos)) {
            sink.integer(number);
        } else if (kind == TimeValue.Kind.DATE) {
            sink.time(kind, number * TimeValue.DAY_SECONDS, 0);
        } else {
            long perSecond = NANOS / unitNanos;
            sink.time(kind, Math.floorDiv(number, perSecond), (int) (Math.floorMod(number, perSecond) * unitNanos));
        }
    }

    /// @return null if the text is no such time, or is finer than the type
    Long number(String text) {
        if (kind == null) return null;
        try {
            if (kind == TimeValue.Kind.DATE) return day(text).toEpochDay();
            if (kind == TimeValue.Kind.TIME_OF_DAY) return units(0, LocalTime.parse(text).toNanoOfDay());
            Instant at = kind == TimeValue.Kind.INSTANT ? TimeText.parseWithOffset(text) : asIfInUtc(text);
            return at == null ? null : units(at.getEpochSecond(), at.getNano());
        } catch (DateTimeException | ArithmeticException e) {
            return null;
        }
    }

    /// Java's parser is slow, and is asked only for the years beyond 9999 in which a decoded time can lie.
    private static LocalDate day(String text) {
        OffsetDateTime usual = TimeText.isDate(text) ? TimeText.keepingOffset(text) : null;
        return usual == null ? LocalDate.parse(text) : usual.toLocalDate();
    }

    /// Databases and spreadsheets put a space before the time of day.
    private static Instant asIfInUtc(String text) {
        Instant usual = TimeText.isDate(text) || TimeText.hasOffset(text) ? null : TimeText.parse(text);
        return usual == null ? LocalDateTime.parse(text.replace(' ', 'T')).toInstant(ZoneOffset.UTC) : usual;
    }

    private Long units(long seconds, long nanos) {
        if (nanos % unitNanos != 0) return null;
        // For the earliest times the product would overflow before the fraction is added, so a second moves into that.
        long moved = seconds < 0 ? 1 : 0;
        return Math.addExact(Math.multiplyExact(seconds + moved, NANOS / unitNanos),
                (nanos - moved * NANOS) / unitNanos);
    }
}
