package moldau.records.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Prints a descriptor as a `.proto` file. Serializers in other languages than Java send a descriptor in Base64
/// instead of the text.
final class ProtoSource {
    /// A record names a nested message by its position among the messages that the text declares. So it matters
    /// whether the entry type of a map is declared, or hidden in `map<key, value>`.
    enum Entries {
        DECLARED,
        /// Hidden wherever that moves no message to another position.
        HIDDEN_IF_LAST,
        HIDDEN
    }

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]+={0,2}");
    private static final Pattern UNDERSCORES = Pattern.compile("_+(.?)");

    private final StringBuilder text = new StringBuilder();
    private final boolean isProto3;
    private final Entries entries;
    private final ProtoOptions options;

    private ProtoSource(boolean isProto3, Entries entries, ProtoOptions options) {
        this.isProto3 = isProto3;
        this.entries = entries;
        this.options = options;
    }

    /// Parses a descriptor in Base64. Returns null if `sent` is the text of a `.proto` file.
    static FileDescriptorProto descriptor(String sent) {
        if (!BASE64.matcher(sent.strip()).matches()) return null;
        FileDescriptorProto file;
        try {
            file = FileDescriptorProto.parseFrom(Base64.getDecoder().decode(sent.strip()));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the schema is neither a .proto file nor a descriptor in Base64", e);
        }
        if (file.hasEdition()) throw new IllegalArgumentException(
                "Protobuf editions are not supported: use proto2 or proto3");
        return file;
    }

    /// @param options null to print only the types, without options, reserved numbers, extensions and services
    static String of(FileDescriptorProto file, Entries entries, ProtoOptions options) {
        return new ProtoSource(file.getSyntax().equals("proto3"), entries, options).file(file);
    }

    private String file(FileDescriptorProto file) {
        line("", "syntax = \"" + (isProto3 ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) line("", "package " + file.getPackage() + ";");
        for (int i = 0; i < file.getDependencyCount(); i++) {
            line("", "import " + (file.getPublicDependencyList().contains(i) ? "public " : "")
                    + ProtoOptions.quoted(file.getDependency(i)) + ";");
        }
        declare("", file.getOptions());
        for (DescriptorProto each : file.getMessageTypeList()) message("", each);
        for (EnumDescriptorProto each : file.getEnumTypeList()) enumeration("", each);
        if (options != null) {
            extensions("", file.getExtensionList());
            file.getServiceList().forEach(this::service);
        }
        return text.toString();
    }

    private void line(String indent, String line) {
        text.append(indent).append(line).append('\n');
    }

    private void message(String indent, DescriptorProto message) {
        line(indent, "message " + message.getName() + " {");
        body(indent + "  ", message);
        line(indent, "}");
    }

    private void body(String indent, DescriptorProto message) {
        declare(indent, message.getOptions());
        Map<Integer, DescriptorProto> hidden = hiddenTypes(message);
        var oneOfs = new LinkedHashMap<Integer, List<FieldDescriptorProto>>();
        for (FieldDescriptorProto each : message.getFieldList()) {
            if (isInOneOf(each)) oneOfs.computeIfAbsent(each.getOneofIndex(), _ -> new ArrayList<>()).add(each);
            else field(indent, each, hidden.get(each.getNumber()));
        }
        oneOfs.forEach((index, fields) -> {
            line(indent, "oneof " + message.getOneofDecl(index).getName() + " {");
            declare(indent + "  ", message.getOneofDecl(index).getOptions());
            for (FieldDescriptorProto each : fields) field(indent + "  ", each, hidden.get(each.getNumber()));
            line(indent, "}");
        });
        var undeclared = hidden.values().stream().map(DescriptorProto::getName).toList();
        for (DescriptorProto each : message.getNestedTypeList()) {
            if (!undeclared.contains(each.getName())) message(indent, each);
        }
        for (EnumDescriptorProto each : message.getEnumTypeList()) enumeration(indent, each);
        if (options == null) return;
        message.getReservedRangeList().forEach(each -> range(indent, "reserved", each.getStart(), each.getEnd() - 1));
        message.getReservedNameList().forEach(each -> line(indent, "reserved " + ProtoOptions.quoted(each) + ";"));
        message.getExtensionRangeList().forEach(it -> range(indent, "extensions", it.getStart(), it.getEnd() - 1));
        extensions(indent, message.getExtensionList());
    }

    private static boolean isInOneOf(FieldDescriptorProto field) {
        return field.hasOneofIndex() && !field.getProto3Optional();
    }

    /// The nested types that are printed as a part of their field, by the number of that field.
    private Map<Integer, DescriptorProto> hiddenTypes(DescriptorProto message) {
        var owners = new HashMap<String, FieldDescriptorProto>();
        for (FieldDescriptorProto each : message.getFieldList()) {
            String type = each.getTypeName().substring(each.getTypeName().lastIndexOf('.') + 1);
            if (isGroup(each) || each.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED
                    && type.equals(ProtoDescriptors.entryName(each.getName()))) {
                owners.put(type, each);
            }
        }
        var hidden = new HashMap<Integer, DescriptorProto>();
        boolean isLast = true;
        for (DescriptorProto each : message.getNestedTypeList().reversed()) {
            FieldDescriptorProto owner = owners.get(each.getName());
            boolean mayHide = entries == Entries.HIDDEN || entries == Entries.HIDDEN_IF_LAST && isLast;
            boolean isHidden = owner != null && mayHide
                    && (isGroup(owner) || each.getOptions().getMapEntry() && each.getFieldCount() == 2);
            if (isHidden) hidden.put(owner.getNumber(), each);
            else isLast = false;
        }
        return hidden;
    }

    private static boolean isGroup(FieldDescriptorProto field) {
        return field.getType() == FieldDescriptorProto.Type.TYPE_GROUP;
    }

    /// @param hidden the type of its map or group; null if the field names its type
    private void field(String indent, FieldDescriptorProto field, DescriptorProto hidden) {
        if (isGroup(field)) {
            if (hidden == null) throw new IllegalArgumentException(
                    field.getName() + " is a group: send the text of the .proto file");
            line(indent, label(field) + "group " + hidden.getName() + " = " + field.getNumber() + " {");
            body(indent + "  ", hidden);
            line(indent, "}");
            return;
        }
        String type = hidden == null ? label(field) + type(field)
                : "map<" + type(hidden.getField(0)) + ", " + type(hidden.getField(1)) + ">";
        List<String> all = printed(field.getOptions());
        if (field.hasDefaultValue()) {
            all.add("default = " + switch (type(field)) {
                case "string" -> ProtoOptions.quoted(field.getDefaultValue());
                case "bytes" -> "\"" + field.getDefaultValue() + "\"";
                default -> field.getDefaultValue();
            });
        }
        if (field.hasJsonName() && !field.getJsonName().equals(usualJsonName(field.getName()))) {
            all.add("json_name = " + ProtoOptions.quoted(field.getJsonName()));
        }
        line(indent, type + " " + field.getName() + " = " + field.getNumber() + bracketed(all) + ";");
    }

    private String label(FieldDescriptorProto field) {
        return switch (field.getLabel()) {
            case LABEL_REPEATED -> "repeated ";
            case LABEL_REQUIRED -> "required ";
            default -> isInOneOf(field) || isProto3 && !field.getProto3Optional() ? "" : "optional ";
        };
    }

    private static String type(FieldDescriptorProto field) {
        return field.getTypeName().isEmpty()
                ? field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT) : field.getTypeName();
    }

    private static String usualJsonName(String name) {
        return UNDERSCORES.matcher(name).replaceAll(each -> each.group(1).toUpperCase(Locale.ROOT));
    }

    private void enumeration(String indent, EnumDescriptorProto enumeration) {
        String inner = indent + "  ";
        line(indent, "enum " + enumeration.getName() + " {");
        declare(inner, enumeration.getOptions());
        enumeration.getValueList().forEach(each -> line(inner,
                each.getName() + " = " + each.getNumber() + bracketed(printed(each.getOptions())) + ";"));
        if (options != null) {
            enumeration.getReservedRangeList().forEach(it -> range(inner, "reserved", it.getStart(), it.getEnd()));
            enumeration.getReservedNameList().forEach(it -> line(inner, "reserved " + ProtoOptions.quoted(it) + ";"));
        }
        line(indent, "}");
    }

    private void range(String indent, String keyword, int first, int last) {
        line(indent, keyword + " " + first + (first == last ? "" : " to " + last) + ";");
    }

    private void extensions(String indent, List<FieldDescriptorProto> fields) {
        for (FieldDescriptorProto each : fields) {
            line(indent, "extend " + each.getExtendee() + " {");
            field(indent + "  ", each, null);
            line(indent, "}");
        }
    }

    private void service(ServiceDescriptorProto service) {
        line("", "service " + service.getName() + " {");
        declare("  ", service.getOptions());
        for (MethodDescriptorProto each : service.getMethodList()) {
            boolean hasOptions = !printed(each.getOptions()).isEmpty();
            line("  ", "rpc " + each.getName() + " (" + (each.getClientStreaming() ? "stream " : "")
                    + each.getInputType() + ") returns (" + (each.getServerStreaming() ? "stream " : "")
                    + each.getOutputType() + (hasOptions ? ") {" : ");"));
            declare("    ", each.getOptions());
            if (hasOptions) line("  ", "}");
        }
        line("", "}");
    }

    private void declare(String indent, Message declared) {
        for (String each : printed(declared)) line(indent, "option " + each + ";");
    }

    private List<String> printed(Message declared) {
        return options == null ? new ArrayList<>() : options.printed(declared);
    }

    private static String bracketed(List<String> options) {
        return options.isEmpty() ? "" : " [" + String.join(", ", options) + "]";
    }
}
