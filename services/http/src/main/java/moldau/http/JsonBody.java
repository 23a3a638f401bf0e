package moldau.http;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.records.json.JsonFields;

/// The fields of a JSON request body. A missing or mistyped field is refused with status 400 and its name.
public record JsonBody(Map<String, Object> fields) {
    public static JsonBody of(byte[] sent) {
        return new JsonBody(JsonFields.read(new String(sent, StandardCharsets.UTF_8)).all());
    }

    public String text(String name, String otherwise) {
        Object value = fields.get(name);
        if (value == null) return otherwise;
        if (value instanceof String text) return text;
        throw new Refusal(400, name + " must be a string");
    }

    public String text(String name) {
        String text = text(name, null);
        if (text == null || text.isEmpty()) throw new Refusal(400, name + " is missing");
        return text;
    }

    public long number(String name, long otherwise) {
        Object value = fields.get(name);
        if (value == null) return otherwise;
        try {
            if (value instanceof BigDecimal number) return number.longValueExact();
            if (value instanceof String text) return Long.parseLong(text.strip());
        } catch (ArithmeticException | NumberFormatException e) {
            throw new Refusal(400, name + " must be an integer, not " + value);
        }
        throw new Refusal(400, name + " must be a number");
    }

    /// A number that is refused outside `[least, most]`, so that no narrowing can turn it into another.
    public int number(String name, int otherwise, int least, int most) {
        long number = number(name, otherwise);
        if (number < least || number > most) {
            throw new Refusal(400, name + " must be a number from " + least + " to " + most);
        }
        return (int) number;
    }

    /// Returns a required integer that is not negative, such as a partition number.
    public int count(String name) {
        return number(name, -1, 0, Integer.MAX_VALUE);
    }

    public List<Integer> counts(String name) {
        return list(name).stream().map(each -> new JsonBody(Collections.singletonMap(name, each)).count(name)).toList();
    }

    public List<JsonBody> objects(String name) {
        return list(name).stream().map(each -> {
            if (!(each instanceof Map<?, ?> map)) throw new Refusal(400, name + " must be a list of objects");
            var object = new HashMap<String, Object>();
            map.forEach((key, value) -> object.put((String) key, value));
            return new JsonBody(object);
        }).toList();
    }

    private List<Object> list(String name) {
        if (fields.get(name) instanceof List<?> list) return Collections.unmodifiableList(list);
        throw new Refusal(400, name + " must be a list");
    }

    public boolean flag(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    /// Returns an object field as a map of strings, which is empty if the field is absent.
    public Map<String, String> texts(String name) {
        Object value = fields.get(name);
        if (value == null) return Map.of();
        if (!(value instanceof Map<?, ?> map)) throw new Refusal(400, name + " must be an object");
        var texts = new java.util.LinkedHashMap<String, String>();
        map.forEach((key, each) -> texts.put((String) key, each == null ? null : each.toString()));
        return texts;
    }
}
