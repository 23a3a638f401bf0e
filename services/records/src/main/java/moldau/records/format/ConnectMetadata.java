package moldau.records.format;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import moldau.records.json.JsonFields;

/// What a converter of Kafka Connect has noted in a schema, because the format cannot express it. A part that was not
/// noted is null.
///
/// @param type such as `int16` or `map`
/// @param index of a field in JSON Schema, whose properties have no order
/// @param hasDefault whether the default also belongs to the Connect schema. In Connect, it takes the place of null.
/// @param mapKey the keys of a map, if they are more than plain strings
public record ConnectMetadata(String name, Integer version, String doc, String type, Map<String, String> parameters,
        Integer index, boolean hasDefault, Declaration mapKey) {
    public static final String NAME = "connect.name";
    public static final String VERSION = "connect.version";
    public static final String DOC = "connect.doc";
    public static final String TYPE = "connect.type";
    public static final String PARAMETERS = "connect.parameters";
    public static final String DEFAULT = "connect.default";
    public static final String INTERNAL_TYPE = "connect.internal.type";
    public static final String MAP_KEY = "connect.map.key";
    public static final String INDEX = "connect.index";
    /// The parameters of a decimal.
    public static final String SCALE = "scale";
    public static final String PRECISION = "connect.decimal.precision";

    public static final ConnectMetadata NONE = of(Map.of());

    /// @param properties by the names that they have in Avro
    public static ConnectMetadata of(Map<String, ?> properties) {
        var parameters = new LinkedHashMap<String, String>();
        if (properties.get(PARAMETERS) instanceof Map<?, ?> given) {
            given.forEach((name, value) -> parameters.put(name.toString(), String.valueOf(value)));
        }
        return new ConnectMetadata(text(properties.get(NAME)), integer(properties.get(VERSION)),
                text(properties.get(DOC)), text(properties.get(properties.containsKey(TYPE) ? TYPE : INTERNAL_TYPE)),
                Collections.unmodifiableMap(parameters), integer(properties.get(INDEX)),
                properties.containsKey(DEFAULT), mapKey(properties.get(MAP_KEY)));
    }

    /// Whether a default that no source has noted belongs to the Connect schema too. JDBC sinks cannot create a column
    /// for a list that has a default, and `[]` is common in the schemas of applications.
    public static boolean adoptsDefaultOf(DataType type) {
        return !(type instanceof DataType.ListOf || type instanceof DataType.MapOf
                || type.spelled() instanceof DataType.Fields);
    }

    private static Declaration mapKey(Object noted) {
        if (!(noted instanceof Map)) return null;
        Map<String, Object> properties = JsonFields.of(noted).all();
        return new Declaration(DataType.Simple.TEXT, true, () -> properties.get(DEFAULT), of(properties));
    }

    /// The scale of a decimal; null if there is none.
    public Integer scale() {
        return integer(parameters.get(SCALE));
    }

    private static String text(Object value) {
        return value instanceof String text ? text : null;
    }

    public static Integer integer(Object value) {
        if (value instanceof Number number) return number.intValue();
        return value instanceof String text && text.matches("-?\\d{1,9}") ? Integer.valueOf(text) : null;
    }
}
