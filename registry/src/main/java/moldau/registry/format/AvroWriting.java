package moldau.registry.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import moldau.base.Printable;
import moldau.registry.json.PlainJson;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/// Plain JSON as Avro's bytes: the way back of [AvroReading]. Of a union the first type that fits is taken, unless
/// one is named as in Avro's own JSON: `{"long": 1}`. A field that is left out has its default.
final class AvroWriting {
    /// Unions within unions are tried in all combinations.
    private static final int TRIES_MAX = 1_000_000;
    private static final List<String> NO_NUMBERS = List.of("NaN", "Infinity", "-Infinity");

    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private BinaryEncoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
    private int tries;

    private AvroWriting() {}

    static byte[] write(Schema schema, Object value) {
        try {
            var writing = new AvroWriting();
            writing.value(schema, value, "");
            return writing.bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException("only memory is written to", e);
        }
    }

    private void value(Schema schema, Object value, String path) throws IOException {
        switch (schema.getType()) {
            case NULL -> {
                if (value != null) throw misfit(schema, value, path);
            }
            case BOOLEAN -> out.writeBoolean(as(Boolean.class, schema, value, path));
            case INT, LONG -> out.writeLong(whole(schema, value, path));
            case FLOAT -> out.writeFloat(Float.parseFloat(real(schema, value, path)));
            case DOUBLE -> out.writeDouble(Double.parseDouble(real(schema, value, path)));
            case STRING -> out.writeString(as(String.class, schema, value, path));
            case BYTES -> out.writeBytes(binary(schema, value, path));
            case FIXED -> out.writeFixed(binary(schema, value, path));
            case ENUM -> {
                String symbol = as(String.class, schema, value, path);
                if (!schema.hasEnumSymbol(symbol)) throw misfit(schema, value, path);
                out.writeEnum(schema.getEnumOrdinal(symbol));
            }
            case ARRAY -> list(schema.getElementType(), as(List.class, schema, value, path), path);
            case MAP -> map(schema.getValueType(), as(Map.class, schema, value, path), path);
            case RECORD -> record(schema, as(Map.class, schema, value, path), path);
            case UNION -> union(schema, value, path);
        }
    }

    private void list(Schema element, List<?> list, String path) throws IOException {
        out.setItemCount(list.size());
        for (int i = 0; i < list.size(); i++) value(element, list.get(i), below(path, i));
        out.writeArrayEnd();
    }

    private void map(Schema schema, Map<?, ?> map, String path) throws IOException {
        out.setItemCount(map.size());
        for (var each : map.entrySet()) {
            out.writeString((String) each.getKey());
            value(schema, each.getValue(), below(path, each.getKey()));
        }
        out.writeMapEnd();
    }

    private void record(Schema schema, Map<?, ?> fields, String path) throws IOException {
        for (Object name : fields.keySet()) {
            if (schema.getField((String) name) != null) continue;
            throw new IllegalArgumentException(Printable.of(below(path, name)) + " is no field of " + schema.getName()
                    + ", which has " + schema.getFields().stream().map(Schema.Field::name).toList());
        }
        for (Schema.Field each : schema.getFields()) {
            String at = below(path, each.name());
            if (fields.containsKey(each.name())) value(each.schema(), fields.get(each.name()), at);
            else if (each.hasDefaultValue()) preset(each, at);
            else if (each.schema().isNullable()) value(each.schema(), null, at);
            else throw new IllegalArgumentException(at + " is missing, and has no default");
        }
    }

    private void preset(Schema.Field field, String path) throws IOException {
        try {
            var data = new GenericData();
            new GenericDatumWriter<>(field.schema(), data).write(data.getDefaultValue(field), out);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(path + " is missing, and its default does not fit its type", e);
        }
    }

    private void union(Schema union, Object value, String path) throws IOException {
        List<Schema> types = union.getTypes();
        IllegalArgumentException why = null;
        for (int i = 0; i < types.size(); i++) {
            if (value == null != (types.get(i).getType() == Schema.Type.NULL)) continue;
            try {
                branch(i, types.get(i), value, path);
                return;
            } catch (IllegalArgumentException e) {
                if (tries > TRIES_MAX) throw e;
                why = why == null ? e : misfit(union, value, path);
            }
        }
        if (value instanceof Map<?, ?> named && named.size() == 1) {
            Integer index = union.getIndexNamed((String) named.keySet().iterator().next());
            if (index != null) {
                branch(index, types.get(index), named.values().iterator().next(), path);
                return;
            }
        }
        throw why == null ? misfit(union, value, path) : why;
    }

    /// Writes all of it or nothing.
    private void branch(int index, Schema schema, Object value, String path) throws IOException {
        if (++tries > TRIES_MAX) throw new IllegalArgumentException("it has more than " + TRIES_MAX + " unions to try");
        ByteArrayOutputStream outer = bytes;
        BinaryEncoder outerEncoder = out;
        bytes = new ByteArrayOutputStream();
        out = EncoderFactory.get().directBinaryEncoder(bytes, null);
        try {
            out.writeIndex(index);
            value(schema, value, path);
            bytes.writeTo(outer);
        } finally {
            bytes = outer;
            out = outerEncoder;
        }
    }

    private static long whole(Schema schema, Object value, String path) {
        try {
            Long number = value instanceof String text ? AvroTime.number(schema.getLogicalType(), text)
                    : (Long) as(BigDecimal.class, schema, value, path).longValueExact();
            if (number == null) throw misfit(schema, value, path);
            return schema.getType() == Schema.Type.INT ? Math.toIntExact(number) : number;
        } catch (ArithmeticException e) {
            throw misfit(schema, value, path);
        }
    }

    private static String real(Schema schema, Object value, String path) {
        if (value instanceof String word && NO_NUMBERS.contains(word)) return word;
        BigDecimal number = as(BigDecimal.class, schema, value, path);
        double near = schema.getType() == Schema.Type.FLOAT ? number.floatValue() : number.doubleValue();
        if (Double.isInfinite(near)) throw misfit(schema, value, path);
        return number.toString();
    }

    private static byte[] binary(Schema schema, Object value, String path) {
        boolean isFixed = schema.getType() == Schema.Type.FIXED;
        try {
            if (schema.getLogicalType() instanceof LogicalTypes.Decimal type) {
                BigDecimal number = as(BigDecimal.class, schema, value, path);
                var conversion = new Conversions.DecimalConversion();
                return isFixed ? conversion.toFixed(number, schema, type).bytes()
                        : conversion.toBytes(number, schema, type).array();
            }
            byte[] bytes = Base64.getDecoder().decode(as(String.class, schema, value, path));
            if (!isFixed || bytes.length == schema.getFixedSize()) return bytes;
        } catch (AvroRuntimeException | IllegalArgumentException e) {
            throw misfit(schema, value, path);
        }
        throw misfit(schema, value, path);
    }

    private static <T> T as(Class<T> kind, Schema schema, Object value, String path) {
        if (kind.isInstance(value)) return kind.cast(value);
        throw misfit(schema, value, path);
    }

    private static String below(String path, Object name) {
        return path.isEmpty() ? name.toString() : path + "." + name;
    }

    private static IllegalArgumentException misfit(Schema schema, Object value, String path) {
        String given = value instanceof Map ? "an object" : value instanceof List ? "a list"
                : Printable.of(PlainJson.write(value)).toString();
        return new IllegalArgumentException((path.isEmpty() ? "it" : path) + " must be " + words(schema) + ", not "
                + given);
    }

    private static String words(Schema schema) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal it) {
            return "a number of " + it.getPrecision() + " digits, " + it.getScale() + " of them after the point";
        }
        return switch (schema.getType()) {
            case ENUM -> "one of " + schema.getEnumSymbols();
            case UNION -> String.join(" or ", schema.getTypes().stream().map(AvroWriting::words).toList());
            case BYTES -> "bytes in Base64";
            case FIXED -> schema.getFixedSize() + " bytes in Base64";
            case RECORD -> "a record " + schema.getName();
            default -> schema.getLogicalType() == null ? schema.getName() : schema.getLogicalType().getName();
        };
    }
}
