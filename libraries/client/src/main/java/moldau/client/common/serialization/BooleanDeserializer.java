package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;

/// Reads what [BooleanSerializer] wrote.
public class BooleanDeserializer implements Deserializer<Boolean> {
    @Override
    public Boolean deserialize(String topic, byte[] data) {
        return data == null ? null : deserialize(topic, null, ByteBuffer.wrap(data));
    }

    @Override
    public Boolean deserialize(String topic, Headers headers, ByteBuffer data) {
        if (data == null) {
            return null;
        }
        if (data.remaining() != 1) {
            throw new SerializationException("A Boolean needs 1 byte, but the data has " + data.remaining()
                    + ". Was it written by another serializer?");
        }
        byte value = data.get(data.position());
        if (value != 0 && value != 1) {
            throw new SerializationException("A Boolean is written as 0 or 1, not as " + value);
        }
        return value == 1;
    }
}
