package moldau.records.protobuf;

import com.google.protobuf.Timestamp;
import com.google.protobuf.WireFormat;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Printable;
import moldau.records.format.EncodedBytes;
import moldau.records.protobuf.ProtoNode.Field;

/// Encodes JSON as a Protobuf message, in the bytes that Protobuf's library for Java gives it: fields in the order of
/// their numbers, and without the defaults of those that do not know whether they are set. Keys depend on that.
final class ProtoWriting {
    private static final int TAG_TYPE_BITS = 3;

    private final EncodedBytes out;
    private final JsonFormat.TypeRegistry types;
    /// The paths of the required fields that are missing, from the message that is being written.
    private final List<String> missing = new ArrayList<>();

    private record Given(Field field, Object value) {}

    private ProtoWriting(EncodedBytes out, JsonFormat.TypeRegistry types) {
        this.out = out;
        this.types = types;
    }

    /// @param types that an `Any` may hold
    static void write(ProtoNode node, Object value, JsonFormat.TypeRegistry types, EncodedBytes out)
            throws IOException {
        var writing = new ProtoWriting(out, types);
        writing.message(node, value, 0);
        if (!writing.missing.isEmpty()) throw ProtoFields.lacking(writing.missing);
    }

    private void message(ProtoNode node, Object value, int depth) throws IOException {
        ProtoFields.checkDepth(depth);
        if (node.form == ProtoNode.Form.FIELDS) {
            if (!(value instanceof Map<?, ?> map)) throw ProtoScalars.refusal("Expect message object but got: ", value);
            fields(node, given(node, map), depth);
        } else if (node.form == ProtoNode.Form.TIMESTAMP && value instanceof String text) {
            Timestamp time = ProtoJson.timestamp(text);
            if (time.getSeconds() != 0) number(node.numbered(1), time.getSeconds());
            if (time.getNanos() != 0) number(node.numbered(2), time.getNanos());
        } else if (node.form == ProtoNode.Form.WRAPPER && !(value instanceof Map)) {
            single(node.numbered(1), value, false, depth);
        } else {
            out.put(ProtoJson.write(node.type, value, types).toByteArray());
        }
    }

    /// Returns the fields that are set, in the order of their numbers.
    private static Given[] given(ProtoNode node, Map<?, ?> map) {
        var all = new Given[map.size()];
        int count = 0;
        boolean isSorted = true;
        Map<Integer, Field> ofOneofs = null;
        for (var each : map.entrySet()) {
            Field field = node.named(each.getKey());
            if (field == null) throw new IllegalArgumentException("Cannot find field: "
                    + Printable.of(each.getKey().toString()) + " in message " + node.type.getFullName());
            if (each.getValue() == null && (field.isRepeated || !takesNull(field))) continue;
            if (field.isInOneof) {
                if (ofOneofs == null) ofOneofs = new HashMap<>();
                if (ofOneofs.put(field.slot, field) instanceof Field other && other != field) throw rival(field, other);
            }
            isSorted &= count == 0 || all[count - 1].field.number < field.number;
            all[count++] = new Given(field, each.getValue());
        }
        if (!isSorted) Arrays.sort(all, 0, count, Comparator.comparingInt(each -> each.field.number));
        return count == all.length ? all : Arrays.copyOf(all, count);
    }

    private static IllegalArgumentException rival(Field field, Field other) {
        return new IllegalArgumentException("Cannot set field " + field.declared.getFullName()
                + " because another field " + other.declared.getFullName()
                + " belonging to the same oneof has already been set");
    }

    /// For all other types, null means that the field is not set.
    private static boolean takesNull(Field field) {
        return field.isNullValue()
                || field.holdsMessages && field.node().type.getFullName().equals("google.protobuf.Value");
    }

    private void fields(ProtoNode node, Given[] all, int depth) throws IOException {
        if (!node.required.isEmpty()) noteMissing(node, all);
        Field written = null;
        for (Given each : all) {
            // A field has two names.
            if (each.field == written) throw new IllegalArgumentException(
                    "Field " + written.declared.getFullName() + " has already been set.");
            int start = out.size();
            int missed = missing.size();
            if (each.field.isMap) map(each.field, each.value, depth);
            else if (each.field.isRepeated) list(each.field, each.value, depth);
            else single(each.field, each.value, each.field.hasPresence, depth);
            if (missing.size() > missed) prefixMissing(missed, each.field.name + (each.field.isRepeated ? "" : "."));
            if (out.size() > start) written = each.field;
        }
    }

    private void noteMissing(ProtoNode node, Given[] all) {
        var isSet = new boolean[node.slots.length];
        for (Given each : all) isSet[each.field.slot] = true;
        for (Field each : node.required) {
            if (!isSet[each.slot] && missing.size() < ProtoFields.MISSING_TOLD) missing.add(each.name);
        }
    }

    private void prefixMissing(int from, String path) {
        missing.subList(from, missing.size()).replaceAll(each -> path + each);
    }

    private void list(Field field, Object value, int depth) throws IOException {
        if (!(value instanceof List<?> list)) {
            throw ProtoScalars.refusal("Expected an array for " + field.name + " but found ", value);
        }
        if (list.isEmpty()) return;
        if (field.isPacked) tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        int start = out.size();
        for (int i = 0; i < list.size(); i++) {
            Object each = list.get(i);
            if (each == null && !takesNull(field)) throw new IllegalArgumentException(
                    "Repeated field elements cannot be null in field: " + field.declared.getFullName());
            int missed = missing.size();
            if (field.isPacked) untagged(field, bits(field, each));
            else single(field, each, true, depth);
            if (missing.size() > missed) prefixMissing(missed, "[" + i + "].");
        }
        if (field.isPacked) out.insertLength(start);
    }

    private void map(Field field, Object value, int depth) throws IOException {
        if (!(value instanceof Map<?, ?> map)) throw ProtoScalars.refusal("Expect a map object but found: ", value);
        Field key = field.ofEntry(ProtoNode.KEY);
        Field held = field.ofEntry(ProtoNode.VALUE);
        for (var each : map.entrySet()) {
            if (each.getValue() == null && !takesNull(held)) throw new IllegalArgumentException(
                    "Map value cannot be null.");
            tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            int start = out.size();
            int missed = missing.size();
            ProtoFields.checkDepth(depth + 1);
            single(key, each.getKey(), true, depth + 1);
            single(held, each.getValue(), true, depth + 1);
            out.insertLength(start);
            if (missing.size() > missed) prefixMissing(missed, "[" + Printable.of(each.getKey().toString()) + "].");
        }
    }

    /// @param keepsDefault whether zero or an empty text is written too
    private void single(Field field, Object value, boolean keepsDefault, int depth) throws IOException {
        if (field.holdsMessages) {
            tag(field, field.wireType);
            int start = out.size();
            message(field.node(), value, depth + 1);
            if (field.isGroup()) tag(field, WireFormat.WIRETYPE_END_GROUP);
            else out.insertLength(start);
        } else if (field.wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            byte[] bytes = ProtoScalars.bytes(field, value);
            if (bytes.length == 0 && !keepsDefault) return;
            tag(field, field.wireType);
            out.varint(bytes.length);
            out.put(bytes);
        } else {
            long bits = bits(field, value);
            if (bits != 0 || keepsDefault) number(field, bits);
        }
    }

    private static long bits(Field field, Object value) {
        return value == null && field.isNullValue() ? 0 : ProtoScalars.bits(field, value);
    }

    private void number(Field field, long bits) {
        tag(field, field.wireType);
        untagged(field, bits);
    }

    private void untagged(Field field, long bits) {
        if (field.wireType == WireFormat.WIRETYPE_VARINT) out.varint(bits);
        else if (field.wireType == WireFormat.WIRETYPE_FIXED32) out.fixed32((int) bits);
        else out.fixed64(bits);
    }

    private void tag(Field field, int wireType) {
        out.varint((long) field.number << TAG_TYPE_BITS | wireType);
    }
}
