package moldau.cli.sql;

import java.math.BigDecimal;
import java.util.function.Predicate;
import moldau.records.json.FieldSelection;
import moldau.records.json.PlainJson;
import org.duckdb.DuckDBColumnType;

/// The type of a column, or of a value within one. Nested values travel to DuckDB as JSON, and the table's view
/// converts them. Types never change: [TypeWidening] makes wider ones.
sealed interface SqlType permits ColumnType, SqlType.Decimal, SqlType.ListOf, SqlType.MapOf, StructType {
    /// Its name in SQL.
    String sql();

    /// The type in which a cell is handed to DuckDB.
    default DuckDBColumnType carrier() {
        return DuckDBColumnType.VARCHAR;
    }

    /// Returns the SQL expression that converts a column from its [#carrier] type to this type.
    default String converted(String carrier) {
        return "from_json_strict(" + carrier + ", " + LockedDatabase.literal(PlainJson.write(sql())) + ")";
    }

    /// What has to be decoded of a value of this type.
    default FieldSelection selection() {
        return FieldSelection.ALL;
    }

    /// Whether it is a struct, a list or a map.
    default boolean isNested() {
        return this instanceof StructType || this instanceof ListOf || this instanceof MapOf;
    }

    /// Returns the number of scalar leaves in this type.
    default int size() {
        return switch (this) {
            case ListOf list -> list.element.size();
            case MapOf map -> map.element.size();
            default -> 1;
        };
    }

    /// Whether this type or one within it passes the test.
    default boolean contains(Predicate<SqlType> test) {
        return test.test(this) || switch (this) {
            case ListOf list -> list.element.contains(test);
            case MapOf map -> map.element.contains(test);
            case StructType struct -> struct.fields().values().stream().anyMatch(each -> each.contains(test));
            default -> false;
        };
    }

    /// @param fallback the type that takes over if the numbers need more digits than DuckDB has
    record Decimal(int scale, ColumnType fallback) implements SqlType {
        /// DuckDB's limit, for the digits before and after the point together.
        static final int DIGITS_MAX = 38;

        boolean holds(BigDecimal number) {
            long wholeDigits = number.signum() == 0 ? 0 : Math.max(0, (long) number.precision() - number.scale());
            return number.scale() <= scale && wholeDigits + scale <= DIGITS_MAX;
        }

        @Override
        public String sql() {
            return "decimal(" + DIGITS_MAX + ", " + scale + ")";
        }

        @Override
        public String converted(String carrier) {
            return carrier + "::" + sql();
        }
    }

    record ListOf(SqlType element) implements SqlType {
        @Override
        public String sql() {
            return element.sql() + "[]";
        }
    }

    record MapOf(SqlType element) implements SqlType {
        @Override
        public String sql() {
            return "map(varchar, " + element.sql() + ")";
        }
    }
}
