package moldau.records.protobuf;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import moldau.base.Printable;
import moldau.base.failure.InputLimit;
import moldau.records.json.PlainJson;
import moldau.records.protobuf.ProtoNode.Field;

/// Reads the scalars of Protobuf's JSON mapping, as leniently as its library for Java: a number or a boolean may have
/// quotes, and a text need not have them.
final class ProtoScalars {
    private static final List<String> NO_NUMBERS = List.of("NaN", "Infinity", "-Infinity");
    /// A float that was printed with few digits may be a little larger than the largest one.
    private static final double FLOAT_MAX = Float.MAX_VALUE * 1.000_001;
    private static final BigDecimal UINT64_MAX = new BigDecimal(Long.toUnsignedString(-1));

    private ProtoScalars() {}

    /// Returns what the wire has for a field that is neither a text, nor bytes, nor a message. That is zero for the
    /// default of its type.
    static long bits(Field field, Object given) {
        Object value = scalar(field, given);
        return switch (field.type) {
            case INT32, SFIXED32 -> whole(value, Integer.MIN_VALUE, Integer.MAX_VALUE, "int32");
            case SINT32 -> zigzag(whole(value, Integer.MIN_VALUE, Integer.MAX_VALUE, "int32"));
            case INT64, SFIXED64 -> whole(value, Long.MIN_VALUE, Long.MAX_VALUE, "int64");
            case SINT64 -> zigzag(whole(value, Long.MIN_VALUE, Long.MAX_VALUE, "int64"));
            case UINT32, FIXED32 -> whole(value, 0, 0xffff_ffffL, "uint32");
            case UINT64, FIXED64 -> unsigned64(value);
            case BOOL -> flag(value) ? 1 : 0;
            case FLOAT -> Float.floatToIntBits((float) real(value, FLOAT_MAX, "float"));
            case DOUBLE -> Double.doubleToLongBits(real(value, Double.MAX_VALUE, "double"));
            case ENUM -> symbol(field.declared.getEnumType(), value);
            case STRING, BYTES, MESSAGE, GROUP -> throw new AssertionError(field.type);
        };
    }

    /// Returns the bytes of a text or of bytes.
    static byte[] bytes(Field field, Object given) {
        Object value = scalar(field, given);
        if (field.type == FieldDescriptor.Type.STRING) {
            if (value instanceof Double number && !Double.isFinite(number)) throw new IllegalArgumentException(
                    field.name + " must be a string, not NaN or an infinity");
            return text(value).getBytes(StandardCharsets.UTF_8);
        }
        if (value instanceof byte[] bytes) return bytes;
        try {
            // The alphabet for URLs is valid too.
            return Base64.getDecoder().decode(text(value).replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException _) {
            throw refusal("Not bytes in Base64: ", value);
        }
    }

    /// A list of one scalar counts as that scalar.
    private static Object scalar(Field field, Object given) {
        if (given instanceof String || given instanceof BigDecimal || given instanceof Boolean) return given;
        if (given instanceof List<?> list && list.size() == 1) return scalar(field, list.getFirst());
        if (given != null && !(given instanceof Map || given instanceof List)) return given;
        throw new IllegalArgumentException("Invalid value: " + shown(given) + " for expected type: " + field.type);
    }

    private static String text(Object value) {
        return value instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes) : value.toString();
    }

    private static long zigzag(long number) {
        return number << 1 ^ number >> 63;
    }

    /// @return null if the value is no number
    private static BigDecimal number(Object value) {
        if (value instanceof BigDecimal number) return number;
        String text = text(value);
        try {
            return text.length() > InputLimit.JSON_NUMBER.max() ? null : PlainJson.number(text);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private static long whole(Object value, long least, long most, String type) {
        BigDecimal number = number(value);
        long whole = number == null ? 0 : number.longValue();
        if (number == null || number.compareTo(BigDecimal.valueOf(whole)) != 0) {
            throw refusal("Not an " + type + " value: ", value);
        }
        if (whole >= least && whole <= most) return whole;
        throw refusal((least == 0 ? "Out of range " : "Not an ") + type + " value: ", value);
    }

    private static long unsigned64(Object value) {
        BigDecimal number = number(value);
        if (number == null || number.scale() > 0 && number.stripTrailingZeros().scale() > 0) {
            throw refusal("Not an uint64 value: ", value);
        }
        if (number.signum() >= 0 && number.compareTo(UINT64_MAX) <= 0) return number.longValue();
        throw refusal("Out of range uint64 value: ", value);
    }

    private static boolean flag(Object value) {
        if (value instanceof Boolean flag) return flag;
        if (value.equals("true") || value.equals("false")) return value.equals("true");
        throw refusal("Invalid bool value: ", value);
    }

    private static double real(Object value, double most, String type) {
        if (!(value instanceof BigDecimal) && NO_NUMBERS.contains(text(value))) return Double.parseDouble(text(value));
        BigDecimal number = number(value);
        if (number == null) throw refusal("Not a " + type + " value: ", value);
        double near = number.doubleValue();
        if (Math.abs(near) <= most) return near;
        throw refusal("Out of range " + type + " value: ", value);
    }

    private static int symbol(EnumDescriptor type, Object value) {
        if (value instanceof String name && type.findValueByName(name) instanceof EnumValueDescriptor symbol) {
            return symbol.getNumber();
        }
        if (number(value) instanceof BigDecimal number && number.compareTo(BigDecimal.valueOf(number.intValue())) == 0
                && (!type.isClosed() || type.findValueByNumber(number.intValue()) != null)) {
            return number.intValue();
        }
        throw new IllegalArgumentException(
                "Invalid enum value: " + shown(value) + " for enum type: " + type.getFullName());
    }

    static IllegalArgumentException refusal(String words, Object value) {
        return new IllegalArgumentException(words + shown(value));
    }

    private static String shown(Object value) {
        return Printable.escape(PlainJson.write(value));
    }
}
