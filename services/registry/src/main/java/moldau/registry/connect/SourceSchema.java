package moldau.registry.connect;

import static moldau.records.format.ConnectMetadata.DEFAULT;
import static moldau.records.format.ConnectMetadata.DOC;
import static moldau.records.format.ConnectMetadata.INTERNAL_TYPE;
import static moldau.records.format.ConnectMetadata.NAME;
import static moldau.records.format.ConnectMetadata.PARAMETERS;
import static moldau.records.format.ConnectMetadata.PRECISION;
import static moldau.records.format.ConnectMetadata.TYPE;
import static moldau.records.format.ConnectMetadata.VERSION;

import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.records.format.ConnectMetadata;
import moldau.records.json.PlainJson;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/// Converts the Connect schema of a source's records to Avro. The names, the `connect.*` properties and their order are
/// those that Confluent's converter registers, so that both get the same schema id.
final class SourceSchema {
    private static final String NAMESPACE = "io.confluent.connect.avro.";
    /// The name of a struct without one. From the second on, a number follows.
    static final String UNNAMED = NAMESPACE + "ConnectDefault";
    static final String ENTRY = "MapEntry";
    static final String UNNAMED_ENTRY = NAMESPACE + ENTRY;
    /// Avro needs a precision, and Connect's decimals need none.
    static final int DEFAULT_PRECISION = 64;
    private static final Pattern RESERVED = Pattern.compile("null|boolean|int|long|float|double|bytes|string");

    private final ConverterSettings settings;
    /// The names of the records that are defined so far, by all that makes up a definition.
    private final Map<List<Object>, String> records = new HashMap<>();
    private int unnamed;

    private SourceSchema(ConverterSettings settings) {
        this.settings = settings;
    }

    static String asAvro(Schema schema, ConverterSettings settings) {
        return PlainJson.write(new SourceSchema(settings).type(schema));
    }

    /// A name with only the characters that Avro allows, as `scrub.invalid.names` makes it.
    static String scrubbed(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replaceAll("\\W", "_").replaceFirst("^(?=\\d)", "x");
    }

    private Object type(Schema schema) {
        if (!schema.isOptional()) return required(schema);
        // The default of a union belongs to its first branch.
        return defaultsToNull(schema) ? List.of("null", required(schema)) : List.of(required(schema), "null");
    }

    private static boolean defaultsToNull(Schema schema) {
        return schema.isOptional() && (schema.defaultValue() == null || schema.type() == Schema.Type.STRUCT);
    }

    /// Avro's maps have texts as keys. Any other map becomes a list of its entries.
    private boolean hasTextKeys(Schema map) {
        Schema key = map.keySchema();
        return key.type() == Schema.Type.STRING && (!key.isOptional() || settings.allowsOptionalMapKeys());
    }

    private Object required(Schema schema) {
        Object plain = switch (schema.type()) {
            case INT8, INT16, INT32 -> PlainJson.object("type", "int");
            case INT64 -> PlainJson.object("type", "long");
            case FLOAT32 -> PlainJson.object("type", "float");
            case FLOAT64 -> PlainJson.object("type", "double");
            case BOOLEAN, STRING, BYTES -> PlainJson.object("type", schema.type().getName());
            case ARRAY -> PlainJson.object("type", "array", "items", type(schema.valueSchema()));
            case MAP -> hasTextKeys(schema) ? PlainJson.object("type", "map", "values", type(schema.valueSchema()))
                    : PlainJson.object("type", "array", "items", record(schema, List.of(
                            new Field("key", 0, schema.keySchema()), new Field("value", 1, schema.valueSchema()))));
            case STRUCT -> record(schema, schema.fields());
        };
        if (!(plain instanceof Map<?, ?> definition)) return plain;
        var type = new LinkedHashMap<Object, Object>(definition);
        if (Decimal.LOGICAL_NAME.equals(schema.name())) {
            String precision = schema.parameters().get(PRECISION);
            type.put("scale", Integer.valueOf(schema.parameters().get(Decimal.SCALE_FIELD)));
            type.put("precision", precision == null ? DEFAULT_PRECISION : Integer.parseInt(precision));
        }
        if (settings.writesMetadata()) type.putAll(metadata(schema));
        type.putAll(PlainJson.object("logicalType", logicalType(schema)));
        parameters(schema).forEach((name, value) -> {
            if (name.startsWith("avro")) type.put(name, value);
        });
        return type.size() == 1 ? type.get("type") : type;
    }

    private static Map<String, String> parameters(Schema schema) {
        return Objects.requireNonNullElse(schema.parameters(), Map.of());
    }

    private Map<String, Object> metadata(Schema schema) {
        boolean isNarrow = schema.type() == Schema.Type.INT8 || schema.type() == Schema.Type.INT16;
        Map<String, Object> key =
                schema.type() == Schema.Type.MAP && hasTextKeys(schema) ? metadata(schema.keySchema()) : Map.of();
        return PlainJson.object(DOC, schema.doc(), VERSION, schema.version(),
                PARAMETERS, parameters(schema).isEmpty() ? null : schema.parameters(),
                DEFAULT, defaultOf(schema, schema.defaultValue()), NAME, schema.name(),
                TYPE, isNarrow ? schema.type().getName() : null,
                ConnectMetadata.MAP_KEY, key.isEmpty() ? null : key);
    }

    private static String logicalType(Schema schema) {
        return switch (schema.name()) {
            case Decimal.LOGICAL_NAME -> "decimal";
            case Date.LOGICAL_NAME -> "date";
            case Time.LOGICAL_NAME -> "time-millis";
            case Timestamp.LOGICAL_NAME -> "timestamp-millis";
            case null, default -> null;
        };
    }

    /// @param schema a struct, or a map whose entries have these fields
    /// @return the definition, or only its name if it is defined already
    private Object record(Schema schema, List<Field> fields) {
        boolean isEntry = schema.type() == Schema.Type.MAP;
        List<Object> identity = Arrays.asList(schema.name(), fields, isEntry ? null : metadata(schema));
        if (records.containsKey(identity)) return records.get(identity);
        String name = schema.name() != null ? validName(schema.name())
                : isEntry ? UNNAMED_ENTRY : UNNAMED + (++unnamed == 1 ? "" : unnamed);
        while (records.containsValue(name) || RESERVED.matcher(name).matches()) name += "_";
        records.put(identity, name);
        var all = new ArrayList<>();
        for (Field each : fields) {
            Schema type = each.schema();
            var field = PlainJson.object("name", fieldName(each), "type", type(type),
                    "default", defaultOf(type, type.defaultValue()));
            if (defaultsToNull(type)) field.put("default", null);
            all.add(field);
        }
        // A name without a namespace would otherwise take that of the record around it.
        return PlainJson.object("type", "record", "name", name, "namespace", name.contains(".") ? null : "",
                "fields", all, INTERNAL_TYPE, isEntry && !name.equals(UNNAMED_ENTRY) ? ENTRY : null);
    }

    /// Debezium names records after topics, which may have hyphens and begin with digits.
    private String validName(String name) {
        return Arrays.stream(name.split("\\.", -1))
                .map(each -> settings.scrubsNames() ? scrubbed(each) : each.replaceAll("\\W", "_"))
                .map(each -> each.matches("\\D.*") ? each : "_" + each).collect(Collectors.joining("."));
    }

    private String fieldName(Field field) {
        return settings.scrubsNames() ? scrubbed(field.name()) : field.name();
    }

    /// Converts a Connect default to Avro's JSON form.
    private Object defaultOf(Schema schema, Object value) {
        return switch (value) {
            case BigDecimal number -> defaultOf(schema, Decimal.fromLogical(schema, number));
            case byte[] bytes -> new String(bytes, StandardCharsets.ISO_8859_1);
            case ByteBuffer bytes -> StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
            case java.util.Date time ->
                    Date.LOGICAL_NAME.equals(schema.name()) ? Date.fromLogical(schema, time) : time.getTime();
            case List<?> list -> list.stream().map(each -> defaultOf(schema.valueSchema(), each)).toList();
            case Map<?, ?> map when hasTextKeys(schema) -> {
                var entries = new LinkedHashMap<Object, Object>(map);
                entries.replaceAll((_, each) -> defaultOf(schema.valueSchema(), each));
                yield entries;
            }
            case Map<?, ?> map -> map.entrySet().stream().map(each -> SourceValues.entry(
                    defaultOf(schema.keySchema(), each.getKey()), defaultOf(schema.valueSchema(), each.getValue())))
                    .toList();
            case Struct struct -> {
                var fields = new LinkedHashMap<String, Object>();
                for (Field each : schema.fields()) {
                    fields.put(fieldName(each), defaultOf(each.schema(), KeptNulls.get(struct, each)));
                }
                yield fields;
            }
            case null, default -> value;
        };
    }
}
