package moldau.records.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;

/// Where a reader's `.proto` file loses or misreads what a writer's may write, by the rules of Protobuf's guide on
/// updating a message.
final class ProtoCompatibility {
    private final List<String> found = new ArrayList<>();
    private final Set<List<Descriptor>> compared = new HashSet<>();
    /// The pairs of messages still to compare. A queue replaces recursion, which a long chain of messages could
    /// overflow.
    private final Queue<List<Descriptor>> waiting = new ArrayDeque<>();

    private ProtoCompatibility() {}

    static List<String> of(FileDescriptor reader, FileDescriptor writer) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of("the package '" + writer.getPackage() + "' was renamed to '" + reader.getPackage() + "'");
        }
        var breaks = new ProtoCompatibility();
        breaks.messages(reader::findMessageTypeByName, writer.getMessageTypes());
        for (List<Descriptor> pair; (pair = breaks.waiting.poll()) != null; ) breaks.fields(pair.get(0), pair.get(1));
        return breaks.found;
    }

    private void messages(Function<String, Descriptor> read, List<Descriptor> written) {
        for (Descriptor writer : written) {
            if (writer.getOptions().getMapEntry()) continue;
            Descriptor reader = read.apply(writer.getName());
            if (reader == null) {
                found.add(writer.getFullName() + ": the reader's schema does not have this message");
            } else {
                message(reader, writer);
                messages(reader::findNestedTypeByName, writer.getNestedTypes());
            }
        }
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
        }
        for (FieldDescriptor each : writer.getFields()) {
            if (reader.findFieldByNumber(each.getNumber()) != null) continue;
            if (each.isRequired()) add(each, "is required by the writer, but the reader does not have it");
            OneofDescriptor oneOf = each.getRealContainingOneof();
            if (oneOf != null && reader.getRealOneofs().stream().anyMatch(it -> isSame(it, oneOf))) {
                add(each, "is missing from the oneof " + oneOf.getName());
            }
        }
        for (OneofDescriptor each : reader.getRealOneofs()) oneOf(each, writer);
    }

    /// Whether two oneofs have the same name or share a field. A oneof may be renamed, because its name is not
    /// serialized.
    private static boolean isSame(OneofDescriptor reader, OneofDescriptor writer) {
        return reader.getName().equals(writer.getName()) || reader.getFields().stream()
                .map(each -> writer.getContainingType().findFieldByNumber(each.getNumber()))
                .anyMatch(each -> each != null && each.getRealContainingOneof() == writer);
    }

    /// Reports a reader's oneof whose fields the writer may set together, because the reader would keep only the last.
    private void oneOf(OneofDescriptor reader, Descriptor writer) {
        var independent = new HashSet<Object>();
        for (FieldDescriptor each : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(each.getNumber());
            if (written == null) continue;
            independent.add(written.getRealContainingOneof() == null ? written : written.getRealContainingOneof());
        }
        if (independent.size() > 1) found.add(
                reader.getFullName() + ": the reader's oneof has fields that the writer may set together");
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
        } else if (isMessage) {
            message(reader.getMessageType(), writer.getMessageType());
        } else if (reader.isRepeated() != writer.isRepeated() && encoding(reader) != FieldDescriptor.Type.BYTES) {
            // Repeated numbers are packed, so they look like bytes to a reader that expects a single number.
            add(reader, "is repeated in only one of the schemas");
        }
    }

    /// Maps all wire-compatible types to the same representative.
    private static FieldDescriptor.Type encoding(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, UINT32, UINT64, BOOL, ENUM -> FieldDescriptor.Type.INT64;
            case SINT32 -> FieldDescriptor.Type.SINT64;
            case SFIXED32 -> FieldDescriptor.Type.FIXED32;
            case SFIXED64 -> FieldDescriptor.Type.FIXED64;
            case STRING -> FieldDescriptor.Type.BYTES;
            default -> field.getType();
        };
    }

    private void add(FieldDescriptor field, String what) {
        found.add(field.getFullName() + ": field " + field.getNumber() + " " + what);
    }
}
