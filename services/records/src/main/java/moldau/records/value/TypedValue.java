package moldau.records.value;

import java.nio.ByteBuffer;
import moldau.records.format.ValueSink;
import moldau.records.format.ValueTree;
import moldau.records.format.ValueType;
import moldau.records.json.FieldSelection;

/// A key or a value whose schema is known, and whose bytes have not been read yet. For its decoder's thread.
///
/// @param plan the same object for all values of one schema
/// @param payload backed by an array
public record TypedValue(ReadingPlan plan, ByteBuffer payload) {
    /// What the schema declares; [ValueType.Simple#UNKNOWN] without one.
    public ValueType type() {
        return plan.type();
    }

    /// Streams the wanted fields into a sink, in what they mean. It can be called again.
    ///
    /// @throws IllegalArgumentException if the bytes are corrupt, also in a field that is not wanted
    public void into(FieldSelection wanted, ValueSink sink) {
        plan.read(payload, ReadingPlan.Form.MEANT, wanted, sink);
    }

    /// Returns the wanted fields as a [ValueTree] without branches.
    public Object tree(FieldSelection wanted) {
        return tree(ReadingPlan.Form.MEANT, wanted);
    }

    /// Returns the whole value as a [ValueTree] that names ambiguous branches.
    public Object treeWithBranches() {
        return tree(ReadingPlan.Form.MEANT, FieldSelection.ALL, new ValueTree(true));
    }

    Object tree(ReadingPlan.Form form, FieldSelection wanted) {
        return tree(form, wanted, new ValueTree(false));
    }

    /// Returns the wanted fields as [RecordFields] has them.
    Object fields(ReadingPlan.Form form, FieldSelection wanted) {
        ValueTree tree = ValueTree.comparable(form == ReadingPlan.Form.EXPORTED);
        // A selection has too few fields to gain from a known order, and they are sought by name.
        return wanted.isAll() && plan.writer() == null ? plan.readInLastOrder(payload, form, tree)
                : tree(form, wanted, tree);
    }

    private Object tree(ReadingPlan.Form form, FieldSelection wanted, ValueTree tree) {
        plan.read(payload, form, wanted, tree);
        return tree.value();
    }

    String json(ReadingPlan.Form form, boolean namesBranches) {
        var text = new JsonText(namesBranches);
        plan.read(payload, form, FieldSelection.ALL, text);
        return text.finish();
    }
}
