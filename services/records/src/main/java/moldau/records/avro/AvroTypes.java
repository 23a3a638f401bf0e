package moldau.records.avro;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import moldau.records.format.ConnectMetadata;
import moldau.records.format.DataType;
import moldau.records.format.DataType.Simple;
import moldau.records.format.DataType.Time;
import moldau.records.format.Declaration;
import moldau.records.format.LogicalType;
import moldau.records.format.TimeValue;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/// Finds the [DataType] of an Avro schema.
final class AvroTypes {
    private final Map<Schema, DataType> records = new IdentityHashMap<>();

    Declaration declaration(Schema schema) {
        return declaration(schema, null);
    }

    /// @param field that has this schema; null for another place
    private Declaration declaration(Schema schema, Schema.Field field) {
        Schema only = withoutNull(schema);
        var properties = new HashMap<>(only.getObjectProps());
        Object ofConnect = properties.get(ConnectMetadata.DEFAULT);
        boolean hasDefault = field != null && field.hasDefaultValue();
        DataType type = of(schema);
        if (hasDefault && !schema.isNullable() && ConnectMetadata.adoptsDefaultOf(type)) {
            properties.put(ConnectMetadata.DEFAULT, true);
        }
        Supplier<Object> defaultValue = hasDefault && (ofConnect == null || !schema.isNullable())
                ? () -> AvroDefaults.alone(field).get(field.name())
                : ofConnect == null ? Declaration.NO_DEFAULT : () -> AvroDefaults.decoded(only, ofConnect);
        return new Declaration(type, !schema.isNullable(), defaultValue, ConnectMetadata.of(properties));
    }

    /// The one branch of a union that is not null; otherwise the schema itself.
    private static Schema withoutNull(Schema schema) {
        if (!schema.isUnion()) return schema;
        List<Schema> others = schema.getTypes().stream().filter(each -> !each.isNullable()).toList();
        return others.size() == 1 ? others.getFirst() : schema;
    }

    /// @return null if the schema names no logical type that decoding leaves as it is
    static LogicalType logicalType(Schema nullable) {
        Schema schema = withoutNull(nullable);
        return switch (schema.getProp("logicalType")) {
            // Avro's library ignores a decimal whose scale is negative or above its precision. Databases have both.
            case "decimal" -> LogicalType.DECIMAL_BYTES;
            case "big-decimal" -> LogicalType.DECIMAL_WITH_SCALE;
            case null, default -> schema.getLogicalType() != null || schema.isUnion() ? null : LogicalType.named(
                    Objects.requireNonNullElse(schema.getProp(ConnectMetadata.NAME), schema.getFullName()));
        };
    }

    /// Returns the stored form of a time or a decimal that is given in what it means; otherwise the value itself.
    static Object stored(Schema schema, Object value) {
        boolean isMeant = switch (schema.getType()) {
            case INT, LONG -> value instanceof String;
            case BYTES, FIXED, RECORD -> value instanceof BigDecimal || value instanceof String;
            default -> false;
        };
        return isMeant && !(schema.getLogicalType() instanceof LogicalTypes.Decimal) && logicalType(schema) != null
                ? new AvroTypes().of(schema).stored(value) : value;
    }

    private DataType of(Schema schema) {
        LogicalType logical = schema.isUnion() ? null : logicalType(schema);
        if (logical == null) return spelled(schema);
        Integer scale = ConnectMetadata.integer(schema.getObjectProp("scale"));
        return logical.on(spelled(schema), scale != null ? scale : ConnectMetadata.of(schema.getObjectProps()).scale());
    }

    private DataType spelled(Schema schema) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return new DataType.Decimal(decimal.getPrecision(), decimal.getScale());
        }
        return switch (schema.getType()) {
            case NULL -> Simple.ANY;
            case BOOLEAN -> Simple.BOOLEAN;
            case INT -> timeOr(Simple.INT32, schema);
            case LONG -> timeOr(Simple.INT64, schema);
            case FLOAT -> Simple.FLOAT;
            case DOUBLE -> Simple.DOUBLE;
            case STRING, ENUM -> Simple.TEXT;
            case BYTES, FIXED -> Simple.BYTES;
            case ARRAY -> new DataType.ListOf(declaration(schema.getElementType()));
            case MAP -> new DataType.MapOf(declaration(schema.getValueType()));
            case UNION -> DataType.oneOf(schema.getTypes().stream().map(this::of).toList());
            case RECORD -> records.containsKey(schema) ? records.get(schema) : record(schema);
        };
    }

    private DataType record(Schema schema) {
        var fields = new DataType.Fields(schema.getFullName(), ConnectMetadata.of(schema.getObjectProps()));
        records.put(schema, fields);
        fields.setAvro(new DataType.AvroRules(schema.getAliases(), name -> schema.getField(name).aliases(),
                name -> AvroDefaults.alone(schema.getField(name)).get(name)));
        for (Schema.Field each : schema.getFields()) fields.add(each.name(), declaration(each.schema(), each));
        return fields;
    }

    private static DataType timeOr(Simple number, Schema schema) {
        AvroTime time = AvroTime.of(schema.getLogicalType());
        if (time.kind() == null) return number;
        return time.kind() == TimeValue.Kind.DATE ? Simple.DATE : new Time(time.kind(), time.digits());
    }
}
