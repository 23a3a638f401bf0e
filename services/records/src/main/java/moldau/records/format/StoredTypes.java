package moldau.records.format;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the types of a schema that encodes values, because finding them takes longer than encoding one. Thread-safe.
public final class StoredTypes {
    private final Map<String, DataType> byMessage = new ConcurrentHashMap<>();

    /// @param message of Protobuf; null for other formats
    public DataType of(ParsedSchema schema, String message) {
        return byMessage.computeIfAbsent(String.valueOf(message), _ -> {
            try {
                return schema.type(message);
            } catch (StackOverflowError _) {
                // A schema may chain thousands of types, although its values are shallow.
                return DataType.Simple.ANY;
            }
        });
    }
}
