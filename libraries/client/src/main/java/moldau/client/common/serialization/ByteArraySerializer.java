package moldau.client.common.serialization;

/// Passes bytes on as they are.
public class ByteArraySerializer implements Serializer<byte[]> {
    @Override
    public byte[] serialize(String topic, byte[] data) {
        return data;
    }
}
