package moldau.client.common.serialization;

import java.util.UUID;

/// How many bytes the elements of a list take if all of them take the same.
final class FixedSize {
    private static final int UUID_TEXT = new UUID(0, 0).toString().length();

    private FixedSize() {
    }

    /// 0 if sizes differ or are not known.
    static int of(Serializer<?> serializer) {
        return switch (serializer) {
            case ShortSerializer _ -> Short.BYTES;
            case IntegerSerializer _, FloatSerializer _ -> Integer.BYTES;
            case LongSerializer _, DoubleSerializer _ -> Long.BYTES;
            case UUIDSerializer _ -> UUID_TEXT;
            case null, default -> 0;
        };
    }

    static int of(Deserializer<?> deserializer) {
        return switch (deserializer) {
            case ShortDeserializer _ -> Short.BYTES;
            case IntegerDeserializer _, FloatDeserializer _ -> Integer.BYTES;
            case LongDeserializer _, DoubleDeserializer _ -> Long.BYTES;
            case UUIDDeserializer _ -> UUID_TEXT;
            case null, default -> 0;
        };
    }
}
