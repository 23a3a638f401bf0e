package moldau.cli.sql;

import java.time.Instant;
import java.util.Locale;
import moldau.registry.record.ReadAs;
import org.duckdb.DuckDBColumnType;

/// The type of a column. Times, decimals and JSON travel as numbers and texts, and the table's view converts them.
/// A cell is a `Boolean`, a `Long`, a `Double`, or the bytes of a text in UTF-8.
enum ColumnType {
    /// Only nulls were seen.
    UNKNOWN(DuckDBColumnType.VARCHAR, "%s"),
    BOOLEAN(DuckDBColumnType.BOOLEAN, "%s"),
    INTEGER(DuckDBColumnType.BIGINT, "%s"),
    REAL(DuckDBColumnType.DOUBLE, "%s"),
    /// With as many places after the point as its column has.
    DECIMAL(DuckDBColumnType.VARCHAR, "%s::decimal(" + TopicColumns.DECIMAL_DIGITS_MAX + ", %d)"),
    /// In microseconds, as `TIME` is.
    DATE(DuckDBColumnType.BIGINT, "make_timestamp(%s)::date"),
    TIME(DuckDBColumnType.BIGINT, "make_timestamptz(%s)"),
    JSON(DuckDBColumnType.VARCHAR, "%s::json"),
    UUID(DuckDBColumnType.VARCHAR, "%s::uuid"),
    TEXT(DuckDBColumnType.VARCHAR, "%s");

    final DuckDBColumnType carrier;
    private final String conversion;

    ColumnType(DuckDBColumnType carrier, String conversion) {
        this.carrier = carrier;
        this.conversion = conversion;
    }

    /// The type of keys or values that are read in this way.
    ///
    /// @param choice null if the user has made none
    static ColumnType of(ReadAs choice) {
        return switch (choice) {
            case INTEGER -> INTEGER;
            case UUID -> UUID;
            case JSON -> JSON;
            case null, default -> TEXT;
        };
    }

    static long micros(Instant time) {
        return time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
    }

    String converted(String column, int scale) {
        return String.format(Locale.ROOT, conversion, column, scale);
    }

    boolean isNumber() {
        return this == INTEGER || this == DECIMAL || this == REAL;
    }

    /// The narrowest type that holds the values of both.
    ColumnType with(ColumnType other) {
        if (other == this || other == UNKNOWN) return this;
        if (this == UNKNOWN) return other;
        if (isNumber() && other.isNumber()) return this == REAL || other == REAL ? REAL : DECIMAL;
        return this == DATE && other == TIME || this == TIME && other == DATE ? TIME : TEXT;
    }
}
