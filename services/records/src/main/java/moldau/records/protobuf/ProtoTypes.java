package moldau.records.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.InputLimit;
import moldau.records.format.ConnectMetadata;
import moldau.records.format.DataType;
import moldau.records.format.DataType.Simple;
import moldau.records.format.Declaration;
import moldau.records.format.LogicalType;
import moldau.records.format.TimeValue;

/// Finds the [DataType] of a Protobuf message.
final class ProtoTypes {
    private final Map<Descriptor, DataType> messages = new HashMap<>();
    private final Map<EnumDescriptor, Map<String, Integer>> enums = new HashMap<>();
    private final ProtoFile file;
    /// How many types have led to the present one. References can make that far more than the text is deep.
    private int depth;

    ProtoTypes(ProtoFile file) {
        this.file = file;
    }

    /// Whether this is one of Google's own messages, most of which have a spelling of their own in JSON.
    static boolean isWellKnown(Descriptor message) {
        return message.getFile().getPackage().equals("google.protobuf");
    }

    DataType of(Descriptor message) {
        if (isWellKnown(message)) return wellKnown(message);
        if (messages.containsKey(message)) return messages.get(message);
        InputLimit.JSON_DEPTH.check(++depth, "a chain of types in the schema");
        var fields = new DataType.Fields(message.getFullName(), ConnectMetadata.NONE);
        messages.put(message, fields);
        for (FieldDescriptor each : message.getFields()) fields.add(each.getName(), field(each));
        depth--;
        return fields;
    }

    private DataType wellKnown(Descriptor message) {
        if (isWrapper(message)) return single(message.findFieldByNumber(1));
        return switch (message.getName()) {
            case "Timestamp" -> new DataType.Time(TimeValue.Kind.INSTANT, 9);
            case "Duration", "FieldMask" -> Simple.TEXT;
            default -> Simple.ANY;
        };
    }

    /// Whether one of Google's own messages only makes a scalar optional.
    static boolean isWrapper(Descriptor wellKnown) {
        return switch (wellKnown.getName()) {
            case "BoolValue", "Int32Value", "UInt32Value", "Int64Value", "UInt64Value", "FloatValue", "DoubleValue",
                 "StringValue", "BytesValue" -> true;
            default -> false;
        };
    }

    private Declaration field(FieldDescriptor field) {
        FieldDescriptor held = field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
        Declaration item = held == null ? Declaration.OPEN : item(held);
        if (!field.isRepeated()) return item;
        return new Declaration(field.isMapField() ? new DataType.MapOf(item) : new DataType.ListOf(item), false,
                field.isMapField() ? Map::of : List::of, field.getNumber(), Map.of(), ConnectMetadata.NONE);
    }

    private Declaration item(FieldDescriptor field) {
        ConnectMetadata connect = ProtoFieldMeta.of(field, file);
        LogicalType logical = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                ? LogicalType.named(field.getMessageType().getFullName()) : null;
        DataType type = logical == null ? single(field) : logical.on(single(field), connect.scale());
        Map<String, Integer> symbols = field.getType() == FieldDescriptor.Type.ENUM
                ? enums.computeIfAbsent(field.getEnumType(), ProtoTypes::symbols) : Map.of();
        // A field that knows whether it is set stays null.
        Object zero = field.hasPresence() || field.isRepeated() ? null : zero(field);
        return new Declaration(type, false, () -> zero, field.getNumber(), symbols, connect);
    }

    private static Map<String, Integer> symbols(EnumDescriptor type) {
        var symbols = new LinkedHashMap<String, Integer>();
        type.getValues().forEach(each -> symbols.put(each.getName(), each.getNumber()));
        return symbols;
    }

    private static Object zero(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> false;
            case INT, LONG -> BigDecimal.ZERO;
            case FLOAT, DOUBLE -> BigDecimal.valueOf(0.0);
            case STRING, BYTE_STRING -> "";
            case ENUM -> field.getDefaultValue().toString();
            case MESSAGE -> null;
        };
    }

    /// @param field null if a schema declares the entry of a map or a wrapper by itself, and leaves out its value
    private DataType single(FieldDescriptor field) {
        if (field == null) return Simple.ANY;
        return switch (field.getType()) {
            case BOOL -> Simple.BOOLEAN;
            case INT32, SINT32, SFIXED32 -> Simple.INT32;
            case INT64, SINT64, SFIXED64, UINT32, FIXED32 -> Simple.INT64;
            case UINT64, FIXED64 -> DataType.Decimal.UNSIGNED_64;
            case FLOAT -> Simple.FLOAT;
            case DOUBLE -> Simple.DOUBLE;
            case STRING, ENUM -> Simple.TEXT;
            case BYTES -> Simple.BYTES;
            case MESSAGE, GROUP -> of(field.getMessageType());
        };
    }
}
