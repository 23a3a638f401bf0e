package moldau.records.json;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/// Typed access to a JSON object. A field of the wrong type causes an `IllegalArgumentException` that names it. A null
/// field counts as missing.
public record JsonFields(Map<String, Object> all) {
    @SuppressWarnings("unchecked")
    public static JsonFields of(Object value) {
        if (value instanceof Map<?, ?> map) return new JsonFields((Map<String, Object>) map);
        throw new IllegalArgumentException("expected a JSON object");
    }

    public static JsonFields read(String text) {
        return of(PlainJson.read(text));
    }

    public boolean has(String name) {
        return all.get(name) != null;
    }

    public String text(String name) {
        if (!has(name)) throw new IllegalArgumentException("'" + name + "' is missing");
        return text(name, null);
    }

    public String text(String name, String otherwise) {
        return has(name) ? as(String.class, name, "a string") : otherwise;
    }

    public int number(String name) {
        if (!has(name)) throw new IllegalArgumentException("'" + name + "' is missing");
        return number(name, 0);
    }

    /// Returns an integer field, which may also be a string of digits, or `otherwise` if it is missing.
    public int number(String name, int otherwise) {
        if (!has(name)) return otherwise;
        try {
            return all.get(name) instanceof String text ? Integer.parseInt(text)
                    : as(BigDecimal.class, name, "a number").intValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException("'" + name + "' must be a 32-bit integer, not " + all.get(name));
        }
    }

    public boolean flag(String name) {
        return has(name) && as(Boolean.class, name, "true or false");
    }

    /// Returns an object field, or an empty object if it is missing.
    public JsonFields object(String name) {
        return has(name) ? of(as(Map.class, name, "an object")) : new JsonFields(Map.of());
    }

    /// Returns a field that is a list of objects, or an empty list if it is missing.
    public List<JsonFields> objects(String name) {
        List<?> list = has(name) ? as(List.class, name, "a list") : List.of();
        return list.stream().map(JsonFields::of).toList();
    }

    private <T> T as(Class<T> kind, String name, String words) {
        if (kind.isInstance(all.get(name))) return kind.cast(all.get(name));
        throw new IllegalArgumentException("'" + name + "' must be " + words);
    }
}
