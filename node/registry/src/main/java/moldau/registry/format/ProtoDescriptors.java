package moldau.registry.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/// From the text that Wire parses to the descriptors with which Protobuf's library reads and writes. Services,
/// extensions and options of one's own have no part in that, and are left out.
final class ProtoDescriptors {
    private static final Set<String> SCALARS = Set.of("double", "float", "int32", "int64", "uint32", "uint64",
            "sint32", "sint64", "fixed32", "fixed64", "sfixed32", "sfixed64", "bool", "string", "bytes");
    /// `protoc` stops at 32. Printing a file takes time by the cube of its depth.
    private static final int NESTING_MAX = 100;

    private final boolean isProto3;

    private ProtoDescriptors(boolean isProto3) {
        this.isProto3 = isProto3;
    }

    static ProtoFileElement parse(String source) {
        return ProtoParser.Companion.parse(Location.get("schema"), source);
    }

    /// Names of types stay as they are written, for the library to resolve.
    static FileDescriptorProto of(String name, ProtoFileElement parsed) {
        var making = new ProtoDescriptors(parsed.getSyntax() == Syntax.PROTO_3);
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().setName(name);
        if (making.isProto3) file.setSyntax("proto3");
        if (parsed.getPackageName() != null) file.setPackage(parsed.getPackageName());
        file.addAllDependency(parsed.getImports()).addAllDependency(parsed.getWeakImports());
        for (String each : parsed.getPublicImports()) {
            file.addPublicDependency(file.getDependencyCount()).addDependency(each);
        }
        options(parsed.getOptions(), file::getOptionsBuilder);
        for (TypeElement each : parsed.getTypes()) {
            if (each instanceof MessageElement message) file.addMessageType(making.message(message, 1));
            else file.addEnumType(enumeration((EnumElement) each));
        }
        return file.build();
    }

    private static EnumDescriptorProto.Builder enumeration(EnumElement parsed) {
        EnumDescriptorProto.Builder made = EnumDescriptorProto.newBuilder().setName(parsed.getName());
        options(parsed.getOptions(), made::getOptionsBuilder);
        parsed.getConstants().forEach(each -> made.addValueBuilder().setName(each.getName()).setNumber(each.getTag()));
        return made;
    }

    private DescriptorProto.Builder message(MessageElement parsed, int depth) {
        if (depth > NESTING_MAX) throw new IllegalArgumentException(
                "the schema is nested more than " + NESTING_MAX + " levels deep");
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(parsed.getName());
        options(parsed.getOptions(), message::getOptionsBuilder);
        // These come before the types made for maps: payloads name a message by its index.
        for (TypeElement each : parsed.getNestedTypes()) {
            if (each instanceof MessageElement nested) message.addNestedType(message(nested, depth + 1));
            else message.addEnumType(enumeration((EnumElement) each));
        }
        for (FieldElement each : parsed.getFields()) field(message, each);
        for (GroupElement each : parsed.getGroups()) group(message, each);
        for (OneOfElement oneOf : parsed.getOneOfs()) {
            int index = message.getOneofDeclCount();
            message.addOneofDeclBuilder().setName(oneOf.getName());
            for (FieldElement each : oneOf.getFields()) field(message, each).setOneofIndex(index);
            for (GroupElement each : oneOf.getGroups()) group(message, each).setOneofIndex(index);
        }
        // An optional field of proto3 is alone in a oneof, and those come last.
        for (FieldDescriptorProto.Builder each : message.getFieldBuilderList()) {
            if (!each.getProto3Optional()) continue;
            each.setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName("_" + each.getName());
        }
        return message;
    }

    private FieldDescriptorProto.Builder field(DescriptorProto.Builder message, FieldElement parsed) {
        FieldDescriptorProto.Builder field = message.addFieldBuilder().setName(parsed.getName())
                .setNumber(parsed.getTag()).setLabel(label(parsed.getLabel()));
        if (isProto3 && parsed.getLabel() == Field.Label.OPTIONAL) field.setProto3Optional(true);
        if (parsed.getDefaultValue() != null) field.setDefaultValue(parsed.getDefaultValue());
        if (parsed.getJsonName() != null) field.setJsonName(parsed.getJsonName());
        options(parsed.getOptions(), field::getOptionsBuilder);
        String type = parsed.getType();
        if (!type.startsWith("map<")) return typed(field, type);
        String[] both = type.substring("map<".length(), type.length() - 1).split(",", 2);
        DescriptorProto.Builder entry = message.addNestedTypeBuilder().setName(entryName(parsed.getName()));
        entry.getOptionsBuilder().setMapEntry(true);
        typed(entry.addFieldBuilder().setName("key").setNumber(1).setLabel(label(null)), both[0].strip());
        typed(entry.addFieldBuilder().setName("value").setNumber(2).setLabel(label(null)), both[1].strip());
        return field.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED).setTypeName(entry.getName());
    }

    private FieldDescriptorProto.Builder group(DescriptorProto.Builder message, GroupElement parsed) {
        DescriptorProto.Builder type = message.addNestedTypeBuilder().setName(parsed.getName());
        for (FieldElement each : parsed.getFields()) field(type, each);
        return message.addFieldBuilder().setName(parsed.getName().toLowerCase(Locale.ROOT)).setNumber(parsed.getTag())
                .setLabel(label(parsed.getLabel())).setType(FieldDescriptorProto.Type.TYPE_GROUP)
                .setTypeName(parsed.getName());
    }

    /// As `protoc` calls the type of a map's entries: `unit_prices` has `UnitPricesEntry`.
    static String entryName(String field) {
        var name = new StringBuilder();
        for (String word : field.split("_")) {
            if (!word.isEmpty()) name.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
        }
        return name + "Entry";
    }

    private static FieldDescriptorProto.Label label(Field.Label label) {
        return label == Field.Label.REPEATED ? FieldDescriptorProto.Label.LABEL_REPEATED
                : label == Field.Label.REQUIRED ? FieldDescriptorProto.Label.LABEL_REQUIRED
                : FieldDescriptorProto.Label.LABEL_OPTIONAL;
    }

    private static FieldDescriptorProto.Builder typed(FieldDescriptorProto.Builder field, String type) {
        return SCALARS.contains(type)
                ? field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)))
                : field.setTypeName(type);
    }

    private static void options(List<OptionElement> parsed, Supplier<Message.Builder> into) {
        for (OptionElement each : parsed) {
            if (each.isParenthesized() || !(each.getValue() instanceof String value)) continue;
            FieldDescriptor option = into.get().getDescriptorForType().findFieldByName(each.getName());
            if (option == null || option.isRepeated()) continue;
            try {
                if (option.getJavaType() == FieldDescriptor.JavaType.STRING) into.get().setField(option, value);
                else TextFormat.merge(each.getName() + ": " + value, into.get());
            } catch (TextFormat.ParseException e) {
                throw new IllegalArgumentException("the option " + each.getName() + " cannot be " + value, e);
            }
        }
    }
}
