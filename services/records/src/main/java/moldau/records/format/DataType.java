package moldau.records.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import moldau.records.json.PlainJson;

/// How a schema stores a value, at every level, in terms that all formats share. It describes what
/// [ParsedSchema#decode] gives in the stored spelling. Whoever reads values takes their [ValueType] instead.
public sealed interface DataType {
    enum Simple implements DataType {
        /// The schema leaves the type open, or there is no schema.
        ANY,
        BOOLEAN,
        INT32,
        INT64,
        FLOAT,
        DOUBLE,
        TEXT,
        /// In Base64.
        BYTES,
        DATE
    }

    record Decimal(int precision, int scale) implements DataType {
        /// Protobuf's `uint64`, whose values are digits in quotes.
        public static final Decimal UNSIGNED_64 = new Decimal(20, 0);
    }

    /// @param kind of a timestamp or a time of day
    /// @param digits of a second's fraction that a value may have
    record Time(TimeValue.Kind kind, int digits) implements DataType {}

    /// A time or a number that is decoded as something else, such as a count of days.
    ///
    /// @param scale of a decimal; null if each value has its own
    record Logical(LogicalType type, DataType spelled, Integer scale) implements DataType {
        /// See [LogicalType#meaningOf].
        public Object meaningOf(Object value) {
            return type.meaningOf(value, scale);
        }

        /// Returns a [TimeValue] or a `BigDecimal`, or null if the value is none of this type.
        Object meant(Object stored) {
            return type.meant(stored, scale);
        }

        /// Whether this is the one way in which [#stored] spells that meaning.
        boolean spells(Object meant, Object stored) {
            if (type.isCount()) return !((TimeValue) meant).isInfinite();
            Object again = type.stored(meant, this);
            return again != null
                    && PlainJson.write(PlainJson.sorted(again)).equals(PlainJson.write(PlainJson.sorted(stored)));
        }

        @Override
        public Object stored(Object given) {
            Object meant = isDecimal() || !(given instanceof String text) ? given
                    : TimeValue.parse(type.timeType().kind(), text);
            return type.stored(meant, this) instanceof Object stored ? stored : given;
        }

        /// The timestamp whose units this counts; otherwise this type itself.
        public DataType asTimestamp() {
            if (!type.isCount() || type.kind() != LogicalType.Kind.TIMESTAMP) return this;
            return new Time(type.timeType().kind(), type.timeType().digits());
        }

        public boolean isDecimal() {
            return type.kind() == LogicalType.Kind.DECIMAL;
        }

        @Override
        public Logical logical() {
            return this;
        }

        @Override
        public DataType field(String name) {
            return spelled.field(name);
        }
    }

    record ListOf(Declaration item) implements DataType {
        @Override
        public DataType element() {
            return item.type();
        }
    }

    /// Its keys are texts, as in JSON.
    record MapOf(Declaration item) implements DataType {
        @Override
        public DataType element() {
            return item.type();
        }

        @Override
        public DataType field(String name) {
            return item.type();
        }
    }

    /// A value of one of several types. Null is not among them, because any value may be missing.
    final class OneOf implements DataType {
        private final List<DataType> branches;
        /// Null until it is needed, because a record among the branches may not have its fields yet.
        private volatile Parts parts;

        /// What the branches say together, so that a value does not pay for each of them.
        ///
        /// @param others the type of the fields that no record declares
        private record Parts(Map<String, DataType> fields, DataType others, DataType element, List<DataType> rest) {}

        private OneOf(List<DataType> branches) {
            this.branches = branches;
        }

        private Parts parts() {
            if (parts != null) return parts;
            var declared = new HashMap<String, List<DataType>>();
            var ofMaps = new ArrayList<DataType>();
            for (DataType each : branches) {
                if (each.spelled() instanceof Fields record) {
                    record.types.forEach(
                            (name, type) -> declared.computeIfAbsent(name, _ -> new ArrayList<>(ofMaps)).add(type));
                } else if (each instanceof MapOf map) {
                    ofMaps.add(map.element());
                    declared.values().forEach(types -> types.add(map.element()));
                }
            }
            var fields = new HashMap<String, DataType>();
            declared.forEach((name, types) -> fields.put(name, oneOf(types)));
            parts = new Parts(fields, oneOf(ofMaps), oneOf(branches.stream().map(DataType::element).toList()),
                    branches.stream().filter(each -> !(each instanceof Fields)).toList());
            return parts;
        }

        @Override
        public List<DataType> branches() {
            return branches;
        }

        @Override
        public List<DataType> withoutRecords() {
            return parts().rest;
        }

        @Override
        public DataType field(String name) {
            return parts().fields.getOrDefault(name, parts().others);
        }

        @Override
        public DataType element() {
            return parts().element;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof OneOf union && branches.equals(union.branches);
        }

        @Override
        public int hashCode() {
            return branches.hashCode();
        }

        @Override
        public String toString() {
            return "OneOf" + branches;
        }

        @Override
        public Logical logical() {
            Logical first = branches.getFirst().logical();
            return first != null && branches.stream().allMatch(each -> each instanceof Logical other
                    && other.type == first.type && Objects.equals(other.scale, first.scale)) ? first : null;
        }
    }

    /// What a record of Avro says about reading its older versions. The functions take the name of a field.
    record AvroRules(
            Set<String> aliases, Function<String, Set<String>> fieldAliases, Function<String, Object> defaults) {}

    /// A record, an object or a message. It may contain itself, so it is equal only to itself.
    final class Fields implements DataType {
        private final Map<String, DataType> types = new LinkedHashMap<>();
        private final Map<String, Declaration> declarations = new HashMap<>();
        /// The fields that JSON Schema's `required` names. They may still be null.
        private final Set<String> demanded = new HashSet<>();
        private final String name;
        private final ConnectMetadata connect;
        /// Null unless it is a record of Avro.
        private AvroRules avro;
        /// Null until it is needed.
        private volatile List<String> convertible;

        public Fields(String name, ConnectMetadata connect) {
            this.name = name;
            this.connect = connect;
        }

        /// Adds a field. Called only while the type is being built from a schema.
        public void add(String field, Declaration declaration) {
            types.put(field, declaration.type());
            declarations.put(field, declaration);
        }

        /// Called only while the type is being built from a schema.
        public void setAvro(AvroRules rules) {
            avro = rules;
        }

        /// Called only while the type is being built from a schema.
        public void demand(String field) {
            demanded.add(field);
        }

        /// Whether an object must have this field, if only as null.
        public boolean demands(String field) {
            return demanded.contains(field);
        }

        /// The names that a field of an Avro record has had before.
        public Set<String> aliasesOf(String field) {
            return avro == null ? Set.of() : avro.fieldAliases.apply(field);
        }

        /// A field's declaration, with the default that a value of an older version gets. In Avro, that is the field's
        /// own, and never one that Connect has noted.
        Declaration forOlderValues(String field) {
            Declaration own = declaration(field);
            return avro == null ? own : new Declaration(own.type(), own.isRequired(),
                    () -> avro.defaults.apply(field), own.connect());
        }

        /// Whether this is a later version of that record, and not the type of another event.
        boolean reads(Fields written) {
            return avro == null || avro.aliases.contains(written.name)
                    || ("." + name).endsWith("." + written.name.substring(written.name.lastIndexOf('.') + 1));
        }

        /// Returns the record's or message's name, or null if it has none.
        public String name() {
            return name;
        }

        public ConnectMetadata connect() {
            return connect;
        }

        public Declaration declaration(String field) {
            return declarations.getOrDefault(field, Declaration.OPEN);
        }

        /// The fields that may hold a time or a float, at any level. Users spell those in several ways.
        public List<String> convertible() {
            if (convertible != null) return convertible;
            Set<DataType> plain = Set.of(Simple.ANY, Simple.BOOLEAN, Simple.INT32, Simple.INT64, Simple.TEXT);
            convertible = types.keySet().stream().filter(each -> !plain.contains(types.get(each))).toList();
            return convertible;
        }

        /// Returns the fields' types by name, in the order of the schema.
        public Map<String, DataType> types() {
            return Collections.unmodifiableMap(types);
        }

        @Override
        public DataType field(String name) {
            return types.getOrDefault(name, Simple.ANY);
        }
    }

    /// Returns a value of JSON with its times and decimals as this type stores them, if they are given in what they
    /// mean. The value itself is not changed.
    default Object stored(Object given) {
        if (this instanceof Simple) return given;
        // Streams would take many frames of the stack for each level.
        if (given instanceof List<?> list) {
            var items = new ArrayList<Object>(list.size());
            for (Object each : list) items.add(element().stored(each));
            return items;
        }
        if (!(given instanceof Map<?, ?> map)) return given;
        var copy = new LinkedHashMap<Object, Object>(map);
        for (var each : copy.entrySet()) each.setValue(field((String) each.getKey()).stored(each.getValue()));
        return copy;
    }

    /// The type of a field or of a map's entry.
    default DataType field(String name) {
        return Simple.ANY;
    }

    /// The type of the elements of a list or a map.
    default DataType element() {
        return Simple.ANY;
    }

    /// The types that a value may have. None of them is a [OneOf].
    default List<DataType> branches() {
        return List.of(this);
    }

    /// At least those of the [#branches] that are no records. A union may have thousands of records.
    default List<DataType> withoutRecords() {
        return branches();
    }

    /// Returns the logical type that all values have, or null if they mean what they show.
    default Logical logical() {
        return null;
    }

    /// The type that the decoded values have, whatever they mean.
    default DataType spelled() {
        return this;
    }

    default boolean isNumber() {
        return this == Simple.INT32 || this == Simple.INT64 || this == Simple.FLOAT || this == Simple.DOUBLE
                || this instanceof Decimal || this instanceof Logical && spelled().isNumber();
    }

    /// Returns the flattened union of these types. [Simple#ANY] is left out, because it says nothing about a value.
    static DataType oneOf(List<DataType> types) {
        var branches = new LinkedHashSet<DataType>();
        for (DataType each : types) branches.addAll(each.branches());
        branches.remove(Simple.ANY);
        if (branches.isEmpty()) return Simple.ANY;
        return branches.size() == 1 ? branches.getFirst() : new OneOf(List.copyOf(branches));
    }
}
