package moldau.sql;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.Shape;
import moldau.records.format.NamedRecord;
import moldau.records.format.ValueType;
import moldau.records.format.ValueType.Simple;
import moldau.records.format.ValueType.Struct;
import moldau.records.json.FieldSelection;
import moldau.records.value.ReadingPlan;
import moldau.records.value.TypeInference;
import moldau.records.value.TypedValue;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Finds the type that holds all the values that it is shown. Each streams through a [FitCheck], and only one that does
/// not fit is read again, as a tree for [TypeInference]. For one thread.
final class TypeSurvey implements RecordReader {
    final ValueNotes notes = new ValueNotes();
    /// What the schemas of the records declare.
    final Set<Struct> declared = new LinkedHashSet<>();
    final TopicValues values;
    private final FieldSelection wanted;
    private final FitCheck check = new FitCheck();
    private final Map<ReadingPlan, ValueType> types = new WeakHashMap<>();
    private final Map<ReadingPlan, KnownPlace> roots = new WeakHashMap<>();
    private Struct type = new Struct(null, Map.of(), Set.of());
    private long rows;
    private long bytes;

    TypeSurvey(TopicValues values, FieldSelection wanted) {
        this.values = values;
        this.wanted = wanted;
    }

    /// Returns a survey for another thread, which knows what this one does, and has counted no rows.
    TypeSurvey copy(TopicValues ofThread) {
        var copy = new TypeSurvey(ofThread, wanted);
        copy.type = type;
        copy.notes.addAll(notes);
        copy.declared.addAll(declared);
        return copy;
    }

    Struct type() {
        return type;
    }

    /// How many of the records that [#read] has got give a row.
    long rows() {
        return rows;
    }

    /// The average size of their keys and values; 0 if there were none.
    long recordBytes() {
        return Math.ceilDiv(bytes, Math.max(1, rows));
    }

    @Override
    public void read(TopicPartition partition, Batch batch, Records at) {
        boolean isDecoded = !at.hasValue() || see(Shape.RECEIVED.of(partition, batch, at)) != Seen.NO_FIELDS;
        if (isDecoded || !values.skipsUndecodable) rows++;
        bytes += Math.max(0, at.keySize()) + Math.max(0, at.valueSize());
    }

    enum Seen { FITTING, LEARNED, NO_FIELDS }

    /// Takes in a value of which no row is made. A query fails at one without fields only if it needs them.
    Seen see(Received record) {
        try {
            TypedValue value = values.typed(record);
            if (isPlainText(value)) return Seen.NO_FIELDS;
            if (fits(value, null)) return Seen.FITTING;
            learn(value);
            return Seen.LEARNED;
        } catch (IllegalArgumentException _) {
            return Seen.NO_FIELDS;
        }
    }

    /// Whether the survey has nothing to [#learn] from a value. The first value of each schema does not fit.
    ///
    /// @param row gets the value, but only a part of it if it does not fit; may be null
    /// @throws IllegalArgumentException if the value has no fields
    boolean fits(TypedValue value, RowSink row) {
        KnownPlace root = roots.get(value.plan());
        if (root == null) {
            ValueType own = types.get(value.plan());
            if (own == null) return false;
            root = new KnownPlace(type, own, notes, 0);
            roots.put(value.plan(), root);
        }
        value.into(wanted, check.into(root, row));
        return check.finish();
    }

    /// Widens the type for a value, and returns that as a tree.
    ///
    /// @throws IllegalArgumentException if the value has no fields
    Object learn(TypedValue value) {
        Object tree = value.tree(wanted);
        if (tree != null && !(tree instanceof Map)) throw new IllegalArgumentException(FitCheck.NO_OBJECT);
        ValueType own = types.computeIfAbsent(value.plan(), _ -> declare(value.type()));
        keep(TypeInference.widened(type, tree, own));
        note(tree, type, notes);
        return tree;
    }

    /// This saves a topic of log lines an exception for each record.
    private static boolean isPlainText(TypedValue value) {
        ByteBuffer bytes = value.payload();
        return value.plan().writer() == null && bytes.hasRemaining() && bytes.get(bytes.position()) > ' '
                && bytes.get(bytes.position()) != '{';
    }

    /// Gives each field of a schema its type, whether or not a record has it, and returns what values are read by.
    ValueType declare(ValueType schema) {
        for (ValueType each : schema.branches()) {
            if (!(each instanceof Struct struct)) continue;
            declared.add(struct);
            var fields = new LinkedHashMap<>(struct.fields());
            fields.keySet().removeIf(name -> wanted.field(name) == null);
            keep(TypeInference.common(type, leftToValues(new Struct(null, fields, Set.of()))));
        }
        return leftToValues(schema);
    }

    /// Schemas allow more than DuckDB holds, or computes well with: 64 digits, or nanoseconds. Few values have them,
    /// so the values decide. The records of a union also get [NamedRecord#TYPE_FIELD].
    private static ValueType leftToValues(ValueType type) {
        return switch (type) {
            case ValueType.Decimal(int _, int scale) -> new ValueType.Decimal(scale, scale);
            case ValueType.Time time -> new ValueType.Time(time.kind(), 0);
            case ValueType.ListOf list -> new ValueType.ListOf(leftToValues(list.element()));
            case ValueType.MapOf map -> new ValueType.MapOf(leftToValues(map.element()));
            case Struct struct -> {
                var fields = new LinkedHashMap<>(struct.fields());
                fields.replaceAll((_, each) -> leftToValues(each));
                yield new Struct(struct.name(), fields, struct.required());
            }
            case ValueType.Mixed(List<ValueType> all) -> {
                ValueType merged = TypeInference.common(all.stream().map(TypeSurvey::leftToValues).toList());
                yield all.stream().filter(each -> each instanceof Struct it && it.name() != null).count() < 2 ? merged
                        : TypeInference.common(merged, new Struct(null, Map.of(NamedRecord.TYPE_FIELD, Simple.TEXT),
                                Set.of()));
            }
            case Simple _ -> type;
        };
    }

    /// Adds what another thread has found in later records.
    void add(TypeSurvey other) {
        keep(TypeInference.common(type, other.type));
        notes.addAll(other.notes);
        declared.addAll(other.declared);
        rows += other.rows;
        bytes += other.bytes;
    }

    /// Values that have data as their names, such as user ids, would give columns without end.
    private void keep(ValueType wider) {
        if (wider != type) roots.clear();
        type = (Struct) wider;
        if (type.fields().size() <= InputLimit.QUERY_COLUMNS.max()) return;
        throw Failure.of(Exit.FAILED, "M-2085 TOO_MANY_FIELDS",
                        InputLimit.QUERY_COLUMNS.refusal("the number of different fields in " + values.topic))
                .hint("either", "name the fields that you need, instead of *")
                .hint("or take whole values", "select _value");
    }

    private static void note(Object value, ValueType place, ValueNotes notes) {
        switch (place) {
            case Struct struct when value instanceof Map<?, ?> fields -> fields.forEach(
                    (name, each) -> note(each, struct.field((String) name), notes.member((String) name)));
            case ValueType.MapOf map when value instanceof Map<?, ?> entries ->
                    entries.values().forEach(each -> note(each, map.element(), notes.entries()));
            case ValueType.ListOf list when value instanceof List<?> all ->
                    all.forEach(each -> note(each, list.element(), notes));
            case Simple _ when place == Simple.TEXT && value instanceof String text -> notes.texts.add(text);
            default -> notes.add(value);
        }
    }
}
