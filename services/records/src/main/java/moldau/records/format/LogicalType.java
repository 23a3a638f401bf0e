package moldau.records.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.records.json.PlainJson;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Conversions;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/// The ways in which Avro, Google, Connect, Debezium and Confluent spell a time or a number as something else. Each is
/// read as what it means, and written back from that.
public enum LogicalType {
    EPOCH_DAYS(Kind.DATE, 86_400_000_000_000L),
    EPOCH_MILLIS(Kind.TIMESTAMP, 1_000_000),
    /// Debezium counts the timestamps of a database that have no zone as if they were in UTC, also in finer units.
    LOCAL_MILLIS(Kind.TIMESTAMP, 1_000_000),
    EPOCH_MICROS(Kind.TIMESTAMP, 1_000),
    EPOCH_NANOS(Kind.TIMESTAMP, 1),
    MILLIS_OF_DAY(Kind.TIME_OF_DAY, 1_000_000),
    MICROS_OF_DAY(Kind.TIME_OF_DAY, 1_000),
    NANOS_OF_DAY(Kind.TIME_OF_DAY, 1),
    DURATION_MICROS(Kind.DURATION, 1_000),
    DURATION_NANOS(Kind.DURATION, 1),
    /// Such as `2026-03-01Z`.
    DATE_TEXT(Kind.DATE, 0),
    /// ISO 8601 with an offset, or PostgreSQL's `infinity`.
    TIMESTAMP_TEXT(Kind.TIMESTAMP, 0),
    /// The same for a timestamp without a zone, which is written as if it were in UTC.
    LOCAL_TEXT(Kind.TIMESTAMP, 0),
    /// Such as `09:30:00Z`.
    TIME_TEXT(Kind.TIME_OF_DAY, 0),
    /// Such as `1.5s`.
    DURATION_TEXT(Kind.DURATION, 0),
    /// An object with `year`, `month` and `day`.
    DATE_PARTS(Kind.DATE, 0),
    /// An object with `hours`, `minutes`, `seconds` and `nanos`.
    TIME_PARTS(Kind.TIME_OF_DAY, 0),
    /// The unscaled number in Base64, with its scale in the schema. JSON may have the number itself.
    DECIMAL_BYTES(Kind.DECIMAL, 0),
    /// Avro's `big-decimal`, whose bytes hold the unscaled number and then the scale.
    DECIMAL_WITH_SCALE(Kind.DECIMAL, 0),
    /// An object with `scale` and the unscaled `value` in Base64.
    DECIMAL_PARTS(Kind.DECIMAL, 0),
    /// An object whose `value` has the digits.
    DECIMAL_DIGITS(Kind.DECIMAL, 0);

    /// A date or a timestamp means an `Instant`, in UTC if it has no offset. A time of day means the `Duration` since
    /// midnight, because databases allow 24:00. A decimal means a `BigDecimal`.
    public enum Kind { DATE, TIMESTAMP, TIME_OF_DAY, DURATION, DECIMAL }

    /// Debezium's count for PostgreSQL's timestamp `infinity`, in each unit. `-infinity` is below its negative.
    private static final long INFINITE_COUNT = 9_223_372_036_825_200_000L;
    /// The date `infinity` overflows in Debezium, in one way in a change and in others in a snapshot.
    private static final List<Long> INFINITE_DAYS = List.of(-2_147_472_692L, -622_191_234L, -622_191_233L);

    /// PostgreSQL's last day. Debezium 3.7 sends a later one for `infinity`.
    private static final long DAYS_MAX = 2_145_042_905;
    /// Only the date `-infinity` overflows to fewer days.
    private static final long DAYS_MIN = -100_000_000;
    /// JSON's parsers refuse much longer numbers.
    private static final int JSON_DIGITS_MAX = 900;
    /// PostgreSQL's limit. Arithmetic with a far larger scale would take minutes.
    private static final int SCALE_MAX = 16_383;
    private static final int DECIMAL_BYTES_MAX = 8_192;

    private final Kind kind;
    private final long unitNanos;

    LogicalType(Kind kind, long unitNanos) {
        this.kind = kind;
        this.unitNanos = unitNanos;
    }

    /// @param name of a Connect schema or a Protobuf message
    /// @return null if the name has no special meaning
    public static LogicalType named(String name) {
        return switch (name) {
            case "org.apache.kafka.connect.data.Date", "io.debezium.time.Date" -> EPOCH_DAYS;
            case "org.apache.kafka.connect.data.Timestamp" -> EPOCH_MILLIS;
            case "io.debezium.time.Timestamp" -> LOCAL_MILLIS;
            case "io.debezium.time.MicroTimestamp" -> EPOCH_MICROS;
            case "io.debezium.time.NanoTimestamp" -> EPOCH_NANOS;
            case "org.apache.kafka.connect.data.Time", "io.debezium.time.Time" -> MILLIS_OF_DAY;
            case "io.debezium.time.MicroTime" -> MICROS_OF_DAY;
            case "io.debezium.time.NanoTime" -> NANOS_OF_DAY;
            case "io.debezium.time.MicroDuration" -> DURATION_MICROS;
            case "io.debezium.time.NanoDuration" -> DURATION_NANOS;
            case "io.debezium.time.IsoDate" -> DATE_TEXT;
            case "io.debezium.time.ZonedTimestamp" -> TIMESTAMP_TEXT;
            case "io.debezium.time.IsoTimestamp" -> LOCAL_TEXT;
            case "io.debezium.time.ZonedTime", "io.debezium.time.IsoTime" -> TIME_TEXT;
            case "google.protobuf.Duration" -> DURATION_TEXT;
            case "google.type.Date" -> DATE_PARTS;
            case "google.type.TimeOfDay" -> TIME_PARTS;
            case "org.apache.kafka.connect.data.Decimal" -> DECIMAL_BYTES;
            case "io.debezium.data.VariableScaleDecimal", "confluent.type.Decimal" -> DECIMAL_PARTS;
            case "google.type.Decimal" -> DECIMAL_DIGITS;
            case null, default -> null;
        };
    }

    public Kind kind() {
        return kind;
    }

    /// Whether a value is a count of days or of parts of a second.
    public boolean isCount() {
        return unitNanos > 0;
    }

    /// Gives a type this meaning, unless its values are spelled in another way.
    public DataType on(DataType type, Integer scale) {
        Set<String> fields = type instanceof DataType.Fields record ? record.types().keySet() : Set.of();
        boolean fits = switch (this) {
            case DATE_TEXT, TIMESTAMP_TEXT, LOCAL_TEXT, TIME_TEXT, DURATION_TEXT -> type == DataType.Simple.TEXT;
            case DATE_PARTS -> fields.equals(Set.of("year", "month", "day"));
            case TIME_PARTS -> fields.equals(Set.of("hours", "minutes", "seconds", "nanos"));
            case DECIMAL_BYTES -> scale != null && (type == DataType.Simple.BYTES || type == DataType.Simple.DOUBLE);
            case DECIMAL_WITH_SCALE -> type == DataType.Simple.BYTES;
            case DECIMAL_PARTS, DECIMAL_DIGITS -> fields.contains("value");
            default -> type == DataType.Simple.INT32 || type == DataType.Simple.INT64;
        };
        return fits && (scale == null || Math.abs((long) scale) <= SCALE_MAX)
                ? new DataType.Logical(this, type, scale) : type;
    }

    /// Returns what a decoded value means, in the class that [Kind] names, or null if it is no value of this type.
    ///
    /// @param scale as in [DataType.Logical]
    Object meaningOf(Object value, Integer scale) {
        try {
            if (value instanceof Map<?, ?> parts) return ofParts(parts);
            if (value instanceof byte[] bytes) return ofBytes(bytes, scale);
            if (value instanceof String text && !isCount()) return ofText(text, scale);
            if (kind == Kind.DECIMAL) return value instanceof Number ? new BigDecimal(value.toString()) : null;
            if (!isCount()) return null;
            long count = value instanceof Long whole ? whole : Long.parseLong(String.valueOf(value));
            if (kind == Kind.DATE && (count > DAYS_MAX || INFINITE_DAYS.contains(count))) {
                return Instant.ofEpochMilli(INFINITE_COUNT);
            }
            if (kind == Kind.TIMESTAMP && (count >= INFINITE_COUNT || count <= -INFINITE_COUNT)) {
                return Instant.ofEpochMilli(count);
            }
            Duration time = Duration.ofNanos(unitNanos).multipliedBy(count);
            return kind == Kind.DATE || kind == Kind.TIMESTAMP ? Instant.EPOCH.plus(time) : time;
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException | IOException
                | AvroRuntimeException _) {
            return null;
        }
    }

    private Object ofText(String text, Integer scale) throws IOException {
        return switch (this) {
            case DATE_TEXT -> startOf(LocalDate.parse(text, DateTimeFormatter.ISO_DATE));
            case TIMESTAMP_TEXT, LOCAL_TEXT -> text.equals("infinity") ? Instant.MAX
                    : text.equals("-infinity") ? Instant.MIN : OffsetDateTime.parse(text).toInstant();
            case TIME_TEXT -> Duration.ofNanos(
                    OffsetTime.parse(text).withOffsetSameInstant(ZoneOffset.UTC).toLocalTime().toNanoOfDay());
            case DURATION_TEXT -> Duration.parse("PT" + text);
            default -> ofBytes(Base64.getDecoder().decode(text), scale);
        };
    }

    private BigDecimal ofBytes(byte[] bytes, Integer scale) throws IOException {
        if (this != DECIMAL_WITH_SCALE) return this == DECIMAL_BYTES ? decimal(bytes, scale) : null;
        BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, null);
        var unscaled = new byte[Math.clamp(in.readLong(), 0, bytes.length)];
        in.readFixed(unscaled);
        return decimal(unscaled, in.readInt());
    }

    private Object ofParts(Map<?, ?> parts) {
        return switch (this) {
            // The year 0 marks a day of any year, such as a birthday.
            case DATE_PARTS -> part(parts, "year") == 0 ? null
                    : startOf(LocalDate.of(part(parts, "year"), part(parts, "month"), part(parts, "day")));
            case TIME_PARTS -> Duration.ofHours(part(parts, "hours")).plusMinutes(part(parts, "minutes"))
                    .plusSeconds(part(parts, "seconds")).plusNanos(part(parts, "nanos"));
            case DECIMAL_PARTS -> DECIMAL_BYTES.meaningOf(parts.get("value"), part(parts, "scale"));
            case DECIMAL_DIGITS -> parts.get("value") instanceof String text && text.length() <= DECIMAL_BYTES_MAX
                    ? PlainJson.number(text.isEmpty() ? "0" : text) : null;
            default -> null;
        };
    }

    private static int part(Map<?, ?> parts, String name) {
        return Integer.parseInt(String.valueOf(parts.get(name)));
    }

    private static Instant startOf(LocalDate day) {
        return day.atStartOfDay().toInstant(ZoneOffset.UTC);
    }

    private static BigDecimal decimal(byte[] unscaled, int scale) {
        if (unscaled.length > DECIMAL_BYTES_MAX || Math.abs((long) scale) > SCALE_MAX) return null;
        return new BigDecimal(unscaled.length == 0 ? BigInteger.ZERO : new BigInteger(unscaled), scale);
    }

    /// The inverse of [#meaningOf] for a time. A count drops what is finer than its unit.
    ///
    /// @param time since 1970, or since midnight
    /// @return null if this type is spelled as a text, or is no time
    public Object spell(Duration time) {
        if (isCount()) {
            return BigDecimal.valueOf(time.getSeconds()).movePointRight(9).add(BigDecimal.valueOf(time.getNano()))
                    .divide(BigDecimal.valueOf(unitNanos), 0, RoundingMode.FLOOR);
        }
        if (this == TIME_PARTS) {
            return PlainJson.object("hours", time.toHours(), "minutes", time.toMinutesPart(),
                    "seconds", time.toSecondsPart(), "nanos", time.toNanosPart());
        }
        if (this != DATE_PARTS) return null;
        LocalDate day = LocalDate.ofInstant(Instant.EPOCH.plus(time), ZoneOffset.UTC);
        return PlainJson.object("year", day.getYear(), "month", day.getMonthValue(), "day", day.getDayOfMonth());
    }

    /// The type of the meanings, unless they are decimals.
    ValueType.Time timeType() {
        int digits = unitNanos == 1_000_000 ? 3 : unitNanos == 1_000 ? 6 : 9;
        return switch (kind) {
            case DATE -> ValueType.Time.DATE;
            case TIMESTAMP -> new ValueType.Time(this == EPOCH_MILLIS || this == TIMESTAMP_TEXT
                    ? TimeValue.Kind.INSTANT : TimeValue.Kind.LOCAL_DATE_TIME, digits);
            default -> new ValueType.Time(TimeValue.Kind.valueOf(kind.name()), digits);
        };
    }

    /// As [#meaningOf], with a [TimeValue] for each kind of time.
    Object meant(Object stored, Integer scale) {
        return switch (meaningOf(stored, scale)) {
            case Duration since -> TimeValue.of(timeType().kind(), since);
            case Instant time when Math.abs(time.getEpochSecond()) >= INFINITE_COUNT / 1_000
                    || kind == Kind.DATE && time.getEpochSecond() < DAYS_MIN * TimeValue.DAY_SECONDS ->
                    new TimeValue(timeType().kind(), Long.signum(time.getEpochSecond()) * TimeValue.INFINITE, 0);
            case Instant time -> TimeValue.of(timeType().kind(), time);
            case BigDecimal number -> number;
            case null, default -> null;
        };
    }

    /// The inverse of [#meant], as JSON. Returns null if this type cannot hold the value, or holds a text as it is.
    Object stored(Object meant, DataType.Logical declared) {
        if (meant instanceof BigDecimal number && kind == Kind.DECIMAL) return stored(number, declared);
        if (!(meant instanceof TimeValue time)) return null;
        if (time.isInfinite()) return isCount() ? BigDecimal.valueOf(infiniteCount(time.seconds() > 0)) : null;
        if (this == DURATION_TEXT) {
            return BigDecimal.valueOf(time.seconds()).add(BigDecimal.valueOf(time.nanos(), 9))
                    .setScale(time.type().digits()).toPlainString() + "s";
        }
        return isCount() && time.nanos() % unitNanos != 0 ? null : spell(time.duration());
    }

    /// What Debezium writes in a change. The date `-infinity` overflows to the day after that of `infinity`.
    private long infiniteCount(boolean isPositive) {
        if (kind == Kind.DATE) return INFINITE_DAYS.getFirst() + (isPositive ? 0 : 1);
        return isPositive ? INFINITE_COUNT : -9_223_372_036_832_400_000L;
    }

    private Object stored(BigDecimal given, DataType.Logical declared) {
        boolean isFixed = this == DECIMAL_BYTES;
        if (given.precision() + Math.abs((long) given.scale()) > JSON_DIGITS_MAX || declared.spelled().isNumber()
                || isFixed && given.signum() != 0 && given.stripTrailingZeros().scale() > declared.scale()) {
            return null;
        }
        BigDecimal number = isFixed ? given.setScale(declared.scale()) : given;
        String unscaled = Base64.getEncoder().encodeToString(this == DECIMAL_WITH_SCALE
                ? new Conversions.BigDecimalConversion().toBytes(number, null, null).array()
                : number.unscaledValue().toByteArray());
        if (this == DECIMAL_DIGITS) return PlainJson.object("value", number.toString());
        if (this != DECIMAL_PARTS) return unscaled;
        boolean hasPrecision = declared.field("precision") != DataType.Simple.ANY;
        return PlainJson.object("scale", BigDecimal.valueOf(number.scale()), "value", unscaled,
                "precision", hasPrecision ? BigDecimal.valueOf(number.precision()) : null);
    }
}
