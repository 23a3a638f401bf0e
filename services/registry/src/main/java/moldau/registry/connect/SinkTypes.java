package moldau.registry.connect;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import moldau.base.Printable;
import moldau.registry.format.DataType;
import moldau.registry.format.NamedBranch;
import moldau.registry.json.PlainJson;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the types in which a sink gets the values of a schema. What Connect has no type for becomes text, so that
/// nothing is lost: a union or a record within itself as JSON, and a time with microseconds as ISO 8601.
final class SinkTypes {
    private static final Logger LOG = LoggerFactory.getLogger(SinkTypes.class);
    /// The limit on expanded record types. Types that each use the next one twice would otherwise expand exponentially.
    private static final int RECORDS_MAX = 10_000;

    private final boolean cutsTimes;
    private final Set<DataType> enclosing = new HashSet<>();
    private int records;
    private boolean hasWarned;

    private SinkTypes(boolean cutsTimes) {
        this.cutsTimes = cutsTimes;
    }

    /// @param cutsTimes whether finer times become Connect's, which have milliseconds
    static SinkType of(DataType type, boolean cutsTimes) {
        return new SinkTypes(cutsTimes).convert(type, new DataType.Details(true, Map.of()));
    }

    private SinkType convert(DataType type, DataType.Details details) {
        return switch (type) {
            case DataType.Simple simple -> simple(simple, details);
            case DataType.Decimal(int precision, int scale) ->
                    typed(Decimal.builder(scale).parameter(SourceSchema.PRECISION, Integer.toString(precision)),
                            details, value -> number(value).setScale(scale));
            case DataType.Time time -> time(time, details);
            case DataType.ListOf list -> {
                SinkType element = convert(list.element(), DataType.Details.NONE);
                yield typed(SchemaBuilder.array(element.schema()), details,
                        value -> ((List<?>) value).stream().map(each -> element.value(each, "a list")).toList());
            }
            case DataType.MapOf map -> map(convert(map.element(), DataType.Details.NONE), details);
            case DataType.OneOf _ -> json(details);
            case DataType.Fields record ->
                    enclosing.contains(record) || ++records > RECORDS_MAX ? json(details) : struct(record, details);
        };
    }

    private static SinkType simple(DataType.Simple type, DataType.Details details) {
        return switch (type) {
            case ANY -> json(details);
            case BOOLEAN -> typed(SchemaBuilder.bool(), details, Boolean.class::cast);
            case INT32 -> switch (String.valueOf(details.properties().get(SourceSchema.TYPE))) {
                case "int8" -> typed(SchemaBuilder.int8(), details, value -> number(value).byteValueExact());
                case "int16" -> typed(SchemaBuilder.int16(), details, value -> number(value).shortValueExact());
                default -> typed(SchemaBuilder.int32(), details, value -> number(value).intValueExact());
            };
            case INT64 -> typed(SchemaBuilder.int64(), details, value -> number(value).longValueExact());
            case FLOAT -> typed(SchemaBuilder.float32(), details, value -> Float.valueOf(value.toString()));
            case DOUBLE -> typed(SchemaBuilder.float64(), details, value -> Double.valueOf(value.toString()));
            case TEXT -> text(details);
            case BYTES -> typed(SchemaBuilder.bytes(), details, value -> Base64.getDecoder().decode((String) value));
            case DATE -> typed(Date.builder(), details, value -> inUtc(LocalDate.parse((String) value).atStartOfDay()));
        };
    }

    private SinkType time(DataType.Time type, DataType.Details details) {
        if (type.digits() > 3 && !cutsTimes) return text(details);
        return switch (type.kind()) {
            case INSTANT -> typed(Timestamp.builder(), details,
                    value -> java.util.Date.from(OffsetDateTime.parse((String) value).toInstant()));
            case TIME_OF_DAY -> typed(Time.builder(), details,
                    value -> inUtc(LocalTime.parse((String) value).atDate(LocalDate.EPOCH)));
            case LOCAL_DATE_TIME -> text(details);
        };
    }

    private static java.util.Date inUtc(LocalDateTime time) {
        return java.util.Date.from(time.toInstant(ZoneOffset.UTC));
    }

    private static BigDecimal number(Object value) {
        return PlainJson.number(value.toString());
    }

    private static SinkType text(DataType.Details details) {
        return typed(SchemaBuilder.string(), details, it -> it instanceof String ? it : PlainJson.write(it));
    }

    private static SinkType json(DataType.Details details) {
        return new SinkType(built(SchemaBuilder.string(), details), PlainJson::write);
    }

    private static SinkType map(SinkType element, DataType.Details details) {
        return typed(SchemaBuilder.map(Schema.STRING_SCHEMA, element.schema()), details, value -> {
            var entries = new LinkedHashMap<Object, Object>((Map<?, ?>) value);
            entries.replaceAll((_, each) -> element.value(each, "a map"));
            return entries;
        });
    }

    private SinkType struct(DataType.Fields record, DataType.Details details) {
        enclosing.add(record);
        var fields = new LinkedHashMap<String, SinkType>();
        record.types().forEach((name, type) -> fields.put(name, convert(type, record.details(name))));
        enclosing.remove(record);
        SchemaBuilder builder = SchemaBuilder.struct().name(record.name());
        fields.forEach((name, type) -> builder.field(name, type.schema()));
        Schema schema = built(builder, details);
        return new SinkType(schema, value -> {
            var struct = new Struct(schema);
            ((Map<?, ?>) unnamed(value)).forEach((key, each) -> {
                String name = (String) key;
                if (fields.containsKey(name)) struct.put(name, fields.get(name).value(each, name));
                else warnOfUndeclared(name);
            });
            return struct;
        });
    }

    private void warnOfUndeclared(String name) {
        if (hasWarned) return;
        hasWarned = true;
        LOG.warn("The sink gets only the fields that a record's schema declares, and not {}", Printable.of(name));
    }

    private static SinkType typed(SchemaBuilder builder, DataType.Details details, UnaryOperator<Object> conversion) {
        return new SinkType(built(builder, details), value -> conversion.apply(unnamed(value)));
    }

    private static Object unnamed(Object value) {
        return value instanceof NamedBranch branch ? branch.value() : value;
    }

    /// Builds the schema with the Connect name and parameters that a source has stored in Avro properties. Sinks
    /// recognize logical types by them, such as Debezium's times.
    private static Schema built(SchemaBuilder builder, DataType.Details details) {
        if (builder.name() == null && details.properties().get(SourceSchema.NAME) instanceof String name) {
            builder.name(name);
        }
        if (details.properties().get(SourceSchema.PARAMETERS) instanceof Map<?, ?> parameters) {
            parameters.forEach((name, value) -> builder.parameter(name.toString(), value.toString()));
        }
        return (details.isRequired() ? builder : builder.optional()).build();
    }
}
