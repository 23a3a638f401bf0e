package moldau.client.common.serialization;

/// Writes an int as four bytes, big-endian.
public class IntegerSerializer implements Serializer<Integer> {
    @Override
    public byte[] serialize(String topic, Integer data) {
        return data == null ? null : Bits.int32(data);
    }
}
