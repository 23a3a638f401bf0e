package moldau.client.common.serialization;

import java.nio.ByteBuffer;

/// Writes a buffer from index 0 to its limit, whatever its position is. The position is 0 afterwards.
public class ByteBufferSerializer implements Serializer<ByteBuffer> {
    @Override
    public byte[] serialize(String topic, ByteBuffer data) {
        return data == null ? null : Remaining.of(data.rewind());
    }
}
