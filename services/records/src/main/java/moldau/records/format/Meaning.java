package moldau.records.format;

import java.util.Locale;
import java.util.Objects;

/// What the bytes of a single value stand for. This is the table by which all formats decide whether a value keeps its
/// meaning in another version. It presumes that the reader can decode those bytes.
public sealed interface Meaning {
    /// What Confluent's converter assumes for a decimal that names no precision.
    int USUAL_PRECISION = 64;

    enum Plain implements Meaning { TEXT, BYTES, OTHER }

    /// @param bits how many binary digits it holds exactly
    record Numeric(String name, int bits) implements Meaning {}

    /// @param scale null if each value has its own
    record Decimal(int precision, Integer scale) implements Meaning {}

    /// @param isCount whether it is stored as a number of days or parts of a second
    record Time(ValueType.Time type, boolean isCount) implements Meaning {}

    static Meaning of(Declaration place) {
        return switch (place.type()) {
            case DataType.Decimal it -> new Decimal(it.precision(), it.scale());
            case DataType.Logical it when it.isDecimal() -> decimal(place.connect(), it.scale());
            case DataType.Logical it -> new Time(it.type().timeType(), it.type().isCount());
            case DataType.Time it -> new Time(new ValueType.Time(it.kind(), it.digits()), true);
            case DataType.Simple.DATE -> new Time(ValueType.Time.DATE, true);
            case DataType.Simple.INT32 -> int32(place.connect());
            case DataType.Simple.INT64 -> new Numeric("long", 63);
            case DataType.Simple.FLOAT -> new Numeric("float", 24);
            case DataType.Simple.DOUBLE -> new Numeric("double", 53);
            case DataType.Simple.TEXT -> Plain.TEXT;
            case DataType.Simple.BYTES -> Plain.BYTES;
            default -> Plain.OTHER;
        };
    }

    static Meaning decimal(ConnectMetadata connect, Integer scale) {
        Integer precision = ConnectMetadata.integer(connect.parameters().get(ConnectMetadata.PRECISION));
        return new Decimal(Objects.requireNonNullElse(precision, USUAL_PRECISION), scale);
    }

    /// Connect has narrower integers than the formats, and its converters cut off what does not fit.
    static Meaning int32(ConnectMetadata connect) {
        return switch (connect.type()) {
            case "int8" -> new Numeric("int8", 7);
            case "int16" -> new Numeric("int16", 15);
            case null, default -> new Numeric("int", 31);
        };
    }

    /// Whether a reader with this meaning gets each value as it was meant.
    default boolean keeps(Meaning written) {
        return switch (this) {
            case Numeric it -> written instanceof Numeric old && it.bits >= old.bits;
            case Decimal it -> written instanceof Decimal old && Objects.equals(it.scale, old.scale)
                    && it.precision >= old.precision;
            case Time _ -> equals(written);
            // A time that is spelled out says the same as a plain text.
            case Plain it -> it == written || it == Plain.TEXT && written instanceof Time old && !old.isCount;
        };
    }

    /// Says what becomes of values that this meaning does not keep.
    default String changeOf(Meaning written) {
        return "values that are written as " + written.inWords() + " would be read as " + inWords()
                + (this instanceof Numeric && written instanceof Numeric ? ", which does not hold all of them" : "");
    }

    private String inWords() {
        return switch (this) {
            case Plain it -> it.name().toLowerCase(Locale.ROOT);
            case Numeric it -> it.name;
            case Decimal it -> it.scale == null ? "big-decimal" : "decimal(" + it.precision + ", " + it.scale + ")";
            case Time it -> it.type.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                    + (it.isCount && it.type.digits() > 0 ? " in " + EpochUnit.withDigits(it.type.digits()) : "");
        };
    }
}
