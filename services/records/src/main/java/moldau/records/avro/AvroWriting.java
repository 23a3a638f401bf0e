package moldau.records.avro;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import moldau.base.Printable;
import moldau.records.format.DecodingLimits;
import moldau.records.format.JsonSpelling;
import moldau.records.format.NamedRecord;
import moldau.records.json.PlainJson;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.internal.Accessor;

/// Encodes JSON in Avro's binary encoding, as the inverse of [AvroReading]. A union takes the first branch that fits,
/// unless the value names one as in Avro's own JSON: `{"long": 1}`. A number is rounded only if no branch holds it
/// exactly. A missing field gets its default.
final class AvroWriting {
    /// The limit on attempts to match union branches, because nested unions are tried in all combinations.
    private static final int TRIES_MAX = 1_000_000;
    /// The limit on the total size of applied defaults. A default may omit fields that have defaults themselves, and so
    /// expand exponentially or endlessly.
    private static final int PRESET_CHARS_MAX = 16 << 20;
    private static final int PRESET_CHARS_EACH = 16;
    private static final List<String> NO_NUMBERS = List.of("NaN", "Infinity", "-Infinity");

    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private BinaryEncoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
    private int tries;
    private long presetChars;
    /// The nesting depth of the defaults being written. Inside a default, bytes are written as characters, and logical
    /// types do not apply.
    private int presetDepth;
    private JsonSpelling spelling = JsonSpelling.PLAIN;

    static byte[] write(Schema schema, Object value, JsonSpelling spelling) {
        var writing = new AvroWriting();
        writing.spelling = spelling;
        return writing.encoded(schema, value);
    }

    /// @param value spelled as the default of a field
    static byte[] writeDefault(Schema schema, Object value) {
        var writing = new AvroWriting();
        writing.presetDepth = 1;
        return writing.encoded(schema, value);
    }

    private byte[] encoded(Schema schema, Object value) {
        try {
            value(schema, value, "");
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException("only memory is written to", e);
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("the value is nested too deeply once its defaults are applied");
        }
    }

    /// A key or value whose whole schema is `bytes`. See [AvroReading#read].
    static byte[] withoutLength(Schema schema, Object value, JsonSpelling spelling) {
        var writing = new AvroWriting();
        writing.spelling = spelling;
        return writing.binary(schema, spelling == JsonSpelling.PLAIN ? AvroTypes.stored(schema, value) : value, "");
    }

    private void value(Schema schema, Object given, String path) throws IOException {
        Object value = presetDepth == 0 && spelling == JsonSpelling.PLAIN ? AvroTypes.stored(schema, given) : given;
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
            if (presetDepth > 0 || schema.getField((String) name) != null) continue;
            // An export names the type, and so rules out the other branches of a union.
            if (name.equals(NamedRecord.TYPE_FIELD) && schema.getFullName().equals(fields.get(name))) continue;
            throw new IllegalArgumentException(
                    Printable.of(below(path, name)) + " is not a field of " + schema.getName() + ", whose fields are "
                    + schema.getFields().stream().map(Schema.Field::name).toList());
        }
        for (Schema.Field each : schema.getFields()) {
            String at = below(path, each.name());
            if (fields.containsKey(each.name())) value(each.schema(), fields.get(each.name()), at);
            else if (each.hasDefaultValue()) preset(each, at);
            else if (presetDepth == 0 && each.schema().isNullable()) value(each.schema(), null, at);
            else throw new IllegalArgumentException(at + " is missing and has no default");
        }
    }

    /// Whether the default of a field is a value of its type.
    boolean hasValidDefault(Schema.Field field) {
        try {
            preset(field, "");
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    /// Writes a field's default from its JSON. Avro's own API would decode it with readers that load classes and have
    /// no limits.
    private void preset(Schema.Field field, String path) throws IOException {
        String json = Accessor.defaultValue(field).toString();
        presetChars += PRESET_CHARS_EACH + json.length();
        if (presetChars > PRESET_CHARS_MAX) throw new IllegalArgumentException(
                "the value's defaults are too many or too large");
        presetDepth++;
        try {
            DecodingLimits.check(presetDepth, 0);
            value(field.schema(), PlainJson.read(json), "");
        } catch (IllegalArgumentException e) {
            if (presetChars > PRESET_CHARS_MAX) throw e;
            throw new IllegalArgumentException(path + " is missing, and its default does not match its type");
        } finally {
            presetDepth--;
        }
    }

    private void union(Schema union, Object value, String path) throws IOException {
        List<Schema> types = union.getTypes();
        IllegalArgumentException why = null;
        Integer named = presetDepth == 0 && value instanceof Map<?, ?> map ? namedBranch(union, map) : null;
        IllegalArgumentException whyNotNamed = null;
        if (named != null) {
            try {
                branch(named, types.get(named), ((Map<?, ?>) value).values().iterator().next(), path);
                return;
            } catch (IllegalArgumentException e) {
                // A record or a map may have one key that is also the name of a branch.
                whyNotNamed = e;
            }
        }
        int rounding = -1;
        for (int i = 0; i < types.size(); i++) {
            if (value == null != (types.get(i).getType() == Schema.Type.NULL)) continue;
            if (presetDepth == 0 && value instanceof BigDecimal number && rounds(types.get(i), number)) {
                if (rounding < 0 || types.get(i).getType() == Schema.Type.DOUBLE) rounding = i;
                continue;
            }
            try {
                branch(i, types.get(i), value, path);
                return;
            } catch (IllegalArgumentException e) {
                if (tries > TRIES_MAX) throw e;
                why = why == null ? e : misfit(union, value, path);
            }
        }
        if (rounding >= 0) {
            branch(rounding, types.get(rounding), value, path);
            return;
        }
        if (whyNotNamed != null) throw whyNotNamed;
        throw why == null ? misfit(union, value, path) : why;
    }

    /// The index of the branch that an object with one key names; null if it names none.
    static Integer namedBranch(Schema union, Map<?, ?> value) {
        return value.size() == 1 ? union.getIndexNamed((String) value.keySet().iterator().next()) : null;
    }

    /// Whether this branch of a union could be chosen for a value that [AvroReading] made. Of an object only the keys
    /// are looked at, because its values would be tried again at every level.
    static boolean mayTake(Schema branch, Object decoded) {
        if (decoded instanceof Map<?, ?> fields) {
            if (branch.getType() != Schema.Type.RECORD) return branch.getType() == Schema.Type.MAP;
            return fields.keySet().stream().allMatch(name -> branch.getField((String) name) != null)
                    && branch.getFields().stream().allMatch(each -> fields.containsKey(each.name())
                            || each.hasDefaultValue() || each.schema().isNullable());
        }
        boolean isPrimitive = decoded instanceof Number && !(decoded instanceof BigDecimal);
        Object value = isPrimitive ? PlainJson.read(PlainJson.write(decoded)) : decoded;
        if (value instanceof BigDecimal number && rounds(branch, number)) return false;
        try {
            write(branch, value, JsonSpelling.PLAIN);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /// Whether a float or double schema would round this number.
    private static boolean rounds(Schema schema, BigDecimal number) {
        String near = switch (schema.getType()) {
            case FLOAT -> Float.toString(number.floatValue());
            case DOUBLE -> Double.toString(number.doubleValue());
            default -> null;
        };
        return near != null && (NO_NUMBERS.contains(near) || new BigDecimal(near).compareTo(number) != 0);
    }

    /// Writes a value as one branch of a union. Nothing is written if the value does not fit.
    private void branch(int index, Schema schema, Object value, String path) throws IOException {
        if (++tries > TRIES_MAX) throw new IllegalArgumentException(
                "the value needs more than " + TRIES_MAX + " attempts to match its unions");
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

    private long whole(Schema schema, Object value, String path) {
        try {
            Long number = value instanceof String text && presetDepth == 0
                    ? AvroTime.number(schema.getLogicalType(), text)
                    : (Long) as(BigDecimal.class, schema, value, path).longValueExact();
            if (number == null) throw misfit(schema, value, path);
            return schema.getType() == Schema.Type.INT ? Math.toIntExact(number) : number;
        } catch (ArithmeticException e) {
            throw misfit(schema, value, path);
        }
    }

    private static String real(Schema schema, Object value, String path) {
        if (value instanceof String word && NO_NUMBERS.contains(word)) return word;
        if (value instanceof Double number && !Double.isFinite(number)) return number.toString();
        BigDecimal number = as(BigDecimal.class, schema, value, path);
        double near = schema.getType() == Schema.Type.FLOAT ? number.floatValue() : number.doubleValue();
        if (Double.isInfinite(near)) throw misfit(schema, value, path);
        return number.toString();
    }

    private byte[] binary(Schema schema, Object value, String path) {
        boolean isFixed = schema.getType() == Schema.Type.FIXED;
        if (value instanceof byte[] encoded && !isFixed) return encoded;
        boolean isDecimal = value instanceof BigDecimal && schema.getLogicalType() instanceof LogicalTypes.Decimal;
        if (spelling == JsonSpelling.STANDARD && presetDepth == 0 && !isDecimal) return characters(schema, value, path);
        try {
            if (presetDepth == 0 && schema.getLogicalType() instanceof LogicalTypes.Decimal type
                    && !(isFixed && schema.getFixedSize() > AvroReading.DECIMAL_BYTES_MAX)) {
                BigDecimal number = as(BigDecimal.class, schema, value, path);
                var conversion = new Conversions.DecimalConversion();
                return isFixed ? conversion.toFixed(number, schema, type).bytes()
                        : conversion.toBytes(number, schema, type).array();
            }
            String text = as(String.class, schema, value, path);
            byte[] given = presetDepth > 0 ? text.getBytes(StandardCharsets.ISO_8859_1)
                    : Base64.getDecoder().decode(text);
            if (!isFixed || given.length == schema.getFixedSize()) return given;
            // Avro's readers fill up a short default with zeros, and cut a long one.
            if (presetDepth > 0 && schema.getFixedSize() <= AvroReading.DECIMAL_BYTES_MAX) {
                presetChars += schema.getFixedSize();
                return Arrays.copyOf(given, schema.getFixedSize());
            }
        } catch (AvroRuntimeException | IllegalArgumentException e) {
            throw misfit(schema, value, path);
        }
        throw misfit(schema, value, path);
    }

    /// Avro's own JSON has a character from U+0000 to U+00FF for each byte.
    private static byte[] characters(Schema schema, Object value, String path) {
        boolean isFixed = schema.getType() == Schema.Type.FIXED;
        if (value instanceof String text && text.chars().allMatch(each -> each <= 0xff)
                && (!isFixed || text.length() == schema.getFixedSize())) {
            return text.getBytes(StandardCharsets.ISO_8859_1);
        }
        throw new IllegalArgumentException((path.isEmpty() ? "it" : path) + " must be a string with one character from"
                + " U+0000 to U+00FF for each " + (isFixed ? "of its " + schema.getFixedSize() + " bytes" : "byte"));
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
                : Printable.of(PlainJson.writeRecord(value)).toString();
        return new IllegalArgumentException((path.isEmpty() ? "it" : path) + " must be " + words(schema) + ", not "
                + given);
    }

    private static String words(Schema schema) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal it) {
            return "a number of " + it.getPrecision() + " digits, " + it.getScale() + " of them after the decimal"
                    + " point";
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
