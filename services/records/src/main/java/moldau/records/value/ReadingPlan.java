package moldau.records.value;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import moldau.base.Printable;
import moldau.records.format.DataType;
import moldau.records.format.FieldOrder;
import moldau.records.format.JsonReading;
import moldau.records.format.JsonSpelling;
import moldau.records.format.MeaningSink;
import moldau.records.format.ParsedSchema;
import moldau.records.format.ValuePlan;
import moldau.records.format.ValueSink;
import moldau.records.format.ValueTree;
import moldau.records.format.ValueType;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;

/// How the values of one schema are read. A decoder makes it once for each schema and Protobuf message, so whatever
/// depends only on the schemas belongs here. For one thread.
public final class ReadingPlan {
    /// A reader of fields takes a value by the latest schema and in what it means. A whole value is shown as it was
    /// written, and so that it encodes to the same bytes again. An import encodes an export by the latest schema.
    enum Form {
        MEANT(true, false), MEANT_AS_WRITTEN(false, false), WHOLE(false, true), EXPORTED(true, true);

        private final boolean isByLatest;
        private final boolean isReversible;

        Form(boolean isByLatest, boolean isReversible) {
            this.isByLatest = isByLatest;
            this.isReversible = isReversible;
        }
    }

    /// Null for JSON that names no schema of the registry.
    private final ParsedSchema writer;
    /// The writer's id or GUID, for errors.
    private final String name;
    private final String message;
    private final LatestSchemas.Latest latest;
    private final BiConsumer<ByteBuffer, ValueSink> reader;
    private final ValuePlan written;
    private final ValuePlan evolved;
    private final MemoryMeter meter;
    private final MeaningSink[] sinks = new MeaningSink[Form.values().length];
    private boolean isTooDeep;
    private ValueType type;
    private List<ValueType> rivalTypes;
    /// Null unless the last value of [#readInLastOrder] was an object.
    private FieldOrder lastOrder;

    /// @param message of Protobuf; null for other formats
    ReadingPlan(String name, ParsedSchema writer, LatestSchemas.Latest latest, String message, MemoryMeter meter) {
        this.name = name;
        this.writer = writer;
        this.message = message;
        this.latest = latest;
        this.meter = meter;
        reader = (payload, sink) -> writer.read(payload, sink, meter);
        written = planBy(null);
        evolved = latest.schema() == null || latest.schema() == writer ? written : planBy(latest.schema());
    }

    /// A plan for JSON that names no schema of the registry.
    ///
    /// @param declared null if nothing describes it
    public ReadingPlan(ValuePlan declared, MemoryMeter meter) {
        this.name = null;
        this.writer = null;
        this.message = null;
        this.latest = LatestSchemas.Latest.NONE;
        this.meter = meter;
        reader = (payload, sink) -> JsonReading.read(payload, declared != null, sink, meter);
        written = declared == null ? ValuePlan.open() : declared;
        evolved = written;
    }

    /// A schema may chain thousands of types, although its values are shallow. Those are then read as they are stored.
    private ValuePlan planBy(ParsedSchema later) {
        try {
            return ValuePlan.of(writer, later, message);
        } catch (StackOverflowError _) {
            isTooDeep = true;
            return ValuePlan.open();
        }
    }

    /// Whether the values have no type, only because their schema is nested too deeply.
    public boolean isTooDeep() {
        return isTooDeep;
    }

    void read(ByteBuffer payload, Form form, FieldSelection wanted, ValueSink sink) {
        try {
            boolean changesNothing = evolved.isOpen() && wanted.isAll();
            reader.accept(payload.duplicate(), changesNothing ? sink : sink(form).into(wanted, sink));
        } catch (IllegalArgumentException e) {
            throw name == null ? e : new IllegalArgumentException(mismatch(name, e), e);
        }
    }

    /// Returns the tree of a whole value, which is built faster if its fields are those of the one before.
    Object readInLastOrder(ByteBuffer payload, Form form, ValueTree tree) {
        read(payload, form, FieldSelection.ALL, tree.expecting(lastOrder));
        lastOrder = FieldOrder.of(tree.value());
        return tree.value();
    }

    /// Whether the value that was last read as [Form#MEANT] is known to be the same as [Form#EXPORTED].
    boolean wasExportedAsMeant() {
        return !evolved.isOpen() && !sink(Form.MEANT).mayDependOnForm();
    }

    static String mismatch(String schemaName, IllegalArgumentException e) {
        return "the data does not match schema " + schemaName + ": " + e.getMessage();
    }

    private MeaningSink sink(Form form) {
        if (sinks[form.ordinal()] == null) {
            sinks[form.ordinal()] = new MeaningSink(form.isByLatest ? evolved : written, form.isReversible, meter);
        }
        return sinks[form.ordinal()];
    }

    /// Returns what a tree means if this plan's schema describes it, although it was read as a part of another value.
    public Object meaningOf(Object stored) {
        var tree = new ValueTree(true);
        ValueTree.push(stored, sink(Form.MEANT).into(FieldSelection.ALL, tree));
        return tree.value();
    }

    Object stored(ByteBuffer payload, JsonSpelling spelling) {
        try {
            return writer.decode(payload.duplicate(), spelling, meter);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(mismatch(name, e), e);
        }
    }

    /// Returns null for JSON that names no schema of the registry.
    public ParsedSchema writer() {
        return writer;
    }

    public String message() {
        return message;
    }

    /// How the writer's schema stores the values, with the defaults and former names of its fields.
    public DataType storedType() {
        return written.storedType();
    }

    boolean evolves() {
        return evolved != written;
    }

    ValueType type() {
        if (type == null) type = evolved.type();
        return type;
    }

    /// Returns why nobody knows what an outermost field of these values is by the latest schema; otherwise null.
    public String doubtAbout(String field) {
        if (latest.doubt() == null) return null;
        if (rivalTypes == null) rivalTypes = latest.rivals().stream().map(each -> planBy(each).type()).toList();
        ValueType own = fieldOf(type(), field);
        boolean isKnown = rivalTypes.isEmpty() ? own != null
                : rivalTypes.stream().allMatch(each -> Objects.equals(own, fieldOf(each, field)));
        return isKnown ? null : "“" + Printable.escape(field) + "” depends on the latest schema, which "
                + Printable.escape(latest.doubt());
    }

    private static ValueType fieldOf(ValueType whole, String name) {
        return TypeInference.common(ValueType.Simple.UNKNOWN, whole) instanceof ValueType.Struct struct
                ? struct.fields().get(name) : ValueType.Simple.UNKNOWN;
    }
}
