package moldau.cli.values;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;

/// A random JSON Schema, whose values are stored as their JSON.
final class JsonSchemaSamples implements Sample.Source {
    private static final List<String> SCALARS = List.of("string", "string", "integer", "number", "boolean");

    private final Scalars scalars;
    private final Map<String, Object> schema;

    JsonSchemaSamples(Scalars scalars) {
        this.scalars = scalars;
        this.schema = object(scalars.names(6, 10), 2);
    }

    private Map<String, Object> object(List<String> names, int depth) {
        var properties = new LinkedHashMap<String, Object>();
        for (String each : names) properties.put(each, type(depth));
        return PlainJson.object("type", "object", "properties", properties, "required", names.subList(0, 1));
    }

    private Map<String, Object> type(int depth) {
        return switch (scalars.random().nextInt(depth == 0 ? 8 : 10)) {
            case 0 -> Map.of("type", List.of("null", scalars.pick(SCALARS)));
            case 1 -> Map.of("type", List.of("string", "number", "boolean"));
            case 8 -> PlainJson.object("type", "array", "items", type(depth - 1));
            case 9 -> object(scalars.names(1, 3), depth - 1);
            default -> Map.of("type", scalars.pick(SCALARS));
        };
    }

    @Override
    public String schema() {
        return PlainJson.write(schema);
    }

    @Override
    public Sample next() {
        Map<String, Object> plain = JsonFields.of(value(schema)).all();
        String json = PlainJson.write(Sample.json(plain));
        return new Sample(json.getBytes(StandardCharsets.UTF_8), plain, json,
                bytes -> Sameness.ofJson(plain, PlainJson.read(new String(bytes, StandardCharsets.UTF_8))),
                text -> Sameness.ofJson(plain, PlainJson.read(text)));
    }

    private Object value(Object type) {
        JsonFields keywords = JsonFields.of(type);
        if (keywords.all().get("type") instanceof List<?> choices) {
            return new Sample.Choice(null, value(Map.of("type", scalars.pick(choices))));
        }
        return switch (keywords.text("type")) {
            case "null" -> null;
            case "boolean" -> scalars.oneIn(2);
            case "string" -> scalars.text();
            case "integer" -> scalars.oneIn(9) ? scalars.decimal(30, 0) : BigDecimal.valueOf(scalars.whole());
            case "number" -> scalars.decimal(scalars.pick(List.of(6, 15, 30)), scalars.random().nextInt(12));
            case "array" -> scalars.some(() -> value(keywords.all().get("items")));
            default -> {
                var fields = new LinkedHashMap<String, Object>();
                keywords.object("properties").all().forEach((name, each) -> {
                    if (fields.isEmpty() || !scalars.oneIn(6)) fields.put(name, value(each));
                });
                yield fields;
            }
        };
    }
}
