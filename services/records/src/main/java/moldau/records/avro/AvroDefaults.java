package moldau.records.avro;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import moldau.records.format.JsonSpelling;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.apache.avro.util.internal.JacksonUtils;

/// Decodes the defaults of an Avro schema. Each is written and read, so that dates and decimals look as they do in
/// records.
final class AvroDefaults {
    private AvroDefaults() {}

    /// A record of only this field, with its default. It is empty if there is no default that fits the field's type.
    static Map<?, ?> alone(Schema.Field field) {
        if (!field.hasDefaultValue()) return Map.of();
        try {
            String json = Accessor.defaultValue(field).toString();
            return Collections.singletonMap(field.name(), ofJson(field.schema(), json));
        } catch (IllegalArgumentException _) {
            return Map.of();
        }
    }

    /// @param property a default that stands in a property of the schema
    /// @return null if it does not fit
    static Object decoded(Schema schema, Object property) {
        try {
            return ofJson(schema, JacksonUtils.toJsonNode(property).toString());
        } catch (AvroRuntimeException | IllegalArgumentException _) {
            return null;
        }
    }

    /// The value is read as a field, because whole values of bytes have no length.
    private static Object ofJson(Schema schema, String json) {
        Schema record = Schema.createRecord("Default", null, null, false, List.of(new Schema.Field("value", schema)));
        AvroNode node = AvroNode.of(record);
        var bytes = ByteBuffer.wrap(AvroWriting.writeDefault(node.fields()[0].node, PlainJson.read(json)));
        return ((Map<?, ?>) AvroReading.tree(node, bytes, JsonSpelling.STORED, MemoryMeter.UNLIMITED)).get("value");
    }
}
