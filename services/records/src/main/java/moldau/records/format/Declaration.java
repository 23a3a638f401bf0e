package moldau.records.format;

import java.util.Map;
import java.util.function.Supplier;

/// What a schema says about one place for a value: a field, the elements of a list or a map, or the whole value.
///
/// @param isRequired whether the encoding rules out null
/// @param defaultValue gives the default as a decoded value, or null if there is none. It may be costly.
/// @param number of a Protobuf field, which identifies it in all versions; otherwise 0
/// @param symbols the numbers of a Protobuf enum by their names; otherwise empty
public record Declaration(DataType type, boolean isRequired, Supplier<Object> defaultValue, int number,
        Map<String, Integer> symbols, ConnectMetadata connect) {
    public static final Supplier<Object> NO_DEFAULT = () -> null;
    public static final Declaration OPEN = of(DataType.Simple.ANY);

    public Declaration(DataType type, boolean isRequired, Supplier<Object> defaultValue, ConnectMetadata connect) {
        this(type, isRequired, defaultValue, 0, Map.of(), connect);
    }

    /// A place about which only the type is known.
    public static Declaration of(DataType type) {
        return new Declaration(type, false, NO_DEFAULT, ConnectMetadata.NONE);
    }

    /// The place of a value that is known to be this record.
    public static Declaration ofRecord(DataType.Fields record) {
        return new Declaration(record, true, NO_DEFAULT, record.connect());
    }

    public Declaration required() {
        return new Declaration(type, true, defaultValue, number, symbols, connect);
    }

    public Declaration withType(DataType other) {
        return new Declaration(other, isRequired, defaultValue, number, symbols, connect);
    }
}
