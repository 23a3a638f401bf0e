package moldau.wire.batch;

import java.nio.ByteBuffer;
import java.util.List;

/// How a key or a value names its schema: it begins with a zero and the id in four bytes. Apicurio's serializers may
/// take eight, or a header instead.
public enum SchemaMark {
    KEY("key"), VALUE("value");

    /// No schema has this id.
    public static final int NONE = 0;

    private final String word;
    private final List<String> headerNames;

    SchemaMark(String word) {
        this.word = word;
        this.headerNames = List.of("apicurio." + word + ".globalId", "apicurio." + word + ".contentId");
    }

    /// Under which serializers register it unless they are told otherwise.
    public String subject(String topic) {
        return topic + "-" + word;
    }

    /// @param bytes are moved behind the id
    /// @return [#NONE] if they name no schema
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

    private static int id(long number) {
        return number > 0 && number <= Integer.MAX_VALUE ? (int) number : NONE;
    }

    public static byte[] before(int id, byte[] payload) {
        return ByteBuffer.allocate(1 + Integer.BYTES + payload.length).put((byte) 0).putInt(id).put(payload).array();
    }

    @Override
    public String toString() {
        return word;
    }
}
