package moldau.sql;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.records.format.TimeValue;
import moldau.records.format.TypeNames;
import moldau.records.format.ValueSink;
import moldau.records.format.ValueTree;

/// Puts the fields of a value at their places in a row. A nested field is gathered as a tree. For one thread.
final class RowSink implements ValueSink {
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

    private void put(Object value) {
        if (depth > 1) ValueTree.push(value, nested);
        else if (depth == 1) row[position] = value;
        else if (value != null) throw new IllegalArgumentException(NO_OBJECT);
    }

    @Override
    public void nothing() {
        put(null);
    }

    @Override
    public void bool(boolean value) {
        put(value);
    }

    @Override
    public void integer(long value) {
        put(value);
    }

    @Override
    public void real(double value) {
        put(value);
    }

    @Override
    public void real(float value) {
        put(value);
    }

    @Override
    public void decimal(BigDecimal value) {
        put(value);
    }

    @Override
    public void text(String value) {
        put(value);
    }

    @Override
    public void bytes(byte[] value) {
        put(value);
    }

    @Override
    public void time(TimeValue.Kind kind, long seconds, int nanos) {
        put(new TimeValue(kind, seconds, nanos));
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
        if (field(TypeNames.FIELD)) put(typeName);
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
