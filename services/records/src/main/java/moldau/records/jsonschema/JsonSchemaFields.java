package moldau.records.jsonschema;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.records.format.FieldType;
import moldau.records.format.ValueType;

/// What a JSON Schema says beyond the types of its outermost fields: which may be missing, null, or any object.
final class JsonSchemaFields {
    private JsonSchemaFields() {}

    /// @param root whose references [JsonDocuments] has followed
    static Map<String, FieldType> refined(Map<String, FieldType> fields, Object root) {
        List<JsonKeywords> parts = reached(List.of(root), JsonKeywords::parts);
        List<JsonKeywords> branches = reached(List.of(root), JsonKeywords::alternatives);
        fields.replaceAll((name, field) -> {
            List<Object> properties =
                    branches.stream().map(each -> (Object) each.map("properties").get(name)).filter(Objects::nonNull)
                            .toList();
            Set<Object> named = reached(properties, JsonKeywords::alternatives).stream()
                    .filter(each -> each.all().containsKey("type") || each.values() != null)
                    .flatMap(each -> each.types().stream()).collect(Collectors.toSet());
            boolean isRequired = parts.stream().anyMatch(each -> each.list("required").contains(name));
            ValueType type = field.type();
            // A type does not show an object that declares no properties.
            if (named.contains("object") && type instanceof ValueType.Simple) {
                var open = new ValueType.MapOf(ValueType.Simple.UNKNOWN);
                type = type == ValueType.Simple.UNKNOWN ? open : new ValueType.Mixed(List.of(type, open));
            }
            return new FieldType(type, isRequired, named.contains("null"));
        });
        return fields;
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
}
