package moldau.registry.format;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.registry.json.MemoryMeter;
import moldau.registry.json.PlainJson;
import org.apache.avro.Schema;

/// Gives a decoded value the field names and the defaults of the reader's schema, at every level. Unlike Avro's own
/// readers, it keeps the fields that the reader's schema lacks, so that they can still be queried. For one thread.
final class AvroEvolution implements UnaryOperator<Object> {
    /// @param field a record of only the field with its default; empty if it has none
    /// @param chars its length as JSON
    /// @param treeBytes what a copy of it takes
    private record Default(Map<?, ?> field, int chars, long treeBytes) {}

    private final Schema reader;
    private final Schema writer;
    private final MemoryMeter meter;
    private final Map<Schema.Field, Default> defaults = new IdentityHashMap<>();
    private final Map<Schema, LogicalType> logicalTypes = new IdentityHashMap<>();
    /// The characters that renamed fields and defaults have added to the current value. The record's size does not
    /// bound them.
    private long chars;

    AvroEvolution(Schema reader, Schema writer, MemoryMeter meter) {
        this.reader = reader;
        this.writer = writer;
        this.meter = meter;
    }

    @Override
    public Object apply(Object value) {
        chars = 0;
        return evolved(reader, writer, value);
    }

    private Object evolved(Schema wanted, Schema written, Object value) {
        if (value instanceof String text) return promoted(wanted, written, text);
        if (value instanceof Long) return LogicalType.recounted(value, logicalType(written), logicalType(wanted));
        Schema from = branchOf(written, value);
        Schema to = from == null ? null : readerOf(wanted, from);
        if (to == null) return value;
        if (!(value instanceof NamedBranch branch)) return inBranch(to, from, value);
        Object inner = inBranch(to, from, branch.value());
        return wanted.isUnion() ? new NamedBranch(to.getFullName(), inner) : inner;
    }

    private LogicalType logicalType(Schema schema) {
        if (!logicalTypes.containsKey(schema)) logicalTypes.put(schema, AvroTypes.logicalType(schema));
        return logicalTypes.get(schema);
    }

    /// Avro lets a string become bytes, and bytes a string. Bytes are shown in Base64, so the same text would stand
    /// for another value.
    private String promoted(Schema wanted, Schema written, String text) {
        if (isOnly(Schema.Type.STRING, written) && isOnly(Schema.Type.BYTES, wanted)) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            meter.need(2L * bytes.length * DecodingLimits.CHAR_BYTES);
            return Base64.getEncoder().encodeToString(bytes);
        }
        if (!isOnly(Schema.Type.BYTES, written) || !isOnly(Schema.Type.STRING, wanted)) return text;
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }

    /// Whether the schema has only this type, apart from null.
    private static boolean isOnly(Schema.Type type, Schema schema) {
        if (!schema.isUnion()) return schema.getType() == type;
        List<Schema> others = schema.getTypes().stream().filter(each -> each.getType() != Schema.Type.NULL).toList();
        return others.size() == 1 && others.getFirst().getType() == type;
    }

    private Object inBranch(Schema to, Schema from, Object value) {
        if (!(value instanceof List || value instanceof Map)) return value;
        if (value instanceof List<?> list) {
            return list.stream().map(each -> evolved(to.getElementType(), from.getElementType(), each)).toList();
        }
        if (from.getType() == Schema.Type.RECORD) return fields(to, from, (Map<?, ?>) value);
        var map = new LinkedHashMap<Object, Object>((Map<?, ?>) value);
        map.replaceAll((_, each) -> evolved(to.getValueType(), from.getValueType(), each));
        return map;
    }

    /// The type of a named branch, a list, a map or a record; null for other values.
    private static Schema branchOf(Schema schema, Object value) {
        if (value instanceof NamedBranch branch) return schema.getTypes().get(schema.getIndexNamed(branch.name()));
        if (!(value instanceof List || value instanceof Map)) return null;
        // The decoder omits a branch's name only if the value fits no earlier branch, so the first match is right.
        return branches(schema).stream().filter(each -> switch (each.getType()) {
            case ARRAY -> value instanceof List;
            case MAP -> value instanceof Map;
            case RECORD -> value instanceof Map<?, ?> map && map.size() == each.getFields().size()
                    && each.getFields().stream().allMatch(field -> map.containsKey(field.name()));
            default -> false;
        }).findFirst().orElse(null);
    }

    private static List<Schema> branches(Schema schema) {
        return schema.isUnion() ? schema.getTypes() : List.of(schema);
    }

    /// Records of several namespaces may have the same short name, so the full name comes first.
    private static Schema readerOf(Schema wanted, Schema from) {
        Integer index = wanted.isUnion() ? wanted.getIndexNamed(from.getFullName()) : null;
        List<Schema> candidates = index == null ? branches(wanted) : List.of(wanted.getTypes().get(index));
        return candidates.stream().filter(each -> reads(each, from)).findFirst().orElse(null);
    }

    private static boolean reads(Schema to, Schema from) {
        return to.getType() == from.getType()
                && (to.getName().equals(from.getName()) || to.getAliases().contains(from.getFullName()));
    }

    private Map<Object, Object> fields(Schema to, Schema from, Map<?, ?> written) {
        var fields = new NamedRecord(to.getFullName());
        var rest = new LinkedHashMap<Object, Object>(written);
        // A new field may have the name that a renamed one was written with.
        List<String> renamed = to.getFields().stream().filter(each -> !written.containsKey(each.name()))
                .flatMap(each -> each.aliases().stream()).toList();
        for (Schema.Field each : to.getFields()) {
            String name = written.containsKey(each.name()) && !renamed.contains(each.name()) ? each.name()
                    : each.aliases().stream().filter(written::containsKey).findFirst().orElse(null);
            if (name == null) {
                Default added = defaults.computeIfAbsent(each, AvroEvolution::defaultOf);
                count(added.chars, added.treeBytes);
                fields.putAll(added.field);
            } else {
                if (!name.equals(each.name())) count(each.name().length(), 0);
                fields.put(each.name(), evolved(each.schema(), from.getField(name).schema(), written.get(name)));
                rest.remove(name);
            }
        }
        fields.putAll(rest);
        return fields;
    }

    private void count(int moreChars, long treeBytes) {
        chars += moreChars;
        DecodingLimits.check(0, chars);
        meter.need((long) moreChars * DecodingLimits.CHAR_BYTES + treeBytes);
    }

    private static Default defaultOf(Schema.Field field) {
        Map<?, ?> alone = AvroDefaults.alone(field);
        byte[] json = PlainJson.write(alone).getBytes(StandardCharsets.UTF_8);
        return new Default(alone, json.length, PlainJson.treeBytes(json));
    }
}
