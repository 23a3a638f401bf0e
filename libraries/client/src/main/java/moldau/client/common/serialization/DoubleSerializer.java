package moldau.client.common.serialization;

/// Writes a double as the eight bytes of its IEEE 754 form.
public class DoubleSerializer implements Serializer<Double> {
    @Override
    public byte[] serialize(String topic, Double data) {
        return data == null ? null : Bits.int64(Double.doubleToRawLongBits(data));
    }
}
