package moldau.records.format;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// What values mean, however they are stored. [ValuePlan] finds it for a schema, and `TypeInference` for JSON without
/// one. Tools only map it to their own types. It is finite: where a record contains itself, it has [Simple#UNKNOWN].
public sealed interface ValueType {
    enum Simple implements ValueType {
        /// The schema leaves the type open, or only nulls were seen.
        UNKNOWN,
        BOOLEAN,
        INT32,
        INT64,
        FLOAT,
        DOUBLE,
        TEXT,
        BYTES
    }

    /// Exact numbers.
    ///
    /// @param precision how many digits they may have. It can exceed what a tool holds, although each value fits.
    record Decimal(int precision, int scale) implements ValueType {
        /// The most that SQL engines and Parquet hold, and the precision of a schema that names only a scale.
        public static final int USUAL_DIGITS_MAX = 38;
        /// Each value has its own scale.
        public static final Decimal VARYING = new Decimal(0, 0);
    }

    /// @param digits of a second's fraction that a value may have: 0, 3, 6 or 9
    record Time(TimeValue.Kind kind, int digits) implements ValueType {
        public static final Time DATE = new Time(TimeValue.Kind.DATE, 0);
    }

    record ListOf(ValueType element) implements ValueType {}

    /// Its keys are texts.
    record MapOf(ValueType element) implements ValueType {}

    /// A record, a message or an object. Any field may be null or missing, unless it is required.
    ///
    /// @param name the full name of an Avro record or a Protobuf message; otherwise null
    /// @param fields in their order; nobody changes the map
    record Struct(String name, Map<String, ValueType> fields, Set<String> required) implements ValueType {
        /// Whether records of two names can have the same fields, so that only the name tells them apart.
        public boolean isLike(Struct other) {
            return name != null && other.name != null && !name.equals(other.name)
                    && fields.keySet().containsAll(other.required) && other.fields.keySet().containsAll(required);
        }
    }

    /// Values of several types: a schema's union, or JSON whose records disagree.
    record Mixed(List<ValueType> branches) implements ValueType {}

    /// The type of a field, or of a map's entry.
    default ValueType field(String name) {
        return switch (this) {
            case Struct struct -> struct.fields.getOrDefault(name, Simple.UNKNOWN);
            case MapOf map -> map.element;
            default -> Simple.UNKNOWN;
        };
    }

    /// The types that a value may have. None of them is [Mixed].
    default List<ValueType> branches() {
        return List.of(this);
    }

    default boolean isNumber() {
        return this == Simple.INT32 || this == Simple.INT64 || this == Simple.FLOAT || this == Simple.DOUBLE
                || this instanceof Decimal;
    }
}
