package moldau.cli.values;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.JsonFormat;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.records.json.JsonFields;

/// A random Protobuf schema. Google's library writes its values, and says what bytes and JSON mean.
final class ProtobufSamples implements Sample.Source {
    private static final List<Type> TYPES = Arrays.stream(Type.values()).filter(it -> it != Type.TYPE_GROUP).toList();
    private static final String TIMESTAMP = ".google.protobuf.Timestamp";
    private static final String STATE = ".State";

    private final Scalars scalars;
    private final StringBuilder text = new StringBuilder("""
            syntax = "proto3";
            import "google/protobuf/timestamp.proto";
            """);
    private final Descriptor type;

    ProtobufSamples(Scalars scalars) {
        this.scalars = scalars;
        var file = FileDescriptorProto.newBuilder().setName("sample.proto").setSyntax("proto3")
                .addDependency(Timestamp.getDescriptor().getFile().getName());
        message(file.addMessageTypeBuilder(), "Outer", scalars.names(6, 10), List.of(".Inner", TIMESTAMP));
        message(file.addMessageTypeBuilder(), "Inner", scalars.names(1, 4), List.of(TIMESTAMP));
        var states = file.addEnumTypeBuilder().setName("State");
        states.addValueBuilder().setName("NEW").setNumber(0);
        states.addValueBuilder().setName("PAID").setNumber(1);
        text.append("enum State { NEW = 0; PAID = 1; }\n");
        try {
            type = FileDescriptor.buildFrom(file.build(), new FileDescriptor[] {Timestamp.getDescriptor().getFile()})
                    .getMessageTypes().getFirst();
        } catch (DescriptorValidationException e) {
            throw new IllegalStateException(text.toString(), e);
        }
    }

    private void message(DescriptorProto.Builder message, String name, List<String> fields, List<String> messages) {
        message.setName(name);
        text.append("message ").append(name).append(" {\n");
        boolean hasMap = false;
        for (String each : fields) {
            Type kind = scalars.oneIn(4) ? Type.TYPE_MESSAGE : scalars.pick(TYPES);
            var field = FieldDescriptorProto.newBuilder().setName(each).setNumber(message.getFieldCount() + 1)
                    .setType(kind).setLabel(Label.LABEL_OPTIONAL);
            if (kind == Type.TYPE_MESSAGE) field.setTypeName(scalars.pick(messages));
            if (kind == Type.TYPE_ENUM) field.setTypeName(STATE);
            String spelled = field.hasTypeName() ? field.getTypeName()
                    : kind.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
            String declaration = " " + each + " = " + field.getNumber() + ";";
            int shape = scalars.random().nextInt(8);
            if (shape == 0) {
                field.setLabel(Label.LABEL_REPEATED);
                text.append("repeated ").append(spelled).append(declaration);
            } else if (shape == 1) {
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("choice" + field.getNumber());
                text.append("oneof choice" + field.getNumber() + " { " + spelled + declaration + " }");
            } else if (shape == 2 && !hasMap) {
                hasMap = true;
                makeMap(message, field);
                text.append("map<string, " + spelled + ">" + declaration);
            } else {
                text.append(spelled).append(declaration);
            }
            message.addField(field);
            text.append('\n');
        }
        text.append("}\n");
    }

    private static void makeMap(DescriptorProto.Builder message, FieldDescriptorProto.Builder field) {
        DescriptorProto.Builder entry = message.addNestedTypeBuilder().setName("Entry");
        entry.getOptionsBuilder().setMapEntry(true);
        entry.addFieldBuilder().setName("key").setNumber(1).setType(Type.TYPE_STRING).setLabel(Label.LABEL_OPTIONAL);
        entry.addField(field.clone().setName("value").setNumber(2));
        field.setLabel(Label.LABEL_REPEATED).setType(Type.TYPE_MESSAGE).setTypeName("." + message.getName() + ".Entry");
    }

    @Override
    public String schema() {
        return text.toString();
    }

    @Override
    public Sample next() {
        try {
            byte[] bytes = message(type).toByteArray();
            Message message = DynamicMessage.parseFrom(type, bytes);
            JsonFormat.Printer printer = JsonFormat.printer().omittingInsignificantWhitespace();
            // A zero says that it is the file's first message.
            var payload = new byte[1 + bytes.length];
            System.arraycopy(bytes, 0, payload, 1, bytes.length);
            String plain = printer.preservingProtoFieldNames().alwaysPrintFieldsWithNoPresence().print(message);
            String standard = printer.print(message);
            // The library's parser drops the sign of a zero, also from the library's own JSON.
            return new Sample(payload, withNumbers(JsonFields.read(plain).all(), type), standard,
                    stored -> stored[0] == 0 && message.equals(parsed(stored)),
                    json -> parsed(standard).equals(parsed(json)));
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The library has quotes around the numbers of 64 bits.
    private static Map<String, Object> withNumbers(Map<String, Object> message, Descriptor of) {
        message.replaceAll((name, each) -> withNumbers(each, of.findFieldByName(name)));
        return message;
    }

    private static Object withNumbers(Object json, FieldDescriptor field) {
        if (json instanceof List<?> list) return list.stream().map(each -> withNumbers(each, field)).toList();
        if (!(json instanceof Map)) {
            return field.getJavaType() == FieldDescriptor.JavaType.LONG ? new BigDecimal((String) json) : json;
        }
        Map<String, Object> object = JsonFields.of(json).all();
        if (!field.isMapField()) return withNumbers(object, field.getMessageType());
        object.replaceAll((_, each) -> withNumbers(each, field.getMessageType().getFields().getLast()));
        return object;
    }

    private Message parsed(byte[] payload) {
        try {
            return DynamicMessage.parseFrom(type, Arrays.copyOfRange(payload, 1, payload.length));
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Message parsed(String json) {
        try {
            DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
            JsonFormat.parser().merge(json, message);
            return DynamicMessage.parseFrom(type, message.build().toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Message message(Descriptor of) {
        if (of.equals(Timestamp.getDescriptor())) {
            Instant time = scalars.time();
            return Timestamp.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano()).build();
        }
        DynamicMessage.Builder message = DynamicMessage.newBuilder(of);
        for (FieldDescriptor each : of.getFields()) {
            if (each.isMapField()) {
                List<FieldDescriptor> parts = each.getMessageType().getFields();
                scalars.some(scalars::text).stream().distinct().forEach(key -> message.addRepeatedField(each,
                        DynamicMessage.newBuilder(each.getMessageType()).setField(parts.getFirst(), key)
                                .setField(parts.getLast(), value(parts.getLast())).build()));
            } else if (each.isRepeated()) {
                message.setField(each, scalars.some(() -> value(each)));
            } else if (!scalars.oneIn(6)) {
                message.setField(each, value(each));
            }
        }
        return message.build();
    }

    private Object value(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> (int) scalars.whole();
            case LONG -> scalars.whole();
            case FLOAT -> (float) scalars.real();
            case DOUBLE -> scalars.real();
            case BOOLEAN -> scalars.oneIn(2);
            case STRING -> scalars.text();
            case BYTE_STRING -> ByteString.copyFrom(scalars.bytes(scalars.random().nextInt(5)));
            case ENUM -> scalars.pick(field.getEnumType().getValues());
            case MESSAGE -> message(field.getMessageType());
        };
    }
}
