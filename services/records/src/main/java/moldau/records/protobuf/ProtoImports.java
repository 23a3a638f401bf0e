package moldau.records.protobuf;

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
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds what a `.proto` file imports: among its references, or among the files that serializers never register.
final class ProtoImports {
    /// Confluent's serializers expect these files in every registry.
    private static final Map<String, String> OF_CONFLUENT = Map.of(
            "confluent/meta.proto", """
                    package confluent;
                    import "google/protobuf/descriptor.proto";
                    message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; }
                    extend google.protobuf.FileOptions { Meta file_meta = 1088; }
                    extend google.protobuf.MessageOptions { Meta message_meta = 1088; }
                    extend google.protobuf.FieldOptions { Meta field_meta = 1088; }
                    extend google.protobuf.EnumOptions { Meta enum_meta = 1088; }
                    extend google.protobuf.EnumValueOptions { Meta enum_value_meta = 1088; }
                    """,
            "confluent/type/decimal.proto",
            "package confluent.type; message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }");
    /// Only names of this form are looked for on the class path, where Google's library of common types has them.
    private static final Pattern GOOGLE_TYPE = Pattern.compile("google/type/[a-z_]+\\.proto");

    private final Map<String, String> references;
    private final Map<String, FileDescriptor> linked = new HashMap<>();
    private final Set<String> begun = new HashSet<>();

    ProtoImports(Map<String, String> references) {
        this.references = references;
    }

    /// The text of a file that was sent as a text or as a descriptor.
    String source(String sent) {
        FileDescriptorProto file = ProtoSource.descriptor(sent);
        if (file == null) return sent;
        List<FileDescriptor> imports = file.getDependencyList().stream().map(this::find).toList();
        return ProtoSource.of(file, ProtoSource.Entries.DECLARED, new ProtoOptions(link(file, imports)));
    }

    ProtoFile link(String name, ProtoFileElement parsed) {
        List<FileDescriptor> imports = Stream.of(parsed.getImports(), parsed.getWeakImports(),
                parsed.getPublicImports()).flatMap(List::stream).map(this::find).toList();
        return ProtoDescriptors.of(name, parsed, file -> link(file, imports));
    }

    private static FileDescriptor link(FileDescriptorProto file, List<FileDescriptor> imports) {
        try {
            return FileDescriptor.buildFrom(file, imports.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private FileDescriptor find(String name) {
        FileDescriptor known = linked.containsKey(name) ? linked.get(name) : wellKnown(name);
        if (known != null) return known;
        if (!begun.add(name)) throw new IllegalArgumentException(name + " imports itself");
        linked.put(name, link(name, ProtoDescriptors.parse(imported(name))).linked());
        return linked.get(name);
    }

    private String imported(String name) {
        if (references.containsKey(name)) return source(references.get(name));
        if (OF_CONFLUENT.containsKey(name)) return "syntax = \"proto3\"; " + OF_CONFLUENT.get(name);
        try (InputStream in = GOOGLE_TYPE.matcher(name).matches()
                ? ProtoImports.class.getResourceAsStream("/" + name) : null) {
            if (in != null) return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the built-in file " + name, e);
        }
        throw new IllegalArgumentException("the import '" + name + "' is not among the schema's references:"
                + " register that file, and add it as a reference");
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
