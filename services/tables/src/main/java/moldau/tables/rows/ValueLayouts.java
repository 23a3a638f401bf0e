package moldau.tables.rows;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import moldau.client.Received;
import moldau.records.format.NamedRecord;
import moldau.records.format.ValueType;
import moldau.records.json.PlainJson;
import moldau.records.value.ReadingPlan;
import moldau.tables.columns.ColumnGrowth;
import moldau.tables.columns.ColumnGrowth.Grown;
import moldau.tables.columns.Declared;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.TableMode;
import moldau.tables.rows.ChangeRows.RowWriter;
import moldau.tables.rows.FieldCells.FieldCell;
import moldau.tables.source.ChangeMark;
import moldau.tables.source.DebeziumEnvelope;
import moldau.tables.source.FieldMoves;

/// Chooses how the values of a schema become cells, and gives the table the columns for that.
final class ValueLayouts {
    private final RoundRows rows;
    private final boolean isLatest;
    /// For the user's schema; null without one.
    private final ReadingPlan described;
    private final SourceRows.Context context;

    ValueLayouts(RoundRows rows, TableMode mode, ReadingPlan described, SourceRows.Context context) {
        this.rows = rows;
        this.isLatest = mode == TableMode.LATEST;
        this.described = described;
        this.context = context;
    }

    /// @param plan null for a value that no schema describes
    /// @param first the record that needs the layout
    ValueLayout of(Declared value, ReadingPlan plan, Received first) {
        if (isUnionOfRecords(value)) return byBranch(value, plan);
        if (!(value.type() instanceof ValueType.Struct struct)) return whole(value);
        Declared row = isLatest ? DebeziumEnvelope.rowOf(value) : null;
        // The user's schema does not change when the database's table does.
        if (isLatest && plan != described && (row != null || DebeziumEnvelope.isFlattened(value, first))) {
            return ofSource(value, row, plan, first);
        }
        RowWriter writer = growing(row == null ? value : row, first);
        if (row != null) return new ChangeRows(rows, writer)::writeEnvelope;
        if (plan != described) return named(typeName(struct, value, plan), writer);
        return isLatest && !struct.fields().containsKey(DebeziumEnvelope.ROW) ? ofAnyRow(new ChangeRows(rows, writer))
                : named(null, writer);
    }

    /// @param row null if the value is a flattened row
    private ValueLayout ofSource(Declared value, Declared row, ReadingPlan plan, Received first) {
        var following = new SourceRows(rows, plan, value, context, DebeziumEnvelope.keepsOrder(value, first));
        var changes = new ChangeRows(rows, new RowWriter() {
            private RowWriter growing;

            @Override
            public TableChange write(Map<?, ?> fields, Map<?, ?> before, ChangeMark mark) {
                if (!rows.source.isOfSeveral()) return following.write(fields, before, mark);
                if (growing == null) growing = growing(row == null ? value : row, first);
                return growing.write(fields, before, mark);
            }
        });
        if (row != null) return changes::writeEnvelope;
        rows.source = rows.source.withChangeOf(DebeziumEnvelope.originOf(value, context.keys().shape()));
        return changes::writeFlattened;
    }

    /// Writes the fields into columns that are only ever added to.
    private RowWriter growing(Declared struct, Received first) {
        Grown grown = ColumnGrowth.forRecord(rows.columns, struct.fields(), first.timestampMs());
        if (!grown.retyped().isEmpty()) return (_, _, _) -> reshaping(grown);
        rows.columns = grown.columns();
        var cells = new FieldCells(grown.bindings(), "");
        return (fields, _, _) -> {
            if (fields == null) return null;
            rows.writeRest(cells.write(fields, rows.out));
            if (isLatest) rows.writeUnchanged(fields, cells.all());
            return null;
        };
    }

    /// @param type null if it has no name
    private ValueLayout named(String type, RowWriter writer) {
        byte[] typeText = type == null ? null
                : PlainJson.write(RowFile.wellFormed(type)).getBytes(StandardCharsets.UTF_8);
        return (decoded, _) -> {
            if (decoded == null) return null;
            if (typeText != null) rows.begin(RecordColumns.TYPE).put(typeText);
            return writer.write(ValueLayout.object(decoded, "the value"), null, null);
        };
    }

    /// The user's schema may describe the row of a change, with or without its envelope.
    private ValueLayout ofAnyRow(ChangeRows changes) {
        return (decoded, record) -> {
            if (decoded == null && !DebeziumEnvelope.isFromConnector(record)) return null;
            if (!DebeziumEnvelope.isChange(decoded)) return changes.writeFlattened(decoded, record);
            var change = new HashMap<Object, Object>((Map<?, ?>) decoded);
            change.put(DebeziumEnvelope.ROW, described.meaningOf(change.get(DebeziumEnvelope.ROW)));
            return changes.writeEnvelope(change, record);
        };
    }

    /// Returns null if the schema gives its type no name.
    private static String typeName(ValueType.Struct struct, Declared value, ReadingPlan plan) {
        return struct.name() != null ? struct.name()
                : plan.writer() != null ? plan.writer().recordName() : value.connectName();
    }

    /// A table that holds such values as JSON goes on with that.
    private boolean isUnionOfRecords(Declared value) {
        return value.type() instanceof ValueType.Mixed union && rows.columns.find(RecordColumns.VALUE) == null
                && union.branches().stream().allMatch(each -> each instanceof ValueType.Struct it && it.name() != null);
    }

    private ValueLayout byBranch(Declared union, ReadingPlan plan) {
        var layouts = new HashMap<String, ValueLayout>();
        return (decoded, record) -> {
            if (decoded == null) return null;
            Map<?, ?> fields = ValueLayout.object(decoded, "the value");
            if (!(fields instanceof NamedRecord named)) {
                throw Misfit.of("the value", "one of the union's records", fields);
            }
            return layouts.computeIfAbsent(named.name(), name -> of(union.branches().stream()
                    .filter(each -> name.equals(((ValueType.Struct) each.type()).name())).findAny().orElseThrow(),
                    plan, record)).write(fields, record);
        };
    }

    private ValueLayout whole(Declared value) {
        Grown grown = ColumnGrowth.forValue(rows.columns, value);
        if (!grown.retyped().isEmpty()) return (_, _) -> reshaping(grown);
        rows.columns = grown.columns();
        FieldCell cell = grown.bindings().isEmpty() ? null : FieldCell.of(grown.bindings().getFirst(), "");
        return (decoded, _) -> {
            if (decoded != null) rows.writeRest(cell == null ? decoded : cell.write(decoded, rows.out));
            return null;
        };
    }

    private TableChange reshaping(Grown grown) {
        return new TableChange.Reshaping(grown.columns(), rows.source, grown.retyped(), Map.of(), FieldMoves.NONE);
    }
}
