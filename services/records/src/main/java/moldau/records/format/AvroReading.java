package moldau.records.format;

import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/// Decodes Avro's binary encoding to JSON, in either [JsonSpelling]. In the plain spelling, a union value whose branch
/// would be ambiguous becomes a [NamedBranch], so that it encodes to the same bytes again.
///
/// Avro's own readers are unsafe in a broker: they trust the lengths in a record, and load classes that a schema names.
final class AvroReading {
    /// The limit on values per record. Its size is no bound, because an array of nulls takes no bytes per element.
    private static final int VALUES_MAX = 500_000;
    /// After this many comparisons, union branches are always named, without checking whether they are ambiguous.
    private static final int COMPARISONS_MAX = 100_000;
    /// Longer decimals are shown in Base64, because printing a number takes quadratic time.
    static final int DECIMAL_BYTES_MAX = 256;

    private final BinaryDecoder in;
    private final int size;
    private final boolean isStandard;
    private final MemoryMeter meter;
    private int values;
    private int comparisons;
    /// The characters of the field names and symbols decoded so far. They come from the schema, so the record's size
    /// does not bound them.
    private long chars;

    private AvroReading(ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter) {
        this.isStandard = spelling == JsonSpelling.STANDARD;
        this.meter = meter;
        size = payload.remaining();
        in = DecoderFactory.get().binaryDecoder(payload.array(), payload.arrayOffset() + payload.position(), size,
                null);
    }

    static Object read(AvroPlan plan, ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter) {
        meter.need((long) payload.remaining() * DecodingLimits.CHAR_BYTES);
        var reading = new AvroReading(payload, spelling, meter);
        // Confluent's serializers write a value that consists only of bytes as it is, without Avro's length.
        if (plan.type == Schema.Type.BYTES) {
            byte[] bytes = new byte[payload.remaining()];
            payload.get(payload.position(), bytes);
            return reading.binary(plan.schema, bytes);
        }
        try {
            Object value = reading.value(plan, 0);
            if (!reading.in.isEnd()) throw new IllegalArgumentException(
                    "the data has extra bytes after the end of the value");
            return value;
        } catch (EOFException e) {
            throw new IllegalArgumentException("the data ends before the value is complete");
        } catch (IOException | AvroRuntimeException | UnsupportedOperationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private void count(int depth) {
        DecodingLimits.check(depth, chars);
        if (++values > VALUES_MAX) throw new IllegalArgumentException(
                "the data has more than " + VALUES_MAX + " values");
    }

    private Object value(AvroPlan plan, int depth) throws IOException {
        count(depth);
        Schema schema = plan.schema;
        meter.need(2 * PlainJson.VALUE_BYTES + (isContainer(schema) ? PlainJson.CONTAINER_BYTES : 0));
        return switch (plan.type) {
            case NULL -> null;
            case BOOLEAN -> in.readBoolean();
            case INT -> AvroTime.shown(isStandard ? null : schema.getLogicalType(), in.readInt());
            case LONG -> AvroTime.shown(isStandard ? null : schema.getLogicalType(), in.readLong());
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING -> string();
            case BYTES -> binary(schema, bytes(in.readLong()));
            case FIXED -> binary(schema, bytes(schema.getFixedSize()));
            case ENUM -> counted(symbol(schema));
            case UNION -> union(plan, depth + 1);
            case ARRAY -> list(plan.part(0), depth + 1);
            case MAP -> map(plan.part(0), depth + 1);
            case RECORD -> record(plan, depth + 1);
        };
    }

    private NamedRecord record(AvroPlan plan, int depth) throws IOException {
        var fields = new NamedRecord(plan.schema.getFullName());
        for (int i = 0; i < plan.partCount(); i++) {
            AvroPlan field = plan.part(i);
            if (field.isSkipped()) skip(field, depth);
            else fields.put(counted(plan.names[i]), value(field, depth));
        }
        return fields;
    }

    /// Checks a value as [#value] does, without building it. The sizes with which a writer may announce the blocks of
    /// an array are not used, because a jump would hide corrupt elements.
    private void skip(AvroPlan plan, int depth) throws IOException {
        count(depth);
        switch (plan.type) {
            case NULL -> { }
            case BOOLEAN -> in.readBoolean();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING, BYTES -> in.skipFixed(checked(in.readLong()));
            case FIXED -> in.skipFixed(checked(plan.schema.getFixedSize()));
            case ENUM -> symbol(plan.schema);
            case UNION -> skip(plan.part(index(plan.partCount())), depth + 1);
            case ARRAY -> list(plan.part(0), depth + 1);
            case MAP -> map(plan.part(0), depth + 1);
            case RECORD -> {
                for (int i = 0; i < plan.partCount(); i++) skip(plan.part(i), depth + 1);
            }
        }
    }

    private static boolean isContainer(Schema schema) {
        Schema.Type type = schema.getType();
        return type == Schema.Type.RECORD || type == Schema.Type.MAP || type == Schema.Type.ARRAY;
    }

    private Object union(AvroPlan union, int depth) throws IOException {
        AvroPlan chosen = union.part(index(union.partCount()));
        Schema branch = chosen.schema;
        Object value = value(chosen, depth);
        // Confluent's deserializer returns the value of an outermost union without its branch.
        if (isStandard) return value == null || depth == 1 ? value : Map.of(counted(branch.getFullName()), value);
        // A part of a record is never encoded again, and so needs no name.
        if (chosen.isPartial() || tellsItsBranch(union.schema, branch, value)) return value;
        return new NamedBranch(counted(branch.getFullName()), value);
    }

    private boolean tellsItsBranch(Schema union, Schema branch, Object value) {
        if (value == null || value instanceof List || value instanceof Boolean) return true;
        if (value instanceof Map<?, ?> fields && AvroWriting.namedBranch(union, fields) != null) return false;
        boolean isEarlier = true;
        for (Schema other : union.getTypes()) {
            if (other == branch) isEarlier = false;
            if (other == branch || other.getType() == Schema.Type.NULL) continue;
            // Bound the work, because each value is compared with every branch, and a union may have thousands.
            if (++comparisons > COMPARISONS_MAX) return false;
            // Records that look alike are all named, also the first, so that a reader sees which event it has.
            boolean areRecords = branch.getType() == Schema.Type.RECORD && other.getType() == Schema.Type.RECORD;
            if ((isEarlier || areRecords) && AvroWriting.mayTake(other, value)) return false;
        }
        return true;
    }

    private String counted(String name) {
        chars += name.length();
        meter.need((long) name.length() * DecodingLimits.CHAR_BYTES);
        return name;
    }

    private List<Object> list(AvroPlan element, int depth) throws IOException {
        var list = new ArrayList<>();
        for (long count = in.readArrayStart(); count > 0; count = in.arrayNext()) {
            for (long i = 0; i < count; i++) {
                if (element.isSkipped()) skip(element, depth);
                else list.add(value(element, depth));
            }
        }
        return list;
    }

    private Map<String, Object> map(AvroPlan value, int depth) throws IOException {
        var map = new LinkedHashMap<String, Object>();
        for (long count = in.readMapStart(); count > 0; count = in.mapNext()) {
            for (long i = 0; i < count; i++) {
                String key = string();
                if (value.isSkipped()) skip(value, depth);
                else map.put(key, value(value, depth));
            }
        }
        return map;
    }

    private String symbol(Schema schema) throws IOException {
        return schema.getEnumSymbols().get(index(schema.getEnumSymbols().size()));
    }

    private int index(int choices) throws IOException {
        int index = in.readInt();
        if (index >= 0 && index < choices) return index;
        throw new IllegalArgumentException(
                "the data selects index " + index + ", but there are only " + choices + " choices");
    }

    private String string() throws IOException {
        return new String(bytes(in.readLong()), StandardCharsets.UTF_8);
    }

    private int checked(long length) throws EOFException {
        if (length < 0 || length > size) throw new EOFException();
        return (int) length;
    }

    private byte[] bytes(long length) throws IOException {
        byte[] bytes = new byte[checked(length)];
        in.readFixed(bytes);
        return bytes;
    }

    private Object binary(Schema schema, byte[] bytes) {
        if (isStandard) {
            // JSON escapes a control character with six characters.
            meter.need(5L * bytes.length * DecodingLimits.CHAR_BYTES);
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal && bytes.length > 0
                && bytes.length <= DECIMAL_BYTES_MAX) {
            return new BigDecimal(new BigInteger(bytes), decimal.getScale());
        }
        return Base64.getEncoder().encodeToString(bytes);
    }
}
