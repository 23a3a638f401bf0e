package moldau.registry.connect;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.records.format.DataType;
import moldau.records.format.Declaration;
import moldau.records.format.TimeValue;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import moldau.wire.batch.SchemaMark;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;

/// Turns a source's values into the JSON values that a schema of this format encodes.
///
/// @param inBase64 whether Connect's decimals become Base64 where JSON Schema declares them as numbers
record SourceValues(SchemaType format, ConverterSettings settings, JsonKeySpelling keys, boolean inBase64) {
    /// Returns the bytes that follow the schema's id.
    static byte[] encode(Schema schema, Object value, SourceVersions.Target target, ConverterSettings settings) {
        Object plain = new SourceValues(target.format(), settings, target.keys(), false)
                .plain(schema, value, target.declaration());
        byte[] valid = target.schema().encode(plain, null);
        if (target.format() != SchemaType.JSON || !settings.writesDecimalsInBase64(target.keys())) return valid;

        // Base64 would fail the validation, so the value was validated with its numbers.
        Object spelled = new SourceValues(target.format(), settings, target.keys(), true)
                .plain(schema, value, target.declaration());
        return PlainJson.write(spelled).getBytes(StandardCharsets.UTF_8);
    }

    /// @param schema null for data without one
    /// @param place what the registered schema declares here
    private Object plain(Schema schema, Object value, Declaration place) {
        DataType target = place.type();
        return switch (value) {
            case null -> null;
            case String _, Boolean _ -> value;
            case BigDecimal number -> decimal(number, target);
            case Number number ->
                    Double.isFinite(number.doubleValue()) ? PlainJson.number(number.toString()) : number.toString();
            case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
            case ByteBuffer bytes ->
                    StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(bytes.duplicate())).toString();
            case java.util.Date time -> time(schema == null ? null : schema.name(), time.getTime(), target);
            case Collection<?> list -> list.stream().map(it -> plain(elementOf(schema), it, itemOf(target))).toList();
            case Map<?, ?> map when target instanceof DataType.ListOf -> entries(schema, map, target.element());
            case Map<?, ?> map -> inBranch(map(schema, map, target), place);
            case Struct struct -> inBranch(struct(struct, target.spelled()), place);
            default -> throw new IllegalArgumentException(value.getClass().getName() + " is no type of Connect");
        };
    }

    private static Schema elementOf(Schema schema) {
        return schema == null ? null : schema.valueSchema();
    }

    private static Declaration itemOf(DataType target) {
        return target instanceof DataType.ListOf list ? list.item() : inUnion(target.element());
    }

    private static Declaration fieldOf(DataType target, String name) {
        return switch (target) {
            case DataType.Fields record -> record.declaration(name);
            case DataType.MapOf map -> map.item();
            default -> inUnion(target.field(name));
        };
    }

    /// A part of one of a union's branches. It is not known to be a union itself.
    private static Declaration inUnion(DataType type) {
        return Declaration.of(type).required();
    }

    /// Avro's JSON would take the only key of `{"null": null}` for the name of a branch.
    private Object inBranch(Map<String, Object> object, Declaration place) {
        if (format != SchemaType.AVRO || place.isRequired() || object.size() != 1) return object;
        return switch (place.type()) {
            case DataType.MapOf _ -> Map.of("map", object);
            case DataType.Fields record when record.types().keySet().containsAll(object.keySet()) ->
                    Map.of(record.name(), object);
            default -> object;
        };
    }

    private Object decimal(BigDecimal number, DataType target) {
        // Protobuf has no decimals of its own, so many of its schemas keep them in strings.
        if (target == DataType.Simple.TEXT) return number.toPlainString();
        // This precision stands for none, and so is no limit.
        if (number.precision() > SourceSchema.DEFAULT_PRECISION
                && target.equals(new DataType.Decimal(SourceSchema.DEFAULT_PRECISION, number.scale()))) {
            return number.unscaledValue().toByteArray();
        }
        if (!(target instanceof DataType.Logical logical) || logical.isNumber() && !inBase64) return number;
        return switch (logical.type()) {
            case DECIMAL_BYTES -> unscaled(number, logical.scale());
            case DECIMAL_DIGITS -> Map.of("value", number.toPlainString());
            case DECIMAL_PARTS -> PlainJson.object("value", unscaled(number, number.scale()),
                    "precision", format == SchemaType.PROTOBUF ? number.precision() : null,
                    "scale", BigDecimal.valueOf(number.scale()));
            default -> number;
        };
    }

    private static String unscaled(BigDecimal number, int scale) {
        BigDecimal scaled = number.setScale(scale, RoundingMode.DOWN);
        if (scaled.compareTo(number) != 0) throw new IllegalArgumentException(number + " exceeds the scale " + scale);
        return Base64.getEncoder().encodeToString(scaled.unscaledValue().toByteArray());
    }

    private static Object time(String type, long ms, DataType target) {
        Object spelled = target instanceof DataType.Logical it ? it.type().spell(Duration.ofMillis(ms)) : null;
        if (spelled != null) return spelled;
        Instant time = Instant.ofEpochMilli(ms);
        return switch (type) {
            case Date.LOGICAL_NAME -> LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
            // Connect allows 24:00, for which Java has no time of day.
            case Time.LOGICAL_NAME -> target.equals(new DataType.Time(TimeValue.Kind.TIME_OF_DAY, 3))
                    ? BigDecimal.valueOf(ms)
                    : DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(ms * 1_000_000));
            case null, default -> time.toString();
        };
    }

    private Object entries(Schema schema, Map<?, ?> map, DataType entry) {
        return map.entrySet().stream().map(each -> {
            Map<String, Object> both = entry(
                    plain(schema == null ? null : schema.keySchema(), each.getKey(), fieldOf(entry, "key")),
                    plain(elementOf(schema), each.getValue(), fieldOf(entry, "value")));
            if (!writesNull(fieldOf(entry, "value"))) both.values().removeIf(Objects::isNull);
            return both;
        }).toList();
    }

    static Map<String, Object> entry(Object key, Object value) {
        var entry = new LinkedHashMap<String, Object>();
        entry.put("key", key);
        entry.put("value", value);
        return entry;
    }

    private Map<String, Object> map(Schema schema, Map<?, ?> map, DataType target) {
        var object = new LinkedHashMap<String, Object>();
        map.forEach((key, each) -> {
            Object name = plain(schema == null ? null : schema.keySchema(), key, Declaration.OPEN);
            if (name == null || name instanceof Map || name instanceof List) {
                throw new IllegalArgumentException("the key of a map must be a text or a number");
            }
            object.put(name.toString(), plain(elementOf(schema), each, fieldOf(target, name.toString())));
        });
        return object;
    }

    /// JSON Schema may allow a missing field but not null. Confluent's converter, which numbers the fields, writes
    /// null. That matters for the bytes of a key, and where a missing field would get its default.
    private boolean writesNull(Declaration place) {
        return format == SchemaType.AVRO || place.connect().index() != null
                && (settings.part == SchemaMark.KEY ? keys.hasNulls() : place.connect().hasDefault());
    }

    private Map<String, Object> struct(Struct struct, DataType target) {
        var fields = new LinkedHashMap<String, Object>();
        for (Field each : struct.schema().fields()) {
            Object value = settings.keepsNulls() ? KeptNulls.get(struct, each) : struct.get(each);
            boolean isScrubbed = target.field(each.name()) == DataType.Simple.ANY && settings.scrubsNames();
            String name = isScrubbed ? SourceSchema.scrubbed(each.name()) : each.name();
            Declaration place = fieldOf(target, name);
            if (value == null && !writesNull(place)) continue;
            fields.put(name, plain(each.schema(), value, place));
        }
        return fields;
    }
}
