package moldau.wire.batch;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/// How a key or value identifies its schema. Usually it begins with a zero byte and a four-byte id. Apicurio's
/// serializers may use an eight-byte id, or a header. Confluent's may write a header with the byte 1 and the schema's
/// GUID.
public enum SchemaMark {
    KEY("key"), VALUE("value");

    /// No schema has this id.
    public static final int NONE = 0;

    private static final byte GUID_FOLLOWS = 1;

    private final String word;
    private final String confluentHeader;
    private final List<String> headerNames;

    SchemaMark(String word) {
        this.word = word;
        this.confluentHeader = "__" + word + "_schema_id";
        this.headerNames = List.of("apicurio." + word + ".globalId", "apicurio." + word + ".contentId");
    }

    /// The subject under which serializers register the schema by default.
    public String subject(String topic) {
        return topic + "-" + word;
    }

    /// Reads the schema id from a header or the payload.
    ///
    /// @param bytes the payload, whose position advances past an id in it
    /// @return [#NONE] if there is no id
    public int read(ByteBuffer bytes, List<Header> headers) {
        for (Header each : headers) {
            ByteBuffer value = each.value();
            if (value != null && value.remaining() == Long.BYTES && headerNames.contains(each.key())) {
                return id(value.getLong(value.position()));
            }
        }
        if (bytes.remaining() < 1 + Integer.BYTES || bytes.get() != 0) return NONE;
        int id = bytes.getInt();
        return id(id == 0 && bytes.remaining() >= Integer.BYTES ? bytes.getInt() : id);
    }

    /// What Confluent's serializer put into a header instead of before the payload.
    ///
    /// @return a view of its own; null if there is no such header
    public ByteBuffer inHeader(List<Header> headers) {
        for (Header each : headers.reversed()) {
            if (each.key().equals(confluentHeader)) return each.value() == null ? null : each.value().duplicate();
        }
        return null;
    }

    /// Whether a serializer writes this header to name the schema. Readers believe it rather than an id in the payload.
    public boolean isNamedBy(Header header) {
        return header.key().equals(confluentHeader) || headerNames.contains(header.key());
    }

    /// @param header from [#inHeader]; it is moved behind the GUID
    /// @return null if it has none
    public static UUID guid(ByteBuffer header) {
        if (header.remaining() < 1 + 2 * Long.BYTES || header.get(header.position()) != GUID_FOLLOWS) return null;
        header.get();
        return new UUID(header.getLong(), header.getLong());
    }

    private static int id(long number) {
        return number > 0 && number <= Integer.MAX_VALUE ? (int) number : NONE;
    }

    public static byte[] before(int id, byte[] payload) {
        var marked = new byte[1 + Integer.BYTES + payload.length];
        for (int i = 0; i < Integer.BYTES; i++) marked[Integer.BYTES - i] = (byte) (id >> Byte.SIZE * i);
        System.arraycopy(payload, 0, marked, 1 + Integer.BYTES, payload.length);
        return marked;
    }

    @Override
    public String toString() {
        return word;
    }
}
