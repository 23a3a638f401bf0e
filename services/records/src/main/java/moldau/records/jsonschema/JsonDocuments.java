package moldau.records.jsonschema;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;

/// A JSON Schema and those that it was given as references, with each `$ref` followed. Nothing is looked for
/// elsewhere.
final class JsonDocuments {
    /// The base URI of a schema without `$id`. No real host can have this name (RFC 2606).
    static final String BASE = "https://schema.invalid/";
    /// Keywords that hold data and not schemas, so that a `$ref` inside them is not a reference.
    private static final Set<String> VALUES = Set.of("const", "enum", "default", "examples");
    /// Keywords that hold a map from names to schemas.
    private static final Set<String> NAMES = Set.of("properties", "patternProperties", "definitions", "$defs",
            "dependencies", "dependentSchemas");

    /// A resolved `$ref`, which replaces its text in the tree. It is compared by identity, because schemas can be
    /// cyclic.
    static final class Pointer {
        final String ref;
        final Object target;

        Pointer(String ref, Object target) {
            this.ref = ref;
            this.target = target;
        }
    }

    private final Map<String, String> texts;
    private final Map<String, Object> trees = new LinkedHashMap<>();
    /// Schemas within the documents that have an `$id`.
    private final Map<String, Object> identified = new HashMap<>();
    /// The anchors, grouped by the nearest enclosing schema that has its own URI.
    private final Map<Object, Map<String, Object>> anchors = new IdentityHashMap<>();
    private final Object root;

    /// @throws IllegalArgumentException if a `$ref` leads nowhere
    JsonDocuments(String text, SequencedMap<String, String> references) {
        texts = new HashMap<>(references);
        root = PlainJson.read(text);
        references.forEach((name, each) -> {
            trees.put(name, PlainJson.read(each));
            if (trees.get(name) instanceof Map<?, ?> map && map.get("$id") instanceof String id) texts.put(id, each);
        });
        trees.put(BASE, root);
        for (Object each : trees.values()) walk(each, each, this::identify);
        var all = new ArrayList<Map.Entry<Map<String, Object>, String>>();
        for (Object each : trees.values()) {
            String draft = String.valueOf(JsonKeywords.of(each).all().get("$schema"));
            walk(each, each, (schema, home) -> {
                if (schema.get("$ref") instanceof String ref) {
                    schema.put("$ref", new Pointer(ref, follow(ref, home, each)));
                }
                all.add(Map.entry(schema, draft));
            });
        }
        // Drop ignored keywords only now, because a $ref may point into one of them.
        all.forEach(each -> JsonDrafts.dropIgnored(each.getKey(), each.getValue()));
        all.forEach(each -> JsonDrafts.settleUnevaluated(each.getKey()));
    }

    private void identify(Map<String, Object> schema, Object home) {
        var names = new ArrayList<String>();
        if (id(schema) instanceof String id) names.add(id.replaceFirst("#$", ""));
        if (schema.get("$anchor") instanceof String anchor) names.add("#" + anchor);
        for (String each : names) {
            identified.put(each, schema);
            anchors.computeIfAbsent(home, _ -> new HashMap<>()).put(each, schema);
        }
    }

    private static Object id(Map<String, Object> schema) {
        return schema.getOrDefault("$id", schema.get("id"));
    }

    Object root() {
        return root;
    }

    /// Returns the text of the referenced schema with this URI.
    String text(String address) {
        String text = find(texts, address);
        if (text == null) throw unknown(address.replace(BASE, ""));
        return text;
    }

    /// Looks up a URI. Both it and the names may be relative, so without an exact match the longest name with a
    /// matching suffix wins.
    private static <T> T find(Map<String, T> named, String address) {
        if (named.containsKey(address)) return named.get(address);
        return named.keySet().stream()
                .filter(name -> tail(address).endsWith(tail(name)) || tail(name).endsWith(tail(address)))
                .max(Comparator.comparing(String::length)).map(named::get).orElse(null);
    }

    private static String tail(String name) {
        return "/" + name.replaceFirst("^(\\.{0,2}/)+", "");
    }

    /// Visits every subschema, together with its nearest enclosing schema that has its own URI.
    ///
    /// @param outer that enclosing schema for `value`
    static void walk(Object value, Object outer, BiConsumer<Map<String, Object>, Object> visitor) {
        if (value instanceof List<?> list) list.forEach(each -> walk(each, outer, visitor));
        if (!(value instanceof Map)) return;
        Map<String, Object> schema = JsonFields.of(value).all();
        Object home = id(schema) instanceof String id && !id.isEmpty() && !id.startsWith("#") ? schema : outer;
        visitor.accept(schema, home);
        schema.forEach((keyword, below) -> {
            if (NAMES.contains(keyword) && below instanceof Map<?, ?> named) {
                named.values().forEach(each -> walk(each, home, visitor));
            } else if (!VALUES.contains(keyword)) {
                walk(below, home, visitor);
            }
        });
    }

    private Object follow(String ref, Object home, Object document) {
        int hash = ref.indexOf('#');
        String address = hash < 0 ? ref : ref.substring(0, hash);
        String fragment = hash < 0 ? "" : ref.substring(hash + 1);
        if (JsonSchema.isDraft(address)) return true;
        Object start = address.isEmpty() ? home : find(trees, address);
        if (start == null) start = find(identified, address);
        if (start == null) throw unknown(address);
        Object at = within(start, fragment);
        // Fall back to the document's root: some generators give each subschema an `$id`, but still write pointers from
        // the root.
        if (at == null && address.isEmpty()) at = within(document, fragment);
        if (at == null) throw new IllegalArgumentException("the $ref '" + ref + "' cannot be resolved");
        return at;
    }

    /// Resolves a URI fragment, which is an anchor or a JSON pointer. Returns null if it names nothing.
    private Object within(Object start, String fragment) {
        if (fragment.isEmpty()) return start;
        if (!fragment.startsWith("/")) {
            return anchors.getOrDefault(start, Map.of()).getOrDefault("#" + fragment, identified.get("#" + fragment));
        }
        Object at = start;
        String pointer = URLDecoder.decode(fragment.substring(1).replace("+", "%2B"), StandardCharsets.UTF_8);
        for (String step : pointer.split("/")) at = below(at, step.replace("~1", "/").replace("~0", "~"));
        return at;
    }

    private static Object below(Object at, String step) {
        if (at instanceof Map<?, ?> map) return map.get(step);
        return at instanceof List<?> list && step.matches("\\d{1,6}") && Integer.parseInt(step) < list.size()
                ? list.get(Integer.parseInt(step)) : null;
    }

    private static IllegalArgumentException unknown(String address) {
        return new IllegalArgumentException("the $ref '" + address + "' is not among the schema's references, and"
                + " URLs are not fetched: register that schema, and add it as a reference");
    }
}
