package moldau.registry.format;

import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.registry.json.MemoryMeter;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;

/// Gives a decoded value the field names and the defaults of the reader's schema, at every level. Unlike Avro's own
/// readers, it keeps the fields that the reader's schema lacks, so that they can still be queried. For one thread.
final class AvroEvolution implements UnaryOperator<Object> {
    private final Schema reader;
    private final Schema writer;
    private final Map<Schema.Field, Map<?, ?>> defaults = new IdentityHashMap<>();

    AvroEvolution(Schema reader, Schema writer) {
        this.reader = reader;
        this.writer = writer;
    }

    @Override
    public Object apply(Object value) {
        return evolved(reader, writer, value);
    }

    private Object evolved(Schema wanted, Schema written, Object value) {
        Schema from = branchOf(written, value);
        Schema to = from == null ? null
                : branches(wanted).stream().filter(each -> reads(each, from)).findFirst().orElse(null);
        if (to == null) return value;
        if (value instanceof List<?> list) {
            return list.stream().map(each -> evolved(to.getElementType(), from.getElementType(), each)).toList();
        }
        if (from.getType() == Schema.Type.RECORD) return fields(to, from, (Map<?, ?>) value);
        var map = new LinkedHashMap<Object, Object>((Map<?, ?>) value);
        map.replaceAll((_, each) -> evolved(to.getValueType(), from.getValueType(), each));
        return map;
    }

    /// The type of a list, a map or a record; null for other values, and if it could be one of several types.
    private static Schema branchOf(Schema schema, Object value) {
        if (!(value instanceof List || value instanceof Map)) return null;
        List<Schema> fitting = branches(schema).stream().filter(each -> switch (each.getType()) {
            case ARRAY -> value instanceof List;
            case MAP -> value instanceof Map;
            case RECORD -> value instanceof Map<?, ?> map && map.size() == each.getFields().size()
                    && each.getFields().stream().allMatch(field -> map.containsKey(field.name()));
            default -> false;
        }).toList();
        return fitting.size() == 1 ? fitting.getFirst() : null;
    }

    private static List<Schema> branches(Schema schema) {
        return schema.isUnion() ? schema.getTypes() : List.of(schema);
    }

    private static boolean reads(Schema to, Schema from) {
        return to.getType() == from.getType()
                && (to.getName().equals(from.getName()) || to.getAliases().contains(from.getFullName()));
    }

    private Map<Object, Object> fields(Schema to, Schema from, Map<?, ?> written) {
        var fields = new LinkedHashMap<Object, Object>();
        var rest = new LinkedHashMap<Object, Object>(written);
        for (Schema.Field each : to.getFields()) {
            String name = written.containsKey(each.name()) ? each.name()
                    : each.aliases().stream().filter(written::containsKey).findFirst().orElse(null);
            if (name == null) {
                fields.putAll(defaults.computeIfAbsent(each, AvroEvolution::withDefault));
            } else {
                fields.put(each.name(), evolved(each.schema(), from.getField(name).schema(), written.get(name)));
                rest.remove(name);
            }
        }
        fields.putAll(rest);
        return fields;
    }

    /// A record of only this field, with its default. It is written and read, so that dates and decimals look as they
    /// do in other records. It is empty if there is no default that fits the field's type.
    private static Map<?, ?> withDefault(Schema.Field field) {
        if (!field.hasDefaultValue()) return Map.of();
        try {
            Schema alone =
                    Schema.createRecord("Default", null, null, false, List.of(new Schema.Field(field, field.schema())));
            var bytes = ByteBuffer.wrap(AvroWriting.write(alone, Map.of(), JsonSpelling.PLAIN));
            return (Map<?, ?>) NamedBranch.unnamed(
                    AvroReading.read(alone, bytes, JsonSpelling.PLAIN, MemoryMeter.UNLIMITED));
        } catch (AvroRuntimeException | IllegalArgumentException e) {
            return Map.of();
        }
    }
}
