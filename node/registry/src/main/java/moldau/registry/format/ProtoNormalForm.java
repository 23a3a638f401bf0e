package moldau.registry.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A text by which `.proto` files are compared. Layout and comments never count. Normalised, neither does the order
/// of fields, imports and options, nor how a type is named; that of messages does, since payloads go by it.
final class ProtoNormalForm {
    private ProtoNormalForm() {}

    /// @param linked the same file, to normalise by; null not to
    static String of(ProtoFileElement file, FileDescriptor linked) {
        ProtoFileElement form = linked == null ? file : new ProtoFileElement(file.getLocation(), file.getPackageName(),
                Objects.requireNonNullElse(file.getSyntax(), Syntax.PROTO_2), sorted(file.getImports(), it -> it),
                sorted(file.getPublicImports(), it -> it), file.getWeakImports(),
                types(file.getTypes(), linked::findMessageTypeByName), file.getServices(),
                file.getExtendDeclarations(), options(file.getOptions()));
        return form.toSchema().lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("//"))
                .collect(Collectors.joining("\n"));
    }

    private static List<TypeElement> types(List<TypeElement> types, Function<String, Descriptor> linked) {
        var messages = new ArrayList<TypeElement>();
        var enums = new ArrayList<TypeElement>();
        for (TypeElement each : types) {
            if (each instanceof EnumElement it) {
                enums.add(new EnumElement(it.getLocation(), it.getName(), "", options(it.getOptions()),
                        sorted(it.getConstants(), EnumConstantElement::getTag), it.getReserveds()));
            } else if (!linked.apply(each.getName()).getOptions().getMapEntry()) {
                messages.add(message((MessageElement) each, linked.apply(each.getName())));
            }
        }
        messages.addAll(sorted(enums, TypeElement::getName));
        return messages;
    }

    private static MessageElement message(MessageElement it, Descriptor linked) {
        List<OneOfElement> oneOfs = it.getOneOfs().stream().map(each -> new OneOfElement(each.getName(), "",
                fields(each.getFields(), linked), each.getGroups(), options(each.getOptions()), each.getLocation()))
                .toList();
        return new MessageElement(it.getLocation(), it.getName(), "",
                types(it.getNestedTypes(), linked::findNestedTypeByName), options(it.getOptions()), it.getReserveds(),
                fields(it.getFields(), linked), sorted(oneOfs, OneOfElement::getName), it.getExtensions(),
                it.getGroups(), it.getExtendDeclarations());
    }

    private static List<FieldElement> fields(List<FieldElement> fields, Descriptor linked) {
        return sorted(fields, FieldElement::getTag).stream().map(it -> {
            FieldDescriptor field = linked.findFieldByNumber(it.getTag());
            Field.Label label = field.isMapField() ? null : it.getLabel();
            return new FieldElement(it.getLocation(), label, type(field), it.getName(), it.getDefaultValue(),
                    it.getJsonName(), it.getTag(), "", options(it.getOptions()));
        }).toList();
    }

    /// As a `.proto` file has it, with the package.
    static String type(FieldDescriptor field) {
        if (field.isMapField()) {
            return field.getMessageType().getFields().stream().map(ProtoNormalForm::type)
                    .collect(Collectors.joining(", ", "map<", ">"));
        }
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private static List<OptionElement> options(List<OptionElement> options) {
        return sorted(options, OptionElement::getName);
    }

    private static <T, K extends Comparable<K>> List<T> sorted(List<T> list, Function<T, K> key) {
        return list.stream().sorted(Comparator.comparing(key)).toList();
    }
}
