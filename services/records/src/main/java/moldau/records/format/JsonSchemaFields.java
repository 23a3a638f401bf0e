package moldau.records.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.records.format.DataType.Simple;
import moldau.records.format.FieldType.Kind;

/// The outermost fields of a JSON Schema, with the types that [JsonSchemaTypes] gives them in SQL.
final class JsonSchemaFields {
    private JsonSchemaFields() {}

    /// @param root whose references [JsonDocuments] has followed
    static Map<String, FieldType> of(Object root) {
        var fields = new LinkedHashMap<String, FieldType>();
        DataType whole = new JsonSchemaTypes().declaration(root).type();
        if (!(whole.spelled() instanceof DataType.Fields object)) return fields;
        List<JsonKeywords> parts = reached(List.of(root), JsonKeywords::parts);
        List<JsonKeywords> branches = reached(List.of(root), JsonSchemaFields::alternatives);
        object.types().forEach((name, type) -> {
            List<Object> properties =
                    branches.stream().map(each -> (Object) each.map("properties").get(name)).filter(Objects::nonNull)
                            .toList();
            Set<Object> named = reached(properties, JsonSchemaFields::alternatives).stream()
                    .filter(each -> each.all().containsKey("type") || each.values() != null)
                    .flatMap(each -> each.types().stream()).collect(Collectors.toSet());
            boolean isRequired = parts.stream().anyMatch(each -> each.list("required").contains(name));
            fields.put(name, new FieldType(kind(type, named.contains("object")), isRequired, named.contains("null"),
                    type == Simple.INT64 || type == Simple.INT32));
        });
        return fields;
    }

    private static List<Object> alternatives(JsonKeywords schema) {
        List<Object> all = schema.parts();
        all.addAll(schema.list("oneOf"));
        all.addAll(schema.list("anyOf"));
        return all;
    }

    /// These schemas, and all that `next` leads to from them. References may form a circle.
    private static List<JsonKeywords> reached(List<Object> first, Function<JsonKeywords, List<Object>> next) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        var reached = new ArrayList<JsonKeywords>();
        for (Object each : first) if (seen.add(each)) reached.add(JsonKeywords.of(each));
        for (int i = 0; i < reached.size(); i++) {
            for (Object each : next.apply(reached.get(i))) if (seen.add(each)) reached.add(JsonKeywords.of(each));
        }
        return reached;
    }

    /// @param mayBeObject the type does not show an object that declares no properties
    private static Kind kind(DataType type, boolean mayBeObject) {
        var kinds = EnumSet.noneOf(Kind.class);
        if (mayBeObject) kinds.add(Kind.STRUCTURE);
        if (type != Simple.ANY) type.branches().forEach(each -> kinds.add(kind(each)));
        return kinds.size() == 1 ? kinds.iterator().next() : Kind.ANY;
    }

    private static Kind kind(DataType type) {
        if (type instanceof DataType.Logical logical) {
            return logical.spelled() == Simple.TEXT || logical.spelled() == Simple.DOUBLE ? kind(logical.spelled())
                    : Kind.ANY;
        }
        if (type.isNumber()) return Kind.NUMBER;
        if (type == Simple.BOOLEAN) return Kind.BOOLEAN;
        return type instanceof Simple || type instanceof DataType.Time ? Kind.TEXT : Kind.STRUCTURE;
    }
}
