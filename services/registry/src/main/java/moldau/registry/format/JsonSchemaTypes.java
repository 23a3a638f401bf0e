package moldau.registry.format;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import moldau.registry.format.DataType.Simple;

/// Finds the [DataType] of a JSON Schema whose references [JsonDocuments] has followed.
final class JsonSchemaTypes {
    private final Map<Object, DataType> found = new IdentityHashMap<>();
    private final Set<DataType> unfinished = new HashSet<>();

    DataType of(Object schema) {
        if (found.containsKey(schema)) return found.get(schema);
        // A schema that leads back to itself without an object in between gets no type there.
        found.put(schema, Simple.ANY);
        JsonKeywords keywords = JsonKeywords.of(schema);
        var types = new ArrayList<DataType>();
        for (Object name : typeNames(keywords)) types.add(named(String.valueOf(name), keywords, schema));
        for (List<?> others : List.of(keywords.parts(), keywords.list("oneOf"), keywords.list("anyOf"))) {
            for (Object each : others) types.add(of(each));
        }
        found.put(schema, merged(DataType.oneOf(types)));
        return found.get(schema);
    }

    /// An object does not say which of several schemas it follows, so it may have the fields of each.
    private DataType merged(DataType type) {
        if (!(type instanceof DataType.OneOf)) return type;
        var all = new DataType.Fields(null);
        for (DataType branch : type.branches()) {
            if (!(branch instanceof DataType.Fields object) || unfinished.contains(object)) return type;
            for (String name : object.types().keySet()) all.add(name, type.field(name), DataType.Details.NONE);
        }
        return all;
    }

    private static List<?> typeNames(JsonKeywords keywords) {
        if (keywords.all().containsKey("type") || keywords.values() != null) return keywords.types();
        return keywords.map("properties").isEmpty() ? List.of() : List.of("object");
    }

    private DataType named(String type, JsonKeywords keywords, Object schema) {
        return switch (type) {
            case "boolean" -> Simple.BOOLEAN;
            case "integer" -> Simple.INT64;
            case "number" -> Simple.DOUBLE;
            case "string" -> switch (String.valueOf(keywords.all().get("format"))) {
                case "date" -> Simple.DATE;
                case "date-time" -> new DataType.Time(DataType.Time.Kind.INSTANT, 9);
                default -> Simple.TEXT;
            };
            case "array" -> new DataType.ListOf(DataType.oneOf(
                    IntStream.rangeClosed(0, keywords.tuple().size()).mapToObj(i -> of(keywords.item(i))).toList()));
            case "object" -> object(keywords, schema);
            default -> Simple.ANY;
        };
    }

    private DataType object(JsonKeywords keywords, Object schema) {
        if (keywords.map("properties").isEmpty()) {
            DataType others = of(keywords.others());
            return others == Simple.ANY ? others : new DataType.MapOf(others);
        }
        var fields = new DataType.Fields(null);
        found.put(schema, fields);
        unfinished.add(fields);
        keywords.map("properties").forEach((name, each) -> fields.add(name, of(each), DataType.Details.NONE));
        unfinished.remove(fields);
        return fields;
    }
}
