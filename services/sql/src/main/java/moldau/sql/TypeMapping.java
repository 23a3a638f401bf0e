package moldau.sql;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import moldau.records.format.ValueType;
import moldau.sql.SqlType.Member;
import moldau.sql.SqlType.Simple;

/// The table from the types of values to DuckDB's. What no type of DuckDB holds exactly is `JSON`.
final class TypeMapping {
    private static final int DIGITS_MAX = ValueType.Decimal.USUAL_DIGITS_MAX;
    /// DuckDB multiplies narrower decimals in 64 bits, which overflow soon. With all 38 digits, it would round where
    /// `price` meets `price * 1.19`.
    private static final int DIGITS_USUAL = 28;
    /// DuckDB needs too much time and memory for deeper values, and for structs with more members.
    private static final int DEPTH_MAX = 24;
    private static final int MEMBERS_MAX = 2_000;

    private final TypeSurvey survey;
    /// The fields that have another name in SQL, because one that differs only in letter case came first.
    final Map<String, String> renamed = new LinkedHashMap<>();

    TypeMapping(TypeSurvey survey) {
        this.survey = survey;
    }

    /// Returns the members for the outermost fields.
    ///
    /// @param taken the names that other columns have
    Map<String, Member> columns(Set<String> taken) {
        Map<String, Member> columns = members(survey.type(), survey.notes, new HashSet<>(taken), "", 0);
        columns.replaceAll((field, each) -> isCountable(each.type(), survey.notes.member(field))
                ? new Member(each.name(), new SqlType.Counted(each.type())) : each);
        return columns;
    }

    private static boolean isCountable(SqlType type, ValueNotes notes) {
        // A duration with nanoseconds is a decimal too, but its notes have no digits.
        if (type instanceof SqlType.Decimal(int _, int scale)) {
            return notes.wholeDigits() > 0 && notes.wholeDigits() + scale <= SqlType.Counted.DIGITS_MAX;
        }
        return (type == Simple.DATE || type == Simple.TIMESTAMP || type == Simple.TIMESTAMPTZ)
                && !notes.isExtreme() && !notes.hasInfinity();
    }

    /// Whether a type is `JSON`, and so is each wider one.
    static boolean staysJson(ValueType type, int depth) {
        return depth > DEPTH_MAX
                || depth > 0 && type instanceof ValueType.Struct struct && struct.fields().size() > MEMBERS_MAX
                || type instanceof ValueType.Mixed mixed && !mixed.branches().stream()
                        .allMatch(each -> each == ValueType.Simple.TEXT || each instanceof ValueType.Time);
    }

    private Map<String, Member> members(ValueType.Struct struct, ValueNotes notes, Set<String> taken, String prefix,
            int depth) {
        var members = new LinkedHashMap<String, Member>();
        var spellings = new HashSet<String>();
        struct.fields().forEach((field, type) -> {
            String name = field.isEmpty() ? "_" : field.replace('\0', '_');
            // Names in SQL ignore letter case, and names in records do not.
            while (!taken.add(name.toLowerCase(Locale.ROOT))) name += "_";
            if (!spellings.add(field.toLowerCase(Locale.ROOT))) renamed.put(field, name);
            members.put(field, new Member(name, of(type, notes.member(field), prefix + field, depth + 1)));
        });
        return members;
    }

    private SqlType of(ValueType type, ValueNotes notes, String path, int depth) {
        if (staysJson(type, depth)) return Simple.JSON;
        return switch (type) {
            case ValueType.Simple.BOOLEAN -> Simple.BOOLEAN;
            // Numbers of 32 bits get the wider types, so that a product of two does not overflow.
            case ValueType.Simple.INT32, ValueType.Simple.INT64 -> Simple.BIGINT;
            case ValueType.Simple.FLOAT, ValueType.Simple.DOUBLE ->
                    notes.isExtreme() ? Simple.JSON : new SqlType.Real(path);
            case ValueType.Simple.TEXT ->
                    notes.texts.hasTimestamps() ? new SqlType.SomeTimes(path, notes.texts) : Simple.VARCHAR;
            case ValueType.Simple.BYTES, ValueType.Simple.UNKNOWN -> Simple.VARCHAR;
            // The type's own precision depends on whether a whole number has come before the first fraction.
            case ValueType.Decimal(int _, int scale) -> decimal(notes.wholeDigits() + scale, scale);
            case ValueType.Time time -> of(time, notes.isExtreme());
            case ValueType.ListOf list -> new SqlType.ListOf(of(list.element(), notes, path, depth + 1));
            case ValueType.MapOf map -> new SqlType.MapOf(of(map.element(), notes.entries(), path, depth + 1));
            // Parquet has no struct without fields.
            case ValueType.Struct struct -> struct.fields().isEmpty() ? Simple.JSON
                    : new SqlType.Struct(members(struct, notes, new HashSet<>(), path + ".", depth));
            case ValueType.Mixed _ -> new SqlType.SomeTimes(path, TimeTexts.mixed());
        };
    }

    private static SqlType decimal(int digits, int scale) {
        return digits > DIGITS_MAX ? Simple.JSON
                : new SqlType.Decimal(digits > DIGITS_USUAL ? DIGITS_MAX : DIGITS_USUAL, scale);
    }

    private static SqlType of(ValueType.Time time, boolean isExtreme) {
        boolean hasNanos = time.digits() > 6;
        if (hasNanos && isExtreme) return Simple.JSON;
        return switch (time.kind()) {
            case DATE -> Simple.DATE;
            case LOCAL_DATE_TIME -> hasNanos ? Simple.TIMESTAMP_NS : Simple.TIMESTAMP;
            case INSTANT -> hasNanos ? Simple.TIMESTAMPTZ_NS : Simple.TIMESTAMPTZ;
            case TIME_OF_DAY -> hasNanos ? Simple.TIME_NS : Simple.TIME;
            // An interval has no nanoseconds, so such a duration is its seconds.
            case DURATION -> hasNanos ? new SqlType.Decimal(DIGITS_USUAL, 9) : Simple.INTERVAL;
        };
    }
}
