package moldau.registry.connect;

import static moldau.records.format.ConnectMetadata.NAME;
import static moldau.records.format.ConnectMetadata.PARAMETERS;
import static moldau.records.format.ConnectMetadata.PRECISION;
import static moldau.records.format.ConnectMetadata.TYPE;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.records.json.PlainJson;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/// The Avro schema that release 0.6.0 registered for a Connect schema. The keys that it wrote contain that schema's id,
/// so a source has to find it again, and this conversion must never change.
final class FormerSourceSchema {
    /// Avro needs a precision, and Connect's decimals need none.
    private static final String DEFAULT_PRECISION = "64";

    /// The fields of the records that are defined so far, by their names in Avro.
    private final Map<String, List<Field>> records = new HashMap<>();

    private FormerSourceSchema() {}

    static String asAvro(Schema schema) {
        // A null key or value is not encoded, so the top-level schema needs no union with null.
        return PlainJson.write(new FormerSourceSchema().required(schema, "Record"));
    }

    /// Avro's maps have texts as keys. Any other map becomes a list of its entries.
    private static boolean hasTextKeys(Schema map) {
        return map.keySchema().type() == Schema.Type.STRING;
    }

    /// @param place the name to give an unnamed struct. It does not change when other fields are added or removed.
    private Object type(Schema schema, String place) {
        return schema.isOptional() ? List.of("null", required(schema, place)) : required(schema, place);
    }

    private Object required(Schema schema, String place) {
        Object plain = switch (schema.type()) {
            case INT8, INT16 -> PlainJson.object("type", "int", TYPE, schema.type().getName());
            case INT32 -> PlainJson.object("type", "int");
            case INT64 -> PlainJson.object("type", "long");
            case FLOAT32 -> PlainJson.object("type", "float");
            case FLOAT64 -> PlainJson.object("type", "double");
            case BOOLEAN, STRING, BYTES -> PlainJson.object("type", schema.type().getName());
            case ARRAY -> PlainJson.object("type", "array", "items", type(schema.valueSchema(), place));
            case MAP -> hasTextKeys(schema)
                    ? PlainJson.object("type", "map", "values", type(schema.valueSchema(), place))
                    : PlainJson.object("type", "array", "items", record(place, List.of(
                            new Field("key", 0, schema.keySchema()), new Field("value", 1, schema.valueSchema()))));
            case STRUCT -> record(Objects.requireNonNullElse(schema.name(), place), schema.fields());
        };
        if (!(plain instanceof Map<?, ?> definition)) return plain;
        var type = new LinkedHashMap<Object, Object>(definition);
        type.putAll(logicalType(schema));
        type.putAll(PlainJson.object(NAME, schema.name(), PARAMETERS, schema.parameters()));
        return type.size() == 1 ? type.get("type") : type;
    }

    private static Map<String, Object> logicalType(Schema schema) {
        return switch (schema.name()) {
            case Decimal.LOGICAL_NAME -> PlainJson.object("logicalType", "decimal",
                    "precision", Integer.valueOf(schema.parameters().getOrDefault(PRECISION, DEFAULT_PRECISION)),
                    "scale", Integer.valueOf(schema.parameters().get(Decimal.SCALE_FIELD)));
            case Date.LOGICAL_NAME -> Map.of("logicalType", "date");
            case Time.LOGICAL_NAME -> Map.of("logicalType", "time-millis");
            case Timestamp.LOGICAL_NAME -> Map.of("logicalType", "timestamp-millis");
            case null, default -> Map.of();
        };
    }

    /// @return its definition, or only its name if it is defined already
    private Object record(String wanted, List<Field> fields) {
        // Debezium names records after topics, which may have hyphens and begin with digits.
        String name = wanted.replaceAll("[^\\w.]", "_").replaceAll("(?<=^|\\.)(?=\\d)", "_");
        // A name without a namespace would take that of the record around it, and so differ from place to place.
        if (!name.contains(".")) name = "connect." + name;
        while (records.containsKey(name) && !records.get(name).equals(fields)) name += "_";
        if (records.putIfAbsent(name, fields) != null) return name;
        var all = new ArrayList<>();
        for (Field each : fields) {
            Schema schema = each.schema();
            var field = PlainJson.object("name", each.name(), "type", type(schema, name + "_" + each.name()));
            // A new field is compatible only if it has a default.
            if (schema.isOptional()) field.put("default", null);
            else field.putAll(PlainJson.object("default", defaultOf(schema, schema.defaultValue())));
            all.add(field);
        }
        return PlainJson.object("type", "record", "name", name, "fields", all);
    }

    /// Converts a Connect default to Avro's JSON form. Returns null if there is none, or it cannot be converted.
    private static Object defaultOf(Schema schema, Object value) {
        return switch (value) {
            case BigDecimal number -> defaultOf(schema, Decimal.fromLogical(schema, number));
            case byte[] bytes -> new String(bytes, StandardCharsets.ISO_8859_1);
            case java.util.Date time ->
                    Date.LOGICAL_NAME.equals(schema.name()) ? Date.fromLogical(schema, time) : time.getTime();
            case Number _, Boolean _, String _ -> value;
            case List<?> list when list.isEmpty() -> list;
            case null, default -> null;
        };
    }
}
