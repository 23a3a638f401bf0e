package moldau.records.format;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import org.apache.avro.Schema;

/// Gives a decoded value the field names and the defaults of the reader's schema, at every level. Unlike Avro's own
/// readers, it keeps the fields that the reader's schema lacks, so that they can still be queried. For one thread.
final class AvroEvolution implements Evolution {
    /// @param field a record of only the field with its default; empty if it has none
    /// @param chars its length as JSON
    /// @param treeBytes what a copy of it takes
    private record Default(Map<?, ?> field, int chars, long treeBytes) {}

    /// How one of the reader's fields is filled.
    ///
    /// @param source null if the writer's schema lacks the field
    private record Step(Schema.Field field, Schema.Field source) {}

    /// @param dropped the writer's fields that the reader's schema lacks
    private record Plan(List<Step> steps, List<String> dropped) {}

    /// By the reader's and then the writer's record.
    private final Map<Schema, Map<Schema, Plan>> plans = new IdentityHashMap<>();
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

    @Override
    public FieldSelection withSources(FieldSelection wanted) {
        return withAliases(wanted, List.of(reader));
    }

    private static FieldSelection withAliases(FieldSelection wanted, List<Schema> places) {
        List<Schema> records = places.stream().flatMap(each -> branches(each).stream())
                .filter(each -> each.getType() == Schema.Type.RECORD).toList();
        FieldSelection all = wanted;
        for (String name : wanted.names()) {
            var seen = new HashSet<String>();
            List<Schema.Field> fields = records.stream().filter(each -> seen.add(each.getFullName()))
                    .flatMap(each -> each.getFields().stream()).filter(it -> it.name().equalsIgnoreCase(name)).toList();
            FieldSelection inner = withAliases(wanted.field(name), fields.stream().map(Schema.Field::schema).toList());
            all = all.and(inner.within(name));
            for (Schema.Field each : fields) {
                for (String alias : each.aliases()) all = all.and(inner.within(alias));
            }
        }
        return all;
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
        for (Schema each : schema.getTypes()) {
            if (each.getType() != type && each.getType() != Schema.Type.NULL) return false;
        }
        return schema.getIndexNamed(type.getName()) != null;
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
        if (!schema.isUnion()) return schema;
        if (value instanceof NamedRecord record) return schema.getTypes().get(schema.getIndexNamed(record.name()));
        return schema.getTypes().get(schema.getIndexNamed(value instanceof List ? "array" : "map"));
    }

    private static List<Schema> branches(Schema schema) {
        return schema.isUnion() ? schema.getTypes() : List.of(schema);
    }

    /// Records of several namespaces may have the same short name, so the full name comes first.
    private static Schema readerOf(Schema wanted, Schema from) {
        Integer index = wanted.isUnion() ? wanted.getIndexNamed(from.getFullName()) : null;
        List<Schema> candidates = index == null ? branches(wanted) : List.of(wanted.getTypes().get(index));
        for (Schema each : candidates) if (reads(each, from)) return each;
        return null;
    }

    private static boolean reads(Schema to, Schema from) {
        return to.getType() == from.getType()
                && (to.getName().equals(from.getName()) || to.getAliases().contains(from.getFullName()));
    }

    private Map<Object, Object> fields(Schema to, Schema from, Map<?, ?> written) {
        var fields = new NamedRecord(to.getFullName());
        Plan plan = plans.computeIfAbsent(to, _ -> new IdentityHashMap<>(1)).computeIfAbsent(from, _ -> plan(to, from));
        for (Step each : plan.steps) {
            String name = each.field.name();
            if (each.source == null) {
                Default added = defaults.computeIfAbsent(each.field, AvroEvolution::defaultOf);
                count(added.chars, added.treeBytes);
                fields.putAll(added.field);
            } else if (written.containsKey(each.source.name())) {
                if (!name.equals(each.source.name())) count(name.length(), 0);
                fields.put(name, evolved(each.field.schema(), each.source.schema(), written.get(each.source.name())));
            }
        }
        for (String each : plan.dropped) if (written.containsKey(each)) fields.put(each, written.get(each));
        return fields;
    }

    private static Plan plan(Schema to, Schema from) {
        // A new field may have the name that a renamed one was written with.
        List<String> renamed = to.getFields().stream().filter(each -> from.getField(each.name()) == null)
                .flatMap(each -> each.aliases().stream()).toList();
        var steps = new ArrayList<Step>();
        var taken = new HashSet<String>();
        for (Schema.Field each : to.getFields()) {
            Schema.Field source = from.getField(each.name());
            if (source == null || renamed.contains(each.name())) {
                source = each.aliases().stream().map(from::getField).filter(Objects::nonNull).findFirst().orElse(null);
            }
            steps.add(new Step(each, source));
            if (source != null) taken.add(source.name());
        }
        return new Plan(steps,
                from.getFields().stream().map(Schema.Field::name).filter(each -> !taken.contains(each)).toList());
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
