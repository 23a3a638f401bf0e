package moldau.registry.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The texts by which `.proto` files are compared. In the normal form, the order of fields, enums, imports and options
/// does not count, nor how a type or an option is written. The order of messages does, since records go by it.
final class ProtoNormalForm {
    private ProtoNormalForm() {}

    /// The file as it is written, without its layout and comments.
    static String withoutLayout(ProtoFileElement file) {
        return file.toSchema().lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("//"))
                .collect(Collectors.joining("\n"));
    }

    static String of(ProtoFile file, ProtoSource.Entries entries) {
        return ProtoSource.of(ordered(file.described()), entries, new ProtoOptions(file.linked()));
    }

    /// Only what decides how a message is read.
    static String ofTypes(ProtoFile file) {
        return ProtoSource.of(ordered(file.described()), ProtoSource.Entries.HIDDEN, null);
    }

    private static FileDescriptorProto ordered(FileDescriptorProto file) {
        List<String> imports = sorted(file.getDependencyList(), it -> it);
        return file.toBuilder().clearDependency().addAllDependency(imports).clearWeakDependency()
                .clearPublicDependency().addAllPublicDependency(file.getPublicDependencyList().stream()
                        .map(each -> imports.indexOf(file.getDependency(each))).toList())
                .clearMessageType().addAllMessageType(messages(file.getMessageTypeList()))
                .clearEnumType().addAllEnumType(enums(file.getEnumTypeList()))
                .clearExtension().addAllExtension(fields(file.getExtensionList())).build();
    }

    private static List<DescriptorProto> messages(List<DescriptorProto> messages) {
        return messages.stream().map(it -> it.toBuilder()
                .clearField().addAllField(fields(it.getFieldList()))
                .clearNestedType().addAllNestedType(messages(it.getNestedTypeList()))
                .clearEnumType().addAllEnumType(enums(it.getEnumTypeList()))
                .clearExtension().addAllExtension(fields(it.getExtensionList()))
                .clearExtensionRange().addAllExtensionRange(sorted(it.getExtensionRangeList(), at -> at.getStart()))
                .clearReservedRange().addAllReservedRange(sorted(it.getReservedRangeList(), at -> at.getStart()))
                .clearReservedName().addAllReservedName(sorted(it.getReservedNameList(), name -> name))
                .build()).toList();
    }

    private static List<FieldDescriptorProto> fields(List<FieldDescriptorProto> fields) {
        return sorted(sorted(fields, FieldDescriptorProto::getNumber), FieldDescriptorProto::getExtendee);
    }

    /// The first value of an enum stays first, because it is the default.
    private static List<EnumDescriptorProto> enums(List<EnumDescriptorProto> enums) {
        return sorted(enums, EnumDescriptorProto::getName).stream().map(it -> it.toBuilder()
                .clearValue().addValue(it.getValue(0))
                .addAllValue(sorted(it.getValueList().subList(1, it.getValueCount()), value -> value.getNumber()))
                .clearReservedRange().addAllReservedRange(sorted(it.getReservedRangeList(), at -> at.getStart()))
                .clearReservedName().addAllReservedName(sorted(it.getReservedNameList(), name -> name))
                .build()).toList();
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

    private static <T, K extends Comparable<K>> List<T> sorted(List<T> list, Function<T, K> key) {
        return list.stream().sorted(Comparator.comparing(key)).toList();
    }
}
