package moldau.client.common.serialization;

/// Writes a long as eight bytes, big-endian.
public class LongSerializer implements Serializer<Long> {
    @Override
    public byte[] serialize(String topic, Long data) {
        return data == null ? null : Bits.int64(data);
    }
}
