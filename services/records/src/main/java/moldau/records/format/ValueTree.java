package moldau.records.format;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.records.json.PlainJson;

/// The sink for a reader that has to look at a value in another order than it is stored. It builds maps, lists,
/// [NamedRecord]s and [NamedBranch]es. The leaves are null, `Boolean`, `Long`, `Float`, `Double`, `BigDecimal`,
/// `String`, `byte[]` and [TimeValue].
public final class ValueTree implements BoxingSink {
    private static final int USUAL_DEPTH = 2;

    private final boolean namesBranches;
    private final boolean isComparable;
    /// The innermost unfinished part: a list, a map, or the name of a branch. It is null outside of all.
    private Object open;
    /// The field of that map whose value comes next.
    private String field;
    /// The unfinished parts around it, each followed by its field.
    private Object[] outer = new Object[2 * USUAL_DEPTH];
    private int outerCount;
    private Object whole;
    /// Null unless the outermost object is expected to have these names.
    private FieldOrder likelyOrder;

    public ValueTree(boolean namesBranches) {
        this(namesBranches, false);
    }

    private ValueTree(boolean namesBranches, boolean isComparable) {
        this.namesBranches = namesBranches;
        this.isComparable = isComparable;
    }

    /// Returns a sink whose tree has `BigDecimal` for all finite numbers, `Double` for others, and Base64 for bytes.
    public static ValueTree comparable(boolean namesBranches) {
        return new ValueTree(namesBranches, true);
    }

    /// Speeds up a value whose outermost names are these. That object may then be unmodifiable.
    ///
    /// @param order null if none is known
    public ValueTree expecting(FieldOrder order) {
        likelyOrder = order;
        return this;
    }

    public Object value() {
        return whole;
    }

    /// Gives a sink the value of a tree, or of one that [moldau.records.json.PlainJson] has read.
    public static void push(Object value, ValueSink sink) {
        switch (value) {
            case null -> sink.nothing();
            case String text -> sink.text(text);
            case Boolean flag -> sink.bool(flag);
            case BigDecimal number -> sink.decimal(number);
            case Double number -> sink.real(number.doubleValue());
            case Float number -> sink.real(number.floatValue());
            case Number number -> sink.integer(number.longValue());
            case byte[] bytes -> sink.bytes(bytes);
            case TimeValue time -> sink.time(time.kind(), time.seconds(), time.nanos());
            case NamedBranch branch -> {
                if (sink.namesBranches()) sink.beginBranch(branch.name());
                push(branch.value(), sink);
                if (sink.namesBranches()) sink.endBranch();
            }
            case Map<?, ?> map -> {
                sink.beginObject(map instanceof NamedRecord record ? record.name() : null);
                map.forEach((name, each) -> {
                    if (sink.field((String) name)) push(each, sink);
                });
                sink.endObject();
            }
            default -> {
                sink.beginList();
                for (Object each : (List<?>) value) push(each, sink);
                sink.endList();
            }
        }
    }

    /// Returns the tree with times and bytes as the texts that JSON has for them.
    public static Object spelled(Object tree) {
        return mapped(tree, leaf -> leaf instanceof byte[] bytes ? Base64.getEncoder().encodeToString(bytes)
                : leaf instanceof TimeValue time ? time.toString() : leaf);
    }

    /// Replaces each leaf that is not null, in place.
    @SuppressWarnings("unchecked")
    public static Object mapped(Object tree, UnaryOperator<Object> leaves) {
        if (tree instanceof NamedBranch branch) return new NamedBranch(branch.name(), mapped(branch.value(), leaves));
        if (tree instanceof List<?> list) ((List<Object>) list).replaceAll(each -> mapped(each, leaves));
        else if (tree instanceof Map<?, ?> map) ((Map<?, Object>) map).replaceAll((_, each) -> mapped(each, leaves));
        else if (tree != null) return leaves.apply(tree);
        return tree;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void put(Object value) {
        if (open instanceof FieldOrder.Fields fields) {
            if (fields.append(field, value)) return;
            open = fields.copy();
        }
        if (open instanceof LinkedHashMap<?, ?> map) ((Map<String, Object>) map).put(field, value);
        else if (open instanceof ArrayList<?> list) ((List<Object>) list).add(value);
        else if (open == null) whole = value;
        else open = new NamedBranch((String) open, value);
    }

    @Override
    public void integer(long value) {
        put(isComparable ? BigDecimal.valueOf(value) : Long.valueOf(value));
    }

    @Override
    public void real(double value) {
        put(isComparable && Double.isFinite(value) ? PlainJson.number(Double.toString(value)) : Double.valueOf(value));
    }

    @Override
    public void real(float value) {
        if (!isComparable) put(value);
        else put(Float.isFinite(value) ? PlainJson.number(Float.toString(value)) : Double.valueOf(value));
    }

    @Override
    public void bytes(byte[] value) {
        put(isComparable ? Base64.getEncoder().encodeToString(value) : value);
    }

    private void begin(Object part) {
        if (outerCount == outer.length) outer = Arrays.copyOf(outer, 2 * outerCount);
        outer[outerCount++] = open;
        outer[outerCount++] = field;
        open = part;
    }

    private void end() {
        Object part = open;
        field = (String) outer[--outerCount];
        open = outer[--outerCount];
        put(part);
    }

    @Override
    public void beginList() {
        begin(new ArrayList<>());
    }

    @Override
    public void endList() {
        end();
    }

    @Override
    public void beginObject(String typeName) {
        if (typeName != null) begin(new NamedRecord(typeName));
        else begin(open == null && likelyOrder != null ? likelyOrder.emptyObject() : new LinkedHashMap<>());
    }

    @Override
    public boolean field(String name) {
        field = name;
        return true;
    }

    @Override
    public void endObject() {
        end();
    }

    @Override
    public boolean namesBranches() {
        return namesBranches;
    }

    @Override
    public void beginBranch(String name) {
        begin(name);
    }

    @Override
    public void endBranch() {
        end();
    }
}
