package moldau.records.value;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import moldau.records.format.JsonReading;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueType;
import moldau.records.format.ValueType.Decimal;
import moldau.records.format.ValueType.ListOf;
import moldau.records.format.ValueType.MapOf;
import moldau.records.format.ValueType.Mixed;
import moldau.records.format.ValueType.Simple;
import moldau.records.format.ValueType.Struct;
import moldau.records.format.ValueType.Time;

/// Finds the type of values from the values themselves, where no schema declares it or a value contradicts its schema.
/// Types only grow, and what has no common type becomes [Mixed].
public final class TypeInference {
    /// Prices and rates have at most so many decimal places. A number with more is a measurement, and so a double.
    private static final int FEW_PLACES = 6;
    /// An object with more fields than this probably has data as its keys, such as user ids, and may become a map.
    private static final int STRUCT_FIELDS_MAX = 200;
    private static final int LONG_DIGITS = 19;

    private TypeInference() {}

    /// Returns a type that holds the known type's values and this one.
    ///
    /// @param value from a [ValueTree] without branches
    /// @param declared for the value by its own schema. A text is taken for a time only if it is not declared as text.
    public static ValueType widened(ValueType known, Object value, ValueType declared) {
        return widened(known, value, declared, true);
    }

    private static ValueType widened(ValueType known, Object value, ValueType own, boolean isOutermost) {
        ValueType declared = own instanceof Mixed ? common(Simple.UNKNOWN, own) : own;
        ValueType type = known == Simple.UNKNOWN ? common(known, declared) : known;
        if (value == null) return type;
        var branches = new ArrayList<>(type.branches());
        branches.remove(Simple.UNKNOWN);
        if (value instanceof List<?> list) {
            ValueType element = take(branches, ListOf.class) instanceof ListOf it ? it.element() : Simple.UNKNOWN;
            ValueType ofItem = elementOf(declared);
            for (Object each : list) element = widened(element, each, ofItem, false);
            branches.add(new ListOf(element));
        } else if (value instanceof Map<?, ?> fields) {
            ValueType object = take(branches, MapOf.class) instanceof MapOf map ? map : take(branches, Struct.class);
            branches.add(object(object, fields, declared, isOutermost));
        } else {
            return scalar(type, value, declared);
        }
        return branches.size() == 1 ? branches.getFirst() : mixed(branches);
    }

    private static ValueType take(List<ValueType> branches, Class<?> kind) {
        for (int i = 0; i < branches.size(); i++) if (kind.isInstance(branches.get(i))) return branches.remove(i);
        return null;
    }

    /// @param known null if no object was seen
    private static ValueType object(ValueType known, Map<?, ?> value, ValueType declared, boolean isOutermost) {
        if (known instanceof MapOf(ValueType element)) {
            for (var each : value.entrySet()) {
                element = widened(element, each.getValue(), declared.field((String) each.getKey()), false);
            }
            return new MapOf(element);
        }
        var struct = known == null ? new Struct(null, Map.of(), Set.of()) : (Struct) known;
        Map<String, ValueType> fields = struct.fields();
        boolean hasUndeclared = false;
        for (var each : value.entrySet()) {
            var name = (String) each.getKey();
            ValueType field = widened(struct.field(name), each.getValue(), declared.field(name), false);
            if (field.equals(fields.get(name))) continue;
            if (fields == struct.fields()) fields = new LinkedHashMap<>(fields);
            hasUndeclared |= fields.put(name, field) == null && declared.field(name) == Simple.UNKNOWN;
        }
        if (hasUndeclared && !isOutermost && fields.size() > STRUCT_FIELDS_MAX) {
            ValueType element = common(fields.values());
            if (!(element instanceof Mixed)) return new MapOf(element);
        }
        return fields == struct.fields() ? struct : new Struct(struct.name(), fields, struct.required());
    }

    private static ValueType scalar(ValueType known, Object value, ValueType declared) {
        return switch (value) {
            case Boolean _ -> common(known, Simple.BOOLEAN);
            case Long whole -> withInteger(known, whole);
            case BigDecimal number -> withDecimal(known, number, declared);
            case Float _ -> common(known, Simple.FLOAT);
            case Double _ -> common(known, Simple.DOUBLE);
            case byte[] _ -> common(known, Simple.BYTES);
            case TimeValue time -> common(known, time.type());
            default -> withText(known, (String) value, declared);
        };
    }

    /// As [#widened], for a reader that has no tree. The same holds for [#withDecimal] and [#withText].
    public static ValueType withInteger(ValueType known, long whole) {
        if (known == Simple.INT64 || known == Simple.INT32 && whole == (int) whole) return known;
        BigDecimal exact = BigDecimal.valueOf(whole);
        return unlessRounded(common(known, known instanceof Decimal ? decimal(exact) : Simple.INT64), exact);
    }

    public static ValueType withDecimal(ValueType known, BigDecimal number, ValueType declared) {
        boolean isExact = number.scale() <= FEW_PLACES || hasDecimal(declared) || !JsonReading.fitsDouble(number);
        return isExact ? unlessRounded(common(known, decimal(number)), number) : common(known, Simple.DOUBLE);
    }

    public static ValueType withText(ValueType known, String text, ValueType declared) {
        boolean isDeclared = declared == Simple.TEXT
                || declared instanceof Mixed mixed && mixed.branches().contains(Simple.TEXT);
        return common(known, !isDeclared && TimeValue.parse(text) instanceof TimeValue it ? it.type() : Simple.TEXT);
    }

    private static boolean hasDecimal(ValueType type) {
        return type instanceof Decimal
                || type instanceof Mixed mixed && mixed.branches().stream().anyMatch(Decimal.class::isInstance);
    }

    private static ValueType unlessRounded(ValueType type, BigDecimal exact) {
        boolean isRounded = isReal(type) && !JsonReading.fitsDouble(exact);
        return isRounded ? mixed(List.of(Simple.DOUBLE, decimal(exact))) : type;
    }

    private static boolean isReal(ValueType type) {
        return type == Simple.DOUBLE || type == Simple.FLOAT;
    }

    private static Decimal decimal(BigDecimal number) {
        int scale = Math.max(0, number.scale());
        return new Decimal(wholeDigits(number) + scale, scale);
    }

    /// The digits before a number's point, of which it has at least one.
    public static int wholeDigits(BigDecimal number) {
        return Math.max(1, number.precision() - number.scale());
    }

    /// The type of the elements of the lists that a type allows.
    public static ValueType elementOf(ValueType type) {
        for (ValueType each : type.branches()) if (each instanceof ListOf list) return list.element();
        return Simple.UNKNOWN;
    }

    public static ValueType common(Collection<ValueType> types) {
        return types.stream().reduce(Simple.UNKNOWN, TypeInference::common);
    }

    /// Returns the narrowest type for the values of both. The branches of unions are merged as far as they can be, at
    /// every level, so that two records become one struct with the fields of both.
    public static ValueType common(ValueType one, ValueType other) {
        if (one == other && one instanceof Simple) return one;
        if (one.isNumber() && other.isNumber()) return ofNumbers(one, other);
        return one instanceof Time && merged(one, other) instanceof Time both ? both : ofBranches(one, other);
    }

    private static ValueType ofBranches(ValueType one, ValueType other) {
        var branches = new ArrayList<ValueType>(one.branches());
        branches.remove(Simple.UNKNOWN);
        for (ValueType each : other.branches()) {
            if (each == Simple.UNKNOWN) continue;
            int index = 0;
            ValueType both = null;
            while (index < branches.size() && (both = merged(branches.get(index), each)) == null) index++;
            if (both == null) branches.add(normal(each));
            else branches.set(index, both);
        }
        return branches.isEmpty() ? Simple.UNKNOWN : branches.size() == 1 ? branches.getFirst() : mixed(branches);
    }

    /// The branches have a fixed order, so that a type does not depend on the order of the records.
    private static Mixed mixed(List<ValueType> branches) {
        return new Mixed(branches.stream().sorted(Comparator.comparing(
                each -> each instanceof Simple ? each.toString() : each.getClass().getSimpleName())).toList());
    }

    private static ValueType normal(ValueType type) {
        return switch (type) {
            case ListOf _ -> merged(new ListOf(Simple.UNKNOWN), type);
            case MapOf _ -> merged(new MapOf(Simple.UNKNOWN), type);
            case Struct struct -> merged(new Struct(struct.name(), Map.of(), struct.required()), type);
            default -> type;
        };
    }

    /// Returns null if the two have no common type.
    private static ValueType merged(ValueType one, ValueType other) {
        if (one.equals(other)) return one;
        if (one.isNumber() && other.isNumber()) return ofNumbers(one, other);
        return switch (one) {
            case Time(TimeValue.Kind kind, int digits) when other instanceof Time it
                    && (kind == it.kind() || kind.hasDate() && it.kind().hasDate()) ->
                    new Time(kind.compareTo(it.kind()) > 0 ? kind : it.kind(), Math.max(digits, it.digits()));
            case ListOf list when other instanceof ListOf it -> new ListOf(common(list.element(), it.element()));
            case MapOf map when other instanceof MapOf it -> new MapOf(common(map.element(), it.element()));
            case MapOf map when other instanceof Struct it ->
                    new MapOf(common(map.element(), common(it.fields().values())));
            case Struct _ when other instanceof MapOf -> merged(normal(other), one);
            case Struct struct when other instanceof Struct it -> {
                var fields = new LinkedHashMap<>(struct.fields());
                it.fields().forEach((name, type) -> fields.put(name, common(struct.field(name), type)));
                boolean isSame = Objects.equals(struct.name(), it.name());
                yield new Struct(isSame ? it.name() : null, fields, isSame ? struct.required() : Set.of());
            }
            default -> null;
        };
    }

    private static ValueType ofNumbers(ValueType one, ValueType other) {
        if (isReal(one) || isReal(other)) return Simple.DOUBLE;
        if (one instanceof Simple && other instanceof Simple) return Simple.INT64;
        Decimal first = one instanceof Decimal it ? it : new Decimal(LONG_DIGITS, 0);
        Decimal second = other instanceof Decimal it ? it : new Decimal(LONG_DIGITS, 0);
        int scale = Math.max(first.scale(), second.scale());
        int precision = Math.max(first.precision() - first.scale(), second.precision() - second.scale()) + scale;
        return precision == first.precision() && scale == first.scale() ? first : new Decimal(precision, scale);
    }
}
