package moldau.records.avro;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.records.format.NamedRecord;
import org.apache.avro.Schema;

/// Finds the records or the enums of a union that could take a value, by its names, in a time that does not grow with
/// their number. It describes one place in those branches: the branches themselves, or a field that they share.
/// Thread-safe.
final class BranchIndex {
    static final int[] NONE = {};

    /// A branch of the union, and the type that it has at this place.
    record Member(int branch, AvroNode node) {}

    private final List<Member> members;
    private final int[] branches;
    /// The type that all members have; null if they differ, so that names rule out none of them.
    private final Schema.Type type;
    /// By the name of a field or a symbol; null until it is needed.
    private volatile Map<String, BranchIndex> byName;

    /// @param members in the order of the union
    BranchIndex(List<Member> members) {
        this.members = members;
        this.branches = members.stream().mapToInt(Member::branch).toArray();
        List<Schema.Type> types = members.stream().map(each -> each.node.type).distinct().toList();
        this.type = types.size() == 1 ? types.getFirst() : null;
    }

    /// Returns, in ascending order, at least those branches that take the value.
    ///
    /// @param levels of the value at which names are looked at; with 1, only an object's own keys are
    int[] candidates(Object value, int levels) {
        if (branches.length <= 1 || levels == 0) return branches;
        if (type == Schema.Type.ENUM) return byName().get(value) instanceof BranchIndex having ? having.branches : NONE;
        if (type != Schema.Type.RECORD || !(value instanceof Map<?, ?> fields)) return branches;
        int[] fewest = branches;
        for (var each : fields.entrySet()) {
            BranchIndex having = byName().get(each.getKey());
            int[] some = having == null ? NONE : having.candidates(each.getValue(), levels - 1);
            if (each.getKey().equals(NamedRecord.TYPE_FIELD) && each.getValue() instanceof String name) {
                some = merged(some, byName().get(typeKey(name)) instanceof BranchIndex named ? named.branches : NONE);
            }
            if (some.length < fewest.length) fewest = some;
            if (fewest.length <= 1) break;
        }
        return fewest;
    }

    private Map<String, BranchIndex> byName() {
        if (byName != null) return byName;
        var having = new HashMap<String, List<Member>>();
        for (Member each : members) {
            if (type == Schema.Type.ENUM) {
                for (String symbol : each.node.schema.getEnumSymbols()) add(having, symbol, each);
                continue;
            }
            add(having, typeKey(each.node.schema.getFullName()), each);
            for (AvroNode.Field field : each.node.fields()) {
                add(having, field.name, new Member(each.branch, field.node));
            }
        }
        var indexes = new HashMap<String, BranchIndex>();
        having.forEach((name, some) -> indexes.put(name, new BranchIndex(some)));
        byName = indexes;
        return indexes;
    }

    private static void add(Map<String, List<Member>> having, String name, Member member) {
        having.computeIfAbsent(name, _ -> new ArrayList<>()).add(member);
    }

    /// An export names a record's type in a field that the record does not declare.
    private static String typeKey(String fullName) {
        return NamedRecord.TYPE_FIELD + "=" + fullName;
    }

    /// Returns the union of two ascending lists. It may be one of them.
    static int[] merged(int[] one, int[] other) {
        if (one.length == 0 || other.length == 0) return one.length == 0 ? other : one;
        int[] both = new int[one.length + other.length];
        int count = 0;
        for (int i = 0, k = 0; i < one.length || k < other.length; ) {
            int next = k == other.length || i < one.length && one[i] < other[k] ? one[i++] : other[k++];
            if (count == 0 || both[count - 1] != next) both[count++] = next;
        }
        return count == both.length ? both : Arrays.copyOf(both, count);
    }
}
