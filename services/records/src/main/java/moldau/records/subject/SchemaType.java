package moldau.records.subject;

import java.util.Locale;
import java.util.SequencedMap;
import moldau.records.avro.AvroSchema;
import moldau.records.format.ParsedSchema;
import moldau.records.jsonschema.JsonSchema;
import moldau.records.protobuf.ProtobufSchema;

/// The formats, by the names that the API has for them.
public enum SchemaType {
    AVRO, JSON, PROTOBUF;

    /// @throws IllegalArgumentException if there is none of that name
    public static SchemaType named(String name) {
        for (SchemaType each : values()) if (each.name().equals(name.toUpperCase(Locale.ROOT))) return each;
        throw new IllegalArgumentException("the schema type must be AVRO, JSON or PROTOBUF, not '" + name + "'");
    }

    /// Parses a schema without reading any file or URL.
    ///
    /// @param references the texts of all referenced schemas by reference name, each after its own dependencies
    /// @throws IllegalArgumentException if the text is not a valid schema of this type
    public ParsedSchema parse(String text, SequencedMap<String, String> references) {
        if (text.isBlank()) throw new IllegalArgumentException("the schema is empty");
        try {
            return switch (this) {
                case AVRO -> AvroSchema.parse(text, references);
                case JSON -> JsonSchema.parse(text, references);
                case PROTOBUF -> ProtobufSchema.parse(text, references);
            };
        } catch (IllegalArgumentException e) {
            throw e;
        } catch (RuntimeException e) {
            // Each library has exceptions of its own for a bad text, and lets some of Java's through.
            throw new IllegalArgumentException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("the schema is nested too deeply");
        }
    }
}
