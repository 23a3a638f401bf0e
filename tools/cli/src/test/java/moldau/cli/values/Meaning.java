package moldau.cli.values;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// What a field can mean, with the ways in which each format stores it. Nothing here uses the product's conversions.
enum Meaning {
    FLAG("BOOLEAN", scalars -> scalars.oneIn(2), Boolean::valueOf),
    WHOLE("BIGINT", Scalars::whole, Long::valueOf),
    REAL("DOUBLE", scalars -> scalars.random().nextGaussian(), Double::valueOf),
    MONEY("DECIMAL\\(\\d+,2\\)", scalars -> scalars.decimal(15, 2), BigDecimal::new),
    TEXT("VARCHAR", scalars -> "t" + scalars.text().replaceAll("\\p{Cc}", "") + ".", text -> text),
    BYTES("BLOB|VARCHAR", scalars -> ByteBuffer.wrap(scalars.bytes(6)),
            text -> ByteBuffer.wrap(Base64.getDecoder().decode(text))),
    DATE("DATE", scalars -> LocalDate.ofInstant(scalars.time(), ZoneOffset.UTC), LocalDate::parse),
    TIME("TIME", scalars -> LocalTime.ofInstant(micros(scalars), ZoneOffset.UTC), LocalTime::parse),
    LOCAL("TIMESTAMP", scalars -> LocalDateTime.ofInstant(micros(scalars), ZoneOffset.UTC),
            text -> LocalDateTime.parse(text.replace(' ', 'T'))),
    INSTANT("TIMESTAMP WITH TIME ZONE", scalars -> scalars.time().truncatedTo(ChronoUnit.MILLIS),
            text -> OffsetDateTime.parse(text.replace(' ', 'T')).toInstant());

    /// @param declared the type in a schema, with `'` for `"`
    /// @param stored gives the JSON of the format's own form
    record Spelling(String declared, Function<Object, Object> stored) {}

    /// Matches DuckDB's name of the type.
    final String sqlType;
    final Function<Scalars, Object> random;
    final Function<String, Object> parser;

    Meaning(String sqlType, Function<Scalars, Object> random, Function<String, Object> parser) {
        this.sqlType = sqlType;
        this.random = random;
        this.parser = parser;
    }

    private static Instant micros(Scalars scalars) {
        return scalars.time().truncatedTo(ChronoUnit.MICROS);
    }

    /// The class in which JSON must have it.
    Class<?> inJson() {
        return this == FLAG ? Boolean.class : this == WHOLE || this == REAL || this == MONEY ? BigDecimal.class
                : String.class;
    }

    List<Spelling> inAvro() {
        return switch (this) {
            case FLAG -> List.of(plain("'boolean'"));
            case WHOLE -> List.of(plain("'long'"));
            case REAL -> List.of(plain("'double'"));
            case TEXT -> List.of(plain("'string'"));
            case BYTES -> List.of(plain("'bytes'"));
            case MONEY -> List.of(plain("{'type':'bytes','logicalType':'decimal','precision':20,'scale':2}"),
                    ofConnect("{'type':'bytes','connect.name':'%s','connect.parameters':{'scale':'2'}}"));
            case DATE -> List.of(plain("{'type':'int','logicalType':'date'}"),
                    ofConnect("{'type':'int','connect.name':'%s'}"));
            case TIME, LOCAL, INSTANT -> List.of(ofConnect("{'type':'long','connect.name':'%s'}"),
                    plain("{'type':'long','logicalType':'" + (this == TIME ? "time-micros"
                            : this == LOCAL ? "local-timestamp-micros" : "timestamp-millis") + "'}"));
        };
    }

    List<Spelling> inProtobuf() {
        return switch (this) {
            case FLAG -> List.of(plain("bool"), plain("google.protobuf.BoolValue"));
            case WHOLE -> List.of(plain("int64"), plain("sfixed64"), plain("google.protobuf.Int64Value"));
            case REAL -> List.of(plain("double"));
            case TEXT -> List.of(plain("string"));
            case BYTES -> List.of(plain("bytes"));
            case INSTANT -> List.of(plain("google.protobuf.Timestamp"));
            case DATE -> List.of(new Spelling("google.type.Date", it -> Map.of("year", ((LocalDate) it).getYear(),
                    "month", ((LocalDate) it).getMonthValue(), "day", ((LocalDate) it).getDayOfMonth())));
            case TIME -> List.of(new Spelling("google.type.TimeOfDay", it -> Map.of("hours", ((LocalTime) it).getHour(),
                    "minutes", ((LocalTime) it).getMinute(), "seconds", ((LocalTime) it).getSecond(),
                    "nanos", ((LocalTime) it).getNano())));
            case MONEY, LOCAL -> List.of();
        };
    }

    List<Spelling> inJsonSchema() {
        Spelling count = ofConnect("{'type':'integer','title':'%s'}");
        return switch (this) {
            case FLAG -> List.of(plain("{'type':'boolean'}"));
            case WHOLE -> List.of(plain("{'type':'integer'}"));
            case REAL -> List.of(plain("{'type':'number'}"));
            case TEXT -> List.of(plain("{'type':'string'}"));
            case BYTES -> List.of(plain("{'type':'string','connect.type':'bytes'}"));
            case MONEY -> List.of(ofConnect(
                    "{'type':'string','connect.type':'bytes','title':'%s','connect.parameters':{'scale':'2'}}"));
            case DATE -> List.of(count, plain("{'type':'string','format':'date'}"));
            case INSTANT -> List.of(count, plain("{'type':'string','format':'date-time'}"));
            case TIME, LOCAL -> List.of(count);
        };
    }

    /// The types are those of a schema that Connect's `JsonConverter` embeds, without their braces.
    List<Spelling> inConnect() {
        return List.of(switch (this) {
            case FLAG -> plain("'type':'boolean'");
            case WHOLE -> plain("'type':'int64'");
            case REAL -> plain("'type':'double'");
            case TEXT -> plain("'type':'string'");
            case BYTES -> plain("'type':'bytes'");
            case MONEY -> ofConnect("'type':'bytes','name':'%s','parameters':{'scale':'2'}");
            case DATE, TIME, LOCAL, INSTANT -> ofConnect("'type':'int64','name':'%s'");
        });
    }

    /// Bytes and times of day look like any other text.
    List<Spelling> withoutSchema() {
        return this == BYTES || this == TIME ? List.of() : List.of(plain(""));
    }

    private Spelling plain(String declared) {
        return new Spelling(declared, value -> switch (value) {
            case ByteBuffer bytes -> Base64.getEncoder().encodeToString(bytes.array());
            case LocalDateTime time -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
            default -> value;
        });
    }

    private Spelling ofConnect(String declared) {
        String name = switch (this) {
            case MONEY -> "org.apache.kafka.connect.data.Decimal";
            case INSTANT -> "org.apache.kafka.connect.data.Timestamp";
            case DATE -> "io.debezium.time.Date";
            case TIME -> "io.debezium.time.MicroTime";
            default -> "io.debezium.time.MicroTimestamp";
        };
        return new Spelling(declared.formatted(name), value -> switch (value) {
            case BigDecimal number -> Base64.getEncoder().encodeToString(number.unscaledValue().toByteArray());
            case LocalDate day -> day.toEpochDay();
            case LocalTime time -> time.toNanoOfDay() / 1_000;
            case LocalDateTime time -> time.toEpochSecond(ZoneOffset.UTC) * 1_000_000 + time.getNano() / 1_000;
            default -> ((Instant) value).toEpochMilli();
        });
    }
}
