package moldau.sql;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.records.format.BoxingSink;
import moldau.records.format.NamedRecord;
import moldau.records.format.ValueTree;

/// Puts the fields of a value at their places in a row. A nested field is gathered as a tree. For one thread.
final class RowSink implements BoxingSink {
    private static final String NO_OBJECT = "it is not an object with fields";

    private final Map<String, Integer> positions = new HashMap<>();
    private Object[] row;
    /// That of the current field.
    private Integer position;
    /// How many lists and objects are open, with the outermost one.
    private int depth;
    private ValueTree nested;

    RowSink(List<Column> columns) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).own() == null) positions.put(columns.get(i).field(), i);
        }
    }

    /// Gets ready for the next value, and returns this sink.
    RowSink into(Object[] next) {
        row = next;
        depth = 0;
        return this;
    }

    @Override
    public void put(Object value) {
        if (depth > 1) nested.put(value);
        else if (depth == 1) row[position] = value;
        else if (value != null) throw new IllegalArgumentException(NO_OBJECT);
    }

    private ValueTree enter() {
        if (depth++ == 1) nested = new ValueTree(false);
        return nested;
    }

    private void leave() {
        if (--depth == 1) put(nested.value());
    }

    @Override
    public void beginList() {
        if (depth == 0) throw new IllegalArgumentException(NO_OBJECT);
        enter().beginList();
    }

    @Override
    public void endList() {
        nested.endList();
        leave();
    }

    @Override
    public void beginObject(String typeName) {
        if (depth > 0) {
            enter().beginObject(typeName);
            return;
        }
        depth = 1;
        if (field(NamedRecord.TYPE_FIELD)) put(typeName);
    }

    @Override
    public boolean field(String name) {
        if (depth > 1) return nested.field(name);
        position = positions.get(name);
        return position != null;
    }

    @Override
    public void endObject() {
        if (depth > 1) nested.endObject();
        leave();
    }
}
