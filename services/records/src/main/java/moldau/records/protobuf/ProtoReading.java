package moldau.records.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.records.format.DecodingLimits;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueSink;
import moldau.records.format.ValueTree;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// Streams a parsed Protobuf message into a sink. A field that does not know whether it is set has its default, or a
/// search for `count = 0` would find nothing.
final class ProtoReading {
    private final ValueSink sink;
    private final MemoryMeter meter;
    /// For those of Google's own messages that have a spelling of their own, such as `Any` and `Struct`.
    private final ProtoParts.Printing library;
    /// The characters of the names so far. They come from the schema, so the record's size does not bound them.
    private long chars;

    ProtoReading(ValueSink sink, MemoryMeter meter, ProtoParts.Printing library) {
        this.sink = sink;
        this.meter = meter;
        this.library = library;
    }

    void message(Message message, int depth) throws IOException {
        Descriptor type = message.getDescriptorForType();
        if (ProtoTypes.isWellKnown(type)) {
            wellKnown(message, type, depth);
            return;
        }
        sink.beginObject(type.getFullName());
        for (FieldDescriptor each : type.getFields()) {
            if (each.hasPresence() && !message.hasField(each) || !sink.field(each.getName())) continue;
            count(each.getName(), depth);
            if (each.isRepeated()) repeated(each, (List<?>) message.getField(each), depth + 1);
            else single(each, message.getField(each), depth + 1);
        }
        sink.endObject();
    }

    private String count(String name, int depth) {
        chars += name.length();
        DecodingLimits.check(depth, chars);
        meter.need(2 * PlainJson.VALUE_BYTES + (long) name.length() * DecodingLimits.CHAR_BYTES);
        return name;
    }

    private void wellKnown(Message message, Descriptor type, int depth) throws IOException {
        FieldDescriptor first = type.findFieldByNumber(1);
        FieldDescriptor second = type.findFieldByNumber(2);
        if (ProtoTypes.isWrapper(type) && first != null && !first.isRepeated()) {
            single(first, message.getField(first), depth + 1);
        } else if (type.getName().equals("Timestamp") && first != null && second != null
                && message.getField(first) instanceof Long seconds && message.getField(second) instanceof Integer nanos
                && Timestamps.isValid(seconds, nanos)) {
            sink.time(TimeValue.Kind.INSTANT, seconds, nanos);
        } else {
            ValueTree.push(library.json(message), sink);
        }
    }

    private void repeated(FieldDescriptor field, List<?> values, int depth) throws IOException {
        if (!field.isMapField()) {
            sink.beginList();
            for (Object each : values) single(field, each, depth);
            sink.endList();
            return;
        }
        FieldDescriptor key = field.getMessageType().findFieldByNumber(1);
        FieldDescriptor held = field.getMessageType().findFieldByNumber(2);
        if (key == null || held == null) throw new IllegalArgumentException(field.getFullName() + " is no valid map");
        // The last of equal keys counts.
        var entries = new LinkedHashMap<String, Object>();
        for (Object each : values) {
            entries.put(number(key, ((Message) each).getField(key)).toString(), ((Message) each).getField(held));
        }
        sink.beginObject(null);
        for (var each : entries.entrySet()) if (sink.field(each.getKey())) single(held, each.getValue(), depth);
        sink.endObject();
    }

    private void single(FieldDescriptor field, Object value, int depth) throws IOException {
        meter.need(PlainJson.VALUE_BYTES);
        switch (value) {
            case Message message -> message(message, depth);
            case ByteString bytes -> sink.bytes(bytes.toByteArray());
            case EnumValueDescriptor symbol -> {
                if (symbol.getType().getFullName().equals("google.protobuf.NullValue")) sink.nothing();
                else if (symbol.getIndex() < 0) sink.integer(symbol.getNumber());
                else sink.text(count(symbol.getName(), depth));
            }
            default -> ValueTree.push(number(field, value), sink);
        }
    }

    /// Java has the unsigned numbers as signed ones.
    private static Object number(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedLong((Integer) value);
            case UINT64, FIXED64 -> new BigDecimal(Long.toUnsignedString((Long) value));
            default -> value;
        };
    }
}
