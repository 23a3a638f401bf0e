package moldau.trials.tables;

import static moldau.records.json.PlainJson.object;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import moldau.records.json.PlainJson;
import moldau.trials.tables.Shape.Scalar;

/// JSON with a JSON Schema.
final class JsonValues implements ValueFormat {
    private final ObjectMapper json = new ObjectMapper();

    @Override
    public String type() {
        return "JSON";
    }

    @Override
    public List<Scalar> scalars() {
        return List.of(Scalar.BOOLEAN, Scalar.LONG, Scalar.DOUBLE, Scalar.STRING);
    }

    @Override
    public String schema(Shape.Struct shape) {
        return PlainJson.write(typeOf(shape));
    }

    private static Object typeOf(Shape shape) {
        return switch (shape) {
            case Shape.Struct struct -> {
                Map<String, Object> properties = object();
                struct.fields().forEach(each -> properties.put(each.name(), typeOf(each.shape())));
                yield object("type", "object", "properties", properties);
            }
            case Shape.ListOf(Shape item) -> object("type", "array", "items", typeOf(item));
            case Shape.MapOf(Shape item) -> object("type", "object", "additionalProperties", typeOf(item));
            case Scalar scalar -> object("type", switch (scalar) {
                case BOOLEAN -> "boolean";
                case LONG -> "integer";
                case DOUBLE -> "number";
                default -> "string";
            });
        };
    }

    @Override
    public byte[] encode(Shape.Struct shape, Object value) throws IOException {
        return json.writeValueAsBytes(value);
    }
}
