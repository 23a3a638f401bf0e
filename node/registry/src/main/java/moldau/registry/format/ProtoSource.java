package moldau.registry.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import moldau.registry.json.PlainJson;

/// The text of a `.proto` file. Serializers in other languages than Java send a descriptor in Base64 instead.
final class ProtoSource {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+={0,2}");

    private final StringBuilder text = new StringBuilder();
    private final boolean isProto3;

    private ProtoSource(boolean isProto3) {
        this.isProto3 = isProto3;
    }

    static String of(String sent) {
        if (!BASE64.matcher(sent.strip()).matches()) return sent;
        FileDescriptorProto file;
        try {
            file = FileDescriptorProto.parseFrom(Base64.getDecoder().decode(sent.strip()));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the schema is neither a .proto file nor a descriptor in Base64", e);
        }
        if (file.hasEdition()) throw new IllegalArgumentException(
                "Protobuf editions are not supported: use proto2 or proto3");
        return new ProtoSource(file.getSyntax().equals("proto3")).file(file);
    }

    private String file(FileDescriptorProto file) {
        line("", "syntax = \"" + (isProto3 ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) line("", "package " + file.getPackage() + ";");
        for (int i = 0; i < file.getDependencyCount(); i++) {
            line("", "import " + (file.getPublicDependencyList().contains(i) ? "public " : "")
                    + PlainJson.write(file.getDependency(i)) + ";");
        }
        declare("", file.getOptions());
        for (DescriptorProto each : file.getMessageTypeList()) message("", each);
        for (EnumDescriptorProto each : file.getEnumTypeList()) enumeration("", each);
        return text.toString();
    }

    private void line(String indent, String line) {
        text.append(indent).append(line).append('\n');
    }

    /// The entries of maps are spelt out, so that the messages behind them keep their indexes.
    private void message(String indent, DescriptorProto message) {
        String inner = indent + "  ";
        line(indent, "message " + message.getName() + " {");
        declare(inner, message.getOptions());
        for (FieldDescriptorProto each : message.getFieldList()) {
            if (!each.hasOneofIndex() || each.getProto3Optional()) line(inner, label(each) + field(each));
        }
        for (int i = 0; i < message.getOneofDeclCount(); i++) {
            int index = i;
            List<FieldDescriptorProto> fields = message.getFieldList().stream()
                    .filter(each -> each.hasOneofIndex() && each.getOneofIndex() == index && !each.getProto3Optional())
                    .toList();
            if (fields.isEmpty()) continue;
            line(inner, "oneof " + message.getOneofDecl(i).getName() + " {");
            for (FieldDescriptorProto each : fields) line(inner + "  ", field(each));
            line(inner, "}");
        }
        for (DescriptorProto each : message.getNestedTypeList()) message(inner, each);
        for (EnumDescriptorProto each : message.getEnumTypeList()) enumeration(inner, each);
        line(indent, "}");
    }

    private String label(FieldDescriptorProto field) {
        return switch (field.getLabel()) {
            case LABEL_REPEATED -> "repeated ";
            case LABEL_REQUIRED -> "required ";
            default -> isProto3 && !field.getProto3Optional() ? "" : "optional ";
        };
    }

    private static String field(FieldDescriptorProto field) {
        if (field.getType() == FieldDescriptorProto.Type.TYPE_GROUP) {
            throw new IllegalArgumentException(field.getName() + " is a group: send the text of the .proto file");
        }
        String type = field.hasTypeName() ? field.getTypeName()
                : field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
        List<String> options = options(field.getOptions());
        if (field.hasDefaultValue()) {
            boolean isText = type.equals("string") || type.equals("bytes");
            options.add("default = " + (isText ? PlainJson.write(field.getDefaultValue()) : field.getDefaultValue()));
        }
        if (field.hasJsonName() && !field.getJsonName().equals(usualJsonName(field.getName()))) {
            options.add("json_name = " + PlainJson.write(field.getJsonName()));
        }
        return type + " " + field.getName() + " = " + field.getNumber()
                + (options.isEmpty() ? "" : " [" + String.join(", ", options) + "]") + ";";
    }

    private static String usualJsonName(String name) {
        return Pattern.compile("_+(.?)").matcher(name).replaceAll(each -> each.group(1).toUpperCase(Locale.ROOT));
    }

    private void enumeration(String indent, EnumDescriptorProto enumeration) {
        line(indent, "enum " + enumeration.getName() + " {");
        declare(indent + "  ", enumeration.getOptions());
        enumeration.getValueList().forEach(each -> line(indent + "  ",
                each.getName() + " = " + each.getNumber() + ";"));
        line(indent, "}");
    }

    private void declare(String indent, Message options) {
        for (String each : options(options)) line(indent, "option " + each + ";");
    }

    private static List<String> options(Message options) {
        var all = new ArrayList<String>();
        options.getAllFields().forEach((option, value) -> {
            if (option.isRepeated() || value instanceof Message) return;
            all.add(option.getName() + " = " + (value instanceof String ? PlainJson.write(value) : value));
        });
        return all;
    }
}
