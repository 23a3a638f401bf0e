package moldau.records.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kotlin.ranges.IntRange;
import moldau.base.failure.InputLimit;

/// Converts a `.proto` file that the Wire library has parsed into the descriptor that `protoc` would produce. There is
/// one difference: the entry types of maps come after the declared messages, because the message indexes in records
/// count only declared messages.
final class ProtoDescriptors {
    private static final Set<String> SCALARS = Set.of("double", "float", "int32", "int64", "uint32", "uint64",
            "sint32", "sint64", "fixed32", "fixed64", "sfixed32", "sfixed64", "bool", "string", "bytes");
    /// What Wire makes of `max` in a range.
    private static final int FIELD_NUMBER_MAX = (1 << 29) - 1;
    private static final Comparator<Location> AS_WRITTEN = Comparator.comparing(Location::getLine)
            .thenComparing(Location::getColumn);

    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    private final boolean isProto3;
    private final boolean isWhole;
    /// Custom options can be set only when the file is linked, since it may declare them itself.
    private final List<Consumer<ProtoOptions>> customOptions = new ArrayList<>();

    private ProtoDescriptors(ProtoFileElement parsed, boolean isWhole) {
        this.isProto3 = parsed.getSyntax() == Syntax.PROTO_3;
        this.isWhole = isWhole;
    }

    static ProtoFileElement parse(String source) {
        try {
            return ProtoParser.Companion.parse(Location.get("schema"), source);
        } catch (StackOverflowError _) {
            // Wire's parser has no limit of its own, and the stack holds many times as many levels as ours allows.
            throw new IllegalArgumentException(InputLimit.PROTOBUF_DEPTH.refusal("the schema"));
        }
    }

    /// @param linker resolves the names of types
    static ProtoFile of(String name, ProtoFileElement parsed, Function<FileDescriptorProto, FileDescriptor> linker) {
        try {
            return new ProtoDescriptors(parsed, true).file(name, parsed, linker);
        } catch (IllegalArgumentException e) {
            // Registries accept a broken service or extension, and the file's records must stay readable.
            return new ProtoDescriptors(parsed, false).file(name, parsed, linker);
        }
    }

    private ProtoFile file(String name, ProtoFileElement parsed, Function<FileDescriptorProto, FileDescriptor> linker) {
        file.setName(name);
        if (isProto3) file.setSyntax("proto3");
        if (parsed.getPackageName() != null) file.setPackage(parsed.getPackageName());
        file.addAllDependency(parsed.getImports());
        for (String each : parsed.getWeakImports()) {
            file.addWeakDependency(file.getDependencyCount()).addDependency(each);
        }
        for (String each : parsed.getPublicImports()) {
            file.addPublicDependency(file.getDependencyCount()).addDependency(each);
        }
        String scope = file.getPackage();
        options(parsed.getOptions(), scope, file::getOptionsBuilder);
        for (TypeElement each : parsed.getTypes()) {
            if (each instanceof MessageElement message) message(file.addMessageTypeBuilder(), message, scope, 1);
            else enumeration(file.addEnumTypeBuilder(), (EnumElement) each, scope);
        }
        if (isWhole) {
            for (ServiceElement each : parsed.getServices()) service(each);
            extensions(parsed.getExtendDeclarations(), scope, file::addExtensionBuilder);
        }
        FileDescriptor linked = linker.apply(file.build());
        complete(linked);
        return new ProtoFile(linked, file.build(), isWhole);
    }

    private void service(ServiceElement parsed) {
        ServiceDescriptorProto.Builder service = file.addServiceBuilder().setName(parsed.getName());
        options(parsed.getOptions(), file.getPackage(), service::getOptionsBuilder);
        for (RpcElement each : parsed.getRpcs()) {
            MethodDescriptorProto.Builder method = service.addMethodBuilder().setName(each.getName())
                    .setInputType(each.getRequestType()).setOutputType(each.getResponseType());
            if (each.getRequestStreaming()) method.setClientStreaming(true);
            if (each.getResponseStreaming()) method.setServerStreaming(true);
            options(each.getOptions(), file.getPackage(), method::getOptionsBuilder);
        }
    }

    private void extensions(List<ExtendElement> parsed, String scope, Supplier<FieldDescriptorProto.Builder> add) {
        for (ExtendElement extend : parsed) {
            for (FieldElement each : extend.getFields()) {
                typed(field(add.get(), each, scope), each.getType()).setExtendee(extend.getName());
            }
        }
    }

    private void enumeration(EnumDescriptorProto.Builder made, EnumElement parsed, String scope) {
        made.setName(parsed.getName());
        options(parsed.getOptions(), scope, made::getOptionsBuilder);
        for (EnumConstantElement each : parsed.getConstants()) {
            EnumValueDescriptorProto.Builder value = made.addValueBuilder().setName(each.getName())
                    .setNumber(each.getTag());
            if (isWhole) options(each.getOptions(), scope, value::getOptionsBuilder);
        }
        reserved(parsed.getReserveds(), made::addReservedName, range -> made.addReservedRangeBuilder()
                .setStart(range.getFirst())
                .setEnd(range.getLast() == FIELD_NUMBER_MAX ? Integer.MAX_VALUE : range.getLast()));
    }

    private static void reserved(List<ReservedElement> parsed, Consumer<String> names, Consumer<IntRange> ranges) {
        for (ReservedElement statement : parsed) {
            for (Object each : statement.getValues()) {
                if (each instanceof String name) names.accept(name);
                else ranges.accept(range(each));
            }
        }
    }

    private static IntRange range(Object parsed) {
        return parsed instanceof Integer one ? new IntRange(one, one) : (IntRange) parsed;
    }

    private void message(DescriptorProto.Builder message, MessageElement parsed, String outer, int depth) {
        InputLimit.PROTOBUF_DEPTH.check(depth, "the schema");
        String scope = outer.isEmpty() ? parsed.getName() : outer + "." + parsed.getName();
        message.setName(parsed.getName());
        options(parsed.getOptions(), scope, message::getOptionsBuilder);
        for (TypeElement each : parsed.getNestedTypes()) {
            if (each instanceof MessageElement it) message(message.addNestedTypeBuilder(), it, scope, depth + 1);
            else enumeration(message.addEnumTypeBuilder(), (EnumElement) each, scope);
        }
        fields(message, parsed, scope);
        reserved(parsed.getReserveds(), message::addReservedName,
                range -> message.addReservedRangeBuilder().setStart(range.getFirst()).setEnd(range.getLast() + 1));
        if (!isWhole) return;
        for (ExtensionsElement statement : parsed.getExtensions()) {
            for (Object each : statement.getValues()) {
                message.addExtensionRangeBuilder().setStart(range(each).getFirst()).setEnd(range(each).getLast() + 1);
            }
        }
        extensions(parsed.getExtendDeclarations(), scope, message::addExtensionBuilder);
    }

    private void fields(DescriptorProto.Builder message, MessageElement parsed, String scope) {
        // Wire keeps the fields of a oneof apart, while a descriptor has all fields in the order of the text.
        var adding = new TreeMap<Location, Runnable>(AS_WRITTEN);
        for (FieldElement each : parsed.getFields()) adding.put(each.getLocation(), () -> member(message, each, scope));
        for (GroupElement each : parsed.getGroups()) adding.put(each.getLocation(), () -> group(message, each, scope));
        for (OneOfElement oneOf : parsed.getOneOfs()) {
            int index = message.getOneofDeclCount();
            OneofDescriptorProto.Builder made = message.addOneofDeclBuilder().setName(oneOf.getName());
            if (isWhole) options(oneOf.getOptions(), scope, made::getOptionsBuilder);
            for (FieldElement each : oneOf.getFields()) {
                adding.put(each.getLocation(), () -> member(message, each, scope).setOneofIndex(index));
            }
            for (GroupElement each : oneOf.getGroups()) {
                adding.put(each.getLocation(), () -> group(message, each, scope).setOneofIndex(index));
            }
        }
        adding.values().forEach(Runnable::run);
        // An optional field of proto3 is alone in a oneof, and those come last.
        for (FieldDescriptorProto.Builder each : message.getFieldBuilderList()) {
            if (!each.getProto3Optional()) continue;
            each.setOneofIndex(message.getOneofDeclCount());
            message.addOneofDeclBuilder().setName("_" + each.getName());
        }
    }

    private FieldDescriptorProto.Builder member(DescriptorProto.Builder message, FieldElement parsed, String scope) {
        FieldDescriptorProto.Builder field = field(message.addFieldBuilder(), parsed, scope);
        String type = parsed.getType();
        if (!type.startsWith("map<")) return typed(field, type);
        String[] both = type.substring("map<".length(), type.length() - 1).split(",", 2);
        DescriptorProto.Builder entry = message.addNestedTypeBuilder().setName(entryName(parsed.getName()));
        entry.getOptionsBuilder().setMapEntry(true);
        typed(entry.addFieldBuilder().setName("key").setNumber(1).setLabel(label(null)), both[0].strip());
        typed(entry.addFieldBuilder().setName("value").setNumber(2).setLabel(label(null)), both[1].strip());
        return field.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED).setTypeName(entry.getName());
    }

    /// Sets everything but the type.
    private FieldDescriptorProto.Builder field(FieldDescriptorProto.Builder field, FieldElement parsed, String scope) {
        field.setName(parsed.getName()).setNumber(parsed.getTag()).setLabel(label(parsed.getLabel()));
        if (isProto3 && parsed.getLabel() == Field.Label.OPTIONAL) field.setProto3Optional(true);
        String preset = parsed.getDefaultValue();
        if (preset != null) field.setDefaultValue(parsed.getType().equals("bytes") ? escaped(preset) : preset);
        if (parsed.getJsonName() != null) field.setJsonName(parsed.getJsonName());
        options(parsed.getOptions(), scope, field::getOptionsBuilder);
        return field;
    }

    /// Wire turns each escaped byte into one character, while a descriptor keeps the escapes.
    private static String escaped(String bytes) {
        boolean areBytes = bytes.chars().allMatch(each -> each <= 0xff);
        return TextFormat.escapeBytes(bytes.getBytes(areBytes ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8));
    }

    private FieldDescriptorProto.Builder group(DescriptorProto.Builder message, GroupElement parsed, String scope) {
        DescriptorProto.Builder type = message.addNestedTypeBuilder().setName(parsed.getName());
        for (FieldElement each : parsed.getFields()) member(type, each, scope);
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

    private void options(List<OptionElement> parsed, String scope, Supplier<Message.Builder> into) {
        for (OptionElement each : parsed) {
            if (ProtoOptions.setStandard(each, into.get())) continue;
            customOptions.add(options -> options.set(each, scope, into.get()));
        }
    }

    /// Copies the resolved types into the descriptor. Without a type, a client would read an enum or a message as a
    /// double.
    private void complete(FileDescriptor linked) {
        for (Descriptor each : linked.getMessageTypes()) complete(file.getMessageTypeBuilder(each.getIndex()), each);
        for (FieldDescriptor each : linked.getExtensions()) complete(file.getExtensionBuilder(each.getIndex()), each);
        for (ServiceDescriptor service : linked.getServices()) {
            for (MethodDescriptor each : service.getMethods()) {
                file.getServiceBuilder(service.getIndex()).getMethodBuilder(each.getIndex())
                        .setInputType("." + each.getInputType().getFullName())
                        .setOutputType("." + each.getOutputType().getFullName());
            }
        }
        if (customOptions.isEmpty()) return;
        var options = new ProtoOptions(linked);
        customOptions.forEach(each -> each.accept(options));
    }

    private static void complete(DescriptorProto.Builder into, Descriptor linked) {
        for (Descriptor each : linked.getNestedTypes()) complete(into.getNestedTypeBuilder(each.getIndex()), each);
        for (FieldDescriptor each : linked.getFields()) complete(into.getFieldBuilder(each.getIndex()), each);
        for (FieldDescriptor each : linked.getExtensions()) complete(into.getExtensionBuilder(each.getIndex()), each);
    }

    private static void complete(FieldDescriptorProto.Builder field, FieldDescriptor linked) {
        field.setType(linked.getType().toProto()).setJsonName(linked.getJsonName());
        if (linked.isExtension()) field.setExtendee("." + linked.getContainingType().getFullName());
        if (linked.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            field.setTypeName("." + linked.getMessageType().getFullName());
        } else if (linked.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            field.setTypeName("." + linked.getEnumType().getFullName());
        }
    }
}
