package moldau.records.jsonschema;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/// Decides whether parts of two JSON Schemas differ only in annotations that give their values no meaning.
final class JsonSameness {
    private final Claims<SchemaPair> claims = new Claims<>(JsonSameness::needs);

    /// @param one a schema, a list of them, or the value of another keyword
    boolean areSame(Object one, Object other) {
        var below = new ArrayList<SchemaPair>();
        return mayBeSame(one, other, below) && below.stream().allMatch(claims::holds);
    }

    private static List<Iterator<SchemaPair>> needs(SchemaPair pair) {
        JsonKeywords one = JsonKeywords.of(pair.first());
        JsonKeywords other = JsonKeywords.of(pair.second());
        var below = new ArrayList<SchemaPair>();
        boolean mayBe = one.assertions().equals(other.assertions()) && one.notes().equals(other.notes())
                && one.assertions().stream()
                        .allMatch(it -> mayBeSame(it, one.all().get(it), other.all().get(it), below));
        return mayBe ? below.stream().map(each -> List.of(each).iterator()).toList()
                : List.of(Collections.emptyIterator());
    }

    /// Compares one keyword's values. Inside `const` and `enum`, and as a property's name, a key such as `description`
    /// is significant and not an annotation.
    private static boolean mayBeSame(String keyword, Object one, Object other, List<SchemaPair> below) {
        if (keyword.equals("const") || keyword.equals("enum")) {
            return Objects.equals(comparable(one), comparable(other));
        }
        boolean hasNames = keyword.equals("properties") || keyword.equals("patternProperties")
                || JsonKeywords.DEPENDENCIES.contains(keyword);
        BiPredicate<Object, Object> same = (x, y) -> mayBeSame(x, y, below);
        return hasNames && one instanceof Map<?, ?> a && other instanceof Map<?, ?> b
                ? a.keySet().equals(b.keySet()) && a.keySet().stream().allMatch(it -> same.test(a.get(it), b.get(it)))
                : same.test(one, other);
    }

    /// @param below gets the pairs of schemas that must be the same too
    private static boolean mayBeSame(Object one, Object other, List<SchemaPair> below) {
        return switch (one) {
            case JsonDocuments.Pointer a when other instanceof JsonDocuments.Pointer b ->
                    mayBeSame(a.target, b.target, below);
            case Map<?, ?> _ when other instanceof Map || Boolean.TRUE.equals(other) ->
                    below.add(new SchemaPair(one, other, null));
            case Boolean a when other instanceof Map -> a && below.add(new SchemaPair(one, other, null));
            case List<?> a when other instanceof List<?> b -> a.size() == b.size()
                    && IntStream.range(0, a.size()).allMatch(i -> mayBeSame(a.get(i), b.get(i), below));
            case BigDecimal a when other instanceof BigDecimal b -> a.compareTo(b) == 0;
            case null, default -> Objects.equals(one, other);
        };
    }

    /// Returns a canonical form of a value for hashing, so that long enums need not be compared pairwise.
    static Object comparable(Object value) {
        JsonEffort.current().spend(1);
        return switch (value) {
            case BigDecimal number -> number.stripTrailingZeros();
            case List<?> list -> list.stream().map(JsonSameness::comparable).toList();
            case Map<?, ?> map -> {
                var each = new LinkedHashMap<Object, Object>(map);
                each.replaceAll((_, below) -> comparable(below));
                yield each;
            }
            case null, default -> value;
        };
    }
}
