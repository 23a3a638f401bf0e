package moldau.records.format;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import moldau.records.json.ReusedParser;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Streams JSON into a sink. A number is an integer if it is written as one and has 64 bits. It is a double if it has
/// an exponent and a double has all its digits, and otherwise a decimal.
public final class JsonReading {
    /// A decimal number with at most this many digits comes back from a double.
    private static final int EXACT_DIGITS_MAX = 15;

    private JsonReading() {}

    /// @param hasSchema without one, a bare `NaN` is null: pandas writes it for a missing value of any type
    /// @throws IllegalArgumentException if the bytes are not one value of JSON
    public static void read(ByteBuffer json, boolean hasSchema, ValueSink sink, MemoryMeter meter) {
        if (meter != MemoryMeter.UNLIMITED) {
            meter.need(PlainJson.treeBytes(json.array()) + (long) json.remaining() * DecodingLimits.CHAR_BYTES);
        }
        try {
            ReusedParser in = ReusedParser.of(json);
            if (in.nextToken() == null) throw new IllegalArgumentException("malformed JSON: the text is empty");
            value(in, hasSchema, sink);
            if (!in.finish()) {
                throw new IllegalArgumentException("malformed JSON: the text contains more than one value");
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException(PlainJson.complaint(e));
        }
    }

    private static void value(ReusedParser in, boolean hasSchema, ValueSink sink) {
        switch (in.currentToken()) {
            case START_OBJECT -> {
                sink.beginObject(null);
                for (String name; (name = in.nextName()) != null; ) {
                    in.nextToken();
                    if (sink.field(name)) value(in, hasSchema, sink);
                    else PlainJson.skip(in);
                }
                sink.endObject();
            }
            case START_ARRAY -> {
                sink.beginList();
                while (in.nextToken() != JsonToken.END_ARRAY) value(in, hasSchema, sink);
                sink.endList();
            }
            case VALUE_NUMBER_INT -> {
                if (in.getNumberType() == JsonParser.NumberType.BIG_INTEGER) sink.decimal(in.getDecimalValue());
                else sink.integer(in.getLongValue());
            }
            case VALUE_NUMBER_FLOAT -> fraction(in, hasSchema, sink);
            case VALUE_TRUE, VALUE_FALSE -> sink.bool(in.getBooleanValue());
            case VALUE_NULL -> sink.nothing();
            default -> sink.text(in.getString());
        }
    }

    private static void fraction(ReusedParser in, boolean hasSchema, ValueSink sink) {
        if (PlainJson.isNotFinite(in)) {
            if (hasSchema || !Double.isNaN(in.getDoubleValue())) sink.real(in.getDoubleValue());
            else sink.nothing();
            return;
        }
        BigDecimal number = PlainJson.number(in);
        if (in.hasExponent() && fitsDouble(number)) sink.real(number.doubleValue());
        else sink.decimal(number);
    }

    /// Whether a double has all digits of this number. Programs print the same double with different numbers of digits,
    /// and each such spelling counts.
    public static boolean fitsDouble(BigDecimal number) {
        double near = number.doubleValue();
        if (Double.isInfinite(near)) return false;
        if (number.precision() <= EXACT_DIGITS_MAX && Math.abs(near) >= Double.MIN_NORMAL) return true;
        return number.compareTo(BigDecimal.valueOf(near)) == 0
                || new BigDecimal(near).subtract(number).abs().multiply(BigDecimal.TWO).compareTo(number.ulp()) <= 0;
    }
}
