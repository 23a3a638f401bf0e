package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;

/// Reads what [IntegerSerializer] wrote.
public class IntegerDeserializer implements Deserializer<Integer> {
    @Override
    public Integer deserialize(String topic, byte[] data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.length);
        return Bits.int32(data);
    }

    @Override
    public Integer deserialize(String topic, Headers headers, ByteBuffer data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.remaining());
        return data.getInt(data.position());
    }

    private static void mustHaveSize(int size) {
        if (size != 4) {
            throw new SerializationException("An Integer needs 4 bytes, but the data has " + size
                    + ". Was it written by another serializer?");
        }
    }
}
