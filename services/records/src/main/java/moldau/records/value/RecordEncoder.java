package moldau.records.value;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;
import moldau.records.format.DataType;
import moldau.records.format.FieldType;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaLookup;
import moldau.records.subject.SchemaType;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.wire.batch.SchemaMark;

/// Encodes a typed value, or JSON, as a key or a value, as a serializer would.
@FunctionalInterface
public interface RecordEncoder {
    /// @param value as [PlainJson] represents values
    /// @throws IllegalArgumentException saying where it does not fit
    byte[] encodeValue(Object value);

    /// As [#encodeValue], for a value that is text yet.
    default byte[] encode(String json) {
        return encodeValue(PlainJson.readRecord(json));
    }

    /// As [#encodeValue], for a value that is UTF-8 yet.
    default byte[] encode(byte[] json) {
        InputLimit.JSON_VALUE.check(json.length, "it");
        return encodeValue(PlainJson.readRecord(checkedUtf8(json)));
    }

    private static byte[] checkedUtf8(byte[] text) {
        if (Utf8Text.isValid(text)) return text;
        throw new IllegalArgumentException("it is not UTF-8");
    }

    /// The outermost fields that its schema declares; empty if it has no schema.
    default Map<String, FieldType> fields() {
        return Map.of();
    }

    /// Creates the encoder of a service.
    static RecordEncoder of(SchemaLookup registry, String schema, String message) {
        return of(registry, schema, message, InputValues.OF_SERVICE);
    }

    /// @param schema `SUBJECT` for its latest version, `SUBJECT@3`, or an id
    /// @param message of Protobuf; null for the first
    /// @throws moldau.records.subject.RegistryError if the schema cannot be had
    static RecordEncoder of(SchemaLookup registry, String schema, String message, InputValues times) {
        if (schema.matches("\\d{1,9}")) {
            int id = Integer.parseInt(schema);
            return of(registry, id, registry.byId(id, ""), SubjectNames.USUAL_CONTEXT, message, times);
        }
        int at = schema.matches(".+@\\d+") ? schema.lastIndexOf('@') : -1;
        SubjectVersion version = at < 0 ? registry.version(schema, SchemaLookup.LATEST)
                : registry.version(schema.substring(0, at), schema.substring(at + 1));
        return of(registry, version.id(), version.definition(), version.context(), message, times);
    }

    private static RecordEncoder of(SchemaLookup registry, int id, SchemaDefinition definition, String context,
            String message, InputValues times) {
        ParsedSchema parsed = registry.parse(definition.forWriting(), context);
        DataType type = parsed.type(message);
        SchemaType format = SchemaType.named(definition.type());
        return new RecordEncoder() {
            @Override
            public byte[] encodeValue(Object value) {
                Object fitted = !parsed.isString() ? times.checked(value, type, format)
                        : value instanceof String ? value : PlainJson.writeRecord(value);
                return SchemaMark.before(id, parsed.encode(fitted, message));
            }

            @Override
            public byte[] encode(String json) {
                return encodeValue(parsed.isString() ? json : PlainJson.readRecord(json));
            }

            @Override
            public byte[] encode(byte[] json) {
                if (!parsed.isString()) return RecordEncoder.super.encode(json);
                return encodeValue(new String(checkedUtf8(json), StandardCharsets.UTF_8));
            }

            @Override
            public Map<String, FieldType> fields() {
                return parsed.fields(message);
            }
        };
    }
}
