package moldau.client.common.serialization;

/// Writes a float as the four bytes of its IEEE 754 form.
public class FloatSerializer implements Serializer<Float> {
    @Override
    public byte[] serialize(String topic, Float data) {
        return data == null ? null : Bits.int32(Float.floatToRawIntBits(data));
    }
}
