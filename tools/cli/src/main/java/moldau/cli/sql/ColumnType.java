package moldau.cli.sql;

import java.time.Instant;
import moldau.records.format.TimeText;
import moldau.records.value.ReadAs;
import org.duckdb.DuckDBColumnType;

/// The scalar column types. Times and JSON are passed to DuckDB as numbers and strings, and the table's view converts
/// them. A cell is a `Boolean`, a `Long`, a `Double`, or the UTF-8 bytes of a string.
enum ColumnType implements SqlType {
    /// Only nulls were seen.
    UNKNOWN("varchar"),
    /// A nested field that the query names and no record has. It can be compared with anything.
    MISSING("\"null\""),
    BOOLEAN("boolean", DuckDBColumnType.BOOLEAN, "%s"),
    INTEGER("bigint", DuckDBColumnType.BIGINT, "%s"),
    /// Numbers that round-trip through a double without loss.
    REAL("double", DuckDBColumnType.DOUBLE, "%s"),
    /// Numbers that are rounded, because neither a double nor one decimal type can hold all of them exactly.
    ROUNDED_REAL("double", DuckDBColumnType.DOUBLE, "%s"),
    /// A date. Like the timestamps below, except [#NANO_TIME], it is passed to DuckDB in epoch microseconds.
    DATE("date", DuckDBColumnType.BIGINT, "make_timestamp(%s)::date"),
    LOCAL_TIME("timestamp", DuckDBColumnType.BIGINT, "make_timestamp(%s)"),
    TIME("timestamptz", DuckDBColumnType.BIGINT, "make_timestamptz(%s)"),
    NANO_TIME("timestamptz_ns", DuckDBColumnType.BIGINT, "make_timestamp_ns(%s)::timestamptz_ns"),
    /// Times whose nanoseconds are cut off.
    CUT_TIME("timestamptz", DuckDBColumnType.BIGINT, "make_timestamptz(%s)"),
    TIME_OF_DAY("time"),
    UUID("uuid"),
    TEXT("varchar"),
    TEXT_AND_TIMES("varchar"),
    TEXT_AND_NUMBERS("varchar"),
    /// Objects and lists that have no type in common.
    JSON("json"),
    /// Like [#JSON], but scalar values are allowed too.
    ANY_JSON("json");

    /// The range of timestamps that fit into 64-bit epoch nanoseconds.
    private static final Instant NANOS_MIN = Instant.parse("1678-01-01T00:00:00Z");
    private static final Instant NANOS_MAX = Instant.parse("2262-01-01T00:00:00Z");

    private final String sql;
    private final DuckDBColumnType carrier;
    private final String conversion;

    ColumnType(String sql) {
        this(sql, DuckDBColumnType.VARCHAR, "%s::" + sql);
    }

    ColumnType(String sql, DuckDBColumnType carrier, String conversion) {
        this.sql = sql;
        this.carrier = carrier;
        this.conversion = conversion;
    }

    /// Returns the column type for a choice of `--key-as` or `--value-as`.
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

    @Override
    public String sql() {
        return sql;
    }

    @Override
    public DuckDBColumnType carrier() {
        return carrier;
    }

    @Override
    public String converted(String column) {
        return conversion.replace("%s", column);
    }

    boolean isTime() {
        return this == DATE || this == LOCAL_TIME || this == TIME || this == NANO_TIME || this == CUT_TIME;
    }

    boolean isText() {
        return this == TEXT || this == TEXT_AND_TIMES || this == TEXT_AND_NUMBERS;
    }

    /// The cell of a time, in a type for which [#isTime] holds.
    ///
    /// @return null if the text is no time, or this type is too narrow for it
    Long timeCell(String text) {
        Instant time = TimeText.parse(text);
        if (time == null || this == DATE && !TimeText.isDate(text)) return null;
        if (this == LOCAL_TIME && TimeText.hasOffset(text)) return null;
        if (this != NANO_TIME) return this == CUT_TIME || time.getNano() % 1_000 == 0 ? micros(time) : null;
        if (time.isBefore(NANOS_MIN) || time.isAfter(NANOS_MAX)) return null;
        return time.getEpochSecond() * 1_000_000_000 + time.getNano();
    }
}
