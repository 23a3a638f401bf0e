package moldau.records.avro;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import moldau.base.failure.InputLimit;
import moldau.records.format.EncodedBytes;
import moldau.records.format.JsonSpelling;
import moldau.records.format.LargeStack;
import moldau.records.format.NamedRecord;
import moldau.records.json.PlainJson;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/// Encodes JSON in Avro's binary encoding, as the inverse of [AvroReading]. A union takes the first branch that fits,
/// unless the value names one as in Avro's own JSON: `{"long": 1}`. A number is rounded only if no branch holds it
/// exactly. A missing field gets its default.
///
/// Each method that writes a value returns null if it fits. Otherwise it may have written a part.
final class AvroWriting {
    /// The limit on attempts to match union branches, because nested unions are tried in all combinations.
    private static final int TRIES_MAX = 1_000_000;
    /// The limit on the total size of applied defaults. A default may omit fields that have defaults themselves, and so
    /// expand exponentially or endlessly.
    private static final int PRESET_CHARS_MAX = 16 << 20;
    private static final int PRESET_CHARS_EACH = 16;
    private static final int PRESET_DEPTH_MAX = 200;
    /// Larger defaults are encoded again for each value, so that a small schema keeps little memory.
    private static final int KEPT_PRESET_BYTES_MAX = 1 << 10;
    private static final List<String> NO_NUMBERS = List.of("NaN", "Infinity", "-Infinity");
    /// Stands for a field that is given as null, where null stands for one that is missing.
    private static final Object GIVEN_NULL = new Object();

    private final EncodedBytes out = new EncodedBytes();
    private final JsonSpelling spelling;
    private int tries;
    private int depth;
    private long presetChars;
    /// The nesting depth of the defaults being written. Inside a default, bytes are written as characters, and logical
    /// types do not apply.
    private int presetDepth;

    AvroWriting() {
        this(JsonSpelling.PLAIN);
    }

    private AvroWriting(JsonSpelling spelling) {
        this.spelling = spelling;
    }

    /// A whole key or value. If its schema is `bytes`, it has no length: see [AvroReading#read].
    static byte[] write(AvroNode node, Object value, JsonSpelling spelling) {
        return LargeStack.FOR_VALUES.ifNeeded(() -> {
            var writing = new AvroWriting(spelling);
            return writing.encoded(node.type == Schema.Type.BYTES
                    ? writing.binary(node.schema, writing.stored(node, value), false) : writing.value(node, value));
        });
    }

    /// @param value spelled as the default of a field
    static byte[] writeDefault(AvroNode node, Object value) {
        return LargeStack.FOR_VALUES.ifNeeded(() -> {
            var writing = new AvroWriting();
            writing.presetDepth = 1;
            return writing.encoded(writing.value(node, value));
        });
    }

    static boolean fits(AvroNode node, Object value) {
        return new AvroWriting().value(node, value) == null;
    }

    private byte[] encoded(Misfit misfit) {
        if (misfit != null) throw misfit.refusal();
        return out.from(0);
    }

    private Object stored(AvroNode node, Object given) {
        return presetDepth == 0 && spelling == JsonSpelling.PLAIN ? AvroTypes.stored(node.schema, given) : given;
    }

    private Misfit value(AvroNode node, Object value) {
        return switch (node.type) {
            case NULL -> value == null ? null : Misfit.of(node.schema, value);
            case BOOLEAN -> value instanceof Boolean flag ? flag(flag) : Misfit.of(node.schema, value);
            case INT, LONG -> whole(node, value instanceof String ? stored(node, value) : value);
            case FLOAT, DOUBLE -> real(node, value);
            case STRING -> value instanceof String text ? text(text) : Misfit.of(node.schema, value);
            case BYTES, FIXED -> binary(node.schema, stored(node, value), node.type == Schema.Type.BYTES);
            case ENUM -> value instanceof String symbol && node.schema.hasEnumSymbol(symbol)
                    ? count(node.schema.getEnumOrdinal(symbol)) : Misfit.of(node.schema, value);
            case ARRAY, MAP, RECORD -> container(node, value instanceof Map ? value : stored(node, value));
            case UNION -> union(node, value);
        };
    }

    private Misfit flag(boolean flag) {
        out.varint(flag ? 1 : 0);
        return null;
    }

    private Misfit count(long number) {
        out.zigzag(number);
        return null;
    }

    private Misfit text(String text) {
        return bytes(text.getBytes(StandardCharsets.UTF_8), true);
    }

    private Misfit bytes(byte[] bytes, boolean hasLength) {
        if (hasLength) out.zigzag(bytes.length);
        out.put(bytes);
        return null;
    }

    private Misfit container(AvroNode node, Object value) {
        InputLimit.JSON_DEPTH.check(++depth, "the value with its defaults");
        Misfit misfit;
        if (node.type == Schema.Type.ARRAY) {
            misfit = value instanceof List<?> list ? list(node.element(), list) : Misfit.of(node.schema, value);
        } else if (value instanceof Map<?, ?> map) {
            misfit = node.type == Schema.Type.MAP ? map(node.element(), map) : record(node, map);
        } else {
            misfit = Misfit.of(node.schema, value);
        }
        depth--;
        return misfit;
    }

    private Misfit list(AvroNode element, List<?> list) {
        if (!list.isEmpty()) out.zigzag(list.size());
        for (int i = 0; i < list.size(); i++) {
            if (value(element, list.get(i)) instanceof Misfit misfit) return misfit.within(i);
        }
        return count(0);
    }

    private Misfit map(AvroNode element, Map<?, ?> map) {
        if (!map.isEmpty()) out.zigzag(map.size());
        for (var each : map.entrySet()) {
            text((String) each.getKey());
            if (value(element, each.getValue()) instanceof Misfit misfit) return misfit.within(each.getKey());
        }
        return count(0);
    }

    private Misfit record(AvroNode node, Map<?, ?> given) {
        AvroNode.Field[] fields = node.fields();
        var values = new Object[fields.length];
        int next = 0;
        for (var each : given.entrySet()) {
            var name = (String) each.getKey();
            // Fields mostly come in the order of the schema, and then need no lookup.
            if (next == fields.length || !fields[next].name.equals(name)) {
                Schema.Field declared = node.schema.getField(name);
                if (declared == null && isPassedOver(node, name, each.getValue())) continue;
                if (declared == null) return Misfit.ofUnknown(node.schema, name);
                next = declared.pos();
            }
            values[next++] = each.getValue() == null ? GIVEN_NULL : each.getValue();
        }
        for (int i = 0; i < fields.length; i++) {
            Misfit misfit = values[i] == null ? missing(fields[i])
                    : value(fields[i].node, values[i] == GIVEN_NULL ? null : values[i]);
            if (misfit != null) return misfit.within(fields[i].name);
        }
        return null;
    }

    /// An export names the type, and so rules out the other branches of a union.
    private boolean isPassedOver(AvroNode record, String name, Object value) {
        return presetDepth > 0 || name.equals(NamedRecord.TYPE_FIELD) && record.schema.getFullName().equals(value);
    }

    private Misfit missing(AvroNode.Field field) {
        if (field.declared.hasDefaultValue()) {
            return preset(field) ? null : Misfit.because(() -> "is missing, and its default does not match its type");
        }
        if (presetDepth == 0 && field.node.isNullable) return value(field.node, null);
        return Misfit.because(() -> "is missing and has no default");
    }

    /// Whether the default of a field is a value of its type. All calls share the limit on the size of defaults.
    boolean hasValidDefault(Schema.Field field) {
        try {
            return LargeStack.FOR_VALUES.ifNeeded(() -> {
                depth = 0;
                presetDepth = 0;
                return preset(new AvroNode.Field(field, new AvroNode.Graph()));
            });
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Writes a field's default from its JSON. Avro's own API would decode it with readers that load classes and have
    /// no limits.
    ///
    /// @return whether it fits
    private boolean preset(AvroNode.Field field) {
        if (field.preset instanceof AvroNode.Preset(byte[] bytes, long chars)) {
            countPreset(chars);
            out.put(bytes);
            return true;
        }
        int start = out.size();
        long charsBefore = presetChars;
        String json = Accessor.defaultValue(field.declared).toString();
        countPreset(PRESET_CHARS_EACH + json.length());
        boolean fits = ++presetDepth <= PRESET_DEPTH_MAX && value(field.node, PlainJson.read(json)) == null;
        presetDepth--;
        if (fits && out.size() - start <= KEPT_PRESET_BYTES_MAX) {
            field.preset = new AvroNode.Preset(out.from(start), presetChars - charsBefore);
        }
        return fits;
    }

    private void countPreset(long chars) {
        presetChars += chars;
        if (presetChars > PRESET_CHARS_MAX) throw new IllegalArgumentException(
                "the value's defaults are too many or too large");
    }

    private Misfit union(AvroNode node, Object value) {
        AvroUnion union = node.union();
        Misfit whyNotNamed = null;
        if (presetDepth == 0 && value instanceof Map<?, ?> map && union.namedBranch(map) instanceof Integer named) {
            // If it does not fit, it may be a record or a map whose one key is also the name of a branch.
            whyNotNamed = branch(node, named, map.values().iterator().next());
            if (whyNotNamed == null) return null;
        }
        int[] candidates = union.candidates(value, presetDepth > 0);
        BigDecimal exact = candidates.length > 1 && presetDepth == 0 && value instanceof BigDecimal it ? it : null;
        int rounding = -1;
        Misfit why = null;
        for (int each : candidates) {
            AvroNode branch = node.branches()[each];
            if (exact != null && AvroUnion.rounds(branch, exact)) {
                if (rounding < 0 || branch.type == Schema.Type.DOUBLE) rounding = each;
                continue;
            }
            why = branch(node, each, value);
            if (why == null) return null;
        }
        if (rounding >= 0) return branch(node, rounding, value);
        if (whyNotNamed != null) return whyNotNamed;
        return why != null && union.hasOneType() ? why : Misfit.of(node.schema, value);
    }

    /// Writes a value as one branch of a union. Nothing is written if the value does not fit.
    private Misfit branch(AvroNode union, int index, Object value) {
        if (++tries > TRIES_MAX) throw new IllegalArgumentException(
                "the value needs more than " + TRIES_MAX + " attempts to match its unions");
        int start = out.size();
        out.zigzag(index);
        Misfit misfit = value(union.branches()[index], value);
        if (misfit != null) out.truncate(start);
        return misfit;
    }

    private Misfit whole(AvroNode node, Object value) {
        long number;
        if (value instanceof BigDecimal given && isLong(given)) {
            number = given.longValue();
        } else if (value instanceof String text && presetDepth == 0 && node.time.number(text) instanceof Long time) {
            number = time;
        } else {
            return Misfit.of(node.schema, value);
        }
        return node.type == Schema.Type.LONG || number == (int) number ? count(number) : Misfit.of(node.schema, value);
    }

    /// Asks without the exception of `longValueExact`, which a union of a long and a double would meet in most values.
    private static boolean isLong(BigDecimal number) {
        return number.compareTo(BigDecimal.valueOf(number.longValue())) == 0;
    }

    private Misfit real(AvroNode node, Object value) {
        double near;
        if (value instanceof BigDecimal number) {
            near = node.type == Schema.Type.FLOAT ? number.floatValue() : number.doubleValue();
            if (Double.isInfinite(near)) return Misfit.of(node.schema, value);
        } else if ((value instanceof String || value instanceof Double) && NO_NUMBERS.contains(value.toString())) {
            near = Double.parseDouble(value.toString());
        } else {
            return Misfit.of(node.schema, value);
        }
        if (node.type == Schema.Type.FLOAT) out.fixed32(Float.floatToIntBits((float) near));
        else out.fixed64(Double.doubleToLongBits(near));
        return null;
    }

    private Misfit binary(Schema schema, Object value, boolean hasLength) {
        boolean isFixed = schema.getType() == Schema.Type.FIXED;
        if (value instanceof byte[] encoded && !isFixed) return bytes(encoded, hasLength);
        boolean isDecimal = value instanceof BigDecimal && schema.getLogicalType() instanceof LogicalTypes.Decimal;
        if (spelling == JsonSpelling.STANDARD && presetDepth == 0 && !isDecimal) {
            return characters(schema, value, hasLength);
        }
        try {
            return spelled(schema, value) instanceof byte[] bytes ? bytes(bytes, hasLength) : Misfit.of(schema, value);
        } catch (AvroRuntimeException | IllegalArgumentException _) {
            return Misfit.of(schema, value);
        }
    }

    /// Returns the bytes of a decimal, of Base64 or of a default; null if the value is none of these.
    private byte[] spelled(Schema schema, Object value) {
        boolean isFixed = schema.getType() == Schema.Type.FIXED;
        boolean isLong = isFixed && schema.getFixedSize() > AvroReading.DECIMAL_BYTES_MAX;
        if (presetDepth == 0 && schema.getLogicalType() instanceof LogicalTypes.Decimal type && !isLong) {
            if (!(value instanceof BigDecimal number)) return null;
            var conversion = new Conversions.DecimalConversion();
            return isFixed ? conversion.toFixed(number, schema, type).bytes()
                    : conversion.toBytes(number, schema, type).array();
        }
        if (!(value instanceof String text)) return null;
        byte[] given = presetDepth > 0 ? text.getBytes(StandardCharsets.ISO_8859_1) : Base64.getDecoder().decode(text);
        if (!isFixed || given.length == schema.getFixedSize()) return given;
        if (presetDepth == 0 || isLong) return null;
        // Avro's readers fill up a short default with zeros, and cut a long one.
        presetChars += schema.getFixedSize();
        return Arrays.copyOf(given, schema.getFixedSize());
    }

    /// Avro's own JSON has a character from U+0000 to U+00FF for each byte.
    private Misfit characters(Schema schema, Object value, boolean hasLength) {
        boolean isFixed = schema.getType() == Schema.Type.FIXED;
        if (value instanceof String text && text.chars().allMatch(each -> each <= 0xff)
                && (!isFixed || text.length() == schema.getFixedSize())) {
            return bytes(text.getBytes(StandardCharsets.ISO_8859_1), hasLength);
        }
        return Misfit.because(() -> "must be a string with one character from U+0000 to U+00FF for each "
                + (isFixed ? "of its " + schema.getFixedSize() + " bytes" : "byte"));
    }
}
