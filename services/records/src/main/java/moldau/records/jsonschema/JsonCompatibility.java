package moldau.records.jsonschema;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import moldau.records.format.Comparison;
import moldau.records.format.Conflict;
import moldau.records.format.Meaning;
import moldau.records.json.PlainJson;

/// Finds the incompatibilities of two JSON Schemas: where the reader's rejects a value that the writer's allows, or
/// gives it another [Meaning]. That cannot be decided in general, so whatever is not provably compatible is reported.
/// As in other registries, `oneOf` is treated as `anyOf`, and a property with a default may become required.
///
/// The rules here look at one pair of schemas, and say what it needs of other pairs. [Claims] decides those.
final class JsonCompatibility {
    private static final int FAULTS_MAX = 100;
    /// The cost of looking at a pair in the budget of [JsonEffort], which only choices that multiply can use up.
    private static final int STEPS_PER_PAIR = 10;
    /// Extracts the literal prefix of an anchored regular expression.
    private static final Pattern BEGINNING = Pattern.compile("\\^(?>([\\w-]*)(?![?*{]))[^|]*");

    /// Something that a pair needs. It is met if the reader of one of its ways allows all that the writer does.
    ///
    /// @param fault what to report if it is not met; null if the faults of its only way say more
    private record Need(Iterable<SchemaPair> ways, String fault) {}

    private final Comparison comparison;
    private final JsonSameness sameness = new JsonSameness();
    private final Claims<SchemaPair> claims =
            new Claims<>(pair -> needsOf(pair).stream().map(each -> each.ways.iterator()).toList());
    /// These make the same schema for the same parts, so that a pair is recognized when it comes again.
    private final Map<Object, JsonKeywords> merged = new IdentityHashMap<>();
    private final Map<SchemaPair, Object> conjunctions = new HashMap<>();
    /// For each list of choices or parts, its schemas by their outlines.
    private final Map<List<?>, Map<Object, List<Object>>> outlines = new IdentityHashMap<>();
    /// The values of each of the reader's enums, which may meet thousands of the writer's choices.
    private final Map<List<?>, Set<Object>> enums = new IdentityHashMap<>();
    /// The writer's choices that are being merged with the schema around them. They may lead back to it.
    private final Set<SchemaPair> open = new HashSet<>();
    /// What was found out about the pair that was looked at last.
    private List<Need> needs;
    private List<Conflict> changes;

    private JsonCompatibility(Comparison comparison) {
        this.comparison = comparison;
    }

    static List<Conflict> of(Object reader, Object writer, Comparison comparison) {
        var found = new LinkedHashSet<Conflict>();
        try {
            JsonEffort.bounded(0, () -> new JsonCompatibility(comparison).report(pair(reader, writer, "#"), found));
        } catch (JsonEffort.TooComplex | PatternSyntaxException | StackOverflowError e) {
            if (found.stream().allMatch(Conflict::changesValues)) {
                found.add(Conflict.unreadable(
                        "#: the schemas are too complex to compare, so only the level NONE accepts this version"));
            }
        }
        return List.copyOf(found);
    }

    /// Visits each pair that a reader can meet. Meanings do not decide which of its choices takes a value.
    private Set<Conflict> report(SchemaPair whole, Set<Conflict> found) {
        var seen = new HashSet<>(Set.of(whole));
        var waiting = new ArrayDeque<>(seen);
        for (int faults = 0; !waiting.isEmpty() && faults < FAULTS_MAX; ) {
            List<Need> all = needsOf(waiting.poll());
            found.addAll(changes);
            for (Need each : all) {
                // Proving a known fault again would try all choices of the reader for each of the writer's.
                boolean isKnown = each.fault != null && found.contains(Conflict.unreadable(each.fault));
                SchemaPair way = StreamSupport.stream(each.ways.spliterator(), false)
                        .limit(isKnown ? 1 : Long.MAX_VALUE)
                        .filter(it -> each.fault == null || claims.holds(it)).findFirst().orElse(null);
                if (way == null && found.add(Conflict.unreadable(each.fault))) faults++;
                if (way != null && seen.add(way)) waiting.add(way);
            }
        }
        return found;
    }

    private List<Need> needsOf(SchemaPair pair) {
        JsonEffort.current().spend(STEPS_PER_PAIR);
        needs = new ArrayList<>();
        changes = new ArrayList<>();
        Object reader = pair.first();
        Object writer = pair.second();
        if (Boolean.FALSE.equals(writer) || Boolean.TRUE.equals(reader) || sameness.areSame(reader, writer)) {
            return needs;
        }
        if (Boolean.FALSE.equals(reader)) fault(pair.path() + ": the writer allows this, but the reader does not");
        else byChoices(unmet(JsonKeywords.of(reader), JsonKeywords.of(writer)), merged(writer), pair.path());
        return needs;
    }

    /// Pairs what mere references lead to, so that an entity is compared once, however many links it has.
    private static SchemaPair pair(Object reader, Object writer, String path) {
        JsonDocuments.Pointer ofReader = JsonKeywords.of(reader).onlyPointer();
        JsonDocuments.Pointer ofWriter = JsonKeywords.of(writer).onlyPointer();
        return new SchemaPair(ofReader == null ? reader : ofReader.target, ofWriter == null ? writer : ofWriter.target,
                ofReader == null ? path : ofReader.ref);
    }

    private void compare(Object reader, Object writer, String path) {
        if (!Boolean.TRUE.equals(reader)) needs.add(new Need(List.of(pair(reader, writer, path)), null));
    }

    private void fault(String text) {
        needs.add(new Need(List.of(), text));
    }

    /// The reader without the parts that the writer has too. Merging the writer's parts would lose some of them.
    private JsonKeywords unmet(JsonKeywords reader, JsonKeywords writer) {
        List<?> parts = reader.list("allOf");
        List<?> unmet = parts.stream().filter(part -> !hasSame(writer.list("allOf"), part)).toList();
        return unmet.size() == parts.size() ? reader : reader.with("allOf", unmet);
    }

    /// Merges a writer's schema with its `allOf` and `$ref` parts.
    private JsonKeywords merged(Object writer) {
        JsonKeywords own = JsonKeywords.of(writer);
        if (own.parts().isEmpty()) return own;
        return merged.computeIfAbsent(writer, _ -> JsonDrafts.withParts(own.all()).stream()
                .map(each -> each.without("$ref").without("allOf")).reduce(this::both).orElseThrow());
    }

    /// Merges two schemas. If they have the same keyword, only one is kept, so the result allows at least the values
    /// that fit both.
    private JsonKeywords both(JsonKeywords first, JsonKeywords second) {
        var all = new LinkedHashMap<>(second.all());
        for (List<String> each : JsonKeywords.TOGETHER) {
            if (each.stream().anyMatch(first.all()::containsKey)) all.keySet().removeAll(each);
        }
        if (!first.map("patternProperties").isEmpty() && !second.map("patternProperties").isEmpty()) {
            all.remove("additionalProperties");
        }
        all.putAll(first.all());
        // The title beside a type may name a logical type, and any other is for people.
        if (!first.all().containsKey("type") && second.all().containsKey("type")) {
            all.put("title", second.all().get("title"));
        }
        var properties = new LinkedHashMap<>(second.map("properties"));
        first.map("properties").forEach((name, schema) -> properties.merge(name, schema, this::conjunction));
        var required = new ArrayList<Object>(first.list("required"));
        required.addAll(second.list("required"));
        return new JsonKeywords(all).with("properties", properties).with("required", required);
    }

    /// A schema for the values that fit both. No part comes twice, or recursive schemas would nest these for ever.
    private Object conjunction(Object one, Object other) {
        if (JsonDrafts.withParts(JsonKeywords.of(one).all()).stream().anyMatch(each -> each.all() == other)) return one;
        return conjunctions.computeIfAbsent(new SchemaPair(one, other, null),
                _ -> Map.of("allOf", List.of(other, one)));
    }

    /// Each choice of the writer must be allowed, and by some choice of the reader.
    private void byChoices(JsonKeywords reader, JsonKeywords writer, String path) {
        for (String keyword : JsonKeywords.CHOICES) {
            if (!writer.all().containsKey(keyword)) continue;
            JsonKeywords around = writer.without(keyword);
            for (Object each : choicesNotShared(reader, writer, keyword)) {
                var choice = new SchemaPair(reader.all(), each, path);
                if (around.assertions().isEmpty()) {
                    compare(reader.all(), each, path);
                } else if (!Boolean.FALSE.equals(each) && open.add(choice)) {
                    JsonEffort.current().spend(STEPS_PER_PAIR);
                    byChoices(reader, both(merged(each), around), path);
                    open.remove(choice);
                }
            }
            return;
        }
        for (Object each : reader.list("allOf")) compare(each, writer.all(), path);
        if (reader.all().get("$ref") instanceof JsonDocuments.Pointer it) compare(it.target, writer.all(), it.ref);
        for (String keyword : JsonKeywords.CHOICES) {
            if (!reader.all().containsKey(keyword)) continue;
            for (Object type : writer.types()) {
                Object typed = (type.equals(writer.all().get("type")) ? writer : writer.with("type", type)).all();
                Iterable<SchemaPair> ways =
                        () -> likelyFirst(reader.list(keyword), typed).map(each -> pair(each, typed, path)).iterator();
                needs.add(new Need(ways, path + ": no alternative of the reader's " + keyword + " accepts every " + type
                        + " that the writer allows"));
            }
        }
        byKeywords(reader, writer, path);
    }

    /// Where two schemas differ only in their choices, those that the reader has too need no further comparison. An
    /// enum whose values have titles is written as thousands of choices.
    private List<?> choicesNotShared(JsonKeywords reader, JsonKeywords writer, String keyword) {
        List<?> choices = writer.list(keyword);
        if (!sameness.areSame(reader.without(keyword).all(), writer.without(keyword).all())) return choices;
        return choices.stream().filter(each -> !hasSame(reader.list(keyword), each)).toList();
    }

    private boolean hasSame(List<?> schemas, Object wanted) {
        return !schemas.isEmpty()
                && alike(schemas, outlines(wanted).getFirst()).stream().anyMatch(it -> sameness.areSame(it, wanted));
    }

    /// Returns all choices, after those that look like the writer's schema, so that the first try is mostly the last.
    private Stream<Object> likelyFirst(List<?> choices, Object writer) {
        return Stream.concat(outlines(writer).stream().map(each -> alike(choices, each).stream())
                .reduce(Stream::concat).orElseThrow(), choices.stream());
    }

    private List<Object> alike(List<?> choices, Object outline) {
        return outlines.computeIfAbsent(choices, _ -> {
            var all = new HashMap<Object, List<Object>>();
            for (Object each : choices) {
                for (Object key : outlines(each)) all.computeIfAbsent(key, _ -> new ArrayList<>()).add(each);
            }
            return all;
        }).getOrDefault(outline, List.of());
    }

    /// Returns two grouping keys. The first is equal for schemas with the same constraints, and differs for most
    /// others. The second has only what tells choices apart, and stays equal when a schema gains a property.
    private List<Object> outlines(Object schema) {
        JsonKeywords keywords = merged(schema);
        var properties = new HashMap<String, Object>(keywords.map("properties"));
        properties.replaceAll((_, each) -> JsonSameness.comparable(JsonKeywords.of(each).values()));
        var listed = new HashMap<>(properties);
        listed.values().removeIf(Objects::isNull);
        Object required = new HashSet<>(keywords.list("required"));
        Object kind = listed.isEmpty() ? Objects.requireNonNullElse(keywords.all().get("title"), required) : listed;
        return List.of(Arrays.asList(JsonSameness.comparable(keywords.values()), properties, keywords.notes()),
                List.of(kind));
    }

    private void byKeywords(JsonKeywords reader, JsonKeywords writer, String path) {
        List<?> types = writer.types();
        for (Object each : types) {
            boolean isAllowed = reader.types().contains(each)
                    || "integer".equals(each) && reader.types().contains("number");
            if (!isAllowed) fault(path + ": the writer allows the type " + each + ", but the reader does not");
            else if (reader.all().containsKey("type")) meaning(reader, writer, each, path);
        }
        values(reader.values(), writer.values(), path);
        if (reader.all().containsKey("const")) values(reader.without("const").values(), writer.values(), path);
        if (types.contains("string")) {
            sizes(reader, writer, "Length", path);
            for (String each : JsonKeywords.OF_TEXTS) kept(each, reader.all(), writer.all(), path);
        }
        if (types.contains("number") || types.contains("integer")) numbers(reader, writer, path);
        if (types.contains("array")) arrays(reader, writer, path);
        if (types.contains("object")) objects(reader, writer, path);
        for (String each : JsonKeywords.OPAQUE) kept(each, reader.all(), writer.all(), path);
        Object excluded = reader.all().get("not");
        if (excluded != null) {
            needs.add(new Need(List.of(pair(writer.all().getOrDefault("not", false), excluded, path)),
                    path + ": the reader's 'not' excludes more values than the writer's"));
        }
    }

    private void meaning(JsonKeywords reader, JsonKeywords writer, Object type, String path) {
        // An integer stays as it is in a plain number, but not in one of Connect's floats.
        boolean isPlain = reader.notes().stream().allMatch(Objects::isNull);
        Meaning read = reader.meaning(isPlain || reader.types().contains(type) ? type : "number");
        Meaning written = writer.meaning(type);
        if (!read.keeps(written)) changes.add(comparison.change(path, path, read.changeOf(written)));
    }

    private void kept(String keyword, Map<String, Object> reader, Map<String, Object> writer, String path) {
        if (reader.containsKey(keyword) && !sameness.areSame(reader.get(keyword), writer.get(keyword))) {
            fault(path + ": '" + keyword + "' is " + (writer.containsKey(keyword) ? "different" : "new"));
        }
    }

    private void values(List<?> allowed, List<?> written, String path) {
        if (allowed == null) return;
        if (written == null) {
            fault(path + ": the reader allows only listed values, but the writer allows any value");
            return;
        }
        Set<Object> known = allowed.size() == 1 ? comparable(allowed)
                : enums.computeIfAbsent(allowed, JsonCompatibility::comparable);
        for (Object value : written) {
            if (known.contains(JsonSameness.comparable(value))) continue;
            fault(path + ": the writer allows " + PlainJson.write(value) + ", but the reader does not");
        }
    }

    private static Set<Object> comparable(List<?> values) {
        return values.stream().map(JsonSameness::comparable).collect(Collectors.toSet());
    }

    /// @param of what follows `min` and `max` in the keywords
    private void sizes(JsonKeywords reader, JsonKeywords writer, String of, String path) {
        BigDecimal most = reader.number("max" + of);
        if (most != null && (writer.number("max" + of) == null || most.compareTo(writer.number("max" + of)) < 0)) {
            fault(path + ": the reader's max" + of + " " + most + " is lower than the writer allows");
        }
        BigDecimal least = reader.number("min" + of);
        if (least != null && least.compareTo(Objects.requireNonNullElse(writer.number("min" + of), BigDecimal.ZERO))
                > 0) {
            fault(path + ": the reader's min" + of + " " + least + " is higher than the writer requires");
        }
    }

    private void numbers(JsonKeywords reader, JsonKeywords writer, String path) {
        for (int sign : new int[] {1, -1}) {
            JsonKeywords.Extreme allowed = reader.extreme(sign);
            JsonKeywords.Extreme written = writer.extreme(sign);
            if (allowed == null) continue;
            int room = written == null ? -1 : sign * allowed.number().compareTo(written.number());
            if (room < 0 || room == 0 && allowed.isExcluded() && !written.isExcluded()) {
                fault(path + ": the reader's " + (sign > 0 ? "maximum " : "minimum ") + allowed.number()
                        + " excludes numbers that the writer allows");
            }
        }
        BigDecimal factor = reader.number("multipleOf");
        BigDecimal step = writer.number("multipleOf");
        if (step == null && !writer.types().contains("number")) step = BigDecimal.ONE;
        if (factor != null && factor.signum() > 0 && (step == null || step.remainder(factor).signum() != 0)) {
            fault(path + ": the writer allows numbers that are not a multiple of " + factor);
        }
    }

    private void arrays(JsonKeywords reader, JsonKeywords writer, String path) {
        sizes(reader, writer, "Items", path);
        if (Boolean.TRUE.equals(reader.all().get("uniqueItems"))) kept("uniqueItems", reader.all(), writer.all(), path);
        if (reader.all().containsKey("contains") && reader.leastContained().compareTo(writer.leastContained()) > 0) {
            fault(path + ": the reader's 'contains' requires items that the writer does not require");
        }
        int named = Math.max(reader.tuple().size(), writer.tuple().size());
        for (int i = 0; i <= named; i++) {
            compare(reader.item(i), writer.item(i), path + "/items" + (i < named ? "/" + i : ""));
        }
    }

    private void objects(JsonKeywords reader, JsonKeywords writer, String path) {
        sizes(reader, writer, "Properties", path);
        var alwaysWritten = new HashSet<Object>(writer.list("required"));
        for (Object name : reader.list("required")) {
            boolean hasDefault = JsonKeywords.of(reader.map("properties").get(name)).all().containsKey("default");
            if (hasDefault || alwaysWritten.contains(name)) continue;
            fault(path + ": the reader requires '" + name + "' and has no default for it, but the writer may omit"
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
        for (String keyword : JsonKeywords.DEPENDENCIES) {
            for (String name : reader.map(keyword).keySet()) {
                kept(name, reader.map(keyword), writer.map(keyword), path + "/" + keyword);
            }
        }
    }

    /// Whether it is plain that no name fits both patterns.
    private static boolean areApart(String pattern, String other) {
        JsonEffort.current().spend(1);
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
                compare(each, written.reversed().stream().reduce(this::conjunction).orElseThrow(), path);
            } else if (!comparison.isLenient()) {
                needs.add(new Need(List.of(pair(each, true, path)), path + ": the writer allows any value for this"
                        + " property, because its additionalProperties is not false"));
            }
        }
    }
}
