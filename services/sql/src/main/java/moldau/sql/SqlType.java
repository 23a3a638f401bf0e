package moldau.sql;

import java.math.BigDecimal;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.records.json.PlainJson;
import org.duckdb.DuckDBColumnType;

/// DuckDB's type of a column, or of a value within one. A table function in Java can fill only vectors of scalars. So
/// nested values travel as JSON, and decimals and times as counts or texts. The table's view converts them.
sealed interface SqlType {
    enum Simple implements SqlType {
        BOOLEAN, BIGINT, VARCHAR, JSON, UUID, DATE, TIMESTAMP, TIMESTAMP_NS, TIMESTAMPTZ, TIMESTAMPTZ_NS, TIME, TIME_NS,
        INTERVAL
    }

    /// A column that travels as a count, which costs far less than a text: a time as microseconds, and a decimal as the
    /// units of its last place.
    record Counted(SqlType type) implements SqlType {
        static final int DIGITS_MAX = 18;

        private String uncounted(String column) {
            if (!(type instanceof Decimal(int _, int scale))) {
                return (type == Simple.TIMESTAMPTZ ? "make_timestamptz(" : "make_timestamp(") + column + ")";
            }
            String unit = BigDecimal.ONE.movePointLeft(scale).toPlainString();
            return "(" + column + "::decimal(" + DIGITS_MAX + ", 0) * " + unit + ")";
        }
    }

    record Decimal(int width, int scale) implements SqlType {}

    /// `DOUBLE`.
    ///
    /// @param field the dotted path, by which [Cells] tells where it has met NaN
    record Real(String field) implements SqlType {}

    /// `VARCHAR` with times among its texts. The order of texts need not be that of times.
    record SomeTimes(String field, TimeTexts texts) implements SqlType {}

    record ListOf(SqlType element) implements SqlType {}

    record MapOf(SqlType element) implements SqlType {}

    /// @param members by their names in the record
    record Struct(Map<String, Member> members) implements SqlType {}

    /// @param name in SQL, which may differ from the name in the record
    record Member(String name, SqlType type) {}

    default boolean isNested() {
        return this instanceof Struct || this instanceof ListOf || this instanceof MapOf;
    }

    /// The scalar types within this one.
    default Stream<SqlType> leaves() {
        return switch (this) {
            case ListOf list -> list.element.leaves();
            case MapOf map -> map.element.leaves();
            case Struct struct -> struct.members.values().stream().flatMap(each -> each.type.leaves());
            default -> Stream.of(this);
        };
    }

    /// The type in which a cell is handed to DuckDB.
    default DuckDBColumnType carrier() {
        return switch (this) {
            case Simple.BOOLEAN -> DuckDBColumnType.BOOLEAN;
            case Simple.BIGINT -> DuckDBColumnType.BIGINT;
            case Counted _ -> DuckDBColumnType.BIGINT;
            case Real _ -> DuckDBColumnType.DOUBLE;
            default -> DuckDBColumnType.VARCHAR;
        };
    }

    /// Returns the expression that converts a column from its [#carrier] to this type.
    default String converted(String column) {
        if (this instanceof Counted counted) return counted.type.converted(counted.uncounted(column));
        String carried = !isNested() ? column : "from_json(" + column + ", "
                + LockedDatabase.literal(PlainJson.write(spelled(each -> each.carrier().name()))) + ")";
        String name = inSql(_ -> false);
        return name.equalsIgnoreCase(carrier().name()) ? carried : carried + "::" + name;
    }

    /// @param isMarked the leaves that get a stand-in, by which [Refusals] finds them in a plan that is never run:
    ///     `FLOAT` for [Real], and `JSON` for [SomeTimes]
    default String inSql(Predicate<SqlType> isMarked) {
        return spelled(each -> switch (each) {
            case Counted counted -> counted.type.inSql(isMarked);
            case Decimal(int width, int scale) -> "decimal(" + width + ", " + scale + ")";
            case Real _ -> isMarked.test(each) ? "float" : "double";
            case SomeTimes _ -> isMarked.test(each) ? "json" : "varchar";
            default -> each.toString();
        });
    }

    private String spelled(Function<SqlType, String> leaf) {
        return switch (this) {
            case ListOf list -> list.element.spelled(leaf) + "[]";
            case MapOf map -> "map(varchar, " + map.element.spelled(leaf) + ")";
            case Struct struct -> struct.members.values().stream()
                    .map(each -> LockedDatabase.identifier(each.name) + " " + each.type.spelled(leaf))
                    .collect(Collectors.joining(", ", "struct(", ")"));
            default -> leaf.apply(this);
        };
    }
}
