package moldau.tables.rows;

import java.util.LinkedHashMap;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import moldau.records.value.ReadAs;

/// How the user wants a topic's records to be read.
///
/// @param schema of the values that are plain JSON; null if they have none
/// @param schemaText as the user has written it; empty without a schema
public record RecordFormat(ReadAs keyAs, ReadAs valueAs, ParsedSchema schema, String schemaText) {
    public static final RecordFormat AUTO = new RecordFormat(ReadAs.AUTO, ReadAs.AUTO, null, "");

    /// @throws IllegalArgumentException if the schema is not valid
    public RecordFormat withSchema(SchemaType type, String text) {
        ParsedSchema parsed = type.parse(text, new LinkedHashMap<>());
        if (type == SchemaType.JSON) JsonTypeNames.check(PlainJson.read(text));
        return new RecordFormat(keyAs, valueAs, parsed, text);
    }
}
