package moldau.cli.sql;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import moldau.base.Printable;
import moldau.cli.sql.FieldUse.Kind;
import moldau.cli.sql.TopicColumns.Column;
import moldau.records.format.DataType;

/// Chooses the types in which one query sees a topic's fields, and notes what the user has to know about them.
///
/// A struct that is turned into JSON again is not the JSON of the record: its times are in UTC, `30` may be `30.0`, and
/// missing fields are null. So the parts that a query only prints or gives to JSON operators stay JSON.
final class ColumnViews {
    static final String AS_JSON = "In JSON, strings keep their quotes, null is not NULL, and [0] is the first element";
    /// The most scalar leaves of a struct whose fields all get their types. DuckDB allocates a vector for each.
    private static final int TYPED_SIZE_MAX = 2_000;

    private final SyntaxTree query;
    private final Typing typing;
    private final List<FieldUse> uses;
    private final ListSubscripts subscripts;
    /// The notes for the user, keyed by the column's SQL name.
    private final Map<String, Set<String>> remarks = new LinkedHashMap<>();

    /// A column or a value nested in it, with the query's uses of it.
    ///
    /// @param name its path in SQL syntax
    /// @param isInJson whether the query uses an enclosing value as JSON
    private record Place(String column, String name, DataType declared, List<FieldUse> uses, boolean isInJson) {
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

        Place field(String field, String sqlName) {
            return new Place(column, name + "." + quoted(sqlName), declared.field(field),
                    FieldUse.of(sqlName, inner()), isJson());
        }

        /// This place as JSON, apart from the parts that the query names.
        Place withNamedParts() {
            return new Place(column, name, declared, uses.stream().filter(each -> !each.isWhole()).toList(), true);
        }

        Place element() {
            return new Place(column, name + "[…]", declared.element(), inner().stream().map(FieldUse::rest).toList(),
                    isJson());
        }
    }

    ColumnViews(SyntaxTree query, List<FieldUse> uses, ListSubscripts subscripts, Typing typing) {
        this.typing = typing;
        this.query = query;
        this.uses = uses;
        this.subscripts = subscripts;
    }

    /// Whether the query has a `*`, or uses a whole row, as in `to_json(orders)`.
    boolean usesAllColumns() {
        return query.all().anyMatch(each -> each.is("STAR"))
                || uses.stream().anyMatch(each -> each.path().getFirst() instanceof FieldUse.Each);
    }

    /// @param name of the column in SQL
    Column of(Column field, String name, DataType declared) {
        var place = new Place(name, quoted(name), declared, FieldUse.of(name, uses), false);
        SqlType type = unlessSpelled(field.type(), place);
        if (typing.savesMemory && type.isNested() && !query.mentions(name)) {
            return new Column(field.name(), ColumnType.JSON, null);
        }
        // A column that mixes scalars with objects or lists becomes text, so that strings appear without JSON quotes.
        if (type == ColumnType.ANY_JSON) {
            note(place, "is text, because only some of its values are objects or lists; ->> reads those");
            return new Column(field.name(), ColumnType.TEXT_AND_NUMBERS, null);
        }
        SqlType view = type instanceof ColumnType single ? single(single, place)
                : type.isNested() ? view(type, place) : type;
        return new Column(field.name(), view == ColumnType.ANY_JSON ? ColumnType.JSON : view, null);
    }

    /// A decimal that is spelled as bytes or as an object is a number, unless the query takes it apart, or only prints
    /// the whole record, which an import can then encode again.
    private SqlType unlessSpelled(SqlType type, Place place) {
        DataType.Logical logical = place.declared.logical();
        boolean isNumber = type instanceof SqlType.Decimal || type == ColumnType.TEXT_AND_NUMBERS;
        if (!isNumber || logical == null || !logical.isDecimal() || logical.isNumber()) return type;
        boolean isTakenApart = place.uses.stream().anyMatch(each -> !each.isWhole() || each.isByJsonOperator())
                || query.all().anyMatch(it -> it.function().equals("from_base64") && it.mentions(place.column));
        boolean isOnlyPrinted = !query.mentions(place.column) && place.uses.stream().allMatch(FieldUse::wantsJson);
        boolean isAlwaysSpelled = place.declared.branches().stream().allMatch(DataType.Logical.class::isInstance);
        return isAlwaysSpelled && (isTakenApart || isOnlyPrinted) ? DeclaredTypes.of(logical.spelled()) : type;
    }

    private SqlType view(SqlType known, Place place) {
        SqlType type = unlessSpelled(known, place);
        // DuckDB reads the numbers of JSON within a struct as doubles.
        boolean isRoundedAsJson = place.isInJson && place.uses.isEmpty() && hasLongDecimal(type, place.declared);
        if (staysJson(type, place) && !isRoundedAsJson) return ColumnType.ANY_JSON;
        return switch (type) {
            case ColumnType single -> single(single, place);
            case SqlType.Decimal _ -> type;
            case SqlType.MapOf map -> new SqlType.MapOf(view(map.element(), place.element()));
            case SqlType.ListOf list -> {
                place.uses.forEach(subscripts::note);
                yield new SqlType.ListOf(view(list.element(), place.element()));
            }
            case StructType struct -> struct.size() > TYPED_SIZE_MAX ? wide(struct, place) : struct(struct, place);
        };
    }

    private static boolean hasLongDecimal(SqlType type, DataType declared) {
        return switch (type) {
            case ColumnType _ -> false;
            case SqlType.Decimal _ -> declared.latest() instanceof DataType.Decimal it
                    ? it.scale() > 0 && it.precision() > JsonCells.EXACT_DIGITS_MAX
                    : declared.logical() == null || declared.logical().isNumber();
            case SqlType.ListOf list -> hasLongDecimal(list.element(), declared.element());
            case SqlType.MapOf map -> hasLongDecimal(map.element(), declared.element());
            case StructType struct -> struct.fields().entrySet().stream()
                    .anyMatch(each -> hasLongDecimal(each.getValue(), declared.field(each.getKey())));
        };
    }

    /// Many event types may share one field. Only the parts that the query names then get their types.
    private SqlType wide(StructType struct, Place place) {
        Place parts = place.withNamedParts();
        boolean isJson = parts.uses.stream().allMatch(FieldUse::worksOnJson);
        if (place.hasWhole(each -> each.kind() == Kind.TYPED)) {
            note(place, "is JSON" + (isJson ? "" : " apart from the fields that the query names")
                    + ", because it has more than " + TYPED_SIZE_MAX + " fields");
        }
        return isJson ? ColumnType.ANY_JSON : struct(struct, parts);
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
            fields.put(field, view(member.type(), place.field(field, member.name())));
            if (!member.name().equals(field) && !FieldUse.of(field, place.uses).isEmpty()) {
                note(place, "has a field " + quoted(field) + ", which in SQL is " + quoted(member.name()));
            }
        });
        if (!typing.addsMissingFields) return new StructType(fields);
        var taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        struct.members().values().forEach(each -> taken.add(each.name()));
        for (FieldUse use : place.uses) {
            if (!use.isWhole() && use.path().getFirst() instanceof FieldUse.Name(String name) && taken.add(name)) {
                fields.put(name, missing(place.field(name, name)));
            }
        }
        return new StructType(fields);
    }

    private SqlType missing(Place place) {
        Optional<FieldUse> part = place.uses.stream().filter(each -> !each.isWhole()).findFirst();
        if (part.isPresent()) {
            return part.get().path().getFirst() instanceof FieldUse.Name ? struct(StructType.EMPTY, place)
                    : new SqlType.ListOf(missing(place.element()));
        }
        note(place, "is NULL, because none of the records has it");
        return place.hasWhole(each -> each.kind() == Kind.TYPED) ? ColumnType.MISSING : ColumnType.UNKNOWN;
    }

    private SqlType single(ColumnType known, Place place) {
        boolean hasParts = place.uses.stream().anyMatch(each -> !each.isWhole());
        if (known == ColumnType.UNKNOWN && typing.addsMissingFields && hasParts) return missing(place);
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
                if (typing.release != ScriptRelease.UP_TO_0_5 && place.uses.stream()
                        .anyMatch(each -> each.isWhole() ? each.kind() == Kind.TYPED : !each.worksOnJson())) {
                    note(place, "is JSON, because its values have no one shape; cast a number in it before you compare"
                            + " it, as in x::double > 4. " + AS_JSON);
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
