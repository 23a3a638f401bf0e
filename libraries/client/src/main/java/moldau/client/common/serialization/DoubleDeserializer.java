package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;

/// Reads what [DoubleSerializer] wrote.
public class DoubleDeserializer implements Deserializer<Double> {
    @Override
    public Double deserialize(String topic, byte[] data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.length);
        return Double.longBitsToDouble(Bits.int64(data));
    }

    @Override
    public Double deserialize(String topic, Headers headers, ByteBuffer data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.remaining());
        return Double.longBitsToDouble(data.getLong(data.position()));
    }

    private static void mustHaveSize(int size) {
        if (size != 8) {
            throw new SerializationException("A Double needs 8 bytes, but the data has " + size
                    + ". Was it written by another serializer?");
        }
    }
}
