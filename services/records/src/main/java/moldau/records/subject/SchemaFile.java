package moldau.records.subject;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.records.json.PlainJson;

/// Tells which format a file with a schema is in.
public final class SchemaFile {
    private SchemaFile() {}

    /// Detects a schema's type from its file's name or its text.
    public static SchemaType typeOf(String file, String text) {
        String name = file.toLowerCase(Locale.ROOT);
        if (name.endsWith(".avsc")) return SchemaType.AVRO;
        if (name.endsWith(".proto")) return SchemaType.PROTOBUF;
        Object json;
        try {
            json = PlainJson.readCommented(text);
        } catch (IllegalArgumentException e) {
            if (name.endsWith(".json") || text.stripLeading().startsWith("{")) {
                throw misfit(file + ": " + e.getMessage());
            }
            return SchemaType.PROTOBUF;
        }
        if (json instanceof List || json instanceof String) return SchemaType.AVRO;
        if (json instanceof Map<?, ?> map) {
            if (Stream.of("fields", "symbols", "size").anyMatch(map::containsKey)) return SchemaType.AVRO;
            if (Stream.of("$schema", "$id", "$ref", "properties", "oneOf", "anyOf", "allOf").anyMatch(map::containsKey)
                    || "object".equals(map.get("type"))) {
                return SchemaType.JSON;
            }
            if (map.get("schema") instanceof String) {
                throw misfit(file + " is a request or response of the registry API, not a schema")
                        .hint("extract the schema", "jq -r .schema");
            }
        }
        throw Failure.usage(file + " has no recognizable schema type")
                .hint("show it in the file", "an Avro record has \"fields\", and a JSON Schema has \"$schema\"")
                .hint("or, for moldau schema, name the type", "--type avro, or --type json");
    }

    public static Failure misfit(String message) {
        return Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT", message);
    }
}
