package moldau.records.avro;

import java.io.EOFException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
    private long comparisons;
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

    static void read(AvroNode node, ByteBuffer payload, JsonSpelling spelling, ValueSink sink, MemoryMeter meter) {
        meter.need((long) payload.remaining() * DecodingLimits.CHAR_BYTES);
        var reading = new AvroReading(payload, spelling, meter);
        reading.sink = sink;
        try {
            // Confluent's serializers write a value that consists only of bytes as it is, without Avro's length.
            if (node.type == Schema.Type.BYTES) reading.binary(node.schema, reading.bytes(payload.remaining()));
            else reading.value(node, 0);
            if (!reading.in.isEnd()) throw new IllegalArgumentException(
                    "the data has extra bytes after the end of the value");
        } catch (EOFException e) {
            throw new IllegalArgumentException("the data ends before the value is complete");
        } catch (IOException | AvroRuntimeException | UnsupportedOperationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /// Returns a value as [ParsedSchema#decode] does.
    static Object tree(AvroNode node, ByteBuffer payload, JsonSpelling spelling, MemoryMeter meter) {
        var tree = new ValueTree(true);
        read(node, payload, spelling, tree, meter);
        return ValueTree.spelled(tree.value());
    }

    private void count(int depth) {
        DecodingLimits.check(depth, chars);
        if (++values > VALUES_MAX) throw new IllegalArgumentException(
                "the data has more than " + VALUES_MAX + " values");
    }

    private void value(AvroNode node, int depth) throws IOException {
        count(depth);
        meter.need(2 * PlainJson.VALUE_BYTES + (isContainer(node) ? PlainJson.CONTAINER_BYTES : 0));
        switch (node.type) {
            case NULL -> sink.nothing();
            case BOOLEAN -> sink.bool(in.readBoolean());
            case INT -> (isStandard ? AvroTime.NONE : node.time).push(in.readInt(), sink);
            case LONG -> (isStandard ? AvroTime.NONE : node.time).push(in.readLong(), sink);
            case FLOAT -> sink.real(in.readFloat());
            case DOUBLE -> sink.real(in.readDouble());
            case STRING -> sink.text(string());
            case BYTES -> binary(node.schema, bytes(in.readLong()));
            case FIXED -> binary(node.schema, bytes(node.schema.getFixedSize()));
            case ENUM -> sink.text(counted(symbol(node.schema)));
            case UNION -> union(node, depth + 1);
            case ARRAY -> {
                sink.beginList();
                elements(node.element(), true, depth + 1);
                sink.endList();
            }
            case MAP -> {
                sink.beginObject(null);
                entries(node.element(), true, depth + 1);
                sink.endObject();
            }
            case RECORD -> record(node, depth + 1);
        }
    }

    private void record(AvroNode node, int depth) throws IOException {
        sink.beginObject(node.schema.getFullName());
        for (AvroNode.Field each : node.fields()) {
            boolean isWanted = sink.field(each.name);
            if (isWanted) counted(each.name);
            part(each.node, isWanted, depth);
        }
        sink.endObject();
    }

    private void part(AvroNode node, boolean isWanted, int depth) throws IOException {
        if (isWanted) value(node, depth);
        else skip(node, depth);
    }

    /// Checks a value as [#value] does, without the sink. The sizes with which a writer may announce the blocks of an
    /// array are not used, because a jump would hide corrupt elements.
    private void skip(AvroNode node, int depth) throws IOException {
        count(depth);
        switch (node.type) {
            case NULL -> { }
            case BOOLEAN -> in.readBoolean();
            case INT -> in.readInt();
            case LONG -> in.readLong();
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING, BYTES -> in.skipFixed(checked(in.readLong()));
            case FIXED -> in.skipFixed(checked(node.schema.getFixedSize()));
            case ENUM -> symbol(node.schema);
            case UNION -> skip(node.branches()[index(node.branches().length)], depth + 1);
            case ARRAY -> elements(node.element(), false, depth + 1);
            case MAP -> entries(node.element(), false, depth + 1);
            case RECORD -> {
                for (AvroNode.Field each : node.fields()) skip(each.node, depth + 1);
            }
        }
    }

    private static boolean isContainer(AvroNode node) {
        return node.type == Schema.Type.RECORD || node.type == Schema.Type.MAP || node.type == Schema.Type.ARRAY;
    }

    private void union(AvroNode node, int depth) throws IOException {
        int index = index(node.branches().length);
        AvroNode branch = node.branches()[index];
        // Confluent's deserializer returns the value of an outermost union without its branch.
        Boolean isUnnamed = branch.isNullable ? Boolean.TRUE
                : isStandard ? Boolean.valueOf(depth == 1) : node.union().alwaysTells(index);
        if (Boolean.TRUE.equals(isUnnamed) || !sink.namesBranches()) {
            value(branch, depth);
        } else if (isUnnamed == null) {
            doubtfulBranch(node, index, depth);
        } else {
            sink.beginBranch(counted(branch.schema.getFullName()));
            value(branch, depth);
            sink.endBranch();
        }
    }

    /// Reads a branch of which only the value shows whether it needs its name.
    private void doubtfulBranch(AvroNode node, int index, int depth) throws IOException {
        AvroNode branch = node.branches()[index];
        ValueSink target = sink;
        var tree = new ValueTree(true);
        sink = tree;
        value(branch, depth);
        sink = target;
        Object value = tree.value();
        Object spelled = isContainer(branch) ? value : ValueTree.spelled(value);
        // Bound the work, because a union may have thousands of branches that take the same texts.
        comparisons += node.union().comparisons(spelled) - 1;
        boolean isNamed = comparisons > COMPARISONS_MAX || !node.union().tells(index, spelled);
        ValueTree.push(isNamed ? new NamedBranch(counted(branch.schema.getFullName()), value) : value, sink);
    }

    private String counted(String name) {
        chars += name.length();
        meter.need((long) name.length() * DecodingLimits.CHAR_BYTES);
        return name;
    }

    private void elements(AvroNode element, boolean isWanted, int depth) throws IOException {
        for (long count = in.readArrayStart(); count > 0; count = in.arrayNext()) {
            for (long i = 0; i < count; i++) part(element, isWanted, depth);
        }
    }

    private void entries(AvroNode value, boolean isWanted, int depth) throws IOException {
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
