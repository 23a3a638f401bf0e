package moldau.records.value;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// The format in which a key or a value is decoded. A record does not say which serializer wrote it, so the user can
/// choose. The console, `moldau consume` and `moldau sql` all offer these choices, through [RecordDecoder#readAs].
public enum ReadAs {
    /// By its schema if it names one, as CBOR or MessagePack if it is one, and otherwise as it is.
    AUTO,
    /// UTF-8, also if it begins like the id of a schema.
    TEXT,
    /// One value of JSON, without a schema.
    JSON,
    /// Avro, Protobuf or JSON Schema, by the schema that it names.
    SCHEMA,
    /// A signed big-endian number, as Kafka's serializers for `short`, `int` and `long` write it.
    INTEGER,
    /// 16 bytes, or the text that Kafka's `UUIDSerializer` writes.
    UUID,
    /// In hexadecimal, such as `0x00ff`.
    BYTES;

    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final int UUID_BYTES = 16;
    private static final int UUID_CHARS = 36;
    /// The memory per input byte. It becomes up to two characters, each held in a buffer, in a string, and as encoded
    /// bytes.
    private static final int MEMORY_PER_BYTE = 6;

    /// The choices as people write them.
    public static List<String> words() {
        return Arrays.stream(values()).map(ReadAs::toString).toList();
    }

    /// @throws IllegalArgumentException if it is none of [#words]
    public static ReadAs of(String word) {
        for (ReadAs each : values()) if (each.toString().equals(word)) return each;
        throw new IllegalArgumentException("keys and values can be read as " + String.join(", ", words()));
    }

    /// Whether the registry is asked.
    public boolean followsSchemas() {
        return this == AUTO || this == SCHEMA;
    }

    /// Reads bytes that name no schema, or whose schema does not count.
    ///
    /// @return null if they stay as they are
    Decoded read(byte[] bytes, MemoryMeter meter) {
        if (!followsSchemas()) meter.need((long) bytes.length * MEMORY_PER_BYTE);
        return switch (this) {
            case AUTO -> PackedJson.recognize(bytes, meter);
            case SCHEMA -> new Decoded.Undecodable("it does not name a schema");
            case TEXT -> textOr(ByteText.utf8(bytes), "it is not UTF-8");
            case JSON -> json(bytes, meter);
            case INTEGER -> textOr(integer(bytes), "an integer has 1, 2, 4 or 8 bytes, not " + bytes.length);
            case UUID -> textOr(uuid(bytes), "it has neither the 16 bytes of a UUID nor its text");
            case BYTES -> new Decoded.Text(ByteText.hex(bytes), name(), 0, false);
        };
    }

    private Decoded textOr(String text, String why) {
        return text == null ? new Decoded.Undecodable(why) : new Decoded.Text(text, name(), 0, false);
    }

    private Decoded json(byte[] bytes, MemoryMeter meter) {
        String text = ByteText.utf8(bytes);
        if (text == null) return new Decoded.Undecodable("it is not UTF-8");
        meter.need(PlainJson.treeBytes(bytes));
        try {
            Object value = PlainJson.read(text);
            return new Decoded.Text(PlainJson.write(value), name(), 0, value instanceof Map || value instanceof List);
        } catch (IllegalArgumentException e) {
            return new Decoded.Undecodable(e.getMessage());
        }
    }

    private static String integer(byte[] bytes) {
        boolean fits = bytes.length <= Long.BYTES && Integer.bitCount(bytes.length) == 1;
        return fits ? new BigInteger(bytes).toString() : null;
    }

    private static String uuid(byte[] bytes) {
        if (bytes.length == UUID_BYTES) {
            ByteBuffer halves = ByteBuffer.wrap(bytes);
            return new java.util.UUID(halves.getLong(), halves.getLong()).toString();
        }
        String text = bytes.length == UUID_CHARS ? new String(bytes, StandardCharsets.US_ASCII) : "";
        return UUID_TEXT.matcher(text).matches() ? text.toLowerCase(Locale.ROOT) : null;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
