package moldau.records.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.records.format.DecodingLimits;
import moldau.records.format.JsonSpelling;
import moldau.records.json.PlainJson;

/// Converts a message part by part, where Protobuf's library refuses all of it for the sake of one field: an `Any` of a
/// type that the schema does not import, or a `Timestamp` out of range. Such a part is shown as its bytes in Base64,
/// as in `{"@type": "type.googleapis.com/shop.Paid", "@bytes": "CAc="}`, and is written back from them.
final class ProtoParts {
    private static final String TYPE = "@type";
    private static final String BYTES = "@bytes";
    /// The numbers of a map entry's key and value, and of an `Any`'s type and bytes.
    private static final int KEY = 1;
    private static final int VALUE = 2;

    @FunctionalInterface
    interface Printing {
        Object json(Message message) throws IOException;
    }

    private ProtoParts() {}

    static Object read(Message message, JsonSpelling spelling, Printing library) throws IOException {
        if (ProtoTypes.isWellKnown(message.getDescriptorForType())) return readWellKnown(message, library);
        Message.Builder rest = message.toBuilder();
        var parts = new HashMap<FieldDescriptor, Object>();
        for (var each : message.getAllFields().entrySet()) {
            if (!holdsMessages(each.getKey())) continue;
            rest.clearField(each.getKey());
            parts.put(each.getKey(), readField(each.getKey(), each.getValue(), spelling, library));
        }
        var others = (Map<?, ?>) library.json(rest.buildPartial());
        var fields = new LinkedHashMap<String, Object>();
        for (FieldDescriptor each : message.getDescriptorForType().getFields()) {
            String name = spelling == JsonSpelling.STANDARD ? each.getJsonName() : each.getName();
            if (parts.containsKey(each)) fields.put(name, parts.get(each));
            else if (others.containsKey(name)) fields.put(name, others.get(name));
        }
        return fields;
    }

    private static Object readWellKnown(Message message, Printing library) throws IOException {
        try {
            return library.json(message);
        } catch (DecodingLimits.Exceeded e) {
            throw e;
        } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
            boolean isAny = isAny(message.getDescriptorForType());
            byte[] bytes = isAny ? ((ByteString) part(message, VALUE)).toByteArray() : message.toByteArray();
            return PlainJson.object(TYPE, isAny ? part(message, KEY) : null,
                    BYTES, Base64.getEncoder().encodeToString(bytes));
        }
    }

    private static Object readField(FieldDescriptor field, Object value, JsonSpelling spelling, Printing library)
            throws IOException {
        if (!field.isRepeated()) return read((Message) value, spelling, library);
        var list = new ArrayList<>();
        var map = new LinkedHashMap<String, Object>();
        for (Object each : (List<?>) value) {
            var message = (Message) each;
            if (field.isMapField()) {
                Message key = DynamicMessage.newBuilder(message).clearField(numbered(message, VALUE)).buildPartial();
                Object name = ((Map<?, ?>) library.json(key)).get("key");
                map.put(String.valueOf(name == null ? part(message, KEY) : name),
                        read((Message) part(message, VALUE), spelling, library));
            } else {
                list.add(read(message, spelling, library));
            }
        }
        return field.isMapField() ? map : list;
    }

    /// Returns one of Google's own messages that is given as its bytes; null if it is given in another way.
    static Message ofBytes(Descriptor type, Object value) throws IOException {
        // A `Struct` or a `Value` may have a field of any name.
        boolean isFreeForm = type.getName().equals("Struct") || type.getName().equals("Value");
        if (isFreeForm || !(value instanceof Map<?, ?> json && json.get(BYTES) instanceof String text)
                || !json.keySet().equals(isAny(type) ? Set.of(TYPE, BYTES) : Set.of(BYTES))) {
            return null;
        }
        ByteString bytes = ByteString.copyFrom(Base64.getDecoder().decode(text));
        if (!isAny(type)) return DynamicMessage.parseFrom(type, bytes);
        return DynamicMessage.newBuilder(type).setField(type.findFieldByNumber(KEY), String.valueOf(json.get(TYPE)))
                .setField(type.findFieldByNumber(VALUE), bytes).build();
    }

    private static boolean holdsMessages(FieldDescriptor field) {
        if (field.isMapField() && field.getMessageType().findFieldByNumber(KEY) == null) return false;
        FieldDescriptor held = field.isMapField() ? field.getMessageType().findFieldByNumber(VALUE) : field;
        return held != null && held.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    /// Whether this is the real `Any`. Its fields are checked, because a schema may declare its own message with that
    /// name.
    private static boolean isAny(Descriptor type) {
        return type.getName().equals("Any") && type.getFields().stream()
                .map(each -> each.getNumber() + (each.isRepeated() ? "[]" : " ") + each.getType()).toList()
                .equals(List.of(KEY + " STRING", VALUE + " BYTES"));
    }

    private static FieldDescriptor numbered(Message message, int number) {
        return message.getDescriptorForType().findFieldByNumber(number);
    }

    private static Object part(Message message, int number) {
        return message.getField(numbered(message, number));
    }
}
