package moldau.records.format;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import moldau.base.Printable;
import moldau.records.format.DataType.Simple;
import moldau.records.json.PlainJson;
import moldau.records.json.ReusedParser;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;

/// A key or a value together with its schema, as Kafka Connect's `JsonConverter` writes them by default. Both parts
/// are JSON.
public record EmbeddedSchema(ByteBuffer schema, ByteBuffer payload) {
    private static final byte[] BEGINNING = "{\"schema\":{\"type\":".getBytes(StandardCharsets.US_ASCII);
    private static final int SCHEMA_POSITION = "{\"schema\":".length();

    /// Returns null for any other bytes.
    public static EmbeddedSchema of(ByteBuffer json) {
        int first = json.arrayOffset() + json.position();
        int last = first + Math.min(json.remaining(), BEGINNING.length);
        return Arrays.equals(json.array(), first, last, BEGINNING, 0, BEGINNING.length) ? split(json) : null;
    }

    private static EmbeddedSchema split(ByteBuffer json) {
        int from = json.position();
        try {
            ReusedParser in = ReusedParser.of(json);
            in.nextToken();
            in.nextName();
            in.nextToken();
            int schemaEnd = (int) in.skipChildren().currentLocation().getByteOffset();
            if (!"payload".equals(in.nextName())) return null;
            in.nextToken();
            int start = (int) in.currentTokenLocation().getByteOffset();
            if (in.skipChildren().nextToken() != JsonToken.END_OBJECT) return null;
            int end = (int) in.currentTokenLocation().getByteOffset();
            ByteBuffer schema = json.slice(from + SCHEMA_POSITION, schemaEnd - SCHEMA_POSITION);
            return in.finish() ? new EmbeddedSchema(schema, json.slice(from + start, end - start)) : null;
        } catch (JacksonException _) {
            return null;
        }
    }

    /// @throws IllegalArgumentException if the schema is not one of Connect's
    public ValuePlan plan() {
        return ValuePlan.of(declaration(PlainJson.read(StandardCharsets.UTF_8.decode(schema.duplicate()).toString())));
    }

    private static Declaration declaration(Object given) {
        if (!(given instanceof Map<?, ?> schema && schema.get("type") instanceof String name)) {
            throw invalid("each part of the value's own schema", "an object with a type", given);
        }
        DataType type = switch (name) {
            case "boolean" -> Simple.BOOLEAN;
            case "int8", "int16", "int32" -> Simple.INT32;
            case "int64" -> Simple.INT64;
            case "float" -> Simple.FLOAT;
            case "double" -> Simple.DOUBLE;
            case "string" -> Simple.TEXT;
            case "bytes" -> Simple.BYTES;
            case "array" -> new DataType.ListOf(declaration(schema.get("items")));
            case "map" -> map(schema);
            case "struct" -> struct(schema.get("fields"), schema.get("name"));
            default -> throw invalid("each type in the value's own schema", "one of Kafka Connect's", name);
        };
        LogicalType logical = LogicalType.named(String.valueOf(schema.get("name")));
        Object scale = schema.get("parameters") instanceof Map<?, ?> all ? all.get(ConnectMetadata.SCALE) : null;
        Object byDefault = schema.get("default");
        return new Declaration(logical == null ? type : logical.on(type, ConnectMetadata.integer(scale)),
                Boolean.FALSE.equals(schema.get("optional")),
                byDefault == null ? Declaration.NO_DEFAULT : () -> byDefault, ConnectMetadata.NONE);
    }

    /// A map whose keys are no strings is written as a list of pairs, and gets no type.
    private static DataType map(Map<?, ?> schema) {
        if (!(schema.get("keys") instanceof Map<?, ?> keys && "string".equals(keys.get("type")))) return Simple.ANY;
        Declaration item = declaration(schema.get("values"));
        return item.type() == Simple.ANY ? Simple.ANY : new DataType.MapOf(item);
    }

    private static DataType struct(Object fields, Object typeName) {
        if (!(fields instanceof List<?> list)) throw invalid("the fields of a struct", "a list", fields);
        var struct = new DataType.Fields(null,
                ConnectMetadata.of(Collections.singletonMap(ConnectMetadata.NAME, typeName)));
        for (Object each : list) {
            if (!(each instanceof Map<?, ?> field && field.get("field") instanceof String name)) {
                throw invalid("each field of a struct", "an object with a name", each);
            }
            struct.add(name, declaration(field));
        }
        return list.isEmpty() ? Simple.ANY : struct;
    }

    private static IllegalArgumentException invalid(String part, String expected, Object given) {
        return new IllegalArgumentException(
                part + " must be " + expected + ", but is " + Printable.of(PlainJson.write(given)));
    }
}
