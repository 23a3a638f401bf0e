package moldau.client.common.serialization;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;

/// Reads what [UUIDSerializer] wrote.
public class UUIDDeserializer implements Deserializer<UUID> {
    private Charset charset = StandardCharsets.UTF_8;

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        charset = Encoding.of(configs, isKey, "deserializer");
    }

    @Override
    public UUID deserialize(String topic, byte[] data) {
        if (data == null) {
            return null;
        }
        try {
            return UUID.fromString(new String(data, charset));
        } catch (IllegalArgumentException refused) {
            throw new SerializationException("These " + data.length
                    + " bytes are not the text of a UUID", refused);
        }
    }

    @Override
    public UUID deserialize(String topic, Headers headers, ByteBuffer data) {
        return deserialize(topic, Remaining.of(data));
    }
}
