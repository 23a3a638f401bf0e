package moldau.registry.format;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// The type that a schema declares for a value, at every level, in terms that all formats share. It describes what
/// [ParsedSchema#decode] gives in the plain spelling, without the names of union branches.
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

    record Decimal(int precision, int scale) implements DataType {}

    /// @param digits of a second's fraction that a value may have
    record Time(Kind kind, int digits) implements DataType {
        public enum Kind { INSTANT, LOCAL_DATE_TIME, TIME_OF_DAY }
    }

    record ListOf(DataType element) implements DataType {}

    /// Its keys are texts, as in JSON.
    record MapOf(DataType element) implements DataType {
        @Override
        public DataType field(String name) {
            return element;
        }
    }

    /// A value of one of several types. Null is not among them, because any value may be missing.
    record OneOf(List<DataType> branches) implements DataType {
        @Override
        public DataType field(String name) {
            return oneOf(branches.stream().map(each -> each.field(name)).toList());
        }

        @Override
        public DataType element() {
            return oneOf(branches.stream().map(DataType::element).toList());
        }
    }

    /// What Avro says about a field beside its type.
    ///
    /// @param isRequired whether it is never null
    /// @param properties that the schema's author has added to its type
    record Details(boolean isRequired, Map<String, Object> properties) {
        public static final Details NONE = new Details(false, Map.of());
    }

    /// A record, an object or a message. It may contain itself, so it is equal only to itself.
    final class Fields implements DataType {
        private final Map<String, DataType> types = new LinkedHashMap<>();
        private final Map<String, Details> details = new HashMap<>();
        private final String name;

        Fields(String name) {
            this.name = name;
        }

        /// Adds a field. Called only while the type is being built from a schema.
        void add(String field, DataType type, Details more) {
            types.put(field, type);
            details.put(field, more);
        }

        /// Returns the record's or message's name, or null if it has none.
        public String name() {
            return name;
        }

        public Details details(String field) {
            return details.get(field);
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

    default boolean isNumber() {
        return this == Simple.INT32 || this == Simple.INT64 || this == Simple.FLOAT || this == Simple.DOUBLE
                || this instanceof Decimal;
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
