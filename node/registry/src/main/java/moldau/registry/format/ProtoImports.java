package moldau.registry.format;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Finds what a `.proto` file imports: among its references, or among the files that serializers never register.
final class ProtoImports {
    /// Those of them that Protobuf's library does not have. The folder is the package.
    private static final Map<String, String> COMMON = Map.of(
            "confluent/meta.proto",
            "message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; }",
            "confluent/type/decimal.proto",
            "message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }",
            "google/type/date.proto", "message Date { int32 year = 1; int32 month = 2; int32 day = 3; }",
            "google/type/timeofday.proto",
            "message TimeOfDay { int32 hours = 1; int32 minutes = 2; int32 seconds = 3; int32 nanos = 4; }",
            "google/type/money.proto", "message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; }",
            "google/type/latlng.proto", "message LatLng { double latitude = 1; double longitude = 2; }",
            "google/type/decimal.proto", "message Decimal { string value = 1; }",
            "google/type/fraction.proto", "message Fraction { int64 numerator = 1; int64 denominator = 2; }");

    private final Map<String, String> references;
    private final Map<String, FileDescriptor> linked = new HashMap<>();
    private final Set<String> begun = new HashSet<>();

    ProtoImports(Map<String, String> references) {
        this.references = references;
    }

    FileDescriptor link(String name, ProtoFileElement parsed) {
        FileDescriptorProto file = ProtoDescriptors.of(name, parsed);
        try {
            return FileDescriptor.buildFrom(file,
                    file.getDependencyList().stream().map(this::find).toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private FileDescriptor find(String name) {
        FileDescriptor known = linked.containsKey(name) ? linked.get(name) : wellKnown(name);
        if (known != null) return known;
        if (!begun.add(name)) throw new IllegalArgumentException(name + " imports itself");
        linked.put(name, link(name, ProtoDescriptors.parse(source(name))));
        return linked.get(name);
    }

    private String source(String name) {
        if (references.containsKey(name)) return ProtoSource.of(references.get(name));
        if (!COMMON.containsKey(name)) {
            throw new IllegalArgumentException("the import '" + name + "' is not among the schema's references:"
                    + " register that file, and add it as a reference");
        }
        String folder = name.substring(0, name.lastIndexOf('/'));
        return "syntax = \"proto3\"; package " + folder.replace('/', '.') + "; " + COMMON.get(name);
    }

    private static FileDescriptor wellKnown(String name) {
        return switch (name) {
            case "google/protobuf/any.proto" -> AnyProto.getDescriptor();
            case "google/protobuf/api.proto" -> ApiProto.getDescriptor();
            case "google/protobuf/descriptor.proto" -> DescriptorProtos.getDescriptor();
            case "google/protobuf/duration.proto" -> DurationProto.getDescriptor();
            case "google/protobuf/empty.proto" -> EmptyProto.getDescriptor();
            case "google/protobuf/field_mask.proto" -> FieldMaskProto.getDescriptor();
            case "google/protobuf/source_context.proto" -> SourceContextProto.getDescriptor();
            case "google/protobuf/struct.proto" -> StructProto.getDescriptor();
            case "google/protobuf/timestamp.proto" -> TimestampProto.getDescriptor();
            case "google/protobuf/type.proto" -> TypeProto.getDescriptor();
            case "google/protobuf/wrappers.proto" -> WrappersProto.getDescriptor();
            default -> null;
        };
    }
}
