package moldau.records.format;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the types of a schema that encodes values, because finding them takes longer than encoding one. Thread-safe.
public final class StoredTypes {
    private final Map<String, DataType> byMessage = new ConcurrentHashMap<>();

    /// Returns the type whose [DataType#stored] is to be asked. That is [DataType.Simple#ANY] if the schema stores
    /// every value as it is given, so that no value is copied for nothing.
    ///
    /// @param message of Protobuf; null for other formats
    public DataType of(ParsedSchema schema, String message) {
        if (byMessage.get(String.valueOf(message)) instanceof DataType known) return known;
        return byMessage.computeIfAbsent(String.valueOf(message), _ -> {
            try {
                DataType type = schema.type(message);
                return hasLogical(type, new HashSet<>()) ? type : DataType.Simple.ANY;
            } catch (StackOverflowError _) {
                // A schema may chain thousands of types, although its values are shallow.
                return DataType.Simple.ANY;
            }
        });
    }

    private static boolean hasLogical(DataType type, Set<DataType.Fields> seen) {
        return switch (type) {
            case DataType.Logical _ -> true;
            case DataType.Simple _, DataType.Decimal _, DataType.Time _ -> false;
            case DataType.ListOf _, DataType.MapOf _ -> hasLogical(type.element(), seen);
            case DataType.OneOf union -> hasLogical(union.branches(), seen);
            case DataType.Fields record -> seen.add(record) && hasLogical(record.types().values(), seen);
        };
    }

    private static boolean hasLogical(Collection<DataType> types, Set<DataType.Fields> seen) {
        for (DataType each : types) if (hasLogical(each, seen)) return true;
        return false;
    }
}
