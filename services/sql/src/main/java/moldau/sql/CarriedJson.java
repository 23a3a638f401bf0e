package moldau.sql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.records.format.BoxingSink;
import moldau.records.format.NamedRecord;
import moldau.records.format.ValueTree;
import moldau.records.json.FieldSelection;
import tools.jackson.core.io.JsonStringEncoder;

/// Writes the values of one column that has lists or objects as the text in which they travel to DuckDB. That is JSON
/// with SQL's names, and with each leaf as [Cells] spells it. For one thread.
final class CarriedJson implements BoxingSink {
    /// How the values at one place are written. Those of the type `JSON` have a spelling, as scalars do.
    private static final class Part {
        private final Map<String, Part> members = new HashMap<>();
        /// What stands before the value, if it is a member of a struct.
        private String label;
        /// Of a list or a map.
        private Part element;
        private UnaryOperator<Object> spelling;
        /// The name of the unfinished record, until it turns out to have a field [NamedRecord#TYPE_FIELD] of its own.
        private String typeName;
    }

    private final Part root;
    private final List<Part> open = new ArrayList<>();
    private StringBuilder text;
    /// That of the next value.
    private Part part;
    /// Gathers a value of the type `JSON`; null outside of one.
    private ValueTree tree;
    private int treeDepth;
    private Object whole;

    /// @param wanted the other members of structs are left out
    CarriedJson(SqlType type, FieldSelection wanted, Cells cells) {
        root = part(type, wanted, cells);
    }

    private static Part part(SqlType type, FieldSelection wanted, Cells cells) {
        var part = new Part();
        switch (type) {
            case SqlType.ListOf list -> part.element = part(list.element(), FieldSelection.ALL, cells);
            case SqlType.MapOf map -> part.element = part(map.element(), FieldSelection.ALL, cells);
            case SqlType.Struct struct -> struct.members().forEach((field, member) -> {
                if (!(wanted.field(member.name()) instanceof FieldSelection within)) return;
                Part inner = part(member.type(), within, cells);
                inner.label = quote(member.name(), new StringBuilder()).append(':').toString();
                part.members.put(field, inner);
            });
            default -> part.spelling = cells.spelling(type);
        }
        return part;
    }

    /// Gets ready for the next list or object, and returns this sink.
    CarriedJson begin() {
        text = new StringBuilder(128);
        open.clear();
        part = root;
        tree = null;
        treeDepth = 0;
        whole = null;
        return this;
    }

    /// The cell of a finished value.
    Object cell() {
        return whole != null ? whole : text.toString();
    }

    private static StringBuilder quote(String value, StringBuilder out) {
        JsonStringEncoder.getInstance().quoteAsString(value, out.append('"'));
        return out.append('"');
    }

    private void separate() {
        char last = text.isEmpty() ? '[' : text.charAt(text.length() - 1);
        if (last != '[' && last != '{' && last != ':') text.append(',');
    }

    @Override
    public void put(Object value) {
        if (tree != null) {
            tree.put(value);
            return;
        }
        Object cell = value == null ? null : part.spelling.apply(value);
        if (open.isEmpty()) {
            whole = cell;
            return;
        }
        separate();
        if (cell instanceof String it) quote(it, text);
        else if (cell instanceof Double number && !Double.isFinite(number)) quote(number.toString(), text);
        else text.append(cell);
    }

    /// Returns whether the list or the object belongs to a value of the type `JSON`.
    private boolean enter(char bracket) {
        if (tree == null && part.spelling != null) tree = new ValueTree(false);
        if (tree != null) {
            treeDepth++;
            return true;
        }
        separate();
        text.append(bracket);
        open.add(part);
        return false;
    }

    private void leaveTree() {
        if (--treeDepth > 0) return;
        Object value = tree.value();
        tree = null;
        put(value);
    }

    private void leave(char bracket) {
        text.append(bracket);
        part = open.removeLast();
    }

    @Override
    public void beginList() {
        if (enter('[')) tree.beginList();
        else part = part.element;
    }

    @Override
    public void endList() {
        if (tree == null) {
            leave(']');
            return;
        }
        tree.endList();
        leaveTree();
    }

    @Override
    public void beginObject(String typeName) {
        if (enter('{')) tree.beginObject(typeName);
        else part.typeName = part.element == null ? typeName : null;
    }

    @Override
    public boolean field(String name) {
        if (tree != null) return tree.field(name);
        Part object = open.getLast();
        part = object.element != null ? object.element : object.members.get(name);
        if (part == null) return false;
        if (name.equals(NamedRecord.TYPE_FIELD)) object.typeName = null;
        separate();
        if (object.element != null) quote(name, text).append(':');
        else text.append(part.label);
        return true;
    }

    @Override
    public void endObject() {
        if (tree == null) {
            if (open.getLast().typeName instanceof String name && field(NamedRecord.TYPE_FIELD)) put(name);
            leave('}');
            return;
        }
        tree.endObject();
        leaveTree();
    }
}
