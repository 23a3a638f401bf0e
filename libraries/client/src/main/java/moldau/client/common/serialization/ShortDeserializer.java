package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;

/// Reads what [ShortSerializer] wrote.
public class ShortDeserializer implements Deserializer<Short> {
    @Override
    public Short deserialize(String topic, byte[] data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.length);
        return Bits.int16(data);
    }

    @Override
    public Short deserialize(String topic, Headers headers, ByteBuffer data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.remaining());
        return data.getShort(data.position());
    }

    private static void mustHaveSize(int size) {
        if (size != 2) {
            throw new SerializationException("A Short needs 2 bytes, but the data has " + size
                    + ". Was it written by another serializer?");
        }
    }
}
