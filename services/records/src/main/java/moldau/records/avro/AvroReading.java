package moldau.records.avro;

import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import moldau.records.format.DecodingLimits;
import moldau.records.format.JsonSpelling;
import moldau.records.format.NamedBranch;
import moldau.records.format.ValueSink;
import moldau.records.format.ValueTree;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/// Streams Avro's binary encoding into a sink, in either [JsonSpelling]. In the plain spelling, a union's branch is
/// named where its value alone would be encoded as another one.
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
    private ValueSink sink;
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

    static void read(Schema schema, ByteBuffer payload, JsonSpelling spelling, ValueSink sink, MemoryMeter meter) {
        meter.need((long) payload.remaining() * DecodingLimits.CHAR_BYTES);
        var reading = new AvroReading(payload, spelling, meter);
        reading.sink = sink;
        try {
            // Confluent's serializers write a value that consists only of bytes as it is, without Avro's length.
            if (schema.getType() == Schema.Type.BYTES) reading.binary(schema, reading.bytes(payload.remaining()));
            else reading.value(schema, 0);
            if (!reading.in.isEnd()) throw new IllegalArgumentException(
                    "the data has extra bytes after the end of the value");
        } catch (EOFException e) {
            throw new IllegalArgumentException("the data ends before the value is complete");
        } catch (IOException | AvroRuntimeException | UnsupportedOperationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /// Returns a value as [ParsedSchema#decode] does.
    static Object tree(Schema schema, ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter) {
        var tree = new ValueTree(true);
        read(schema, payload, spelling, tree, meter);
        return ValueTree.spelled(tree.value());
    }

    private void count(int depth) {
        DecodingLimits.check(depth, chars);
        if (++values > VALUES_MAX) throw new IllegalArgumentException(
                "the data has more than " + VALUES_MAX + " values");
    }

    private void value(Schema schema, int depth) throws IOException {
        count(depth);
        meter.need(2 * PlainJson.VALUE_BYTES + (isContainer(schema) ? PlainJson.CONTAINER_BYTES : 0));
        switch (schema.getType()) {
            case NULL -> sink.nothing();
            case BOOLEAN -> sink.bool(in.readBoolean());
            case INT -> AvroTime.push(isStandard ? null : schema.getLogicalType(), in.readInt(), sink);
            case LONG -> AvroTime.push(isStandard ? null : schema.getLogicalType(), in.readLong(), sink);
            case FLOAT -> sink.real(in.readFloat());
            case DOUBLE -> sink.real(in.readDouble());
            case STRING -> sink.text(string());
            case BYTES -> binary(schema, bytes(in.readLong()));
            case FIXED -> binary(schema, bytes(schema.getFixedSize()));
            case ENUM -> sink.text(counted(symbol(schema)));
            case UNION -> union(schema, depth + 1);
            case ARRAY -> {
                sink.beginList();
                elements(schema.getElementType(), true, depth + 1);
                sink.endList();
            }
            case MAP -> {
                sink.beginObject(null);
                entries(schema.getValueType(), true, depth + 1);
                sink.endObject();
            }
            case RECORD -> record(schema, depth + 1);
        }
    }

    private void record(Schema schema, int depth) throws IOException {
        sink.beginObject(schema.getFullName());
        for (Schema.Field each : schema.getFields()) {
            boolean isWanted = sink.field(each.name());
            if (isWanted) counted(each.name());
            part(each.schema(), isWanted, depth);
        }
        sink.endObject();
    }

    private void part(Schema schema, boolean isWanted, int depth) throws IOException {
        if (isWanted) value(schema, depth);
        else skip(schema, depth);
    }

    /// Checks a value as [#value] does, without the sink. The sizes with which a writer may announce the blocks of an
    /// array are not used, because a jump would hide corrupt elements.
    private void skip(Schema schema, int depth) throws IOException {
        count(depth);
        switch (schema.getType()) {
            case NULL -> { }
            case BOOLEAN -> in.readBoolean();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING, BYTES -> in.skipFixed(checked(in.readLong()));
            case FIXED -> in.skipFixed(checked(schema.getFixedSize()));
            case ENUM -> symbol(schema);
            case UNION -> skip(schema.getTypes().get(index(schema.getTypes().size())), depth + 1);
            case ARRAY -> elements(schema.getElementType(), false, depth + 1);
            case MAP -> entries(schema.getValueType(), false, depth + 1);
            case RECORD -> {
                for (Schema.Field each : schema.getFields()) skip(each.schema(), depth + 1);
            }
        }
    }

    private static boolean isContainer(Schema schema) {
        Schema.Type type = schema.getType();
        return type == Schema.Type.RECORD || type == Schema.Type.MAP || type == Schema.Type.ARRAY;
    }

    private void union(Schema union, int depth) throws IOException {
        Schema branch = union.getTypes().get(index(union.getTypes().size()));
        // Confluent's deserializer returns the value of an outermost union without its branch.
        if (!sink.namesBranches() || branch.isNullable() || (isStandard ? depth == 1 : isUnmistakable(union, branch))) {
            value(branch, depth);
            return;
        }
        ValueSink target = sink;
        var tree = new ValueTree(true);
        sink = tree;
        value(branch, depth);
        sink = target;
        Object value = tree.value();
        boolean isNamed = isStandard
                || !tellsItsBranch(union, branch, isContainer(branch) ? value : ValueTree.spelled(value));
        ValueTree.push(isNamed ? new NamedBranch(counted(branch.getFullName()), value) : value, sink);
    }

    /// An optional value has no other branch, but an object with one field may look like the name of one.
    private static boolean isUnmistakable(Schema union, Schema branch) {
        boolean mayHaveOneField = branch.getType() == Schema.Type.MAP
                || branch.getType() == Schema.Type.RECORD && branch.getFields().size() == 1;
        return union.getTypes().size() == 2 && union.isNullable() && !mayHaveOneField;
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

    private void elements(Schema element, boolean isWanted, int depth) throws IOException {
        for (long count = in.readArrayStart(); count > 0; count = in.arrayNext()) {
            for (long i = 0; i < count; i++) part(element, isWanted, depth);
        }
    }

    private void entries(Schema value, boolean isWanted, int depth) throws IOException {
        for (long count = in.readMapStart(); count > 0; count = in.mapNext()) {
            for (long i = 0; i < count; i++) {
                String key = string();
                part(value, isWanted && sink.field(key), depth);
            }
        }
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

    private void binary(Schema schema, byte[] bytes) {
        if (isStandard) {
            // JSON escapes a control character with six characters.
            meter.need(5L * bytes.length * DecodingLimits.CHAR_BYTES);
            sink.text(new String(bytes, StandardCharsets.ISO_8859_1));
        } else if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal && bytes.length > 0
                && bytes.length <= DECIMAL_BYTES_MAX) {
            sink.decimal(new BigDecimal(new BigInteger(bytes), decimal.getScale()));
        } else {
            sink.bytes(bytes);
        }
    }
}
