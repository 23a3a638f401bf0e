package moldau.client.common.serialization;

import moldau.client.common.utils.Bytes;

/// Wraps the array, without a copy.
public class BytesDeserializer implements Deserializer<Bytes> {
    @Override
    public Bytes deserialize(String topic, byte[] data) {
        return Bytes.wrap(data);
    }
}
