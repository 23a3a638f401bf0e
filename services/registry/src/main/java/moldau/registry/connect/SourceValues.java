package moldau.registry.connect;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.registry.format.DataType;
import moldau.registry.format.SchemaType;
import moldau.registry.json.PlainJson;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;

/// Turns a source's values into the JSON values that a schema of this format encodes.
record SourceValues(SchemaType format) {
    /// @param schema null for data without one
    /// @param target what the registered schema declares here
    Object plain(Schema schema, Object value, DataType target) {
        return switch (value) {
            case null -> null;
            case String _, Boolean _ -> value;
            // Protobuf has no decimals, so its schemas keep them in strings.
            case BigDecimal number -> target == DataType.Simple.TEXT ? number.toPlainString() : number;
            case Number number ->
                    Double.isFinite(number.doubleValue()) ? PlainJson.number(number.toString()) : number.toString();
            case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
            case ByteBuffer bytes ->
                    StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(bytes.duplicate())).toString();
            case java.util.Date time -> time(schema == null ? null : schema.name(), time.getTime());
            case Collection<?> list ->
                    list.stream().map(each -> plain(elementOf(schema), each, target.element())).toList();
            case Map<?, ?> map -> map(schema, map, target);
            case Struct struct -> struct(struct, target);
            default -> throw new IllegalArgumentException(value.getClass().getName() + " is no type of Connect");
        };
    }

    private static Schema elementOf(Schema schema) {
        return schema == null ? null : schema.valueSchema();
    }

    private static String time(String type, long ms) {
        Instant time = Instant.ofEpochMilli(ms);
        return switch (type) {
            case Date.LOGICAL_NAME -> LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
            case Time.LOGICAL_NAME -> DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(ms * 1_000_000));
            case null, default -> time.toString();
        };
    }

    private Object map(Schema schema, Map<?, ?> map, DataType target) {
        var entries = new ArrayList<>();
        var object = new LinkedHashMap<String, Object>();
        map.forEach((key, each) -> {
            Object name = plain(schema == null ? null : schema.keySchema(), key, target.element().field("key"));
            if (target instanceof DataType.ListOf(DataType entry)) {
                Object value = plain(elementOf(schema), each, entry.field("value"));
                entries.add(PlainJson.object("key", name, "value", value));
            } else if (name == null || name instanceof Map || name instanceof List) {
                throw new IllegalArgumentException("the key of a map must be a text or a number");
            } else {
                object.put(name.toString(), plain(elementOf(schema), each, target.field(name.toString())));
            }
        });
        return target instanceof DataType.ListOf ? entries : object;
    }

    private Object struct(Struct struct, DataType target) {
        var fields = new LinkedHashMap<String, Object>();
        for (Field each : struct.schema().fields()) {
            // A column that is null must not become its default.
            Object value = each.schema().isOptional() ? struct.getWithoutDefault(each.name()) : struct.get(each);
            // Only Avro gets explicit nulls, because it would give a missing field its default. JSON Schema may allow a
            // missing field but not null.
            if (value == null && format != SchemaType.AVRO) continue;
            fields.put(each.name(), plain(each.schema(), value, target.field(each.name())));
        }
        return fields;
    }
}
