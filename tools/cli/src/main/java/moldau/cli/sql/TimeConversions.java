package moldau.cli.sql;

import moldau.registry.format.LogicalType;

/// The SQL that turns a value of a [LogicalType] into a time. `$1` stands for the value.
final class TimeConversions {
    private static final String UNLESS_INFINITE = "case when $1::bigint >= " + LogicalType.INFINITE_COUNT
            + " then 'infinity' when $1::bigint <= -" + LogicalType.INFINITE_COUNT + " then '-infinity' else %s end";
    /// DuckDB would also take texts such as `1-2-3` and `epoch`, but no space before an offset.
    private static final String OF_TEXT = "case when regexp_matches($1, '^(\\+?\\d{4,6}-\\d\\d-\\d\\d|-?infinity$)')"
            + " then try_cast(replace(replace(ltrim($1, '+'), ' +', '+'), ' -', '-') as %s) end";

    /// Earlier dates cannot be compared with timestamps. Only `-infinity` becomes one.
    private static final int DAYS_MIN = -100_000_000;

    private TimeConversions() {}

    /// @param keepsNanos whether a timestamp gets a type with nanoseconds, which has fewer years and functions
    static String of(LogicalType type, boolean keepsNanos) {
        return switch (type) {
            case EPOCH_DAYS -> "if(list_contains(" + LogicalType.INFINITE_DAYS + ", $1::bigint), date 'infinity',"
                    + " if($1::bigint < " + DAYS_MIN + ", date '-infinity', make_date($1::integer)))";
            case EPOCH_MILLIS -> UNLESS_INFINITE.formatted("make_timestamp($1::bigint * 1000)");
            case EPOCH_MICROS -> UNLESS_INFINITE.formatted("make_timestamp($1::bigint)");
            case EPOCH_NANOS -> UNLESS_INFINITE.formatted(
                    keepsNanos ? "make_timestamp_ns($1::bigint)" : "make_timestamp($1::bigint // 1000)");
            case MILLIS_OF_DAY -> timeOfDay("$1::bigint * 1000");
            case MICROS_OF_DAY -> timeOfDay("$1::bigint");
            case NANOS_OF_DAY -> timeOfDay("$1::bigint // 1000");
            case DURATION_MICROS -> "to_microseconds($1::bigint)";
            case DURATION_NANOS -> "to_microseconds($1::bigint // 1000)";
            case DATE_TEXT -> "try_cast(rtrim($1, 'Z') as date)";
            case TIMESTAMP_TEXT -> OF_TEXT.formatted(instant(keepsNanos));
            case TIME_TEXT -> "timezone(interval 0 second, try_cast(replace($1, 'Z', '+00') as timetz))::time";
            case DURATION_TEXT -> "try_cast($1 as interval)";
            case DATE_PARTS -> "try_cast(printf('%04d-%d-%d', nullif(($1).year::bigint, 0), ($1).month::bigint,"
                    + " ($1).day::bigint) as date)";
            case TIME_PARTS -> timeOfDay("(($1).hours::bigint * 3600 + ($1).minutes::bigint * 60"
                    + " + ($1).seconds::bigint) * 1000000 + ($1).nanos::bigint // 1000");
            case DECIMAL_BYTES, DECIMAL_WITH_SCALE, DECIMAL_PARTS, DECIMAL_DIGITS -> throw new AssertionError(type);
        };
    }

    /// As [#of], for a comparison with a literal, whose offset a local timestamp would ignore.
    static String forComparison(LogicalType type, boolean keepsNanos) {
        String time = of(type, keepsNanos);
        return type.kind() == LogicalType.Kind.TIMESTAMP ? "(" + time + ")::" + instant(keepsNanos) : time;
    }

    private static String instant(boolean keepsNanos) {
        return (keepsNanos ? ColumnType.NANO_TIME : ColumnType.TIME).sql();
    }

    /// Adding the interval to midnight would turn 24:00 into 00:00.
    private static String timeOfDay(String micros) {
        return "try_cast(to_microseconds(" + micros + ")::varchar as time)";
    }
}
