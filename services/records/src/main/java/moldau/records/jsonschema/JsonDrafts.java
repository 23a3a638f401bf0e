package moldau.records.jsonschema;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Rewrites a JSON Schema so that [JsonCompatibility] can compare each keyword on its own, regardless of the draft.
final class JsonDrafts {
    private static final Pattern DRAFT = Pattern.compile("json-schema\\.org/draft[-/](0[467]|2019|2020)");
    /// The draft that first has a keyword.
    private static final Map<String, Integer> SINCE = Map.ofEntries(Map.entry("const", 6), Map.entry("contains", 6),
            Map.entry("propertyNames", 6), Map.entry("if", 7), Map.entry("then", 7), Map.entry("else", 7),
            Map.entry("dependentRequired", 2019), Map.entry("dependentSchemas", 2019), Map.entry("minContains", 2019),
            Map.entry("maxContains", 2019), Map.entry("unevaluatedProperties", 2019),
            Map.entry("unevaluatedItems", 2019), Map.entry("prefixItems", 2020));
    /// Keywords for which it depends on the value which properties and items count as evaluated.
    private static final List<String> CONDITIONS = List.of("anyOf", "oneOf", "if", "then", "else", "dependencies",
            "dependentSchemas", "$dynamicRef", "$recursiveRef");
    private static final List<String> OF_ITEMS = List.of("prefixItems", "items", "additionalItems", "contains");
    private static final List<String> OF_NAMES = List.of("properties", "patternProperties");
    private static final int PARTS_MAX = 200;

    private JsonDrafts() {}

    /// Removes the keywords that the document's draft ignores, because writers are not bound by them.
    static void dropIgnored(Map<String, Object> schema, String named) {
        var found = DRAFT.matcher(named);
        if (!found.find()) return;
        int draft = Integer.parseInt(found.group(1));
        if (draft <= 7 && schema.containsKey("$ref")) schema.keySet().retainAll(Set.of("$ref", "default"));
        schema.keySet().removeIf(keyword -> SINCE.getOrDefault(keyword, 0) > draft);
    }

    /// Rewrites `unevaluatedProperties` and `unevaluatedItems`, whose meaning depends on the neighboring keywords. If
    /// it is the same for all values, the former becomes `additionalProperties`. Otherwise the neighbors are copied
    /// into the keyword's value, so that it compares as different when they change.
    static void settleUnevaluated(Map<String, Object> schema) {
        Object items = schema.get("unevaluatedItems");
        Object others = schema.get("unevaluatedProperties");
        if (!asks(items) && !asks(others)) return;
        List<JsonKeywords> parts = withParts(schema);
        // With too many parts, a unique object makes this keyword differ from that of every other schema.
        Object unknown = parts.size() > PARTS_MAX ? new Object() : "";
        List<Object> conditions = values(parts, CONDITIONS);
        if (asks(items)) {
            schema.put("unevaluatedItems", List.of(unknown, items, conditions, values(parts, OF_ITEMS)));
        }
        if (!asks(others)) return;
        List<Object> rest = values(parts, List.of("additionalProperties"));
        if (!conditions.isEmpty() || parts.size() > PARTS_MAX) {
            schema.put("unevaluatedProperties", List.of(unknown, others, conditions, rest, values(parts, OF_NAMES)));
            return;
        }
        schema.remove("unevaluatedProperties");
        if (!rest.isEmpty() || !values(parts, List.of("unevaluatedProperties")).isEmpty()) return;
        for (String keyword : OF_NAMES) {
            var named = new LinkedHashMap<>(parts.getFirst().map(keyword));
            for (JsonKeywords each : parts) each.map(keyword).keySet().forEach(name -> named.putIfAbsent(name, true));
            schema.put(keyword, named);
        }
        schema.put("additionalProperties", others);
    }

    private static boolean asks(Object schema) {
        return schema != null && !Boolean.TRUE.equals(schema);
    }

    /// Returns the schema, followed by all that it includes through `allOf` and `$ref`. Stops once there are more than
    /// [#PARTS_MAX].
    static List<JsonKeywords> withParts(Map<String, Object> schema) {
        var parts = new ArrayList<>(List.of(new JsonKeywords(schema)));
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.add(schema);
        for (int i = 0; i < parts.size(); i++) {
            for (Object each : parts.get(i).parts()) {
                if (parts.size() > PARTS_MAX) return parts;
                if (seen.add(each)) parts.add(JsonKeywords.of(each));
            }
        }
        return parts;
    }

    private static List<Object> values(List<JsonKeywords> parts, List<String> keywords) {
        var values = new ArrayList<>();
        for (JsonKeywords each : parts) {
            for (String keyword : keywords) {
                if (each.all().get(keyword) != null) values.add(Map.of(keyword, each.all().get(keyword)));
            }
        }
        return values;
    }
}
