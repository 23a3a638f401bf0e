package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import moldau.client.common.header.Headers;

/// For keys or values that are always null; others are refused.
public class VoidDeserializer implements Deserializer<Void> {
    @Override
    public Void deserialize(String topic, byte[] data) {
        mustBeNull(topic, data);
        return null;
    }

    @Override
    public Void deserialize(String topic, Headers headers, ByteBuffer data) {
        mustBeNull(topic, data);
        return null;
    }

    private static void mustBeNull(String topic, Object data) {
        if (data != null) {
            throw new IllegalArgumentException("VoidDeserializer reads only null, but topic "
                    + topic + " has bytes there");
        }
    }
}
