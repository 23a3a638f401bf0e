package moldau.client.common.serialization;

import java.nio.ByteBuffer;

/// Writes a buffer from its beginning to its limit, wherever its position is: a buffer may come
/// straight from being filled, or have been read. Its position is 0 afterwards.
public class ByteBufferSerializer implements Serializer<ByteBuffer> {
    @Override
    public byte[] serialize(String topic, ByteBuffer data) {
        return data == null ? null : Remaining.of(data.rewind());
    }
}
