package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;

/// Reads what [LongSerializer] wrote.
public class LongDeserializer implements Deserializer<Long> {
    @Override
    public Long deserialize(String topic, byte[] data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.length);
        return Bits.int64(data);
    }

    @Override
    public Long deserialize(String topic, Headers headers, ByteBuffer data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.remaining());
        return data.getLong(data.position());
    }

    private static void mustHaveSize(int size) {
        if (size != 8) {
            throw new SerializationException("A Long needs 8 bytes, but the data has " + size
                    + ". Was it written by another serializer?");
        }
    }
}
