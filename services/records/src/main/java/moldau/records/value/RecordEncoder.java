package moldau.records.value;

import java.util.Map;
import moldau.records.format.DataType;
import moldau.records.format.FieldType;
import moldau.records.format.ParsedSchema;
import moldau.records.format.SchemaType;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaLookup;
import moldau.records.subject.SubjectNames;
import moldau.records.subject.SubjectVersion;
import moldau.wire.batch.SchemaMark;

/// Encodes JSON as a key or a value, as a serializer would.
@FunctionalInterface
public interface RecordEncoder {
    /// @throws IllegalArgumentException saying where it does not fit
    byte[] encode(String json);

    /// The outermost fields that its schema declares; empty if it has no schema.
    default Map<String, FieldType> fields() {
        return Map.of();
    }

    /// Creates an encoder that gives no notices about numeric times, for a caller that shows the record afterwards.
    static RecordEncoder of(SchemaLookup registry, String schema, String message) {
        return of(registry, schema, message, new InputValues(null, null));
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
        ParsedSchema parsed = registry.parse(definition, context);
        DataType type = parsed.type(message);
        boolean isJson = definition.type().equals(SchemaType.JSON.name());
        return new RecordEncoder() {
            @Override
            public byte[] encode(String json) {
                Object value = parsed.isString() ? json
                        : times.checked(PlainJson.readRecord(json), type, isJson);
                return SchemaMark.before(id, parsed.encode(value, message));
            }

            @Override
            public Map<String, FieldType> fields() {
                return parsed.fields(message);
            }
        };
    }
}
