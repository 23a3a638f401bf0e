package moldau.records.value;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import moldau.records.json.JsonFields;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessageFormat;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.dataformat.cbor.CBORFactory;

/// Detects, decodes and encodes CBOR and MessagePack. They have no schema and no magic byte, so bytes count as such if
/// they parse as exactly one map. No text begins as such a map does.
public final class PackedJson {
    private static final int DEPTH_MAX = 200;
    /// The longest of the usual binary ids is a digest of 512 bits.
    private static final int ID_BYTES_MAX = 64;
    private static final Pattern FIELD_NAME =
            Pattern.compile("(?!(?:null|true|false)$)[\\p{L}_$@#][\\p{L}\\p{M}\\p{N}_$@#.:/ -]*");

    private PackedJson() {}

    public static RecordEncoder cbor() {
        return value -> Cbor.write(narrowed(value));
    }

    public static RecordEncoder messagePack() {
        return value -> Msgpack.write(narrowed(value));
    }

    /// Decodes the bytes as CBOR or MessagePack. Returns null if they are neither.
    static Decoded recognize(byte[] bytes, MemoryMeter meter) {
        int first = bytes.length < 3 ? 0 : bytes[0] & 0xff;
        boolean isMsgpack = first > 0x80 && first <= 0x8f || (first == 0xde || first == 0xdf) && bytes[1] >= 0;
        if (!isMsgpack && (first <= 0xa0 || first > 0xbf)) return null;
        // In the worst case each byte is a value, which becomes several characters and, for MessagePack, a node of a
        // tree.
        meter.need((long) bytes.length * (isMsgpack ? PlainJson.VALUE_BYTES : PlainJson.VALUE_BYTES / 2));
        try {
            return isMsgpack ? new Decoded.Text(PlainJson.write(Msgpack.read(bytes)), "MSGPACK", 0, true)
                    : new Decoded.Text(Cbor.read(bytes), "CBOR", 0, true);
        } catch (IOException | RuntimeException e) {
            // The bytes are in another format, for which the libraries throw all kinds of exceptions.
            return null;
        }
    }

    /// As [#recognize], for a record's key. Keys are often binary ids such as UUIDs, and one of a few thousand of those
    /// is a valid map by chance. So a key of an id's size must also have names such as people give to fields.
    static Decoded recognizeKey(byte[] bytes, MemoryMeter meter) {
        Decoded found = recognize(bytes, meter);
        if (bytes.length > ID_BYTES_MAX || !(found instanceof Decoded.Text map)) return found;
        try {
            return JsonFields.read(map.text()).all().keySet().stream().allMatch(FIELD_NAME.asMatchPredicate())
                    ? found : null;
        } catch (IllegalArgumentException _) {
            // CBOR has numbers that are too large to be read.
            return null;
        }
    }

    /// Converts all numbers in a value to 64-bit integers or doubles.
    private static Object narrowed(Object value) {
        if (value instanceof List<?> list) {
            var narrowed = new ArrayList<>();
            for (Object each : list) narrowed.add(narrowed(each));
            return narrowed;
        }
        if (value instanceof Map<?, ?> map) {
            var narrowed = new LinkedHashMap<>();
            map.forEach((name, each) -> narrowed.put(name, narrowed(each)));
            return narrowed;
        }
        if (!(value instanceof BigDecimal number)) return value;
        if (Double.isInfinite(number.doubleValue())) throw new IllegalArgumentException(number + " is too large");
        if (number.scale() != 0) return number.doubleValue();
        if (number.unscaledValue().bitLength() < Long.SIZE) return number.longValue();
        if (number.signum() > 0 && number.unscaledValue().bitLength() == Long.SIZE) return number.unscaledValue();
        throw new IllegalArgumentException(number + " has more than 64 bits");
    }

    /// A class for each library, so that neither is loaded for the other.
    private static final class Cbor {
        /// What is written has been within the limits when it was read.
        private static final CBORFactory CBOR = CBORFactory.builder()
                .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
                .build();
        private static final JsonFactory JSON = new JsonFactory();

        static String read(byte[] bytes) throws IOException {
            var text = new StringWriter();
            try (JsonParser in = CBOR.createParser(ObjectReadContext.empty(), bytes);
                    JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
                in.nextToken();
                out.copyCurrentStructure(in);
                if (in.nextToken() != null) throw new IOException("more follows");
            }
            return text.toString();
        }

        static byte[] write(Object value) {
            var bytes = new ByteArrayOutputStream();
            try (JsonGenerator out = CBOR.createGenerator(ObjectWriteContext.empty(), bytes)) {
                PlainJson.write(out, value);
            }
            return bytes.toByteArray();
        }
    }

    private static final class Msgpack {
        static Object read(byte[] bytes) throws IOException {
            try (MessageUnpacker in = MessagePack.newDefaultUnpacker(bytes)) {
                Object value = read(in, bytes.length, 0);
                if (in.hasNext()) throw new IOException("more follows");
                return value;
            }
        }

        /// Reads one value. The library's `unpackValue` is avoided, because it allocates whatever length the input
        /// claims.
        private static Object read(MessageUnpacker in, int size, int depth) throws IOException {
            if (depth > DEPTH_MAX) throw new IOException("too deep");
            return switch (in.getNextFormat().getValueType()) {
                case NIL -> {
                    in.unpackNil();
                    yield null;
                }
                case BOOLEAN -> in.unpackBoolean();
                case INTEGER -> new BigDecimal(in.unpackBigInteger());
                case FLOAT -> in.getNextFormat() == MessageFormat.FLOAT32 ? (Object) in.unpackFloat()
                        : (Object) in.unpackDouble();
                case STRING -> new String(payload(in, in.unpackRawStringHeader(), size), StandardCharsets.UTF_8);
                case BINARY -> Base64.getEncoder().encodeToString(payload(in, in.unpackBinaryHeader(), size));
                case EXTENSION -> {
                    var header = in.unpackExtensionTypeHeader();
                    yield header.isTimestampType() ? in.unpackTimestamp(header).toString()
                            : Base64.getEncoder().encodeToString(payload(in, header.getLength(), size));
                }
                case ARRAY -> {
                    var list = new ArrayList<>();
                    for (int left = in.unpackArrayHeader(); left > 0; left--) list.add(read(in, size, depth + 1));
                    yield list;
                }
                case MAP -> {
                    var map = new LinkedHashMap<String, Object>();
                    for (int left = in.unpackMapHeader(); left > 0; left--) {
                        map.put(String.valueOf(read(in, size, depth + 1)), read(in, size, depth + 1));
                    }
                    yield map;
                }
            };
        }

        private static byte[] payload(MessageUnpacker in, int length, int size) throws IOException {
            if (length > size) throw new IOException("too long");
            return in.readPayload(length);
        }

        static byte[] write(Object value) {
            try (MessageBufferPacker out = MessagePack.newDefaultBufferPacker()) {
                write(out, value);
                return out.toByteArray();
            } catch (IOException e) {
                throw new UncheckedIOException("only memory is written to", e);
            }
        }

        private static void write(MessageBufferPacker out, Object value) throws IOException {
            switch (value) {
                case null -> out.packNil();
                case Boolean flag -> out.packBoolean(flag);
                case Long number -> out.packLong(number);
                case BigInteger number -> out.packBigInteger(number);
                case Double number -> out.packDouble(number);
                case List<?> list -> {
                    out.packArrayHeader(list.size());
                    for (Object each : list) write(out, each);
                }
                case Map<?, ?> map -> {
                    out.packMapHeader(map.size());
                    for (var each : map.entrySet()) {
                        out.packString((String) each.getKey());
                        write(out, each.getValue());
                    }
                }
                default -> out.packString((String) value);
            }
        }
    }
}
