package moldau.records.avro;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Schema;

/// Says which branches of a union a value could have. Writing tries them in their order, and reading names a branch if
/// writing would choose another one. Thread-safe.
final class AvroUnion {
    /// Events differ in their own fields, in an enum, or in the fields of a payload. Deeper indexes would let the
    /// values of a recursive type fill the memory.
    private static final int LEVELS = 3;
    /// A number with at most this many digits comes back from a double.
    private static final int EXACT_DIGITS = 15;

    private final Schema schema;
    private final AvroNode[] branches;
    private final int[] nulls;
    private final int[] notNull;
    /// The branches other than enums that take something that is no object. A record does if it stands for a decimal.
    private final int[] scalars;
    private final int[] maps;
    private final BranchIndex records;
    private final BranchIndex enums;
    /// For each record, whether its fields tell its branch; null until that is asked. Threads may work it out twice.
    private final Boolean[] tellingRecords;

    AvroUnion(AvroNode union) {
        schema = union.schema;
        branches = union.branches();
        nulls = where(each -> each.type == Schema.Type.NULL);
        notNull = where(each -> each.type != Schema.Type.NULL);
        scalars = where(each -> switch (each.type) {
            case NULL, MAP, ENUM -> false;
            case RECORD -> AvroTypes.logicalType(each.schema) != null;
            default -> true;
        });
        maps = where(each -> each.type == Schema.Type.MAP);
        records = index(Schema.Type.RECORD);
        enums = index(Schema.Type.ENUM);
        tellingRecords = new Boolean[branches.length];
    }

    private int[] where(Predicate<AvroNode> test) {
        return IntStream.range(0, branches.length).filter(i -> test.test(branches[i])).toArray();
    }

    private BranchIndex index(Schema.Type type) {
        return new BranchIndex(IntStream.of(where(each -> each.type == type))
                .mapToObj(i -> new BranchIndex.Member(i, branches[i])).toList());
    }

    /// Whether the union only makes one type optional.
    boolean hasOneType() {
        return notNull.length == 1;
    }

    /// Returns, in their order, at least those branches that take the value.
    ///
    /// @param isDefault whether it is a field's default, in which names that a record lacks are passed over
    int[] candidates(Object value, boolean isDefault) {
        return value != null && isDefault ? notNull : candidates(value, LEVELS);
    }

    private int[] candidates(Object value, int levels) {
        if (value == null) return nulls;
        if (hasOneType()) return notNull;
        if (value instanceof String) return BranchIndex.merged(scalars, enums.candidates(value, levels));
        return value instanceof Map ? BranchIndex.merged(maps, records.candidates(value, levels)) : scalars;
    }

    /// The index of the branch that an object with one key names; null if it names none.
    Integer namedBranch(Map<?, ?> value) {
        return value.size() == 1 ? schema.getIndexNamed((String) value.keySet().iterator().next()) : null;
    }

    /// Whether each value of a branch is encoded as that branch again, without its name.
    ///
    /// @return null if that depends on the value
    Boolean alwaysTells(int index) {
        AvroNode branch = branches[index];
        if (branch.type != Schema.Type.RECORD) {
            boolean isOnly = hasOneType() && nulls.length > 0 && branch.type != Schema.Type.MAP;
            return isOnly || branch.type == Schema.Type.ARRAY || branch.type == Schema.Type.BOOLEAN ? true : null;
        }
        Boolean known = tellingRecords[index];
        if (known != null) return known;
        // A decoded record has all of its fields, and only their names count.
        var fields = new HashMap<String, Object>();
        for (AvroNode.Field each : branch.fields()) fields.put(each.name, null);
        known = tells(index, fields);
        tellingRecords[index] = known;
        return known;
    }

    /// The most branches that [#tells] compares with this value.
    int comparisons(Object decoded) {
        return candidates(decoded, 1).length;
    }

    /// Whether a value that [AvroReading] made of a branch is encoded as that branch again, without its name.
    boolean tells(int index, Object decoded) {
        if (decoded instanceof Map<?, ?> fields && namedBranch(fields) != null) return false;
        for (int other : candidates(decoded, 1)) {
            // Records that look alike are all named, also the first, so that a reader sees which event it has.
            boolean areRecords =
                    branches[index].type == Schema.Type.RECORD && branches[other].type == Schema.Type.RECORD;
            if (other != index && (other < index || areRecords) && mayTake(branches[other], decoded)) return false;
        }
        return true;
    }

    /// Of an object only the keys are looked at, because its values would be tried again at every level.
    private static boolean mayTake(AvroNode branch, Object decoded) {
        if (decoded instanceof Map<?, ?> fields) {
            if (branch.type != Schema.Type.RECORD) return branch.type == Schema.Type.MAP;
            return fields.keySet().stream().allMatch(name -> branch.schema.getField((String) name) != null)
                    && Stream.of(branch.fields()).allMatch(each -> fields.containsKey(each.name)
                            || each.declared.hasDefaultValue() || each.node.isNullable);
        }
        Object value = switch (decoded) {
            case Long whole -> BigDecimal.valueOf(whole);
            case Double _, Float _ -> Double.isFinite(((Number) decoded).doubleValue())
                    ? new BigDecimal(decoded.toString()) : decoded.toString();
            default -> decoded;
        };
        return !(value instanceof BigDecimal number && rounds(branch, number)) && AvroWriting.fits(branch, value);
    }

    /// Whether a float or a double would round this number.
    static boolean rounds(AvroNode branch, BigDecimal number) {
        // Printing a double is slow, and most numbers are short.
        boolean isShort = number.precision() <= EXACT_DIGITS && Math.abs(number.scale()) <= EXACT_DIGITS;
        if (isShort && branch.type == Schema.Type.DOUBLE) return false;
        Number near = switch (branch.type) {
            case FLOAT -> Float.valueOf(number.floatValue());
            case DOUBLE -> Double.valueOf(number.doubleValue());
            default -> null;
        };
        return near != null
                && (Double.isInfinite(near.doubleValue()) || new BigDecimal(near.toString()).compareTo(number) != 0);
    }
}
