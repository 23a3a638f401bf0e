package moldau.client.common.serialization;

/// For keys or values that are always null.
public class VoidSerializer implements Serializer<Void> {
    @Override
    public byte[] serialize(String topic, Void data) {
        return null;
    }
}
