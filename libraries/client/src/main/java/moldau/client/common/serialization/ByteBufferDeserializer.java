package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import moldau.client.common.header.Headers;

/// Gives the bytes as a buffer, without a copy.
public class ByteBufferDeserializer implements Deserializer<ByteBuffer> {
    @Override
    public ByteBuffer deserialize(String topic, byte[] data) {
        return data == null ? null : ByteBuffer.wrap(data);
    }

    @Override
    public ByteBuffer deserialize(String topic, Headers headers, ByteBuffer data) {
        return data;
    }
}
