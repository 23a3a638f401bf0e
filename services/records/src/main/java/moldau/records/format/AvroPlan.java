package moldau.records.format;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import moldau.records.json.FieldSelection;
import org.apache.avro.Schema;

/// What [AvroReading] does at one place of a schema: whether it decodes or skips the value, and which parts follow.
/// A part is planned when a record first has it, because a schema may contain itself, or chain thousands of types. For
/// one thread.
final class AvroPlan {
    private static final AvroPlan[] NO_PARTS = {};

    final Schema schema;
    final Schema.Type type;
    /// The names of a record's fields; null for other types.
    final String[] names;
    /// Null if the value is skipped.
    private final FieldSelection wanted;
    private final AvroPlan[] parts;
    /// The plans of named types, which all places with the same selection share.
    private final Map<FieldSelection, Map<Schema, AvroPlan>> records;

    private AvroPlan(Schema schema, FieldSelection wanted, Map<FieldSelection, Map<Schema, AvroPlan>> records) {
        this.schema = schema;
        this.type = schema.getType();
        this.wanted = wanted;
        this.records = records;
        this.names = type != Schema.Type.RECORD ? null
                : schema.getFields().stream().map(Schema.Field::name).toArray(String[]::new);
        this.parts = switch (type) {
            case RECORD -> new AvroPlan[names.length];
            case UNION -> new AvroPlan[schema.getTypes().size()];
            case ARRAY, MAP -> new AvroPlan[1];
            default -> NO_PARTS;
        };
    }

    static AvroPlan of(Schema schema, FieldSelection wanted) {
        return new AvroPlan(schema, wanted, new HashMap<>());
    }

    boolean isSkipped() {
        return wanted == null;
    }

    /// Whether this is a record that is decoded without some of its fields.
    boolean isPartial() {
        return type == Schema.Type.RECORD && !wanted.isAll();
    }

    int partCount() {
        return parts.length;
    }

    /// The plan of a record's field, of a union's branch, or at index 0 of the elements of an array or a map.
    AvroPlan part(int index) {
        AvroPlan known = parts[index];
        return known != null ? known : planPart(index);
    }

    private AvroPlan planPart(int index) {
        Schema inner = switch (type) {
            case RECORD -> schema.getFields().get(index).schema();
            case UNION -> schema.getTypes().get(index);
            case ARRAY -> schema.getElementType();
            default -> schema.getValueType();
        };
        FieldSelection its = isSkipped() || type == Schema.Type.UNION ? wanted
                : type == Schema.Type.RECORD ? wanted.field(names[index]) : FieldSelection.ALL;
        parts[index] = inner.getType() != Schema.Type.RECORD ? new AvroPlan(inner, its, records)
                : records.computeIfAbsent(its, _ -> new IdentityHashMap<>())
                        .computeIfAbsent(inner, _ -> new AvroPlan(inner, its, records));
        return parts[index];
    }
}
