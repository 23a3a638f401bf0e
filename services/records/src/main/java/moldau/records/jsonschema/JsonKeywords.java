package moldau.records.jsonschema;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.records.format.ConnectMetadata;
import moldau.records.format.LogicalType;
import moldau.records.format.Meaning;
import moldau.records.json.JsonFields;

/// Reads the constraints of one JSON Schema, hiding the differences between drafts.
record JsonKeywords(Map<String, Object> all) {
    static final List<String> CHOICES = List.of("anyOf", "oneOf");
    /// Keywords that are only compared: the reader may drop them, and neither add nor change them.
    static final List<String> OPAQUE = List.of("if", "then", "else", "contains", "maxContains", "propertyNames",
            "unevaluatedProperties", "unevaluatedItems", "$dynamicRef", "$recursiveRef");
    static final List<String> DEPENDENCIES = List.of("dependencies", "dependentRequired", "dependentSchemas");
    static final List<String> OF_TEXTS = List.of("pattern", "format", "contentEncoding", "contentMediaType");
    /// Keywords that have their meaning only together, in one schema.
    static final List<List<String>> TOGETHER = List.of(List.of("prefixItems", "items", "additionalItems"),
            List.of("if", "then", "else"), List.of("contains", "minContains", "maxContains"),
            List.of("minimum", "exclusiveMinimum"), List.of("maximum", "exclusiveMaximum"));
    /// Keywords that decide which values are valid. All others, such as `description`, are annotations.
    private static final Set<String> ASSERTIONS = Stream.of(CHOICES, OPAQUE, DEPENDENCIES, OF_TEXTS, List.of("$ref",
            "allOf", "not", "type", "const", "enum", "multipleOf", "minimum", "exclusiveMinimum", "maximum",
            "exclusiveMaximum", "minLength", "maxLength", "prefixItems", "items", "additionalItems", "minItems",
            "maxItems", "uniqueItems", "minContains", "properties", "patternProperties", "additionalProperties",
            "required", "minProperties", "maxProperties")).flatMap(List::stream).collect(Collectors.toSet());
    private static final List<String> TYPES = List.of("null", "boolean", "number", "string", "array", "object");

    /// A numeric minimum or maximum, which may be exclusive.
    record Extreme(BigDecimal number, boolean isExcluded) {}

    /// @param schema a map, or a boolean schema, which has no keywords
    static JsonKeywords of(Object schema) {
        return new JsonKeywords(schema instanceof Map ? JsonFields.of(schema).all() : Map.of());
    }

    List<?> list(String keyword) {
        return all.get(keyword) instanceof List<?> list ? list : List.of();
    }

    Map<String, Object> map(String keyword) {
        return of(all.get(keyword)).all;
    }

    /// Returns a numeric keyword's value, or null if it is absent.
    BigDecimal number(String keyword) {
        return all.get(keyword) instanceof BigDecimal number ? number : null;
    }

    Set<String> assertions() {
        return all.keySet().stream().filter(ASSERTIONS::contains).collect(Collectors.toSet());
    }

    /// The annotations with which Connect's converters say what a value means. Each may be null.
    List<Object> notes() {
        return Arrays.asList(LogicalType.named(String.valueOf(all.get("title"))), all.get(ConnectMetadata.TYPE),
                all.get(ConnectMetadata.PARAMETERS));
    }

    /// What its values of one type mean. A `format` is left out, because it is compared as a constraint.
    Meaning meaning(Object type) {
        var own = new HashMap<>(Map.of("type", type));
        for (String each : List.of("title", ConnectMetadata.TYPE, ConnectMetadata.PARAMETERS)) {
            if (all.containsKey(each)) own.put(each, all.get(each));
        }
        return Meaning.of(new JsonSchemaTypes().declaration(own));
    }

    /// Returns its `$ref` if it asks for nothing else, and otherwise null. Generators put a reference into `allOf` to
    /// give it a description.
    JsonDocuments.Pointer onlyPointer() {
        if (parts().size() != 1 || assertions().size() != 1) return null;
        return all.get("$ref") instanceof JsonDocuments.Pointer pointer ? pointer
                : of(parts().getFirst()).onlyPointer();
    }

    /// The schemas that a value must fit as well.
    List<Object> parts() {
        var parts = new ArrayList<Object>(list("allOf"));
        if (all.get("$ref") instanceof JsonDocuments.Pointer pointer) parts.add(pointer.target);
        return parts;
    }

    /// Its parts, and the choices of which a value must fit some.
    List<Object> alternatives() {
        List<Object> alternatives = parts();
        alternatives.addAll(list("oneOf"));
        alternatives.addAll(list("anyOf"));
        return alternatives;
    }

    JsonKeywords with(String keyword, Object value) {
        var changed = new LinkedHashMap<>(all);
        changed.put(keyword, value);
        return new JsonKeywords(changed);
    }

    JsonKeywords without(String keyword) {
        var changed = new LinkedHashMap<>(all);
        changed.remove(keyword);
        return new JsonKeywords(changed);
    }

    /// The only values that fit; null if they are not listed.
    List<?> values() {
        if (all.containsKey("const")) return Collections.singletonList(all.get("const"));
        return all.containsKey("enum") ? list("enum") : null;
    }

    List<?> types() {
        if (all.get("type") instanceof String type) return List.of(type);
        if (all.containsKey("type")) return list("type");
        return values() == null ? TYPES : values().stream().map(JsonKeywords::typeOf).distinct().toList();
    }

    private static String typeOf(Object value) {
        return switch (value) {
            case null -> "null";
            case Boolean _ -> "boolean";
            case BigDecimal number -> number.stripTrailingZeros().scale() <= 0 ? "integer" : "number";
            case String _ -> "string";
            case List<?> _ -> "array";
            default -> "object";
        };
    }

    /// @param sign 1 for the greatest, -1 for the least
    /// @return null if there is none
    Extreme extreme(int sign) {
        String excluding = sign > 0 ? "exclusiveMaximum" : "exclusiveMinimum";
        BigDecimal included = number(sign > 0 ? "maximum" : "minimum");
        BigDecimal excluded = number(excluding);
        if (excluded != null && (included == null || sign * excluded.compareTo(included) <= 0)) {
            return new Extreme(excluded, true);
        }
        return included == null ? null : new Extreme(included, Boolean.TRUE.equals(all.get(excluding)));
    }

    /// The schemas of the first items of a list.
    List<?> tuple() {
        return all.containsKey("prefixItems") ? list("prefixItems") : list("items");
    }

    Object item(int index) {
        if (index < tuple().size()) return tuple().get(index);
        return all.getOrDefault(all.get("items") instanceof List ? "additionalItems" : "items", true);
    }

    BigDecimal leastContained() {
        return number("minContains") == null ? BigDecimal.ONE : number("minContains");
    }

    /// The schemas that a property of this name must fit.
    List<Object> property(String name) {
        var schemas = new ArrayList<>();
        if (map("properties").containsKey(name)) schemas.add(map("properties").get(name));
        map("patternProperties").forEach((pattern, schema) -> {
            JsonEffort.current().spend(pattern.length());
            if (new JsonPattern(pattern).matches(name)) schemas.add(schema);
        });
        return schemas.isEmpty() ? List.of(others()) : schemas;
    }

    /// The schema of properties that are not named.
    Object others() {
        return all.getOrDefault("additionalProperties", true);
    }
}
