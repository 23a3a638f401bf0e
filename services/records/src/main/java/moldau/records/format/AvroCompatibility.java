package moldau.records.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.SchemaIncompatibilityType;

/// Finds the incompatibilities between an Avro reader schema and a writer schema.
///
/// The Avro library's own check runs only if this one finds nothing. It accepts invalid defaults, and reports a fault
/// once per path that leads to it, which doubles with every record type that uses another one twice.
final class AvroCompatibility {
    private static final int FAULTS_MAX = 100;

    private final List<String> found = new ArrayList<>();
    private final Map<Schema, Set<Schema>> compared = new IdentityHashMap<>();
    private final AvroWriting defaults = new AvroWriting();

    private AvroCompatibility() {}

    static List<String> of(Schema reader, Schema writer) {
        var breaks = new AvroCompatibility();
        try {
            breaks.compare(reader, writer, "");
            if (breaks.found.isEmpty()) breaks.askAvro(reader, writer, "");
        } catch (AvroRuntimeException e) {
            return List.of("/: " + e.getMessage());
        } catch (StackOverflowError e) {
            return List.of("/: the schemas are too complex to compare");
        }
        return breaks.found;
    }

    private void compare(Schema reader, Schema writer, String path) {
        if (found.size() >= FAULTS_MAX || !compared.computeIfAbsent(reader,
                _ -> Collections.newSetFromMap(new IdentityHashMap<>())).add(writer)) {
            return;
        }
        if (writer.isUnion()) {
            for (Schema each : writer.getTypes()) compare(reader, each, path);
        } else if (reader.isUnion()) {
            union(reader, writer, path);
        } else if (reader.getType() != writer.getType()) {
            askAvro(reader, writer, path);
        } else {
            switch (reader.getType()) {
                case RECORD -> record(reader, writer, path);
                case ARRAY -> compare(reader.getElementType(), writer.getElementType(), path + "/items");
                case MAP -> compare(reader.getValueType(), writer.getValueType(), path + "/values");
                default -> askAvro(reader, writer, path);
            }
        }
    }

    /// Compares a writer's type with a reader's union. The full name is tried first, as Avro's readers do, although its
    /// compatibility check accepts any branch with the same short name.
    private void union(Schema reader, Schema writer, String path) {
        Integer named = reader.getIndexNamed(writer.getFullName());
        if (named != null && reader.getTypes().get(named).getType() == writer.getType()) {
            compare(reader.getTypes().get(named), writer, path);
            return;
        }
        if (!Set.of(Schema.Type.RECORD, Schema.Type.ARRAY, Schema.Type.MAP).contains(writer.getType())) {
            askAvro(reader, writer, path);
            return;
        }
        List<Schema> alike = reader.getTypes().stream().filter(each -> each.getType() == writer.getType()
                && (each.getType() != Schema.Type.RECORD || SchemaCompatibility.schemaNameEquals(each, writer)))
                .toList();
        if (alike.size() == 1) {
            compare(alike.getFirst(), writer, path);
        } else if (alike.isEmpty()) {
            add(path, "the reader's union does not contain "
                    + writer.getFullName(), SchemaIncompatibilityType.MISSING_UNION_BRANCH);
        }
    }

    private void record(Schema reader, Schema writer, String path) {
        if (!SchemaCompatibility.schemaNameEquals(reader, writer)) {
            add(path + "/name", renamed(reader, writer), SchemaIncompatibilityType.NAME_MISMATCH);
        }
        for (Schema.Field each : reader.getFields()) {
            String at = path + "/fields/" + each.pos();
            Schema.Field written = SchemaCompatibility.lookupWriterField(writer, each);
            if (written != null) {
                compare(each.schema(), written.schema(), at + "/type");
            } else if (!each.hasDefaultValue() || !defaults.hasValidDefault(each)) {
                add(at, "the field '" + each.name() + "' is missing from the writer's schema and "
                        + (each.hasDefaultValue() ? "its default does not match its type" : "has no default"),
                        SchemaIncompatibilityType.READER_FIELD_MISSING_DEFAULT_VALUE);
            }
        }
    }

    private void askAvro(Schema reader, Schema writer, String path) {
        var result = SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getResult();
        for (SchemaCompatibility.Incompatibility each : result.getIncompatibilities()) {
            add(path + each.getLocation().replaceFirst("/$", ""), switch (each.getType()) {
                case MISSING_ENUM_SYMBOLS ->
                        "the reader's enum lacks the symbols " + each.getMessage() + " and has no default";
                case NAME_MISMATCH -> renamed(each.getReaderFragment(), each.getWriterFragment());
                default -> each.getMessage();
            }, each.getType());
        }
    }

    private static String renamed(Schema reader, Schema writer) {
        return writer.getFullName() + " was renamed to " + reader.getFullName() + " without an alias";
    }

    private void add(String path, String what, SchemaIncompatibilityType kind) {
        if (found.size() < FAULTS_MAX) found.add((path.isEmpty() ? "/" : path) + ": " + what + " (" + kind + ")");
    }
}
