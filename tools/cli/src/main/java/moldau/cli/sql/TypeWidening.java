package moldau.cli.sql;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import moldau.cli.sql.SqlType.Decimal;
import moldau.cli.sql.SqlType.ListOf;
import moldau.cli.sql.SqlType.MapOf;
import moldau.records.format.DataType;
import moldau.records.format.TypeNames;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Widens an SQL type just enough to also hold another type's values, or one more value.
final class TypeWidening {
    /// What is nested more deeply stays JSON.
    static final int DEPTH_MAX = 24;
    /// An object with more fields than this probably uses data as keys, such as user ids, and may become a map.
    private static final int STRUCT_FIELDS_MAX = 200;
    /// The most fields of one struct, and the most scalar leaves at all its levels. A larger struct stays JSON.
    private static final int STRUCT_MEMBERS_MAX = 2_000;
    static final int STRUCT_SIZE_MAX = 50_000;

    private TypeWidening() {}

    /// @param parser at the start of a value. It is left at the end of the value.
    /// @param declared by the record's own schema
    static SqlType toHold(SqlType known, JsonParser parser, DataType declared) {
        return toHold(known, parser, declared, 0);
    }

    /// As [#toHold], for the queries of 0.5.0. A fraction is a double there, unless it is declared as a decimal.
    static SqlType toHoldAsJson(SqlType known, JsonParser parser, DataType declared) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) return known;
        SqlType type = toHold(known, parser, declared, DEPTH_MAX);
        return type instanceof Decimal it && it.fallback() == ColumnType.ROUNDED_REAL ? it.fallback() : type;
    }

    private static SqlType toHold(SqlType known, JsonParser parser, DataType declared, int depth) {
        JsonToken token = parser.currentToken();
        // A null does not expand the declared type, or a recursive record type would grow by one level at each null.
        boolean isMissingRecord = token == JsonToken.VALUE_NULL && depth > 0
                && declared.branches().stream().anyMatch(DataType.Fields.class::isInstance);
        SqlType type = known == ColumnType.UNKNOWN && !isMissingRecord ? DeclaredTypes.of(declared) : known;
        if (token == JsonToken.VALUE_NULL) return type;
        if (JsonCells.isSpelledDecimal(parser, declared)) {
            SqlType exact = union(type, DeclaredTypes.of(declared.logical()));
            return JsonCells.asDecimal(parser, declared, (number, itsType) -> toHoldSingle(exact, number, itsType));
        }
        if (!token.isStructStart()) return toHoldSingle(type, parser, declared);
        SqlType empty = token == JsonToken.START_ARRAY ? new ListOf(ColumnType.UNKNOWN) : StructType.EMPTY;
        SqlType shape = union(type, depth >= DEPTH_MAX ? ColumnType.JSON : empty);
        switch (shape) {
            case ListOf(SqlType element) -> {
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    element = toHold(element, parser, declared.element(), depth + 1);
                }
                return new ListOf(element);
            }
            case MapOf(SqlType element) -> {
                for (String name; (name = parser.nextName()) != null; ) {
                    parser.nextToken();
                    element = toHold(element, parser, declared.field(name), depth + 1);
                }
                return new MapOf(element);
            }
            case StructType struct -> {
                return toHoldObject(struct, parser, declared, depth + 1);
            }
            default -> {
                parser.skipChildren();
                return shape;
            }
        }
    }

    private static SqlType toHoldObject(StructType known, JsonParser parser, DataType declared, int depth) {
        var fields = new LinkedHashMap<>(known.fields());
        boolean hasUndeclared = false;
        for (String name; (name = parser.nextName()) != null; ) {
            parser.nextToken();
            DataType field = declared.field(name);
            hasUndeclared |= !fields.containsKey(name) && field == DataType.Simple.ANY
                    && !name.equals(TypeNames.FIELD);
            fields.put(name, toHold(fields.getOrDefault(name, ColumnType.UNKNOWN), parser, field, depth));
        }
        if (fields.equals(known.fields())) return known;
        if (hasUndeclared && fields.size() > STRUCT_FIELDS_MAX) {
            // An object with many fields becomes a map only if its values have a common type.
            SqlType element = union(fields.values());
            boolean isMixed = element == ColumnType.ANY_JSON || element == ColumnType.TEXT_AND_NUMBERS;
            if (!isMixed) return new MapOf(element);
        }
        return struct(fields);
    }

    static SqlType struct(Map<String, SqlType> fields) {
        var struct = new StructType(fields);
        return struct.size() > STRUCT_SIZE_MAX || fields.size() > STRUCT_MEMBERS_MAX ? ColumnType.JSON : struct;
    }

    private static SqlType toHoldSingle(SqlType known, JsonParser parser, DataType declared) {
        Predicate<SqlType> fits = type -> JsonCells.single(parser, type, declared) != null;
        if (fits.test(known)) return known;
        if (JsonCells.isNumber(parser, declared)) return toHoldNumber(known, parser, declared, fits);
        return Stream.of(ColumnType.BOOLEAN, ColumnType.DATE, ColumnType.TIME, ColumnType.NANO_TIME,
                        ColumnType.CUT_TIME, ColumnType.TEXT)
                .filter(fits).map(each -> union(known, each)).filter(fits).findFirst().orElseThrow();
    }

    /// A number that a double would round makes its type a decimal.
    private static SqlType toHoldNumber(SqlType known, JsonParser parser, DataType declared, Predicate<SqlType> fits) {
        BigDecimal number = JsonCells.exact(parser.getString());
        boolean isExact = number != null && parser.currentToken() != JsonToken.VALUE_NUMBER_FLOAT
                || declared.branches().stream().anyMatch(DataType.Decimal.class::isInstance);
        SqlType usual = union(known, isExact ? ColumnType.INTEGER : ColumnType.REAL);
        if (fits.test(usual)) return usual;
        int scale = number == null ? 0 : Math.clamp(number.scale(), 0, Decimal.DIGITS_MAX);
        var decimal = (Decimal) union(usual, new Decimal(scale, ColumnType.TEXT_AND_NUMBERS));
        return fits.test(decimal) ? decimal : decimal.fallback();
    }

    static SqlType union(Collection<SqlType> types) {
        return types.stream().reduce(ColumnType.UNKNOWN, TypeWidening::union);
    }

    /// Returns a common type of both. Single values may still not fit, such as a long that a double would round.
    static SqlType union(SqlType one, SqlType other) {
        if (other == ColumnType.UNKNOWN || one.equals(other)) return one;
        if (one == ColumnType.UNKNOWN) return other;
        if (isStructure(one) && isStructure(other)) return ofStructures(one, other);
        if (isStructure(one) || isStructure(other) || one == ColumnType.ANY_JSON || other == ColumnType.ANY_JSON) {
            return ColumnType.ANY_JSON;
        }
        if (isNumber(one) && isNumber(other)) return ofNumbers(one, other);
        if (isNumber(one) || isNumber(other)) return ColumnType.TEXT_AND_NUMBERS;
        var first = (ColumnType) one;
        var second = (ColumnType) other;
        return first.isTime() && second.isTime() ? later(first, second) : later(asText(first), asText(second));
    }

    /// Returns the wider of two time types or two text types. [ColumnType] declares each kind from narrow to wide.
    private static ColumnType later(ColumnType one, ColumnType other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private static ColumnType asText(ColumnType type) {
        return type.isText() ? type : type.isTime() ? ColumnType.TEXT_AND_TIMES : ColumnType.TEXT;
    }

    private static boolean isStructure(SqlType type) {
        return type.isNested() || type == ColumnType.JSON;
    }

    private static boolean isNumber(SqlType type) {
        return type == ColumnType.INTEGER || type == ColumnType.REAL || type == ColumnType.ROUNDED_REAL
                || type instanceof Decimal;
    }

    private static SqlType ofNumbers(SqlType one, SqlType other) {
        if (one == ColumnType.ROUNDED_REAL || other == ColumnType.INTEGER) return one;
        if (other == ColumnType.ROUNDED_REAL || one == ColumnType.INTEGER) return other;
        Decimal first = one instanceof Decimal it ? it : new Decimal(0, ColumnType.ROUNDED_REAL);
        Decimal second = other instanceof Decimal it ? it : new Decimal(0, ColumnType.ROUNDED_REAL);
        return new Decimal(Math.max(first.scale(), second.scale()),
                first.fallback() == second.fallback() ? first.fallback() : ColumnType.ROUNDED_REAL);
    }

    private static SqlType ofStructures(SqlType one, SqlType other) {
        return switch (one) {
            case ListOf list when other instanceof ListOf it -> new ListOf(union(list.element(), it.element()));
            case MapOf map when other instanceof MapOf it -> new MapOf(union(map.element(), it.element()));
            case MapOf map when other instanceof StructType it ->
                    new MapOf(union(map.element(), union(it.fields().values())));
            case StructType _ when other instanceof MapOf -> ofStructures(other, one);
            case StructType _ when other.equals(StructType.EMPTY) -> one;
            case StructType struct when other instanceof StructType it -> {
                var fields = new LinkedHashMap<>(struct.fields());
                it.fields().forEach((name, type) -> fields.merge(name, type, TypeWidening::union));
                yield struct(fields);
            }
            default -> ColumnType.JSON;
        };
    }
}
