package moldau.registry.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.HashMap;
import java.util.Map;
import moldau.registry.format.DataType.Simple;

/// Finds the [DataType] of a Protobuf message.
final class ProtoTypes {
    private static final DataType UNSIGNED_64 = new DataType.Decimal(20, 0);

    private final Map<Descriptor, DataType> messages = new HashMap<>();

    /// Whether this is one of Google's own messages, most of which have a spelling of their own in JSON.
    static boolean isWellKnown(Descriptor message) {
        return message.getFile().getPackage().equals("google.protobuf");
    }

    DataType of(Descriptor message) {
        if (isWellKnown(message)) return wellKnown(message);
        if (messages.containsKey(message)) return messages.get(message);
        var fields = new DataType.Fields(message.getFullName());
        messages.put(message, fields);
        for (FieldDescriptor each : message.getFields()) fields.add(each.getName(), field(each), DataType.Details.NONE);
        return fields;
    }

    private DataType wellKnown(Descriptor message) {
        return switch (message.getName()) {
            case "Timestamp" -> new DataType.Time(DataType.Time.Kind.INSTANT, 9);
            case "Duration", "FieldMask" -> Simple.TEXT;
            case "BoolValue", "Int32Value", "UInt32Value", "Int64Value", "UInt64Value", "FloatValue", "DoubleValue",
                 "StringValue", "BytesValue" -> single(message.findFieldByNumber(1));
            default -> Simple.ANY;
        };
    }

    private DataType field(FieldDescriptor field) {
        if (field.isMapField()) return new DataType.MapOf(single(field.getMessageType().findFieldByNumber(2)));
        return field.isRepeated() ? new DataType.ListOf(single(field)) : single(field);
    }

    /// @param field null if a schema declares the entry of a map or a wrapper by itself, and leaves out its value
    private DataType single(FieldDescriptor field) {
        if (field == null) return Simple.ANY;
        return switch (field.getType()) {
            case BOOL -> Simple.BOOLEAN;
            case INT32, SINT32, SFIXED32 -> Simple.INT32;
            case INT64, SINT64, SFIXED64, UINT32, FIXED32 -> Simple.INT64;
            case UINT64, FIXED64 -> UNSIGNED_64;
            case FLOAT -> Simple.FLOAT;
            case DOUBLE -> Simple.DOUBLE;
            case STRING, ENUM -> Simple.TEXT;
            case BYTES -> Simple.BYTES;
            case MESSAGE, GROUP -> of(field.getMessageType());
        };
    }
}
