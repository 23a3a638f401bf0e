package moldau.trials.tables;

import java.util.List;

/// A type of PostgreSQL's, with the values that histories give it.
enum SqlType {
    INT("int", "%d - 500000", "7"),
    BIGINT("bigint", "%d * 5000000001", "-5"),
    REAL("real", "%d / 7.0", "1.5", "'NaN'", "'-Infinity'"),
    DOUBLE("double precision", "%d / 8.0 - 1000", "2.5"),
    WILD_DOUBLE("double precision", "%d / 7.0 * 1e200", "0.1", "'NaN'", "'Infinity'"),
    CENTS("numeric(12, 2)", "%d / 100.0 - 3000", "12.55"),
    TENTHS("numeric(12, 1)", "%d / 10.0", "0.5"),
    WIDE("numeric(30, 4)", "%d * 1000.0001", "3"),
    EXACT("numeric", "%d / 7.0", null),
    BOOLEAN("boolean", "%d %% 2 = 0", "true"),
    TEXT("text", "'č\"' || %d", "'it''s ž'", "''"),
    UUID("uuid", "md5('%d')::uuid", "'123e4567-e89b-12d3-a456-426614174000'"),
    DATE("date", "'1960-01-01'::date + %d %% 40000", "'2020-02-29'", "'infinity'", "'-infinity'"),
    WALL("timestamp", "'1969-12-25'::timestamp + %d * interval '1.000001 s'", "'2020-02-29 01:02:03.456789'",
            "'infinity'", "'-infinity'"),
    INSTANT("timestamptz", "to_timestamp(%d * 1000.000001)", "'2020-02-29 01:02:03+00'", "'infinity'", "'-infinity'"),
    TIME("time", "'0:00'::time + %d * interval '1.5 s'", "'12:30:00'"),
    STORY("text", "repeat('ž%d', 900)", "'none'"),
    JSON("jsonb", "jsonb_build_object('n', repeat('%d ', 900))", "'{\"a\": 1}'"),
    PHOTO("bytea", "decode(repeat(md5('%d'), 200), 'hex')", null),
    SCORES("int[]", "array(select generate_series(%d, %<d + 800))", null, "'{}'"),
    TAGS("text[]", "array[repeat('č%d', 900), null]", null, "'{}'");

    final String sql;
    /// Makes a value of a number below a million.
    final String value;
    /// Null if Debezium does not report the defaults of this type.
    final String constant;
    final List<String> rareValues;

    SqlType(String sql, String value, String constant, String... rareValues) {
        this.sql = sql;
        this.value = value;
        this.constant = constant;
        this.rareValues = List.of(rareValues);
    }

    /// Whether PostgreSQL stores its values out of line, and omits them from an update that leaves them alone.
    boolean isLarge() {
        return compareTo(STORY) >= 0;
    }

    /// The types to which PostgreSQL can cast all of its values.
    List<SqlType> casts() {
        return switch (this) {
            case INT -> List.of(BIGINT, CENTS, DOUBLE, TEXT);
            case BIGINT -> List.of(WIDE, EXACT, TEXT);
            case REAL -> List.of(WILD_DOUBLE);
            case DOUBLE -> List.of(CENTS, BIGINT);
            case CENTS -> List.of(TENTHS, WIDE, EXACT, DOUBLE, BIGINT, TEXT);
            case TENTHS -> List.of(CENTS, INT);
            case EXACT -> List.of(WIDE, WILD_DOUBLE);
            case BOOLEAN -> List.of(INT, TEXT);
            case UUID -> List.of(TEXT);
            case DATE -> List.of(WALL, INSTANT);
            case WALL -> List.of(DATE, INSTANT);
            case INSTANT -> List.of(DATE, WALL);
            default -> List.of();
        };
    }

    /// A default that gives each row another value; null if there is none.
    String function() {
        return switch (this) {
            case UUID -> "gen_random_uuid()";
            case WALL, INSTANT -> "clock_timestamp()";
            default -> null;
        };
    }
}
