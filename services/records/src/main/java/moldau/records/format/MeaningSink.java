package moldau.records.format;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// Stands between a format's reader and a sink. It takes a value as it is stored, and passes on the wanted fields as
/// its [ValuePlan] says: with their meanings, and with the names and defaults of the latest schema. For one thread.
public final class MeaningSink implements ValueSink {
    /// An unfinished list or object. Frames are used again for each value.
    private static final class Frame {
        /// The fields so far. They are noted only where missing ones have to be added.
        private final BitSet seen = new BitSet();
        private ObjectPlan.Step previous;
        private ValuePlan plan;
        private FieldSelection wanted;
        private ValueSink out;
        private ObjectPlan object;
    }

    private final ValuePlan root;
    private final boolean isReversible;
    private final MemoryMeter meter;
    private final List<Frame> frames = new ArrayList<>();
    private int depth;
    /// The characters that defaults and new names have added to the value. The record's size does not bound them.
    private long chars;
    private boolean mayDependOnForm;
    /// The plan, the selection and the sink for the next value.
    private ValuePlan plan;
    private FieldSelection wanted;
    private ValueSink out;

    /// @param isReversible whether a part stays as it is stored if its meaning would be encoded as other bytes
    public MeaningSink(ValuePlan root, boolean isReversible, MemoryMeter meter) {
        this.root = root;
        this.isReversible = isReversible;
        this.meter = meter;
    }

    /// Gets ready for the next whole value, and returns this sink.
    public ValueSink into(FieldSelection fields, ValueSink target) {
        plan = root;
        wanted = fields;
        out = target;
        depth = 0;
        chars = 0;
        mayDependOnForm = false;
        return this;
    }

    /// Whether the last value might have been another with the other `isReversible`, or in a sink that names branches.
    public boolean mayDependOnForm() {
        return mayDependOnForm;
    }

    private void convert(Object stored) {
        mayDependOnForm = true;
        Object meant = plan.scalar.meant(stored, isReversible);
        ValueTree.push(!plan.becomesList ? meant : plan.isUnwritten(stored) ? List.of() : List.of(meant), out);
    }

    @Override
    public void nothing() {
        out.nothing();
    }

    @Override
    public void bool(boolean value) {
        if (plan.scalar.keepsBooleans && !plan.becomesList) out.bool(value);
        else convert(value);
    }

    @Override
    public void integer(long value) {
        if (plan.scalar.keepsIntegers && !plan.becomesList) out.integer(value);
        else convert(value);
    }

    @Override
    public void real(double value) {
        if (plan.scalar.keepsDoubles && !plan.becomesList) out.real(value);
        else convert(value);
    }

    @Override
    public void real(float value) {
        if (plan.scalar.type == DataType.Simple.FLOAT && !plan.becomesList) out.real(value);
        else convert(value);
    }

    @Override
    public void decimal(BigDecimal value) {
        if (plan.scalar.keepsDecimals && !plan.becomesList) out.decimal(value);
        else convert(value);
    }

    @Override
    public void text(String value) {
        if (plan.scalar.keepsTexts && !plan.becomesList) out.text(value);
        else convert(value);
    }

    @Override
    public void bytes(byte[] value) {
        convert(value);
    }

    @Override
    public void time(TimeValue.Kind kind, long seconds, int nanos) {
        if (plan.becomesList) convert(new TimeValue(kind, seconds, nanos));
        else out.time(kind, seconds, nanos);
    }

    private Frame enter() {
        if (depth == frames.size()) frames.add(new Frame());
        Frame frame = frames.get(depth++);
        frame.plan = plan;
        frame.wanted = wanted;
        frame.out = out;
        return frame;
    }

    private void leave() {
        Frame frame = frames.get(--depth);
        plan = frame.plan;
        wanted = frame.wanted;
        out = frame.out;
    }

    @Override
    public void beginList() {
        enter();
        plan = plan.element();
        wanted = FieldSelection.ALL;
        out.beginList();
    }

    @Override
    public void endList() {
        leave();
        out.endList();
    }

    @Override
    public void beginObject(String typeName) {
        Frame frame = enter();
        frame.object = plan.object(typeName);
        frame.previous = null;
        if (!frame.object.added.isEmpty()) frame.seen.clear();
        if (plan.becomesList) out.beginList();
        if (frame.object.logical != null) {
            mayDependOnForm = true;
            out = new ValueTree(false);
        }
        out.beginObject(frame.object.name);
    }

    @Override
    public boolean field(String name) {
        Frame frame = frames.get(depth - 1);
        ObjectPlan object = frame.object;
        boolean isPart = object.logical != null;
        FieldSelection outer = isPart || frame.plan.becomesList ? FieldSelection.ALL : frame.wanted;
        ObjectPlan.Step step = isPart ? null : object.step(name, frame.previous);
        if (step == null) {
            FieldSelection inner = outer.field(name);
            return inner != null && !object.hidden.contains(name) && announce(name, inner, object.others);
        }
        frame.previous = step;
        if (!object.added.isEmpty()) frame.seen.set(step.index);
        FieldSelection inner = step.within(outer);
        if (inner == null) return false;
        if (step.name.length() > name.length()) count(step.name.length());
        return announce(step.name, inner, step.plan());
    }

    private boolean announce(String name, FieldSelection itsFields, ValuePlan itsPlan) {
        wanted = itsFields;
        plan = itsPlan;
        return out.field(name);
    }

    @Override
    public void endObject() {
        Frame frame = frames.get(depth - 1);
        if (!frame.object.added.isEmpty()) {
            for (ObjectPlan.Step each : frame.object.added) if (!frame.seen.get(each.index)) addMissing(each, frame);
        }
        ValueSink parts = out;
        parts.endObject();
        leave();
        if (frame.object.logical != null) {
            boolean isAmbiguous = isReversible && plan.scalar.type instanceof DataType.OneOf;
            Object stored = ((ValueTree) parts).value();
            ValueTree.push(isAmbiguous ? stored : ScalarPlan.meant(frame.object.logical, stored, isReversible), out);
        }
        if (plan.becomesList) out.endList();
    }

    private void addMissing(ObjectPlan.Step step, Frame frame) {
        wanted = step.within(frame.wanted);
        if (wanted == null || step.missing() == null && !frame.object.showsNulls || !out.field(step.name)) return;
        count(step.chars());
        plan = step.planOfMissing();
        ValueTree.push(step.missing(), this);
    }

    private void count(int moreChars) {
        chars += moreChars;
        DecodingLimits.check(depth, chars);
        meter.need((long) moreChars * PlainJson.VALUE_BYTES);
    }

    @Override
    public boolean namesBranches() {
        mayDependOnForm = true;
        return out.namesBranches();
    }

    @Override
    public void beginBranch(String name) {
        if (plan.keepsBranches()) out.beginBranch(plan.branchName(name));
    }

    @Override
    public void endBranch() {
        if (plan.keepsBranches()) out.endBranch();
    }
}
