package moldau.tables.columns;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import moldau.records.format.DataType;
import moldau.records.format.Declaration;
import moldau.records.format.ValueType;

/// What a schema says about the values at one place: what they mean, and how they are stored.
public record Declared(ValueType type, DataType stored) {
    /// @param aliases the names that it has had before, which only Avro tells
    /// @param number the Protobuf message and the field's number in it, which outlast a renaming; otherwise null
    /// @param isDemanded whether a value must have the field, if only as null
    public record Field(String name, Declared declared, Declaration declaration, Set<String> aliases, String number,
            boolean isDemanded) {}

    /// The fields of a struct, in their order.
    public List<Field> fields() {
        var record = (DataType.Fields) stored;
        return ((ValueType.Struct) type).fields().entrySet().stream().map(each -> {
            String name = each.getKey();
            Declaration declaration = record.declaration(name);
            return new Field(name, new Declared(each.getValue(), declaration.type()), declaration,
                    record.aliasesOf(name),
                    declaration.number() == 0 ? null : record.name() + "#" + declaration.number(),
                    record.demands(name));
        }).toList();
    }

    public Declared field(String name) {
        return new Declared(type.field(name), stored.field(name));
    }

    /// The elements of a list, or the values of a map.
    Declared element() {
        return new Declared(type instanceof ValueType.ListOf list ? list.element() : ((ValueType.MapOf) type).element(),
                stored.element());
    }

    /// The types of a union, or only this one.
    public List<Declared> branches() {
        return IntStream.range(0, type.branches().size())
                .mapToObj(i -> new Declared(type.branches().get(i), stored.branches().get(i))).toList();
    }

    /// The name that Kafka Connect has given to a struct; otherwise null.
    public String connectName() {
        return stored instanceof DataType.Fields record ? record.connect().name() : null;
    }
}
