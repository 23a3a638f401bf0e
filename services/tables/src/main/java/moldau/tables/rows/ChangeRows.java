package moldau.tables.rows;

import java.util.Map;
import moldau.client.Received;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.TableStop;
import moldau.tables.source.ChangeMark;
import moldau.tables.source.DebeziumEnvelope;

/// Applies the operation of one of Debezium's changes.
final class ChangeRows {
    private final RoundRows rows;
    private final RowWriter writer;

    /// Writes the cells of a database's row.
    @FunctionalInterface
    interface RowWriter {
        /// As [ValueLayout#write].
        ///
        /// @param row null for a deletion, which shows the table's columns all the same
        /// @param before the whole row before an update, if the database has sent it; otherwise null
        /// @param mark null for a value that is no change
        TableChange write(Map<?, ?> row, Map<?, ?> before, ChangeMark mark);
    }

    ChangeRows(RoundRows rows, RowWriter writer) {
        this.rows = rows;
        this.writer = writer;
    }

    TableChange writeEnvelope(Object value, Received record) {
        Map<?, ?> change = ValueLayout.object(value, "the value");
        ChangeMark mark = DebeziumEnvelope.markOf(change, record);
        Object operation = change.get(DebeziumEnvelope.OPERATION);
        rows.source = rows.source.withChangeOf(DebeziumEnvelope.originOf(change));
        if (DebeziumEnvelope.TRUNCATE.equals(operation)) {
            if (!rows.source.isOfSeveral()) return new TableChange.Truncation(mark, rows.source);
            throw new TableStop(TableStop.Cause.TRUNCATED_SOURCE, "one of the topic's several source tables was"
                    + " truncated, at offset " + record.offset() + " of partition " + record.partition());
        }
        if (DebeziumEnvelope.DELETE.equals(operation)) return write(null, null, mark);
        return write(ValueLayout.object(change.get(DebeziumEnvelope.ROW), DebeziumEnvelope.ROW),
                change.get(DebeziumEnvelope.BEFORE) instanceof Map<?, ?> before ? before : null, mark);
    }

    /// @param value null for a deletion, which `JsonConverter` spells as JSON and not as a tombstone
    TableChange writeFlattened(Object value, Received record) {
        Map<?, ?> row = value == null ? null : ValueLayout.object(value, "the value");
        boolean isDeleted = row == null || DebeziumEnvelope.isDeleted(row);
        return write(isDeleted ? null : row, null, DebeziumEnvelope.markOf(record));
    }

    private TableChange write(Map<?, ?> row, Map<?, ?> before, ChangeMark mark) {
        boolean isGone = row == null || rows.source.hasTruncated(mark);
        if (isGone) rows.writeDeletion();
        else if (mark.lsn() != ChangeMark.UNKNOWN) rows.begin(RecordColumns.LSN).number(mark.lsn());
        return writer.write(isGone ? null : row, before, mark);
    }
}
