package moldau.records.condition;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import moldau.records.value.Decoded;
import moldau.records.value.FieldPath;
import moldau.records.value.PackedJson;
import moldau.wire.batch.SchemaMark;

/// Guesses the bytes of the keys that a [Where] asks for, as in `key = "a"` or `key.id = 7`. Other bytes may match too,
/// so a guess may decide where a search begins, but never where it ends.
public final class LikelyKeys {
    /// Each is a text, a number or an object of fields.
    private final List<Object> keys;

    LikelyKeys(List<List<FieldComparison>> alternatives) {
        List<Object> all = alternatives.stream().map(LikelyKeys::keyOf).toList();
        keys = all.contains(null) ? List.of() : all;
    }

    /// @return null if the comparisons allow any key
    private static Object keyOf(List<FieldComparison> comparisons) {
        var fields = new LinkedHashMap<String, Object>();
        for (FieldComparison each : comparisons) {
            if (each.path().part() != FieldPath.Part.KEY || !each.sign().equals("=")) continue;
            if (each.path().inner() == null) return each.wanted();
            fields.put(each.path().inner(), each.wanted());
        }
        return fields.isEmpty() ? null : fields;
    }

    /// Encodes the wanted keys in the way of one of the topic's keys, and leaves out those that do not fit it.
    ///
    /// @param decoded what `sample` was decoded to
    public List<byte[]> encodedLike(byte[] sample, Decoded decoded) {
        var all = new ArrayList<byte[]>();
        for (Object key : keys) {
            String text = key instanceof String it ? it : PlainJson.write(key);
            try {
                all.add(decoded instanceof Decoded.Text it ? encoded(text, sample, it) : utf8(text));
            } catch (IllegalArgumentException _) {
                // Such a key has no likely partition.
            }
        }
        return all;
    }

    private static byte[] encoded(String key, byte[] sample, Decoded.Text like) {
        if (like.plan() != null) {
            ParsedSchema schema = like.plan().writer();
            byte[] payload = schema.encode(schema.isString() ? key : PlainJson.read(key), like.plan().message());
            ByteBuffer mark = ByteBuffer.wrap(sample);
            boolean beginsWithId = like.id() != 0 && SchemaMark.KEY.read(mark, List.of()) == like.id();
            return !beginsWithId ? payload
                    : ByteBuffer.allocate(mark.position() + payload.length).put(mark.flip()).put(payload).array();
        }
        return switch (like.format()) {
            case "INTEGER" -> Arrays.copyOfRange(ByteBuffer.allocate(Long.BYTES).putLong(Long.parseLong(key)).array(),
                    Long.BYTES - sample.length, Long.BYTES);
            case "UUID" -> sample.length == key.length() ? utf8(key) : HexFormat.of().parseHex(key.replace("-", ""));
            case "BYTES" -> HexFormat.of().parseHex(key.replaceFirst("^0x", ""));
            case "CBOR" -> PackedJson.cbor().encode(key);
            case "MSGPACK" -> PackedJson.messagePack().encode(key);
            default -> utf8(key);
        };
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
