package moldau.client.common.serialization;

/// Writes a short as two bytes, big-endian.
public class ShortSerializer implements Serializer<Short> {
    @Override
    public byte[] serialize(String topic, Short data) {
        return data == null ? null : Bits.int16(data);
    }
}
