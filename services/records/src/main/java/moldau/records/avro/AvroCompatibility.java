package moldau.records.avro;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import moldau.records.format.Comparison;
import moldau.records.format.Conflict;
import moldau.records.format.Meaning;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.SchemaIncompatibilityType;

/// Finds the incompatibilities between an Avro reader schema and a writer schema, and the values that would get
/// another [Meaning].
///
/// The Avro library's own check is asked only about types without parts. It accepts invalid defaults, and reports a
/// fault once per path that leads to it, which doubles with every record type that uses another one twice.
final class AvroCompatibility {
    private static final int FAULTS_MAX = 100;
    private static final Set<Schema.Type> CONTAINERS = Set.of(Schema.Type.RECORD, Schema.Type.ARRAY, Schema.Type.MAP);
    private static final Set<Schema.Type> NAMED = Set.of(Schema.Type.RECORD, Schema.Type.ENUM, Schema.Type.FIXED);

    /// Where two types stand.
    ///
    /// @param path in the reader's schema
    /// @param read the full name of the reader's field, as `written` is that of the writer's
    private record Place(String path, String read, String written) {
        Place below(String step) {
            return new Place(path + step, read, written);
        }
    }

    /// An alias or the short name of a union's branch.
    private record OtherName(Schema.Type type, String name, boolean isAlias) {}

    private final List<Conflict> faults = new ArrayList<>();
    private final List<Conflict> changes = new ArrayList<>();
    private final Map<Schema, Set<Schema>> compared = new IdentityHashMap<>();
    private final Map<Schema, Map<OtherName, Schema>> otherNames = new IdentityHashMap<>();
    private final AvroWriting defaults = new AvroWriting();
    private final Comparison comparison;

    private AvroCompatibility(Comparison comparison) {
        this.comparison = comparison;
    }

    static List<Conflict> of(Schema reader, Schema writer, Comparison comparison) {
        var breaks = new AvroCompatibility(comparison);
        try {
            breaks.compare(reader, writer, new Place("", "/", "/"));
        } catch (AvroRuntimeException e) {
            return List.of(Conflict.unreadable("/: " + e.getMessage()));
        } catch (StackOverflowError e) {
            return List.of(Conflict.unreadable("/: the schemas are too complex to compare"));
        }
        return Stream.concat(breaks.faults.stream(), breaks.changes.stream()).toList();
    }

    private void compare(Schema reader, Schema writer, Place at) {
        if (faults.size() >= FAULTS_MAX) return;
        boolean isNew = compared.computeIfAbsent(reader, _ -> Collections.newSetFromMap(new IdentityHashMap<>()))
                .add(writer);
        if (writer.isUnion()) {
            for (Schema each : writer.getTypes()) compare(reader, each, at);
        } else if (reader.isUnion()) {
            union(reader, writer, at);
        } else if (reader.getType() != writer.getType() || !CONTAINERS.contains(reader.getType())) {
            boolean areEnums = reader.getType() == Schema.Type.ENUM && writer.getType() == Schema.Type.ENUM;
            if (isNew && areEnums) enums(reader, writer, at.path);
            else if (isNew) askAvro(reader, writer, at.path);
            if (decodes(reader, writer)) meaning(reader, writer, at);
        } else if (isNew) {
            switch (reader.getType()) {
                case ARRAY -> compare(reader.getElementType(), writer.getElementType(), at.below("/items"));
                case MAP -> compare(reader.getValueType(), writer.getValueType(), at.below("/values"));
                default -> record(reader, writer, at.path);
            }
        }
    }

    /// Whether the types are the same, or Avro's specification promotes the writer's to the reader's.
    private static boolean decodes(Schema reader, Schema writer) {
        return reader.getType() == writer.getType() || switch (writer.getType()) {
            case INT -> Set.of(Schema.Type.LONG, Schema.Type.FLOAT, Schema.Type.DOUBLE).contains(reader.getType());
            case LONG -> reader.getType() == Schema.Type.FLOAT || reader.getType() == Schema.Type.DOUBLE;
            case FLOAT -> reader.getType() == Schema.Type.DOUBLE;
            case STRING -> reader.getType() == Schema.Type.BYTES;
            case BYTES -> reader.getType() == Schema.Type.STRING;
            default -> false;
        };
    }

    private void meaning(Schema reader, Schema writer, Place at) {
        Meaning read = meaningOf(reader);
        Meaning written = meaningOf(writer);
        // A string is stored as its UTF-8, which a reader of bytes gets whole.
        if (!read.keeps(written) && !(read == Meaning.Plain.BYTES && written == Meaning.Plain.TEXT)) {
            changes.add(comparison.change(at.read, at.written, read.changeOf(written)));
        } else if (read instanceof Meaning.Plain && reader.getLogicalType() != null
                && !reader.getLogicalType().getName().equals(writer.getProp("logicalType"))) {
            changes.add(comparison.change(at.read, at.written, "values that are written as "
                    + writer.getType().getName() + " would be read as " + reader.getLogicalType().getName()));
        }
    }

    /// Avro's library ignores the precision of a decimal whose scale is negative or above it.
    private static Meaning meaningOf(Schema type) {
        Meaning meaning = Meaning.of(new AvroTypes().declaration(type));
        return meaning instanceof Meaning.Decimal it && type.getObjectProp("precision") instanceof Integer precision
                ? new Meaning.Decimal(precision, it.scale()) : meaning;
    }

    /// Compares a writer's type with the branch that Avro's readers take: that of the same full name, or else of an
    /// alias or the same short name, or else the first to which it is promoted. Avro's own check accepts any branch.
    private void union(Schema reader, Schema writer, Place at) {
        Integer named = reader.getIndexNamed(writer.getFullName());
        if (named != null && reader.getTypes().get(named).getType() == writer.getType()) {
            compare(reader.getTypes().get(named), writer, at);
            return;
        }
        Schema branch = NAMED.contains(writer.getType()) ? renamedBranch(reader, writer)
                : reader.getTypes().stream().filter(each -> decodes(each, writer)).findFirst().orElse(null);
        if (branch != null) {
            compare(branch, writer, at);
        } else if (CONTAINERS.contains(writer.getType())) {
            add(at.path, "the reader's union does not contain "
                    + writer.getFullName(), SchemaIncompatibilityType.MISSING_UNION_BRANCH);
        } else {
            askAvro(reader, writer, at.path);
        }
    }

    /// Returns the branch that has the writer's type as an alias, or else its short name; null if none does.
    private Schema renamedBranch(Schema union, Schema writer) {
        Map<OtherName, Schema> branches = otherNames.computeIfAbsent(union, _ -> {
            var all = new HashMap<OtherName, Schema>();
            for (Schema each : union.getTypes()) {
                if (!NAMED.contains(each.getType())) continue;
                all.putIfAbsent(new OtherName(each.getType(), each.getName(), false), each);
                each.getAliases().forEach(alias -> all.putIfAbsent(new OtherName(each.getType(), alias, true), each));
            }
            return all;
        });
        return branches.getOrDefault(new OtherName(writer.getType(), writer.getFullName(), true),
                branches.get(new OtherName(writer.getType(), writer.getName(), false)));
    }

    private void names(Schema reader, Schema writer, String path) {
        if (SchemaCompatibility.schemaNameEquals(reader, writer)) return;
        add(path + "/name", renamed(reader, writer), SchemaIncompatibilityType.NAME_MISMATCH);
    }

    /// The time of Avro's own check grows with the square of the symbols.
    private void enums(Schema reader, Schema writer, String path) {
        names(reader, writer, path);
        List<String> missing =
                writer.getEnumSymbols().stream().filter(each -> !reader.hasEnumSymbol(each)).sorted().toList();
        if (missing.isEmpty() || reader.hasEnumSymbol(reader.getEnumDefault())) return;
        add(path + "/symbols", "the reader's enum lacks the symbols " + missing + " and has no default",
                SchemaIncompatibilityType.MISSING_ENUM_SYMBOLS);
    }

    private void record(Schema reader, Schema writer, String path) {
        names(reader, writer, path);
        for (Schema.Field each : reader.getFields()) {
            String at = path + "/fields/" + each.pos();
            Schema.Field written = SchemaCompatibility.lookupWriterField(writer, each);
            if (written != null) {
                compare(each.schema(), written.schema(), new Place(at + "/type",
                        reader.getFullName() + "." + each.name(), writer.getFullName() + "." + written.name()));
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
            String what = each.getType() == SchemaIncompatibilityType.NAME_MISMATCH
                    ? renamed(each.getReaderFragment(), each.getWriterFragment()) : each.getMessage();
            add(path + each.getLocation().replaceFirst("/$", ""), what, each.getType());
        }
    }

    private static String renamed(Schema reader, Schema writer) {
        return writer.getFullName() + " was renamed to " + reader.getFullName() + " without an alias";
    }

    private void add(String path, String what, SchemaIncompatibilityType kind) {
        if (faults.size() >= FAULTS_MAX) return;
        faults.add(Conflict.unreadable((path.isEmpty() ? "/" : path) + ": " + what + " (" + kind + ")"));
    }
}
