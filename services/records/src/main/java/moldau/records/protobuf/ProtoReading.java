package moldau.records.protobuf;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.records.format.DecodingLimits;
import moldau.records.format.JsonSpelling;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueSink;
import moldau.records.format.ValueTree;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import moldau.records.protobuf.ProtoFields.Unread;
import moldau.records.protobuf.ProtoNode.Field;

/// Streams a Protobuf message into a sink, with its fields in the order of the schema. A field that does not know
/// whether it is set has its default, or a search for `count = 0` would find nothing.
final class ProtoReading {
    private final ValueSink sink;
    private final MemoryMeter meter;
    private final JsonFormat.TypeRegistry types;
    /// For those of Google's own messages that have a spelling of their own; null until there is one.
    private ProtoParts.Printing library;
    /// The characters of the names so far. They come from the schema, so the record's size does not bound them.
    private long chars;

    /// @param types that an `Any` may hold
    ProtoReading(ValueSink sink, MemoryMeter meter, JsonFormat.TypeRegistry types) {
        this.sink = sink;
        this.meter = meter;
        this.types = types;
    }

    void message(ProtoNode node, Unread message, int depth) throws IOException {
        var fields = new ProtoFields(node, message, depth);
        fields.checkRequired();
        switch (node.form) {
            case FIELDS -> fields(fields, depth);
            case WRAPPER -> single(node.numbered(1), fields.getOrDefault(node.numbered(1)), depth + 1);
            case TIMESTAMP -> {
                long seconds = (Long) fields.getOrDefault(node.numbered(1));
                int nanos = ((Long) fields.getOrDefault(node.numbered(2))).intValue();
                if (Timestamps.isValid(seconds, nanos)) sink.time(TimeValue.Kind.INSTANT, seconds, nanos);
                else special(node, message, depth);
            }
            case SPECIAL -> special(node, message, depth);
        }
    }

    private void special(ProtoNode node, Unread message, int depth) throws IOException {
        ProtoFields.check(node, message, depth);
        if (library == null) library = ProtoJson.printing(types, JsonSpelling.PLAIN, meter);
        ValueTree.push(library.json(ProtoJson.parsed(node.type, message)), sink);
    }

    private void fields(ProtoFields fields, int depth) throws IOException {
        sink.beginObject(fields.node.type.getFullName());
        for (int slot = 0; slot < fields.node.slots.length; slot++) {
            Field field = fields.field(slot);
            Object value = fields.get(field);
            if (value == null && field.hasPresence) continue;
            if (!sink.field(field.name)) {
                fields.check(field);
                continue;
            }
            count(field.name);
            if (!field.isRepeated) single(field, value == null ? fields.getOrDefault(field) : value, depth + 1);
            else if (field.isMap) map(field, value == null ? List.of() : (List<?>) value, depth + 1);
            else list(field, value == null ? List.of() : (List<?>) value, depth + 1);
        }
        sink.endObject();
    }

    private String count(String name) {
        chars += name.length();
        DecodingLimits.check(0, chars);
        meter.need(2 * PlainJson.VALUE_BYTES + (long) name.length() * DecodingLimits.CHAR_BYTES);
        return name;
    }

    private void list(Field field, List<?> values, int depth) throws IOException {
        sink.beginList();
        for (Object each : values) single(field, each, depth);
        sink.endList();
    }

    /// @param depth of the entries, which are messages too
    private void map(Field field, List<?> entries, int depth) throws IOException {
        Field key = field.ofEntry(ProtoNode.KEY);
        Field held = field.ofEntry(ProtoNode.VALUE);
        var values = new LinkedHashMap<String, Object>();
        for (Object each : entries) {
            var entry = new ProtoFields(field.node(), (Unread) each, depth);
            // The last of equal keys counts.
            check(held, values.put(entry.getOrDefault(key).toString(), entry.getOrDefault(held)), depth + 1);
        }
        sink.beginObject(null);
        for (var each : values.entrySet()) {
            if (sink.field(each.getKey())) single(held, each.getValue(), depth + 1);
            else check(held, each.getValue(), depth + 1);
        }
        sink.endObject();
    }

    private static void check(Field field, Object value, int depth) throws IOException {
        if (value instanceof Unread message) ProtoFields.check(field.node(), message, depth);
    }

    private void single(Field field, Object value, int depth) throws IOException {
        meter.need(PlainJson.VALUE_BYTES);
        if (value instanceof String text) sink.text(text);
        else if (field.type == FieldDescriptor.Type.ENUM) symbol(field, ((Long) value).intValue());
        else if (value instanceof Long number) sink.integer(number);
        else if (value instanceof Unread message) message(field.node(), message, depth);
        else ValueTree.push(value, sink);
    }

    private void symbol(Field field, int number) {
        EnumValueDescriptor symbol = field.declared.getEnumType().findValueByNumber(number);
        if (field.isNullValue()) sink.nothing();
        else if (symbol == null) sink.integer(number);
        else sink.text(count(symbol.getName()));
    }
}
