package moldau.client.common.serialization;

import moldau.client.common.utils.Bytes;

/// Passes on the array inside, without a copy.
public class BytesSerializer implements Serializer<Bytes> {
    @Override
    public byte[] serialize(String topic, Bytes data) {
        return data == null ? null : data.get();
    }
}
