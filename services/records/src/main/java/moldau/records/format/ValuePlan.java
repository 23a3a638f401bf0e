package moldau.records.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import moldau.records.format.DataType.Fields;
import moldau.records.format.DataType.Simple;

/// What becomes of the values at one place of a writer's schema, when they are read by the latest version: their
/// [ValueType], and the names and defaults that [MeaningSink] gives them. A part is planned when it is first needed,
/// because a schema may contain itself. For one thread.
public final class ValuePlan {
    /// Deeper parts, and those beyond this count, get no type. Records that each use the next one twice would expand
    /// exponentially.
    private static final int DEPTH_MAX = 24;
    private static final int PARTS_MAX = 50_000;

    private final Declaration written;
    private final Declaration latest;
    /// The plans of records, by their written and their latest type. All places of a schema share them.
    private final Map<List<DataType>, ObjectPlan> shared;
    private final Map<String, ObjectPlan> objects = new HashMap<>(2);
    final ScalarPlan scalar;
    /// Whether a Protobuf field has become repeated, so that its one value is a list.
    final boolean becomesList;
    private ValuePlan element;
    /// The last answer of [#object], and the very string that it was asked with.
    private ObjectPlan lastObject;
    private String lastTypeName;

    private ValuePlan(Declaration written, Declaration latest, boolean countsTimes,
            Map<List<DataType>, ObjectPlan> shared) {
        becomesList = latest.number() > 0 && written.number() > 0 && latest.type() instanceof DataType.ListOf
                && !(written.type() instanceof DataType.ListOf || written.type() instanceof DataType.MapOf);
        this.latest = becomesList ? ((DataType.ListOf) latest.type()).item() : latest;
        this.written = written.type() == Simple.ANY ? this.latest : written;
        this.shared = shared;
        scalar = new ScalarPlan(this.written, this.latest, countsTimes);
    }

    /// The plan for JSON without a schema.
    public static ValuePlan open() {
        return of(Declaration.OPEN);
    }

    /// The plan for JSON that a schema from outside the registry describes.
    static ValuePlan of(Declaration declared) {
        return new ValuePlan(declared, Declaration.OPEN, false, new HashMap<>());
    }

    /// @param latest null to read values as they were written
    /// @param message of Protobuf; null for the first, and for other formats
    public static ValuePlan of(ParsedSchema writer, ParsedSchema latest, String message) {
        boolean evolves = latest != null && latest != writer && latest.getClass() == writer.getClass();
        return new ValuePlan(writer.declaration(message), evolves ? latest.declaration(message) : Declaration.OPEN,
                writer.countsTimes(), new HashMap<>());
    }

    /// How the writer's schema stores the values.
    public DataType storedType() {
        return written.type();
    }

    /// Whether no schema says anything about the values.
    public boolean isOpen() {
        return written == Declaration.OPEN && latest == Declaration.OPEN;
    }

    ValuePlan below(Declaration itsWritten, Declaration itsLatest) {
        // All places without a schema are alike, so that no value can make the plan grow.
        if (isOpen() && itsWritten == Declaration.OPEN && itsLatest == Declaration.OPEN) return this;
        return new ValuePlan(itsWritten, itsLatest, scalar.countsTimes, shared);
    }

    /// The plan of a list's elements.
    ValuePlan element() {
        if (element == null) element = below(itemOf(written, true), itemOf(latest, true));
        return element;
    }

    private static Declaration itemOf(Declaration container, boolean isList) {
        for (DataType each : container.type().branches()) {
            if (isList && each instanceof DataType.ListOf list) return list.item();
            if (!isList && each instanceof DataType.MapOf map) return map.item();
        }
        return Declaration.OPEN;
    }

    /// The plan of an object, whose name chooses among the records of a union.
    ObjectPlan object(String typeName) {
        if (lastObject == null || typeName != lastTypeName) {
            lastObject = objects.computeIfAbsent(typeName, this::objectNamed);
            lastTypeName = typeName;
        }
        return lastObject;
    }

    private ObjectPlan objectNamed(String typeName) {
        List<DataType> branches = written.type().branches();
        for (DataType each : branches) {
            if (each.spelled() instanceof Fields record
                    && (branches.size() == 1 || Objects.equals(record.name(), typeName))) {
                return record(each);
            }
        }
        return new ObjectPlan(below(itemOf(written, false), itemOf(latest, false)));
    }

    private ObjectPlan record(DataType type) {
        var from = (Fields) type.spelled();
        Fields to = null;
        for (DataType each : latest.type().branches()) {
            // Records of several namespaces may have the same short name, so the full name comes first.
            if (each instanceof Fields it && it.reads(from)
                    && (to == null || Objects.equals(it.name(), from.name()))) {
                to = it;
            }
        }
        Fields reader = type.logical() == null ? to : null;
        return shared.computeIfAbsent(List.of(type, reader == null ? type : reader),
                _ -> new ObjectPlan(this, from, reader, type.logical()));
    }

    /// Whether the name of a written union's branch stays. The latest version may have no union here.
    boolean keepsBranches() {
        return latest.type() == Simple.ANY || latest.type() instanceof DataType.OneOf
                || !(written.type() instanceof DataType.OneOf);
    }

    String branchName(String writtenName) {
        boolean isRecord = written.type().branches().stream()
                .anyMatch(each -> each instanceof Fields record && writtenName.equals(record.name()));
        return isRecord ? object(writtenName).name : writtenName;
    }

    /// Whether this is the value for which Protobuf writes nothing.
    boolean isUnwritten(Object value) {
        Object zero = written.defaultValue().get();
        if (zero == null) return false;
        return value instanceof Number number ? number.doubleValue() == 0
                : value instanceof byte[] bytes ? bytes.length == 0 : zero.equals(value);
    }

    /// Returns the type of the values. A record has the fields of the latest version, and then those that it lacks.
    public ValueType type() {
        return new Typing().of(this, 0);
    }

    private static final class Typing {
        private final Set<ObjectPlan> enclosing = new HashSet<>();
        private int partsLeft = PARTS_MAX;

        ValueType of(ValuePlan plan, int depth) {
            boolean isSpent = depth >= DEPTH_MAX || partsLeft-- <= 0;
            if (isSpent && !(plan.written.type().spelled() instanceof Simple)) return ValueType.Simple.UNKNOWN;
            var branches = new ArrayList<ValueType>();
            for (DataType each : plan.written.type().branches()) {
                branches.add(switch (each) {
                    case DataType.ListOf _ -> new ValueType.ListOf(of(plan.element(), depth + 1));
                    case DataType.MapOf _ -> new ValueType.MapOf(of(plan.object(null).others, depth + 1));
                    case Fields _ -> struct(plan.record(each), depth + 1);
                    default -> plan.scalar.typeOf(each);
                });
            }
            ValueType type = branches.size() == 1 ? branches.getFirst() : new ValueType.Mixed(List.copyOf(branches));
            return plan.becomesList ? new ValueType.ListOf(type) : type;
        }

        private ValueType struct(ObjectPlan record, int depth) {
            if (!enclosing.add(record)) return ValueType.Simple.UNKNOWN;
            var fields = new LinkedHashMap<String, ValueType>();
            var required = new HashSet<String>();
            for (ObjectPlan.Step each : record.all) {
                fields.put(each.name, of(each.plan(), depth));
                Declaration field = each.plan().written;
                if (field.isRequired() || field.number() > 0 && field.defaultValue().get() != null) {
                    required.add(each.name);
                }
            }
            enclosing.remove(record);
            return new ValueType.Struct(record.name, fields, required);
        }
    }
}
