package moldau.records.format;

import java.util.HashMap;
import java.util.Map;

/// Makes a type in which decimals are only what they are spelled as: bytes, objects or doubles.
public final class SpelledDecimals {
    private final Map<DataType.Fields, DataType.Fields> copies = new HashMap<>();

    private SpelledDecimals() {}

    public static DataType in(DataType type) {
        return new SpelledDecimals().copy(type);
    }

    private DataType copy(DataType type) {
        return switch (type) {
            case DataType.Logical logical when logical.isDecimal() -> copy(logical.spelled());
            case DataType.ListOf list -> new DataType.ListOf(copy(list.item()));
            case DataType.MapOf map -> new DataType.MapOf(copy(map.item()));
            case DataType.OneOf union -> DataType.oneOf(union.branches().stream().map(this::copy).toList());
            case DataType.Evolved both -> DataType.Evolved.of(copy(both.latest()), copy(both.written()));
            case DataType.Fields record -> copies.containsKey(record) ? copies.get(record) : copyRecord(record);
            default -> type;
        };
    }

    private Declaration copy(Declaration place) {
        return place.withType(copy(place.type()));
    }

    private DataType copyRecord(DataType.Fields record) {
        var copy = new DataType.Fields(record.name(), record.connect());
        copies.put(record, copy);
        for (String each : record.types().keySet()) copy.add(each, copy(record.declaration(each)));
        return copy;
    }
}
