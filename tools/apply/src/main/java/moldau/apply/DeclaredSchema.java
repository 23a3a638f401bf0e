package moldau.apply;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaFile;
import moldau.records.subject.SchemaType;

/// One version of a subject, as a file has it.
///
/// @param definition its references to subjects of the file give a position in their list, and not a version number
/// @param isUnchecked whether it may break the subject's compatibility level
record DeclaredSchema(YamlValue at, SchemaDefinition definition, boolean isUnchecked) {
    private static final String FILE = "file";
    static final String SCHEMA = "schema";
    private static final String TYPE = "type";
    private static final String REFERENCES = "references";
    static final String METADATA = "metadata";
    static final String RULES = "rules";
    private static final String UNCHECKED = "unchecked";

    static DeclaredSchema read(YamlValue at, FileInputs inputs) {
        YamlValue source = at.withKeys(List.of(FILE, SCHEMA, TYPE, REFERENCES, METADATA, RULES, UNCHECKED))
                .exactlyOne(List.of(FILE, SCHEMA));
        if (source.isMap()) throw source.problem(source.name() + " takes a text: put it in single quotes, or after |");
        String text = source.name().equals(FILE) ? inputs.read(source, InputLimit.SCHEMA) : source.text();
        if (text.isBlank()) throw source.problem("the schema is empty");
        SchemaType type = at.find(TYPE).map(it -> it.oneOf(List.of(SchemaType.values())))
                .orElseGet(() -> detectedType(source, text));
        List<SchemaDefinition.Use> references = at.find(REFERENCES).stream().flatMap(it -> it.items().stream())
                .map(DeclaredSchema::reference).toList();
        var definition = new SchemaDefinition(type.name(), text, references,
                at.find(METADATA).map(DeclaredSchema::jsonObject).orElse(null),
                at.find(RULES).map(DeclaredSchema::jsonObject).orElse(null));
        return new DeclaredSchema(at, definition, at.find(UNCHECKED).map(YamlValue::flag).orElse(false));
    }

    private static SchemaType detectedType(YamlValue source, String text) {
        try {
            return SchemaFile.typeOf(source.name().equals(FILE) ? source.text() : "the schema", text);
        } catch (Failure e) {
            throw source.problem(e.getMessage() + (e.exit() == Exit.USAGE ? ": add the key " + TYPE : ""));
        }
    }

    private static SchemaDefinition.Use reference(YamlValue at) {
        at.withKeys(List.of("name", "subject", "version"));
        return new SchemaDefinition.Use(at.get("name").text(), at.get("subject").text(),
                at.get("version").integer(1, Integer.MAX_VALUE));
    }

    /// @return null for an empty object, as the registry stores it
    private static Object jsonObject(YamlValue at) {
        try {
            Map<String, Object> fields = JsonFields.read(at.text()).all();
            return fields.isEmpty() ? null : fields;
        } catch (IllegalArgumentException e) {
            throw at.problem(at.name() + " takes the text of a JSON object: " + e.getMessage());
        }
    }

    /// Builds the YAML entry of a schema for export. This is the inverse of [#read].
    static Object entry(SchemaDefinition definition, boolean isUnchecked) {
        List<?> references = definition.references().stream().map(SchemaDefinition.Use::json).toList();
        return PlainJson.object(TYPE, definition.type().toLowerCase(Locale.ROOT), UNCHECKED, isUnchecked ? true : null,
                REFERENCES, references.isEmpty() ? null : references, METADATA, jsonText(definition.metadata()),
                RULES, jsonText(definition.ruleSet()), SCHEMA, definition.text());
    }

    private static String jsonText(Object object) {
        return object == null ? null : PlainJson.write(PlainJson.sorted(object));
    }
}
