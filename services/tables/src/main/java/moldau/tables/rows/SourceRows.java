package moldau.tables.rows;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.records.format.Declaration;
import moldau.records.value.ReadingPlan;
import moldau.tables.columns.Binding;
import moldau.tables.columns.Declared;
import moldau.tables.round.TableStop;
import moldau.tables.rows.FieldCells.FieldCell;
import moldau.tables.source.ChangeMark;
import moldau.tables.source.DebeziumEnvelope;
import moldau.tables.source.SourceColumns;
import moldau.tables.source.SourceColumns.Earlier;
import moldau.tables.source.SourceColumns.Followed;
import moldau.tables.source.SourceTable;

/// Writes the rows of one schema into the copy of a database's table, whose columns follow the latest schema.
final class SourceRows implements ChangeRows.RowWriter {
    private final RoundRows rows;
    private final ReadingPlan plan;
    private final Declared row;
    private final boolean isInEnvelope;
    private final Context context;
    private final boolean keepsOrder;
    /// Null until a row has shown that this schema is the latest.
    private FieldCells current;
    /// Null until a row has come that is older than the copy's columns.
    private List<Late> late;

    /// @param accepted the decisions of people, as in `TableProgress`
    record Context(RecordKeys keys, List<String> accepted) {}

    /// @param cell null if the row lacks the column
    private record Late(SourceTable.Column column, byte[] start, FieldCell cell) {
        boolean isIn(ChangeMark row) {
            return cell != null && (column.absentAt() == null || !row.wasMadeBefore(column.absentAt()));
        }
    }

    SourceRows(RoundRows rows, ReadingPlan plan, Declared value, Context context, boolean keepsOrder) {
        this.rows = rows;
        this.plan = plan;
        this.isInEnvelope = DebeziumEnvelope.rowOf(value) != null;
        this.row = isInEnvelope ? DebeziumEnvelope.rowOf(value) : value;
        this.context = context;
        this.keepsOrder = keepsOrder;
    }

    @Override
    public TableChange write(Map<?, ?> fields, Map<?, ?> before, ChangeMark mark) {
        if (rows.source.since() != null && mark.wasMadeBefore(rows.source.since())) {
            if (fields != null) writeLate(fields, mark);
            return null;
        }
        checkKey();
        if (current == null) {
            // Only an update is sure to have all of the earlier row.
            Followed followed = comparison().follow(mark, each -> fillOf(each, fields == null ? null : before));
            if (!followed.isSame() && rows.columns.hasFields()) {
                return new TableChange.Reshaping(followed.grown().columns(), followed.source(),
                        followed.grown().retyped(), followed.added(), followed.moves());
            }
            rows.columns = followed.grown().columns();
            rows.source = followed.source();
            current = new FieldCells(followed.grown().bindings(), "");
        }
        if (fields == null) return null;
        rows.writeRest(current.write(fields, rows.out));
        rows.writeUnchanged(fields, current.all());
        return null;
    }

    private SourceColumns comparison() {
        return new SourceColumns(rows.columns, rows.source, row.fields(), keepsOrder, context.accepted);
    }

    /// No later change would replace the rows under their earlier keys.
    private void checkKey() {
        String key = context.keys.shape();
        String earlier = rows.source.key();
        if (key == null || key.equals(earlier)) return;
        var stop = new TableStop(TableStop.Cause.SOURCE_KEY,
                "the primary key of the database's table has changed from (" + earlier + ") to (" + key + ")");
        if (earlier != null && !context.accepted.contains(stop.signature())) throw stop;
        rows.source = rows.source.withKey(key);
    }

    /// What the rows have that are older than a column, as in [SourceTable.Column#fill]. That is its default, unless
    /// the database has filled it in another way. One row's earlier value can show that.
    ///
    /// @param before null if no earlier row is known
    private String fillOf(Binding binding, Map<?, ?> before) {
        FieldCell cell = FieldCell.of(binding, "");
        Declaration declaration = binding.field().declaration();
        Object seen = before == null ? null : before.get(cell.field());
        if (before != null && seen == null || DebeziumEnvelope.isAdded(cell.field())) return RowFile.NULL;
        Object stored = declaration.defaultValue().get();
        if (stored == null) return declaration.isRequired() || seen != null ? null : RowFile.NULL;
        Object meant = meaningOf(cell.field(), stored);
        String fill = rows.out.spelled(cell.cell(), meant);
        if (seen != null) return Objects.equals(fill, rows.out.spelled(cell.cell(), seen)) ? fill : null;
        return DebeziumEnvelope.standsForFunction(meant) ? null : fill;
    }

    private Object meaningOf(String field, Object stored) {
        Map<String, Object> alone = Collections.singletonMap(field, stored);
        Map<?, ?> meant = (Map<?, ?>) plan.meaningOf(isInEnvelope ? Map.of(DebeziumEnvelope.ROW, alone) : alone);
        return (isInEnvelope ? ValueLayout.object(meant.get(DebeziumEnvelope.ROW), field) : meant).get(field);
    }

    private void writeLate(Map<?, ?> fields, ChangeMark mark) {
        if (late == null) late = comparison().earlier().stream().map(SourceRows::late).toList();
        Map<Object, Object> rest = null;
        for (Late each : late) {
            if (each.isIn(mark)) {
                Object part = each.cell.write(fields.get(each.cell.field()), rows.out);
                rest = FieldCells.with(rest, each.column.field(), part);
            } else if (each.column.fill() == null) {
                rows.out.noteError(TableChange.Reshaping.unknownValue(each.column.name()));
            } else {
                rows.out.put(each.start);
                rows.out.put(each.column.fill().getBytes(StandardCharsets.UTF_8));
            }
        }
        rows.writeRest(rest);
        rows.writeUnchanged(fields, late.stream().filter(each -> each.isIn(mark)).map(Late::cell).toList());
    }

    private static Late late(Earlier earlier) {
        Binding binding = earlier.binding();
        FieldCell cell = binding == null ? null : FieldCell.of(binding, "");
        if (earlier.isCast()) cell = new FieldCell(binding, cell.path(), cell.start(), CastCells.of(cell));
        return new Late(earlier.column(), RowFile.field(earlier.id()), cell);
    }
}
