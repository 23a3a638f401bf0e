package moldau.records.format;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The sink for a reader that has to look at a value in another order than it is stored. It builds maps, lists,
/// [NamedRecord]s and [NamedBranch]es. The leaves are null, `Boolean`, `Long`, `Float`, `Double`, `BigDecimal`,
/// `String`, `byte[]` and [TimeValue].
public final class ValueTree implements BoxingSink {
    private final boolean namesBranches;
    /// The unfinished lists and objects, and the names of unfinished branches.
    private final List<Object> open = new ArrayList<>();
    private final List<String> fields = new ArrayList<>();
    private Object whole;

    public ValueTree(boolean namesBranches) {
        this.namesBranches = namesBranches;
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
        switch (open.isEmpty() ? null : open.getLast()) {
            case null -> whole = value;
            case List<?> list -> ((List<Object>) list).add(value);
            case Map<?, ?> map -> ((Map<Object, Object>) map).put(fields.removeLast(), value);
            case Object branch -> open.set(open.size() - 1, new NamedBranch((String) branch, value));
        }
    }

    @Override
    public void beginList() {
        open.add(new ArrayList<>());
    }

    @Override
    public void endList() {
        put(open.removeLast());
    }

    @Override
    public void beginObject(String typeName) {
        open.add(typeName == null ? new LinkedHashMap<>() : new NamedRecord(typeName));
    }

    @Override
    public boolean field(String name) {
        return fields.add(name);
    }

    @Override
    public void endObject() {
        put(open.removeLast());
    }

    @Override
    public boolean namesBranches() {
        return namesBranches;
    }

    @Override
    public void beginBranch(String name) {
        open.add(name);
    }

    @Override
    public void endBranch() {
        put(open.removeLast());
    }
}
