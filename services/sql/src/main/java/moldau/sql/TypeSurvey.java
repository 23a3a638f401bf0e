package moldau.sql;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.consumer.Shape;
import moldau.records.format.JsonReading;
import moldau.records.format.NamedRecord;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueType;
import moldau.records.format.ValueType.Simple;
import moldau.records.format.ValueType.Struct;
import moldau.records.json.FieldSelection;
import moldau.records.value.ReadingPlan;
import moldau.records.value.TypeInference;
import moldau.records.value.TypedValue;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Reads records before a query runs, so that [TypeInference] finds the type that holds them all. For one thread.
final class TypeSurvey implements RecordReader {
    /// Values that have data as their names, such as user ids, would give columns without end.
    private static final int FIELDS_MAX = 10_000;
    /// The times that nanoseconds in 64 bits can count.
    private static final long NANOS_FROM = Instant.parse("1678-01-01T00:00:00Z").getEpochSecond();
    private static final long NANOS_UNTIL = Instant.parse("2262-01-01T00:00:00Z").getEpochSecond();
    private static final Object[] EMPTY_ROW = {};

    /// The dotted paths at which a number has more digits than a double, or a time is beyond those nanoseconds. A
    /// type does not tell that.
    final Set<String> extreme = new HashSet<>();
    /// By the paths of texts. A field that a schema declares as a text stays one, even if all its values are times.
    final Map<String, TimeTexts> texts = new HashMap<>();
    /// What the schemas of the records declare.
    final Set<Struct> declared = new LinkedHashSet<>();
    private final TopicValues values;
    private final FieldSelection wanted;
    private final Map<ReadingPlan, ValueType> types = new WeakHashMap<>();
    private final List<String> path = new ArrayList<>();
    private Struct type = new Struct(null, Map.of(), Set.of());
    private long rows;

    TypeSurvey(TopicValues values, FieldSelection wanted) {
        this.values = values;
        this.wanted = wanted;
    }

    Struct type() {
        return type;
    }

    /// How many of the records give a row.
    long rows() {
        return rows;
    }

    @Override
    public Object[] read(TopicPartition partition, Batch batch, Records at) {
        boolean isDecoded = !at.hasValue() || learn(Shape.RECEIVED.of(partition, batch, at));
        if (isDecoded || !values.skipsUndecodable) rows++;
        return EMPTY_ROW;
    }

    /// @return false if the value has no fields. The query fails at such a record, if it needs them.
    private boolean learn(Received record) {
        try {
            TypedValue value = values.typed(record);
            if (isPlainText(value) || !(value.tree(wanted) instanceof Map<?, ?> fields)) return false;
            ValueType own = types.computeIfAbsent(value.plan(), _ -> declare(value.type()));
            keep(TypeInference.widened(type, fields, own));
            note(fields, type);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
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
        extreme.addAll(other.extreme);
        other.texts.forEach((path, each) -> texts.merge(path, each, TimeTexts::addAll));
        declared.addAll(other.declared);
        rows += other.rows;
    }

    private void keep(ValueType wider) {
        type = (Struct) wider;
        if (type.fields().size() <= FIELDS_MAX) return;
        throw Failure.of(Exit.FAILED, "M-2085 TOO_MANY_FIELDS", "the values of " + values.topic + " have more than "
                        + FIELDS_MAX + " different fields, which is too many columns")
                .hint("either", "name the fields that you need, instead of *")
                .hint("or take whole values", "select _value");
    }

    /// The elements of a list or a map have its path.
    private void note(Object value, ValueType place) {
        switch (place) {
            case Struct struct when value instanceof Map<?, ?> fields -> fields.forEach((name, each) -> {
                path.add((String) name);
                note(each, struct.field((String) name));
                path.removeLast();
            });
            case ValueType.MapOf map when value instanceof Map<?, ?> entries ->
                    entries.values().forEach(each -> note(each, map.element()));
            case ValueType.ListOf list when value instanceof List<?> all ->
                    all.forEach(each -> note(each, list.element()));
            case Simple.TEXT -> {
                if (value instanceof String text) {
                    texts.computeIfAbsent(String.join(".", path), _ -> new TimeTexts()).add(text);
                }
            }
            default -> {
                if (isExtreme(value)) extreme.add(String.join(".", path));
            }
        }
    }

    private static boolean isExtreme(Object value) {
        return switch (value) {
            case Long number -> (number > 1L << 53 || number < -1L << 53) && isExtreme(BigDecimal.valueOf(number));
            case BigDecimal number -> !JsonReading.fitsDouble(number);
            case TimeValue time -> !time.isInfinite() && (time.seconds() < NANOS_FROM || time.seconds() > NANOS_UNTIL);
            case String text -> !text.startsWith("20") && isExtreme(TimeValue.parse(text));
            case null, default -> false;
        };
    }
}
