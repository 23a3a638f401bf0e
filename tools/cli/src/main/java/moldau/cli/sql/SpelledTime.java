package moldau.cli.sql;

import java.time.Duration;
import moldau.records.format.LogicalType;
import moldau.records.format.LogicalType.Kind;

/// A time, a date or a duration that SQL sees as a number, a text or an object, because its schema spells it so.
///
/// @param kind that of `type`, unless this is the difference of two such counts
/// @param field from which the values come, as notices name it
/// @param isDeclared false for a plain string of a schema, which may hold timestamps or anything else
record SpelledTime(LogicalType type, Kind kind, String field, boolean isDeclared) {
    /// DuckDB would also take texts such as `1-2-3` and `epoch`, but no space before an offset.
    private static final String OF_TEXT = "case when regexp_matches($1, '^(\\+?\\d{4,6}-\\d\\d-\\d\\d|-?infinity$)')"
            + " then try_cast(replace(replace(ltrim($1, '+'), ' +', '+'), ' -', '-') as %s) end";
    /// Earlier dates cannot be compared with timestamps. Only `-infinity` becomes one.
    private static final int DAYS_MIN = -100_000_000;

    /// The duration between two of these counts, which has their unit.
    SpelledTime difference() {
        return new SpelledTime(type, Kind.DURATION, field, true);
    }

    boolean isDays() {
        return type == LogicalType.EPOCH_DAYS;
    }

    /// Whether equal values of both mean the same time.
    boolean isLike(SpelledTime other) {
        return other != null && kind == other.kind && hasUnitOf(other);
    }

    boolean hasUnitOf(SpelledTime other) {
        return type.isCount() ? unit().equals(other.unit()) : type == other.type;
    }

    private String unit() {
        return switch (type) {
            case EPOCH_DAYS -> "days";
            case EPOCH_MILLIS, MILLIS_OF_DAY -> "milliseconds";
            case EPOCH_MICROS, MICROS_OF_DAY, DURATION_MICROS -> "microseconds";
            case EPOCH_NANOS, NANOS_OF_DAY, DURATION_NANOS -> "nanoseconds";
            default -> "";
        };
    }

    /// What the values are for SQL, such as "a number of days since 1970".
    String description() {
        if (!type.isCount()) return type.name().endsWith("PARTS") ? "an object" : "a text";
        return "a number of " + unit()
                + (kind == Kind.DURATION ? "" : kind == Kind.TIME_OF_DAY ? " since midnight" : " since 1970");
    }

    /// The SQL type that [#conversion] gives.
    String sql() {
        return switch (kind) {
            case DATE -> "date";
            case TIMESTAMP -> type.isCount() ? "timestamp" : "timestamptz";
            case TIME_OF_DAY -> "time";
            case DURATION -> "interval";
            case DECIMAL -> throw new AssertionError(type);
        };
    }

    /// The SQL that turns the value `$1` into a time, or into NULL if it is none.
    ///
    /// @param keepsNanos whether a timestamp gets a type with nanoseconds, which has fewer years and functions
    String conversion(boolean keepsNanos) {
        if (kind != type.kind()) return intervalOf(micros());
        return switch (type) {
            case EPOCH_DAYS -> "if(list_contains(" + LogicalType.INFINITE_DAYS + ", $1::bigint), date 'infinity',"
                    + " if($1::bigint < " + DAYS_MIN + ", date '-infinity', make_date($1::integer)))";
            case EPOCH_MILLIS, EPOCH_MICROS -> unlessInfinite("make_timestamp(" + micros() + ")");
            case EPOCH_NANOS ->
                    unlessInfinite(keepsNanos ? "make_timestamp_ns($1::bigint)" : "make_timestamp(" + micros() + ")");
            case MILLIS_OF_DAY, MICROS_OF_DAY, NANOS_OF_DAY -> timeOfDay(micros());
            case DURATION_MICROS, DURATION_NANOS -> "to_microseconds(" + micros() + ")";
            case DATE_TEXT -> "try_cast(rtrim($1, 'Z') as date)";
            case TIMESTAMP_TEXT -> OF_TEXT.formatted(instant(keepsNanos));
            case TIME_TEXT -> "timezone(interval 0 second, try_cast(replace($1, 'Z', '+00') as timetz))::time";
            case DURATION_TEXT -> "try_cast($1 as interval)";
            case DATE_PARTS -> "try_cast(printf('%04d-%d-%d', nullif(($1).year::bigint, 0), ($1).month::bigint,"
                    + " ($1).day::bigint) as date)";
            case TIME_PARTS -> timeOfDay("(($1).hours::bigint * 3600 + ($1).minutes::bigint * 60"
                    + " + ($1).seconds::bigint) * 1000000 + ($1).nanos::bigint // 1000");
            default -> throw new AssertionError(type);
        };
    }

    /// The condition under which the count `$1` stands for PostgreSQL's `infinity` or `-infinity`; null if none does.
    String isInfinite() {
        if (kind == Kind.DATE) return "$1 < " + DAYS_MIN;
        return kind == Kind.TIMESTAMP ? "abs($1) >= " + LogicalType.INFINITE_COUNT : null;
    }

    /// The SQL that makes the count `$1` of a time of day wrap around at midnight.
    String withinDay() {
        Object day = type.spell(Duration.ofDays(1));
        return "($1 % " + day + " + " + day + ") % " + day;
    }

    /// An average of milliseconds has a fraction, which a decimal keeps.
    private String micros() {
        return switch (unit()) {
            case "milliseconds" -> "($1::decimal(22, 3) * 1000)::bigint";
            case "microseconds" -> "$1::bigint";
            default -> "$1::bigint // 1000";
        };
    }

    private static String unlessInfinite(String time) {
        return "case when $1::bigint >= " + LogicalType.INFINITE_COUNT + " then 'infinity' when $1::bigint <= -"
                + LogicalType.INFINITE_COUNT + " then '-infinity' else " + time + " end";
    }

    /// The interval of so many microseconds. Like the difference of two timestamps, it has days and not only hours.
    static String intervalOf(String micros) {
        return "(make_timestamp(" + micros + ") - make_timestamp(0))";
    }

    static String instant(boolean keepsNanos) {
        return (keepsNanos ? ColumnType.NANO_TIME : ColumnType.TIME).sql();
    }

    /// Adding the interval to midnight would turn 24:00 into 00:00.
    private static String timeOfDay(String micros) {
        return "try_cast(to_microseconds(" + micros + ")::varchar as time)";
    }
}
