package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;

/// Reads what [FloatSerializer] wrote.
public class FloatDeserializer implements Deserializer<Float> {
    @Override
    public Float deserialize(String topic, byte[] data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.length);
        return Float.intBitsToFloat(Bits.int32(data));
    }

    @Override
    public Float deserialize(String topic, Headers headers, ByteBuffer data) {
        if (data == null) {
            return null;
        }
        mustHaveSize(data.remaining());
        return Float.intBitsToFloat(data.getInt(data.position()));
    }

    private static void mustHaveSize(int size) {
        if (size != 4) {
            throw new SerializationException("A Float needs 4 bytes, but the data has " + size
                    + ". Was it written by another serializer?");
        }
    }
}
