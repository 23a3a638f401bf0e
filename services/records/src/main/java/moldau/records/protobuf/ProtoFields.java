package moldau.records.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import moldau.records.protobuf.ProtoNode.Field;

/// The fields of one message, from its bytes, in which they may come in any order and more than once. The messages
/// inside it stay bytes until they are asked for, so that memory grows with a value's depth and not with its size
/// times the width of its types.
///
/// A value is a `Long`, a `BigDecimal` for 64 bits without a sign, a `Boolean`, a `Float`, a `Double`, a `String`,
/// a `byte[]` or an [Unread] message. An enum is its number.
final class ProtoFields {
    /// The limit of Protobuf's own libraries.
    static final int DEPTH_MAX = 100;
    static final int MISSING_TOLD = 100;

    final ProtoNode node;

    private final Object[] values;
    /// For the slot of a oneof, the field that is set; null until one is.
    private Field[] chosen;
    private final int depth;

    /// The bytes of a message.
    ///
    /// @param earlier the parts that came before for the same field, into which this one is merged; null for none
    record Unread(byte[] bytes, int start, int end, Unread earlier) {
        List<Unread> parts() {
            if (earlier == null) return List.of(this);
            var parts = new ArrayList<Unread>();
            for (Unread each = this; each != null; each = each.earlier) parts.add(each);
            return parts.reversed();
        }
    }

    /// @param depth the number of messages around this one
    ProtoFields(ProtoNode node, Unread message, int depth) throws IOException {
        checkDepth(depth);
        this.node = node;
        this.depth = depth;
        this.values = new Object[node.slots.length];
        for (Unread each : message.parts()) read(each);
    }

    static void checkDepth(int depth) {
        if (depth > DEPTH_MAX) throw new IllegalArgumentException(
                "the value has messages that are nested more than " + DEPTH_MAX + " levels deep");
    }

    static IllegalArgumentException lacking(List<String> required) {
        return new IllegalArgumentException("Message missing required fields: " + String.join(", ", required));
    }

    void checkRequired() {
        if (node.required.isEmpty()) return;
        List<String> missing = node.required.stream().filter(each -> values[each.slot] == null)
                .limit(MISSING_TOLD).map(each -> each.name).toList();
        if (!missing.isEmpty()) throw lacking(missing);
    }

    /// The field that a slot stands for in this message.
    Field field(int slot) {
        return chosen != null && chosen[slot] != null ? chosen[slot] : node.slots[slot];
    }

    /// @return a list for a repeated field; null if the bytes do not have the field
    Object get(Field field) {
        return values[field.slot];
    }

    /// As [#get], with the default of a single field in the place of null.
    Object getOrDefault(Field field) {
        if (values[field.slot] != null) return values[field.slot];
        return switch (field.declared.getJavaType()) {
            case INT, LONG -> 0L;
            case ENUM -> (long) field.declared.getEnumType().getValues().getFirst().getNumber();
            case BYTE_STRING -> new byte[0];
            case MESSAGE -> new Unread(new byte[0], 0, 0, null);
            case BOOLEAN, FLOAT, DOUBLE, STRING -> field.declared.getDefaultValue();
        };
    }

    private void read(Unread part) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(part.bytes, part.start, part.end - part.start);
        for (int tag; (tag = in.readTag()) != 0; ) {
            Field field = node.numbered(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            if (field != null && wireType == field.wireType) {
                put(field, field.holdsMessages ? unread(field, tag, part, in) : scalar(field, in));
            } else if (field != null && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED
                    && field.declared.isPackable()) {
                int outerLimit = in.pushLimit(in.readRawVarint32());
                while (in.getBytesUntilLimit() > 0) put(field, scalar(field, in));
                in.popLimit(outerLimit);
            } else if (!in.skipField(tag)) {
                throw new IllegalArgumentException("the data ends a group that it has not begun");
            } else if (field != null && !field.declared.legacyEnumFieldTreatedAsClosed()) {
                // Protobuf's library would take it for an unknown field, and so show this one's default.
                throw new IllegalArgumentException(
                        field.declared.getFullName() + " is not a valid " + ProtoNormalForm.type(field.declared));
            }
        }
    }

    private static Unread unread(Field field, int tag, Unread part, CodedInputStream in) throws IOException {
        if (field.isGroup()) {
            int start = part.start + in.getTotalBytesRead();
            in.skipField(tag);
            int end = part.start + in.getTotalBytesRead() - CodedOutputStream.computeTagSize(field.number);
            return new Unread(part.bytes, start, end, null);
        }
        int length = in.readRawVarint32();
        int start = part.start + in.getTotalBytesRead();
        in.skipRawBytes(length);
        return new Unread(part.bytes, start, start + length, null);
    }

    /// @return null for a number that a closed enum lacks, which is valid and counts as missing
    private static Object scalar(Field field, CodedInputStream in) throws IOException {
        return switch (field.type) {
            case INT32 -> (long) in.readInt32();
            case SINT32 -> (long) in.readSInt32();
            case SFIXED32 -> (long) in.readSFixed32();
            case UINT32 -> Integer.toUnsignedLong(in.readUInt32());
            case FIXED32 -> Integer.toUnsignedLong(in.readFixed32());
            case INT64 -> in.readInt64();
            case SINT64 -> in.readSInt64();
            case SFIXED64 -> in.readSFixed64();
            case UINT64 -> unsigned(in.readUInt64());
            case FIXED64 -> unsigned(in.readFixed64());
            case BOOL -> in.readBool();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING -> field.needsUtf8 ? in.readStringRequireUtf8() : in.readString();
            case BYTES -> in.readByteArray();
            case ENUM -> symbol(field.declared, in.readEnum());
            case MESSAGE, GROUP -> throw new AssertionError(field.type);
        };
    }

    private static BigDecimal unsigned(long bits) {
        return bits >= 0 ? BigDecimal.valueOf(bits) : new BigDecimal(Long.toUnsignedString(bits));
    }

    private static Long symbol(FieldDescriptor field, int number) {
        boolean isLacking =
                field.legacyEnumFieldTreatedAsClosed() && field.getEnumType().findValueByNumber(number) == null;
        return isLacking ? null : Long.valueOf(number);
    }

    @SuppressWarnings("unchecked")
    private void put(Field field, Object value) throws IOException {
        if (value == null) return;
        if (field.isInOneof) choose(field);
        Object before = values[field.slot];
        if (field.isRepeated) {
            if (before == null) values[field.slot] = new ArrayList<>();
            ((List<Object>) values[field.slot]).add(value);
        } else if (before instanceof Unread earlier && value instanceof Unread part) {
            values[field.slot] = new Unread(part.bytes, part.start, part.end, earlier);
        } else {
            values[field.slot] = value;
        }
    }

    /// The last field of a oneof counts.
    private void choose(Field field) throws IOException {
        if (chosen == null) chosen = new Field[values.length];
        Field before = chosen[field.slot];
        if (before == field) return;
        if (values[field.slot] instanceof Unread replaced) check(before.node(), replaced, depth + 1);
        chosen[field.slot] = field;
        values[field.slot] = null;
    }

    /// Refuses a message that is corrupt at any level.
    static void check(ProtoNode node, Unread message, int depth) throws IOException {
        var fields = new ProtoFields(node, message, depth);
        fields.checkRequired();
        for (int slot = 0; slot < fields.values.length; slot++) {
            if (fields.values[slot] != null) fields.check(fields.field(slot));
        }
    }

    /// Refuses the messages of a field if they are corrupt. Other values have been checked already.
    void check(Field field) throws IOException {
        Object value = values[field.slot];
        if (!field.holdsMessages || value == null) return;
        for (Object each : value instanceof List<?> list ? list : List.of(value)) {
            check(field.node(), (Unread) each, depth + 1);
        }
    }
}
