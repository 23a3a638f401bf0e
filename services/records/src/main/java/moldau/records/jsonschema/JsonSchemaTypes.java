package moldau.records.jsonschema;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import moldau.base.failure.InputLimit;
import moldau.records.format.ConnectMetadata;
import moldau.records.format.DataType;
import moldau.records.format.DataType.Simple;
import moldau.records.format.Declaration;
import moldau.records.format.LogicalType;
import moldau.records.format.TimeValue;

/// Finds the [DataType] of a JSON Schema whose references [JsonDocuments] has followed.
final class JsonSchemaTypes {
    /// References may form a circle.
    private static final int REFERENCES_MAX = 16;

    private final Map<Object, DataType> found = new IdentityHashMap<>();
    private final Set<DataType> unfinished = new HashSet<>();
    /// How many types have led to the present one. References can make that far more than the text is deep.
    private int depth;

    Declaration declaration(Object schema) {
        Map<String, Object> notes = annotations(schema);
        Object given = notes.get("default");
        DataType type = of(schema);
        if (!notes.containsKey(ConnectMetadata.INDEX) && !ConnectMetadata.adoptsDefaultOf(type)) {
            notes.remove("default");
        }
        return new Declaration(type, false, given == null ? Declaration.NO_DEFAULT : () -> given, connect(notes));
    }

    /// The keywords of a schema, together with those of the one schema that it refers to or makes nullable. It has
    /// the keyword `nullable` if any of them allows null.
    private static Map<String, Object> annotations(Object schema) {
        var all = new HashMap<String, Object>();
        Object next = schema;
        for (int followed = 0; next != null && followed < REFERENCES_MAX; followed++) {
            JsonKeywords keywords = JsonKeywords.of(next);
            keywords.all().forEach(all::putIfAbsent);
            List<Object> others = keywords.alternatives();
            if (others.removeIf(each -> JsonKeywords.of(each).types().equals(List.of("null")))
                    || keywords.list("type").contains("null")) {
                all.put("nullable", true);
            }
            next = others.size() == 1 ? others.getFirst() : null;
        }
        return all;
    }

    /// Confluent's converter keeps a Connect schema's name in `title`. In other schemas, that is a text for people.
    private static ConnectMetadata connect(Map<String, Object> keywords) {
        var properties = new HashMap<>(keywords);
        boolean isOfConnect = keywords.keySet().stream().anyMatch(each -> each.startsWith("connect."))
                || LogicalType.named(String.valueOf(keywords.get("title"))) != null
                || JsonKeywords.of(keywords).map("properties").values().stream()
                        .anyMatch(each -> JsonKeywords.of(each).all().containsKey(ConnectMetadata.INDEX));
        if (isOfConnect) {
            properties.put(ConnectMetadata.NAME, keywords.get("title"));
            properties.put(ConnectMetadata.DOC, keywords.get("description"));
        }
        if (keywords.get("default") != null && (isOfConnect || !keywords.containsKey("nullable"))) {
            properties.put(ConnectMetadata.DEFAULT, true);
        }
        return ConnectMetadata.of(properties);
    }

    private DataType of(Object schema) {
        if (found.containsKey(schema)) return found.get(schema);
        InputLimit.JSON_DEPTH.check(++depth, "a chain of types in the schema");
        // A schema that leads back to itself without an object in between gets no type there.
        found.put(schema, Simple.ANY);
        JsonKeywords keywords = JsonKeywords.of(schema);
        var types = new ArrayList<DataType>();
        ConnectMetadata connect = connect(keywords.all());
        LogicalType logical = LogicalType.named(connect.name());
        for (Object name : typeNames(keywords)) {
            DataType type = named(String.valueOf(name), keywords, schema);
            types.add(logical == null ? type : logical.on(type, connect.scale()));
        }
        for (Object each : keywords.alternatives()) types.add(of(each));
        boolean isChoice = keywords.list("oneOf").size() + keywords.list("anyOf").size() > 1;
        found.put(schema, merged(DataType.oneOf(types), isChoice));
        depth--;
        return found.get(schema);
    }

    /// An object does not say which of several schemas it follows, so it may have the fields of each.
    ///
    /// @param isChoice whether it follows only some of them, so that their defaults need not apply
    private DataType merged(DataType type, boolean isChoice) {
        if (!(type instanceof DataType.OneOf)) return type;
        var all = new DataType.Fields(null, ConnectMetadata.NONE);
        for (DataType branch : type.branches()) {
            if (!(branch instanceof DataType.Fields object) || unfinished.contains(object)) return type;
            for (String name : object.types().keySet()) {
                all.add(name, (isChoice ? Declaration.OPEN : object.declaration(name)).withType(type.field(name)));
                if (!isChoice && object.demands(name)) all.demand(name);
            }
        }
        return all;
    }

    private static List<?> typeNames(JsonKeywords keywords) {
        if (keywords.all().containsKey("type") || keywords.values() != null) return keywords.types();
        return keywords.map("properties").isEmpty() ? List.of() : List.of("object");
    }

    private DataType named(String type, JsonKeywords keywords, Object schema) {
        Object ofConnect = keywords.all().get(ConnectMetadata.TYPE);
        return switch (type) {
            case "boolean" -> Simple.BOOLEAN;
            case "integer" -> String.valueOf(ofConnect).matches("int(8|16|32)") ? Simple.INT32 : Simple.INT64;
            case "number" -> "float32".equals(ofConnect) ? Simple.FLOAT : Simple.DOUBLE;
            case "string" -> switch (String.valueOf(keywords.all().get("format"))) {
                case "date" -> Simple.DATE;
                case "date-time" -> new DataType.Time(TimeValue.Kind.INSTANT, 9);
                default -> "bytes".equals(ofConnect) ? Simple.BYTES : Simple.TEXT;
            };
            case "array" -> new DataType.ListOf(keywords.tuple().isEmpty() ? declaration(keywords.item(0))
                    : Declaration.of(DataType.oneOf(IntStream.rangeClosed(0, keywords.tuple().size())
                            .mapToObj(i -> of(keywords.item(i))).toList())));
            case "object" -> object(keywords, schema);
            default -> Simple.ANY;
        };
    }

    private DataType object(JsonKeywords keywords, Object schema) {
        if (keywords.map("properties").isEmpty()) {
            DataType others = of(keywords.others());
            return others == Simple.ANY ? others : new DataType.MapOf(declaration(keywords.others()));
        }
        var fields = new DataType.Fields(null, connect(keywords.all()));
        found.put(schema, fields);
        unfinished.add(fields);
        for (var each : keywords.map("properties").entrySet()) fields.add(each.getKey(), declaration(each.getValue()));
        for (Object each : keywords.list("required")) fields.demand(String.valueOf(each));
        unfinished.remove(fields);
        return fields;
    }
}
