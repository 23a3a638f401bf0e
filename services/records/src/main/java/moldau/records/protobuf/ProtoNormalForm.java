package moldau.records.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The texts by which `.proto` files are compared. In the normal form, the order of fields, enums, imports and options
/// does not count, nor how a type or an option is written. The order of messages does, since records go by it.
final class ProtoNormalForm {
    /// The order of an enum's values.
    enum EnumOrder {
        /// The first value stays first, because it is the default. So does the first name of a number, which JSON has.
        KEEPS_MEANING,
        /// By number and name, as Confluent's registry stores them when it normalizes. Only for comparisons.
        SORTED
    }

    private ProtoNormalForm() {}

    /// The file as it is written, without its layout and comments.
    static String withoutLayout(ProtoFileElement file) {
        return file.toSchema().lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("//"))
                .collect(Collectors.joining("\n"));
    }

    static String of(ProtoFile file, ProtoSource.Entries entries) {
        return of(file, entries, EnumOrder.KEEPS_MEANING);
    }

    static String of(ProtoFile file, ProtoSource.Entries entries, EnumOrder order) {
        return ProtoSource.of(ordered(file.described(), order), entries, new ProtoOptions(file.linked()));
    }

    /// Returns the normal form of only the types, without options, reserved numbers, extensions and services.
    static String ofTypes(ProtoFile file) {
        return ProtoSource.of(ordered(file.described(), EnumOrder.SORTED), ProtoSource.Entries.HIDDEN, null);
    }

    private static FileDescriptorProto ordered(FileDescriptorProto file, EnumOrder order) {
        List<String> imports = sorted(file.getDependencyList(), it -> it);
        return file.toBuilder().clearDependency().addAllDependency(imports).clearWeakDependency()
                .clearPublicDependency().addAllPublicDependency(file.getPublicDependencyList().stream()
                        .map(each -> imports.indexOf(file.getDependency(each))).toList())
                .clearMessageType().addAllMessageType(messages(file.getMessageTypeList(), order))
                .clearEnumType().addAllEnumType(enums(file.getEnumTypeList(), order))
                .clearExtension().addAllExtension(fields(file.getExtensionList())).build();
    }

    private static List<DescriptorProto> messages(List<DescriptorProto> messages, EnumOrder order) {
        return messages.stream().map(it -> it.toBuilder()
                .clearField().addAllField(fields(it.getFieldList()))
                .clearNestedType().addAllNestedType(messages(it.getNestedTypeList(), order))
                .clearEnumType().addAllEnumType(enums(it.getEnumTypeList(), order))
                .clearExtension().addAllExtension(fields(it.getExtensionList()))
                .clearExtensionRange().addAllExtensionRange(sorted(it.getExtensionRangeList(), at -> at.getStart()))
                .clearReservedRange().addAllReservedRange(sorted(it.getReservedRangeList(), at -> at.getStart()))
                .clearReservedName().addAllReservedName(sorted(it.getReservedNameList(), name -> name))
                .build()).toList();
    }

    private static List<FieldDescriptorProto> fields(List<FieldDescriptorProto> fields) {
        return sorted(sorted(fields, FieldDescriptorProto::getNumber), FieldDescriptorProto::getExtendee);
    }

    private static List<EnumDescriptorProto> enums(List<EnumDescriptorProto> enums, EnumOrder order) {
        return sorted(enums, EnumDescriptorProto::getName).stream().map(it -> it.toBuilder()
                .clearValue().addAllValue(values(it.getValueList(), order))
                .clearReservedRange().addAllReservedRange(sorted(it.getReservedRangeList(), at -> at.getStart()))
                .clearReservedName().addAllReservedName(sorted(it.getReservedNameList(), name -> name))
                .build()).toList();
    }

    private static List<EnumValueDescriptorProto> values(List<EnumValueDescriptorProto> values, EnumOrder order) {
        if (order == EnumOrder.SORTED) return sorted(sorted(values, it -> it.getName()), it -> it.getNumber());
        return Stream.concat(Stream.of(values.getFirst()),
                sorted(values.subList(1, values.size()), it -> it.getNumber()).stream()).toList();
    }

    /// Returns a field's type as a `.proto` file spells it, fully qualified.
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
