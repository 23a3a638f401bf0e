package moldau.records.format;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.records.json.PlainJson;

/// Finds the incompatibilities of two JSON Schemas: where the reader's rejects a value that the writer's allows. That
/// cannot be decided in general, so whatever is not provably compatible is reported. As in other registries, `oneOf` is
/// treated as `anyOf`, and a property with a default may become required.
final class JsonCompatibility {
    /// The cost of one comparison in the budget of [JsonEffort].
    private static final int STEPS_PER_COMPARISON = 5;
    private static final int DEPTH_MAX = 200;
    private static final List<String> CHOICES = List.of("anyOf", "oneOf");
    /// Keywords that are only compared: the reader may drop them, and neither add nor change them.
    private static final List<String> OPAQUE = List.of("if", "then", "else", "contains", "maxContains", "propertyNames",
            "unevaluatedProperties", "unevaluatedItems", "$dynamicRef", "$recursiveRef");
    private static final List<String> DEPENDENCIES = List.of("dependencies", "dependentRequired", "dependentSchemas");
    private static final List<String> OF_TEXTS = List.of("pattern", "format", "contentEncoding", "contentMediaType");
    /// Keywords that have their meaning only together, in one schema.
    private static final List<List<String>> TOGETHER = List.of(List.of("prefixItems", "items", "additionalItems"),
            List.of("if", "then", "else"), List.of("contains", "minContains", "maxContains"),
            List.of("minimum", "exclusiveMinimum"), List.of("maximum", "exclusiveMaximum"));
    /// Keywords that decide which values are valid. All others, such as `description`, are annotations.
    private static final Set<String> ASSERTIONS = Stream.of(CHOICES, OPAQUE, DEPENDENCIES, OF_TEXTS, List.of("$ref",
            "allOf", "not", "type", "const", "enum", "multipleOf", "minimum", "exclusiveMinimum", "maximum",
            "exclusiveMaximum", "minLength", "maxLength", "prefixItems", "items", "additionalItems", "minItems",
            "maxItems", "uniqueItems", "minContains", "properties", "patternProperties", "additionalProperties",
            "required", "minProperties", "maxProperties")).flatMap(List::stream).collect(Collectors.toSet());
    /// Extracts the literal prefix of an anchored regular expression.
    private static final Pattern BEGINNING = Pattern.compile("\\^(?>([\\w-]*)(?![?*{]))[^|]*");

    /// Pairs of schemas, by identity.
    private static final class Pairs {
        private final Map<Object, Set<Object>> all = new IdentityHashMap<>();

        boolean add(Object first, Object second) {
            return all.computeIfAbsent(first, _ -> Collections.newSetFromMap(new IdentityHashMap<>())).add(second);
        }

        void remove(Object first, Object second) {
            all.get(first).remove(second);
        }
    }

    /// The pairs of schemas that are being compared. Reaching one again means a cycle, which adds no incompatibility.
    private final Pairs open = new Pairs();
    private final boolean isLenient;
    private List<String> found = new ArrayList<>();
    private int depth;

    private JsonCompatibility(boolean isLenient) {
        this.isLenient = isLenient;
    }

    /// @param isLenient whether the writer is trusted to send no property that its schema does not name
    static List<String> of(Object reader, Object writer, boolean isLenient) {
        var narrowings = new JsonCompatibility(isLenient);
        try {
            return JsonEffort.bounded(0, () -> {
                narrowings.compare(reader, writer, "#");
                return narrowings.found.stream().distinct().toList();
            });
        } catch (JsonEffort.TooComplex | PatternSyntaxException | StackOverflowError e) {
            return List.of("#: the schemas are too complex to compare");
        }
    }

    private void step() {
        JsonEffort.current().spend(STEPS_PER_COMPARISON);
        if (depth > DEPTH_MAX) throw new JsonEffort.TooComplex();
    }

    private void compare(Object reader, Object writer, String path) {
        step();
        if (Boolean.FALSE.equals(writer) || Boolean.TRUE.equals(reader) || asksTheSame(reader, writer)) return;
        if (Boolean.FALSE.equals(reader)) {
            found.add(path + ": the writer allows this, but the reader does not");
        } else if (open.add(reader, writer)) {
            depth++;
            byChoices(unmet(JsonKeywords.of(reader), JsonKeywords.of(writer)), merged(JsonKeywords.of(writer)),
                    path);
            depth--;
            open.remove(reader, writer);
        }
    }

    private boolean allows(Runnable comparison) {
        List<String> outer = found;
        found = new ArrayList<>();
        comparison.run();
        boolean allows = found.isEmpty();
        found = outer;
        return allows;
    }

    /// The reader without the parts that the writer has too. Merging the writer's parts would lose some of them.
    private JsonKeywords unmet(JsonKeywords reader, JsonKeywords writer) {
        List<?> parts = reader.list("allOf");
        List<?> unmet = parts.stream()
                .filter(part -> writer.list("allOf").stream().noneMatch(each -> asksTheSame(part, each))).toList();
        return unmet.size() == parts.size() ? reader : reader.with("allOf", unmet);
    }

    /// Whether two schemas, or two lists of them, differ in annotations at most.
    private boolean asksTheSame(Object one, Object other) {
        return asksTheSame(one, other, new Pairs());
    }

    private boolean asksTheSame(Object one, Object other, Pairs seen) {
        step();
        return switch (one) {
            case JsonDocuments.Pointer a when other instanceof JsonDocuments.Pointer b ->
                    !seen.add(a.target, b.target) || asksTheSame(a.target, b.target, seen);
            case Map<?, ?> a when other instanceof Map<?, ?> b -> assertions(a).equals(assertions(b))
                    && assertions(a).stream().allMatch(it -> isSameKeyword(it, a.get(it), b.get(it), seen));
            case Map<?, ?> a -> Boolean.TRUE.equals(other) && assertions(a).isEmpty();
            case Boolean a when other instanceof Map<?, ?> b -> a && assertions(b).isEmpty();
            case List<?> a when other instanceof List<?> b -> areSame(a, b, (x, y) -> asksTheSame(x, y, seen));
            case null, default -> same(one, other);
        };
    }

    private static Set<Object> assertions(Map<?, ?> schema) {
        return schema.keySet().stream().filter(ASSERTIONS::contains).collect(Collectors.toSet());
    }

    /// Compares one keyword's values. Inside `const` and `enum`, and as a property's name, a key such as `description`
    /// is significant and not an annotation.
    private boolean isSameKeyword(Object keyword, Object one, Object other, Pairs seen) {
        if (keyword.equals("const") || keyword.equals("enum")) return same(one, other);
        boolean hasNames = keyword.equals("properties") || keyword.equals("patternProperties")
                || DEPENDENCIES.contains(keyword);
        return hasNames && one instanceof Map<?, ?> a && other instanceof Map<?, ?> b
                ? areSame(a, b, (x, y) -> asksTheSame(x, y, seen)) : asksTheSame(one, other, seen);
    }

    private boolean same(Object one, Object other) {
        step();
        return switch (one) {
            case Map<?, ?> a when other instanceof Map<?, ?> b -> areSame(a, b, this::same);
            case List<?> a when other instanceof List<?> b -> areSame(a, b, this::same);
            case BigDecimal a when other instanceof BigDecimal b -> a.compareTo(b) == 0;
            case null, default -> Objects.equals(one, other);
        };
    }

    private static boolean areSame(Map<?, ?> a, Map<?, ?> b, BiPredicate<Object, Object> same) {
        return a.keySet().equals(b.keySet()) && a.keySet().stream().allMatch(it -> same.test(a.get(it), b.get(it)));
    }

    private static boolean areSame(List<?> a, List<?> b, BiPredicate<Object, Object> same) {
        boolean areSame = a.size() == b.size();
        for (int i = 0; areSame && i < a.size(); i++) areSame = same.test(a.get(i), b.get(i));
        return areSame;
    }

    /// Merges a writer's schema with its `allOf` and `$ref` parts. If two have the same keyword, only one is kept, so
    /// the result allows at least the same values.
    private JsonKeywords merged(JsonKeywords writer) {
        if (writer.parts().isEmpty()) return writer;
        depth++;
        step();
        JsonKeywords whole = writer.without("$ref").without("allOf");
        for (Object each : writer.parts()) whole = both(whole, merged(JsonKeywords.of(each)));
        depth--;
        return whole;
    }

    private static JsonKeywords both(JsonKeywords first, JsonKeywords second) {
        var all = new LinkedHashMap<>(second.all());
        for (List<String> each : TOGETHER) {
            if (each.stream().anyMatch(first.all()::containsKey)) all.keySet().removeAll(each);
        }
        if (!first.map("patternProperties").isEmpty() && !second.map("patternProperties").isEmpty()) {
            all.remove("additionalProperties");
        }
        all.putAll(first.all());
        var properties = new LinkedHashMap<>(second.map("properties"));
        first.map("properties").forEach((name, schema) -> properties.merge(name, schema,
                (one, other) -> Map.of("allOf", List.of(other, one))));
        var required = new ArrayList<Object>(first.list("required"));
        required.addAll(second.list("required"));
        return new JsonKeywords(all).with("properties", properties).with("required", required);
    }

    /// Each choice of the writer must be allowed, and by some choice of the reader.
    private void byChoices(JsonKeywords reader, JsonKeywords writer, String path) {
        for (String keyword : CHOICES) {
            if (!writer.all().containsKey(keyword)) continue;
            for (Object each : choicesNotShared(reader, writer, keyword)) {
                if (Boolean.FALSE.equals(each) || !open.add(reader.all(), each)) continue;
                byChoices(reader, both(merged(JsonKeywords.of(each)), writer.without(keyword)), path);
                open.remove(reader.all(), each);
            }
            return;
        }
        for (Object each : reader.parts()) compare(each, writer.all(), path);
        for (String keyword : CHOICES) {
            if (!reader.all().containsKey(keyword)) continue;
            for (Object type : writer.types()) {
                Object typed = writer.with("type", type).all();
                if (reader.list(keyword).stream().anyMatch(each -> allows(() -> compare(each, typed, path)))) continue;
                found.add(path + ": no alternative of the reader's " + keyword + " accepts every " + type + " that the"
                        + " writer allows");
            }
        }
        byKeywords(reader, writer, path);
    }

    /// Where two schemas differ only in their choices, those that the reader has too need no further comparison. An
    /// enum whose values have titles is written as thousands of choices.
    private List<?> choicesNotShared(JsonKeywords reader, JsonKeywords writer, String keyword) {
        if (!asksTheSame(reader.without(keyword).all(), writer.without(keyword).all())) return writer.list(keyword);
        Map<Object, List<Object>> alike = reader.list(keyword).stream().collect(Collectors.groupingBy(this::outline));
        return writer.list(keyword).stream().filter(each -> alike.getOrDefault(outline(each), List.of()).stream()
                .noneMatch(other -> asksTheSame(other, each))).toList();
    }

    /// Returns a grouping key that is equal for schemas with the same constraints, and differs for most others.
    private Object outline(Object schema) {
        JsonKeywords keywords = JsonKeywords.of(schema);
        if (keywords.all().get("$ref") instanceof JsonDocuments.Pointer it) keywords = JsonKeywords.of(it.target);
        var properties = new LinkedHashMap<String, Object>(keywords.map("properties"));
        properties.replaceAll((_, each) -> comparable(JsonKeywords.of(each).values()));
        return Arrays.asList(comparable(keywords.values()), properties);
    }

    private void byKeywords(JsonKeywords reader, JsonKeywords writer, String path) {
        List<?> types = writer.types();
        for (Object each : types) {
            boolean isAllowed = reader.types().contains(each)
                    || "integer".equals(each) && reader.types().contains("number");
            if (!isAllowed) found.add(path + ": the writer allows the type " + each + ", but the reader does not");
        }
        values(reader.values(), writer.values(), path);
        if (reader.all().containsKey("const")) values(reader.without("const").values(), writer.values(), path);
        if (types.contains("string")) {
            sizes(reader, writer, "Length", path);
            for (String each : OF_TEXTS) kept(each, reader.all(), writer.all(), path);
        }
        if (types.contains("number") || types.contains("integer")) numbers(reader, writer, path);
        if (types.contains("array")) arrays(reader, writer, path);
        if (types.contains("object")) objects(reader, writer, path);
        for (String each : OPAQUE) kept(each, reader.all(), writer.all(), path);
        Object excluded = reader.all().get("not");
        if (excluded != null && !allows(() -> compare(writer.all().getOrDefault("not", false), excluded, path))) {
            found.add(path + ": the reader's 'not' excludes more values than the writer's");
        }
    }

    private void kept(String keyword, Map<String, Object> reader, Map<String, Object> writer, String path) {
        if (reader.containsKey(keyword) && !asksTheSame(reader.get(keyword), writer.get(keyword))) {
            found.add(path + ": '" + keyword + "' is " + (writer.containsKey(keyword) ? "different" : "new"));
        }
    }

    private void values(List<?> allowed, List<?> written, String path) {
        if (allowed == null) return;
        if (written == null) {
            found.add(path + ": the reader allows only listed values, but the writer allows any value");
            return;
        }
        Set<Object> known = allowed.stream().map(this::comparable).collect(Collectors.toSet());
        for (Object value : written) {
            if (known.contains(comparable(value))) continue;
            found.add(path + ": the writer allows " + PlainJson.write(value) + ", but the reader does not");
        }
    }

    /// Returns a canonical form of a value for hashing, so that long enums need not be compared pairwise.
    private Object comparable(Object value) {
        step();
        return switch (value) {
            case BigDecimal number -> number.stripTrailingZeros();
            case List<?> list -> list.stream().map(this::comparable).toList();
            case Map<?, ?> map -> {
                var each = new LinkedHashMap<Object, Object>(map);
                each.replaceAll((_, below) -> comparable(below));
                yield each;
            }
            case null, default -> value;
        };
    }

    /// @param of what follows `min` and `max` in the keywords
    private void sizes(JsonKeywords reader, JsonKeywords writer, String of, String path) {
        BigDecimal most = reader.number("max" + of);
        if (most != null && (writer.number("max" + of) == null || most.compareTo(writer.number("max" + of)) < 0)) {
            found.add(path + ": the reader's max" + of + " " + most + " is lower than the writer allows");
        }
        BigDecimal least = reader.number("min" + of);
        if (least != null && least.compareTo(Objects.requireNonNullElse(writer.number("min" + of), BigDecimal.ZERO))
                > 0) {
            found.add(path + ": the reader's min" + of + " " + least + " is higher than the writer requires");
        }
    }

    private void numbers(JsonKeywords reader, JsonKeywords writer, String path) {
        for (int sign : new int[] {1, -1}) {
            JsonKeywords.Extreme allowed = reader.extreme(sign);
            JsonKeywords.Extreme written = writer.extreme(sign);
            if (allowed == null) continue;
            int room = written == null ? -1 : sign * allowed.number().compareTo(written.number());
            if (room < 0 || room == 0 && allowed.isExcluded() && !written.isExcluded()) {
                found.add(path + ": the reader's " + (sign > 0 ? "maximum " : "minimum ") + allowed.number()
                        + " excludes numbers that the writer allows");
            }
        }
        BigDecimal factor = reader.number("multipleOf");
        BigDecimal step = writer.number("multipleOf");
        if (step == null && !writer.types().contains("number")) step = BigDecimal.ONE;
        if (factor != null && factor.signum() > 0 && (step == null || step.remainder(factor).signum() != 0)) {
            found.add(path + ": the writer allows numbers that are not a multiple of " + factor);
        }
    }

    private void arrays(JsonKeywords reader, JsonKeywords writer, String path) {
        sizes(reader, writer, "Items", path);
        if (Boolean.TRUE.equals(reader.all().get("uniqueItems"))) kept("uniqueItems", reader.all(), writer.all(), path);
        if (reader.all().containsKey("contains") && reader.leastContained().compareTo(writer.leastContained()) > 0) {
            found.add(path + ": the reader's 'contains' requires items that the writer does not require");
        }
        int named = Math.max(reader.tuple().size(), writer.tuple().size());
        for (int i = 0; i <= named; i++) {
            compare(reader.item(i), writer.item(i), path + "/items" + (i < named ? "/" + i : ""));
        }
    }

    private void objects(JsonKeywords reader, JsonKeywords writer, String path) {
        sizes(reader, writer, "Properties", path);
        for (Object name : reader.list("required")) {
            boolean hasDefault = JsonKeywords.of(reader.map("properties").get(name)).all().containsKey("default");
            if (hasDefault || writer.list("required").contains(name)) continue;
            found.add(path + ": the reader requires '" + name + "' and has no default for it, but the writer may omit"
                    + " it");
        }
        var names = new LinkedHashSet<>(reader.map("properties").keySet());
        names.addAll(writer.map("properties").keySet());
        for (String name : names) property(reader, writer, name, path + "/properties/" + name);
        var patterns = new LinkedHashSet<>(reader.map("patternProperties").keySet());
        patterns.addAll(writer.map("patternProperties").keySet());
        for (String each : patterns) {
            compare(reader.map("patternProperties").getOrDefault(each, reader.others()),
                    writer.map("patternProperties").getOrDefault(each, writer.others()),
                    path + "/patternProperties/" + each);
            if (writer.map("patternProperties").containsKey(each)) continue;
            // A property that matches the reader's new pattern may also match one of the writer's patterns.
            writer.map("patternProperties").forEach((old, schema) -> {
                if (areApart(each, old)) return;
                compare(reader.map("patternProperties").get(each), schema, path + "/patternProperties/" + each);
            });
        }
        compare(reader.others(), writer.others(), path + "/additionalProperties");
        for (String keyword : DEPENDENCIES) {
            for (String name : reader.map(keyword).keySet()) {
                kept(name, reader.map(keyword), writer.map(keyword), path + "/" + keyword);
            }
        }
    }

    /// Whether it is plain that no name fits both patterns.
    private boolean areApart(String pattern, String other) {
        step();
        var one = BEGINNING.matcher(pattern);
        var two = BEGINNING.matcher(other);
        return one.matches() && two.matches() && !one.group(1).startsWith(two.group(1))
                && !two.group(1).startsWith(one.group(1));
    }

    private void property(JsonKeywords reader, JsonKeywords writer, String name, String path) {
        List<Object> written = writer.property(name);
        if (written.contains(false)) return;
        boolean isOpen = !writer.map("properties").containsKey(name) && written.equals(List.of(true));
        for (Object each : reader.property(name)) {
            if (!isOpen) {
                compare(each, written.size() == 1 ? written.getFirst() : Map.of("allOf", written), path);
            } else if (!isLenient && !allows(() -> compare(each, true, path))) {
                found.add(path + ": the writer allows any value for this property, because its additionalProperties is"
                        + " not false");
            }
        }
    }
}
