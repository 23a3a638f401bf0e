package moldau.console.api;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import moldau.console.http.Refusal;
import moldau.registry.json.JsonFields;

/// Fields of what a page sent. What is missing or of another kind is named.
record Given(Map<String, Object> fields) {
    static Given of(byte[] sent) {
        return new Given(JsonFields.read(new String(sent, StandardCharsets.UTF_8)).all());
    }

    String text(String name, String otherwise) {
        Object value = fields.get(name);
        if (value == null) return otherwise;
        if (value instanceof String text) return text;
        throw new Refusal(400, name + " must be a text");
    }

    String text(String name) {
        String text = text(name, null);
        if (text == null || text.isEmpty()) throw new Refusal(400, name + " is missing");
        return text;
    }

    long number(String name, long otherwise) {
        Object value = fields.get(name);
        if (value == null) return otherwise;
        try {
            if (value instanceof BigDecimal number) return number.longValueExact();
            if (value instanceof String text) return Long.parseLong(text.strip());
        } catch (ArithmeticException | NumberFormatException e) {
            throw new Refusal(400, name + " is no whole number: " + value);
        }
        throw new Refusal(400, name + " must be a number");
    }

    boolean flag(String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }

    /// Texts by name; empty if there are none.
    Map<String, String> texts(String name) {
        Object value = fields.get(name);
        if (value == null) return Map.of();
        if (!(value instanceof Map<?, ?> map)) throw new Refusal(400, name + " must be an object");
        var texts = new java.util.LinkedHashMap<String, String>();
        map.forEach((key, each) -> texts.put((String) key, each == null ? null : each.toString()));
        return texts;
    }
}
