package moldau.cli.sql;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.cli.sql.FieldUse.Kind;
import moldau.cli.sql.TopicColumns.Column;

/// Chooses the types in which one query sees a topic's fields, and notes what the user has to know about them.
///
/// A struct that is turned into JSON again is not the JSON of the record: its times are in UTC, `30` may be `30.0`, and
/// missing fields are null. So the parts that a query only prints or gives to JSON operators stay JSON.
final class ColumnViews {
    private final SyntaxTree query;
    private final List<FieldUse> uses;
    private final ListSubscripts subscripts;
    /// The notes for the user, keyed by the column's SQL name.
    private final Map<String, Set<String>> remarks = new LinkedHashMap<>();

    /// A column or a value nested in it, with the query's uses of it.
    ///
    /// @param name its path in SQL syntax
    /// @param isInJson whether the query uses an enclosing value as JSON
    private record Place(String column, String name, List<FieldUse> uses, boolean isInJson) {
        boolean hasWhole(Predicate<FieldUse> test) {
            return uses.stream().filter(FieldUse::isWhole).anyMatch(test);
        }

        /// Returns the uses that apply to nested values. A use of the whole value as JSON is passed down as `isInJson`.
        private List<FieldUse> inner() {
            return uses.stream().filter(each -> !each.isWhole() || each.kind() == Kind.TYPED).toList();
        }

        private boolean isJson() {
            return isInJson || hasWhole(FieldUse::wantsJson);
        }

        Place field(String field) {
            return new Place(column, name + "." + quoted(field), FieldUse.of(field, inner()), isJson());
        }

        Place element() {
            return new Place(column, name + "[…]", inner().stream().map(FieldUse::rest).toList(), isJson());
        }
    }

    ColumnViews(SyntaxTree query, List<FieldUse> uses, ListSubscripts subscripts) {
        this.query = query;
        this.uses = uses;
        this.subscripts = subscripts;
    }

    /// @param name of the column in SQL
    Column of(Column field, String name) {
        var place = new Place(name, quoted(name), FieldUse.of(name, uses), false);
        SqlType type = field.type();
        // A column that mixes scalars with objects or lists becomes text, so that strings appear without JSON quotes.
        if (type == ColumnType.ANY_JSON) {
            note(place, "is text, because only some of its values are objects or lists; ->> reads those");
            return new Column(field.name(), ColumnType.TEXT_AND_NUMBERS, null);
        }
        SqlType view = type instanceof ColumnType single ? single(single, place)
                : type.isNested() ? view(type, place) : type;
        return new Column(field.name(), view == ColumnType.ANY_JSON ? ColumnType.JSON : view, null);
    }

    private SqlType view(SqlType type, Place place) {
        if (staysJson(type, place)) return ColumnType.ANY_JSON;
        return switch (type) {
            case ColumnType single -> single(single, place);
            case SqlType.Decimal _ -> type;
            case SqlType.MapOf map -> new SqlType.MapOf(view(map.element(), place.element()));
            case SqlType.ListOf list -> {
                place.uses.forEach(subscripts::note);
                yield new SqlType.ListOf(view(list.element(), place.element()));
            }
            case StructType struct -> struct(struct, place);
        };
    }

    private static boolean staysJson(SqlType type, Place place) {
        if (!place.inner().isEmpty()) {
            return place.hasWhole(FieldUse::isByJsonOperator) && place.inner().stream().allMatch(FieldUse::worksOnJson);
        }
        if (type.isNested()) return place.isJson();
        return place.uses.isEmpty() ? place.isInJson : place.hasWhole(each -> each.kind() == Kind.JSON);
    }

    private SqlType struct(StructType struct, Place place) {
        if (place.hasWhole(FieldUse::isByJsonOperator)) {
            note(place, "is used both as a struct and as JSON, so JSON operators find its missing fields as null, and"
                    + " its typed ones as DuckDB spells them; _value has the JSON as it was written");
        }
        var fields = new LinkedHashMap<String, SqlType>();
        struct.members().forEach((field, member) -> {
            fields.put(field, view(member.type(), place.field(member.name())));
            if (!member.name().equals(field) && !FieldUse.of(field, place.uses).isEmpty()) {
                note(place, "has a field " + quoted(field) + ", which in SQL is " + quoted(member.name()));
            }
        });
        return new StructType(fields);
    }

    private SqlType single(ColumnType known, Place place) {
        // DuckDB has few functions for nanoseconds.
        ColumnType type = known == ColumnType.NANO_TIME && !query.onlyShows(place.column) ? ColumnType.CUT_TIME : known;
        switch (type) {
            case CUT_TIME -> note(place, "is cut to microseconds; _value has its nanoseconds");
            case ROUNDED_REAL -> note(place, "is DOUBLE, which rounds some of its numbers, because together they need"
                    + " more than " + SqlType.Decimal.DIGITS_MAX + " digits; _value has their digits");
            case TEXT_AND_NUMBERS ->
                    noteMixed(place, "numbers of up to " + SqlType.Decimal.DIGITS_MAX + " digits", "double");
            case TEXT_AND_TIMES -> noteMixed(place, "times", "timestamptz");
            case JSON, ANY_JSON -> {
                if (place.uses.stream().anyMatch(each -> each.kind() == Kind.TYPED)) {
                    note(place, "is JSON, because its values have no one shape; cast a number in it before you compare"
                            + " it, as in x::double > 4");
                }
            }
            default -> { }
        }
        return type;
    }

    /// Warns that a column of mixed types is compared as text, where 9 sorts after 10.
    private void noteMixed(Place place, String some, String type) {
        note(place, "is compared and sorted as text, because only some of its values are " + some + "; try_cast("
                + place.name + " as " + type + ") converts them, and gives NULL for the rest");
    }

    private void note(Place place, String remark) {
        boolean isColumn = place.name.equals(quoted(place.column));
        if (place.uses.isEmpty() && !isColumn) return;
        remarks.computeIfAbsent(place.column, _ -> new LinkedHashSet<>()).add(place.name + " " + remark);
    }

    /// Returns the notes for the columns whose SQL names `isUsed` accepts.
    List<String> remarks(Predicate<String> isUsed) {
        return remarks.entrySet().stream().filter(each -> isUsed.test(each.getKey()))
                .flatMap(each -> each.getValue().stream()).toList();
    }

    static String quoted(String name) {
        return Printable.escape(LockedDatabase.identifier(name));
    }
}
