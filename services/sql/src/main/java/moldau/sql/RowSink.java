package moldau.sql;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.records.format.BoxingSink;
import moldau.records.format.NamedRecord;

/// Puts the fields of an object that fits the columns into the unfinished row of a [Chunk]. For one thread.
final class RowSink implements BoxingSink {
    /// @param spelling null if the column is nested
    /// @param json null if the column has only scalars
    private record Target(int column, SqlType type, UnaryOperator<Object> spelling, CarriedJson json) {}

    private final Map<String, Target> targets = new HashMap<>();
    private final UsualOrder<Target> order = new UsualOrder<>(targets::get);
    private final Chunk chunk;
    /// That of the current field.
    private Target target;
    /// How many lists and objects are open, with the outermost one.
    private int depth;

    RowSink(List<Column> columns, QueryNames names, Cells cells, Chunk chunk) {
        this.chunk = chunk;
        for (int i = 0; i < columns.size(); i++) {
            Column each = columns.get(i);
            if (each.own() != null) continue;
            SqlType type = each.type();
            boolean hasParts = type.isNested() || type == SqlType.Simple.JSON;
            targets.put(each.field(), new Target(i, type, type.isNested() ? null : cells.spelling(type),
                    hasParts ? new CarriedJson(type, names.within(each.name()), cells) : null));
        }
    }

    boolean wantsFields() {
        return !targets.isEmpty();
    }

    /// Gets ready for the next value, and returns this sink.
    RowSink begin() {
        depth = 0;
        return this;
    }

    @Override
    public void put(Object value) {
        if (depth > 1) target.json.put(value);
        else if (depth == 1) chunk.set(target.column, value == null ? null : target.spelling.apply(value));
    }

    /// Whether the next value goes into a column of its very own type, so that it need not be spelled.
    private boolean isPlainly(SqlType type) {
        return depth == 1 && target.type == type;
    }

    @Override
    public void bool(boolean value) {
        if (isPlainly(SqlType.Simple.BOOLEAN)) chunk.setFlag(target.column, value);
        else put(value);
    }

    @Override
    public void integer(long value) {
        if (isPlainly(SqlType.Simple.BIGINT)) chunk.setNumber(target.column, value);
        else put(value);
    }

    @Override
    public void text(String value) {
        if (isPlainly(SqlType.Simple.VARCHAR)) chunk.setText(target.column, value);
        else put(value);
    }

    private CarriedJson enter() {
        return depth++ == 1 ? target.json.begin() : target.json;
    }

    private void leave() {
        if (--depth == 1) chunk.set(target.column, target.json.cell());
    }

    @Override
    public void beginList() {
        enter().beginList();
    }

    @Override
    public void endList() {
        target.json.endList();
        leave();
    }

    @Override
    public void beginObject(String typeName) {
        if (depth > 0) {
            enter().beginObject(typeName);
            return;
        }
        depth = 1;
        order.beginObject();
        if (typeName != null && field(NamedRecord.TYPE_FIELD)) put(typeName);
    }

    @Override
    public boolean field(String name) {
        if (depth > 1) return target.json.field(name);
        target = order.field(name);
        return target != null;
    }

    @Override
    public void endObject() {
        if (depth > 1) target.json.endObject();
        leave();
    }
}
