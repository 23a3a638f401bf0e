package moldau.tables.rows;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.records.format.ConnectMetadata;
import moldau.records.format.Declaration;
import moldau.records.format.SchemaType;
import moldau.records.json.PlainJson;

/// A key or a value together with its schema, as Kafka Connect's `JsonConverter` writes them by default.
record EmbeddedSchema(Map<?, ?> schema, Object payload) {
    private static final String BEGINNING = "{\"schema\":{\"type\":";

    /// Returns null for any other text.
    static EmbeddedSchema of(String text) {
        try {
            return text.startsWith(BEGINNING) && PlainJson.readRecord(text) instanceof Map<?, ?> both
                    && both.size() == 2 && both.containsKey("payload") && both.get("schema") instanceof Map<?, ?> schema
                    ? new EmbeddedSchema(schema, both.get("payload")) : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /// @throws Misfit if the schema is not one of Connect's
    Declaration declaration() {
        try {
            return SchemaType.JSON.parse(PlainJson.write(jsonSchema(schema)), new LinkedHashMap<>()).declaration(null);
        } catch (IllegalArgumentException e) {
            throw new Misfit("the value's own schema is not valid: " + e.getMessage());
        }
    }

    /// The same schema as a JSON Schema with Connect's annotations, whose types the registry knows.
    private static Map<String, Object> jsonSchema(Object given) {
        if (!(given instanceof Map<?, ?> schema && schema.get("type") instanceof String type)) {
            throw Misfit.of("each part of the value's own schema", "an object with a type", given);
        }
        Map<String, Object> ofType = switch (type) {
            case "boolean" -> Map.of("type", "boolean");
            case "int8", "int16", "int32", "int64" -> Map.of("type", "integer", ConnectMetadata.TYPE, type);
            case "float" -> Map.of("type", "number", ConnectMetadata.TYPE, "float32");
            case "double" -> Map.of("type", "number");
            case "string" -> Map.of("type", "string");
            case "bytes" -> Map.of("type", "string", ConnectMetadata.TYPE, type);
            case "array" -> Map.of("type", "array", "items", jsonSchema(schema.get("items")));
            // A map whose keys are no strings is written as a list of pairs, and becomes JSON text.
            case "map" -> schema.get("keys") instanceof Map<?, ?> keys && "string".equals(keys.get("type"))
                    ? Map.of("type", "object", "additionalProperties", jsonSchema(schema.get("values"))) : Map.of();
            case "struct" -> Map.of("type", "object", "properties", properties(schema.get("fields")));
            default -> throw Misfit.of("each type in the value's own schema", "one of Kafka Connect's", type);
        };
        var keywords = new LinkedHashMap<>(ofType);
        if (schema.get("name") instanceof String name) keywords.put("title", name);
        if (schema.get("parameters") instanceof Map<?, ?> all) keywords.put(ConnectMetadata.PARAMETERS, all);
        return keywords;
    }

    private static Map<String, Object> properties(Object fields) {
        if (!(fields instanceof List<?> list)) throw Misfit.of("the fields of a struct", "a list", fields);
        var properties = new LinkedHashMap<String, Object>();
        for (Object each : list) {
            if (!(each instanceof Map<?, ?> field && field.get("field") instanceof String name)) {
                throw Misfit.of("each field of a struct", "an object with a name", each);
            }
            properties.put(name, jsonSchema(field));
        }
        return properties;
    }
}
