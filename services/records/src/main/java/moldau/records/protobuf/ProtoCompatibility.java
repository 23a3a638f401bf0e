package moldau.records.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.Type;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.records.format.Comparison;
import moldau.records.format.Conflict;
import moldau.records.format.ConnectMetadata;
import moldau.records.format.Meaning;

/// Where a reader's `.proto` file loses or misreads what a writer's may write, by the rules of Protobuf's guide on
/// updating a message. Of the changes that the guide calls compatible, only those pass that keep each value.
final class ProtoCompatibility {
    /// The changes of a type that keep each value, from the writer's to the reader's.
    private static final Set<List<Type>> WIDENINGS = Set.of(List.of(Type.INT32, Type.INT64),
            List.of(Type.UINT32, Type.UINT64), List.of(Type.UINT32, Type.INT64), List.of(Type.SINT32, Type.SINT64),
            List.of(Type.STRING, Type.BYTES));

    private final ProtoFile readersFile;
    private final ProtoFile writersFile;
    private final Comparison comparison;
    private final List<Conflict> found = new ArrayList<>();
    /// The writer's messages that other messages of its file contain.
    private final Set<Descriptor> parts = new HashSet<>();
    /// Pairs of messages and of enums.
    private final Set<List<?>> compared = new HashSet<>();
    /// The pairs of messages still to compare. A queue replaces recursion, which a long chain of messages could
    /// overflow.
    private final Queue<List<Descriptor>> waiting = new ArrayDeque<>();

    private ProtoCompatibility(ProtoFile readersFile, ProtoFile writersFile, Comparison comparison) {
        this.readersFile = readersFile;
        this.writersFile = writersFile;
        this.comparison = comparison;
    }

    static List<Conflict> of(ProtoFile read, ProtoFile written, Comparison comparison) {
        FileDescriptor reader = read.linked();
        FileDescriptor writer = written.linked();
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of(Conflict.unreadable(
                    "the package '" + writer.getPackage() + "' was renamed to '" + reader.getPackage() + "'"));
        }
        var breaks = new ProtoCompatibility(read, written, comparison);
        breaks.findParts(writer.getMessageTypes());
        breaks.messages(reader.getMessageTypes(), writer.getMessageTypes());
        for (List<Descriptor> pair; (pair = breaks.waiting.poll()) != null; ) breaks.fields(pair.get(0), pair.get(1));
        return breaks.found;
    }

    /// The entry types of maps have no position here, because serializers disagree on whether they count.
    private void messages(List<Descriptor> ofReader, List<Descriptor> ofWriter) {
        var positions = new HashMap<String, Integer>();
        List<Descriptor> readers = declared(ofReader);
        for (Descriptor each : readers) positions.put(each.getName(), positions.size());
        int position = 0;
        for (Descriptor writer : declared(ofWriter)) {
            Integer now = positions.get(writer.getName());
            if (now == null) {
                found.add(Conflict.unreadable(
                        writer.getFullName() + ": the reader's schema does not have this message"));
            } else {
                if (now != position && mayBeWholeRecord(writer)) {
                    change(writer, writer, "records name this message by its position, which is " + (position + 1)
                            + " for the writer and " + (now + 1) + " for the reader, so add new messages at the end");
                }
                message(readers.get(now), writer);
                messages(readers.get(now).getNestedTypes(), writer.getNestedTypes());
            }
            position++;
        }
    }

    /// Serializers write the file's first message unless they are told another. A message that is the type of another
    /// one's field is a part of records, and generators of schemas put new parts anywhere among the others.
    private boolean mayBeWholeRecord(Descriptor message) {
        return message.getContainingType() == null && message.getIndex() == 0 || !parts.contains(message);
    }

    private void findParts(List<Descriptor> messages) {
        for (Descriptor each : messages) {
            each.getFields().stream().filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                    .map(FieldDescriptor::getMessageType).filter(type -> type != each).forEach(parts::add);
            findParts(each.getNestedTypes());
        }
    }

    private static List<Descriptor> declared(List<Descriptor> messages) {
        return messages.stream().filter(each -> !each.getOptions().getMapEntry()).toList();
    }

    private void message(Descriptor reader, Descriptor writer) {
        if (reader != writer && compared.add(List.of(reader, writer))) waiting.add(List.of(reader, writer));
    }

    private void fields(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor each : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(each.getNumber());
            if (each.isRequired() && (written == null || !written.isRequired())) {
                add(each, "is required by the reader, but the writer may omit it");
            }
            if (written != null) field(each, written);
            FieldDescriptor named = writer.findFieldByName(each.getName());
            if (named != null && named != written) renumbered(each, each.getNumber(), named.getNumber());
        }
        Set<OneofDescriptor> keptOneOfs = keptOneOfs(reader, writer);
        for (FieldDescriptor each : writer.getFields()) {
            if (reader.findFieldByNumber(each.getNumber()) != null) continue;
            if (each.isRequired()) add(each, "is required by the writer, but the reader does not have it");
            OneofDescriptor oneOf = each.getRealContainingOneof();
            if (keptOneOfs.contains(oneOf)) add(each, "is missing from the oneof " + oneOf.getName());
        }
        for (OneofDescriptor each : reader.getRealOneofs()) oneOf(each, writer);
    }

    /// The writer's oneofs that have the name of one of the reader's, or share a field with one. A oneof may be
    /// renamed, because its name is not serialized.
    private static Set<OneofDescriptor> keptOneOfs(Descriptor reader, Descriptor writer) {
        Set<String> names = reader.getRealOneofs().stream().map(OneofDescriptor::getName).collect(Collectors.toSet());
        Predicate<FieldDescriptor> isInOneOf = each -> reader.findFieldByNumber(each.getNumber())
                instanceof FieldDescriptor read && read.getRealContainingOneof() != null;
        return writer.getRealOneofs().stream()
                .filter(each -> names.contains(each.getName()) || each.getFields().stream().anyMatch(isInOneOf))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// Reports a reader's oneof whose fields the writer may set together, because the reader would keep only the last.
    private void oneOf(OneofDescriptor reader, Descriptor writer) {
        var independent = new HashSet<Object>();
        for (FieldDescriptor each : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(each.getNumber());
            if (written == null) continue;
            independent.add(written.getRealContainingOneof() == null ? written : written.getRealContainingOneof());
        }
        if (independent.size() > 1) found.add(Conflict.unreadable(
                reader.getFullName() + ": the reader's oneof has fields that the writer may set together"));
    }

    private void field(FieldDescriptor reader, FieldDescriptor writer) {
        boolean isMessage = reader.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        boolean areMaps = reader.isMapField() && writer.isMapField();
        boolean isNamed = isMessage || reader.getJavaType() == FieldDescriptor.JavaType.ENUM;
        boolean isRenamed = isNamed && reader.getType() == writer.getType() && !areMaps
                && !ProtoNormalForm.type(reader).equals(ProtoNormalForm.type(writer));
        if (isRenamed || encoding(reader) != encoding(writer)) {
            add(reader, "is written as " + ProtoNormalForm.type(writer) + " and read as "
                    + ProtoNormalForm.type(reader));
        } else if (reader.isRepeated() != writer.isRepeated() && !isMessage && encoding(reader) != Type.BYTES) {
            // Repeated numbers are packed, so they look like bytes to a reader that expects a single number.
            add(reader, "is repeated in only one of the schemas");
        } else {
            if (isMessage) message(reader.getMessageType(), writer.getMessageType());
            if (reader.getType() == Type.ENUM && writer.getType() == Type.ENUM) {
                values(reader.getEnumType(), writer.getEnumType());
            }
            if (changeOf(reader, writer) instanceof String how) change(reader, writer, how);
        }
    }

    /// Says how the values of a field change although its encoding stays; null if they do not.
    private String changeOf(FieldDescriptor reader, FieldDescriptor writer) {
        if (reader.getType() != writer.getType() && !WIDENINGS.contains(List.of(writer.getType(), reader.getType()))) {
            return "values that are written as " + ProtoNormalForm.type(writer) + " would be read as "
                    + ProtoNormalForm.type(reader);
        }
        if (writer.isRepeated() && !reader.isRepeated()) return "the writer's list would be read as a single value";
        if ((reader.hasDefaultValue() || writer.hasDefaultValue()) && !reader.isRepeated()
                && !defaultOf(reader).equals(defaultOf(writer))) {
            return "an unset value means " + defaultOf(writer) + " and would be read as " + defaultOf(reader);
        }
        ConnectMetadata to = ProtoFieldMeta.of(reader, readersFile);
        ConnectMetadata from = ProtoFieldMeta.of(writer, writersFile);
        // Generated code need not keep these options, so only those count that both schemas have.
        if (to == ConnectMetadata.NONE || from == ConnectMetadata.NONE) return null;
        boolean isDecimal = to.scale() != null && from.scale() != null;
        Meaning wanted = isDecimal ? Meaning.decimal(to, to.scale()) : Meaning.int32(to);
        Meaning meant = isDecimal ? Meaning.decimal(from, from.scale()) : Meaning.int32(from);
        return wanted.keeps(meant) ? null : wanted.changeOf(meant);
    }

    private static String defaultOf(FieldDescriptor field) {
        return switch (field.getDefaultValue()) {
            case EnumValueDescriptor value -> String.valueOf(value.getNumber());
            case ByteString bytes -> bytes.toStringUtf8();
            case Object other -> other.toString();
        };
    }

    /// An earlier reader keeps the number of a value that it does not know, so an enum may always gain values.
    private void values(EnumDescriptor reader, EnumDescriptor writer) {
        if (!compared.add(List.of(reader, writer))) return;
        for (EnumValueDescriptor each : writer.getValues()) {
            int number = each.getNumber();
            EnumValueDescriptor named = reader.findValueByName(each.getName());
            if (named != null && named.getNumber() != number) {
                renumbered(named, named.getNumber(), number);
            } else if (comparison.isBackward() && reader.findValueByNumber(number) == null
                    && !reader.isReservedNumber(number)) {
                change(each, each, "the enum has lost this value, so keep it or add 'reserved " + number + ";'");
            }
        }
    }

    private void renumbered(GenericDescriptor named, int now, int before) {
        change(named, named, "this name has the number " + before + " for the writer and " + now + " for the reader");
    }

    private void change(GenericDescriptor reader, GenericDescriptor writer, String how) {
        found.add(comparison.change(reader.getFullName(), writer.getFullName(), how));
    }

    /// Maps all wire-compatible types to the same representative.
    private static Type encoding(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, UINT32, UINT64, BOOL, ENUM -> Type.INT64;
            case SINT32 -> Type.SINT64;
            case SFIXED32 -> Type.FIXED32;
            case SFIXED64 -> Type.FIXED64;
            case STRING -> Type.BYTES;
            default -> field.getType();
        };
    }

    private void add(FieldDescriptor field, String what) {
        found.add(Conflict.unreadable(field.getFullName() + ": field " + field.getNumber() + " " + what));
    }
}
