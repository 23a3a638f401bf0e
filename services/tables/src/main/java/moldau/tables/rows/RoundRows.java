package moldau.tables.rows;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import moldau.records.json.PlainJson;
import moldau.tables.columns.RecordColumns;
import moldau.tables.columns.TableColumns;
import moldau.tables.rows.FieldCells.FieldCell;
import moldau.tables.source.DebeziumEnvelope;
import moldau.tables.source.SourceTable;

/// What the rows of one round share: their file, and the table as they have changed it so far.
final class RoundRows {
    private static final byte[] DELETES = RowFile.field(RowFile.DELETES);
    private static final byte[] UNCHANGED = RowFile.field(RowFile.UNCHANGED);

    final RowFile out;
    /// The ids of the columns that keep their earlier value in some row.
    final SortedSet<Integer> unchangedIds = new TreeSet<>();
    TableColumns columns;
    SourceTable source;
    /// Whether the current row deletes its key, and whether it keeps an earlier value.
    boolean deletes;
    boolean keepsValue;
    /// The bytes that begin each of the [RecordColumns], by its name.
    private final Map<String, byte[]> starts = new HashMap<>();

    RoundRows(RowFile out, TableColumns columns, SourceTable source) {
        this.out = out;
        this.columns = columns;
        this.source = source;
    }

    /// Begins the cell of one of the [RecordColumns], which the table gets if it lacks it.
    RowFile begin(String own) {
        out.put(starts.computeIfAbsent(own, _ -> {
            columns = columns.with(own);
            return RowFile.field(columns.find(own).fieldId());
        }));
        return out;
    }

    void writeRest(Object rest) {
        if (rest != null) begin(RecordColumns.REST).text(PlainJson.write(rest));
    }

    void writeDeletion() {
        deletes = true;
        out.put(DELETES);
        out.flag(true);
    }

    /// Notes the columns for which Debezium has sent its placeholder.
    void writeUnchanged(Map<?, ?> fields, List<FieldCell> cells) {
        int begun = -1;
        for (FieldCell each : cells) {
            if (!DebeziumEnvelope.isPlaceholder(fields.get(each.field()))) continue;
            if (begun < 0) {
                out.put(UNCHANGED);
                begun = out.begin();
            }
            unchangedIds.add(each.binding().id());
            out.put(',');
            out.number(each.binding().id());
        }
        keepsValue = begun >= 0;
        if (keepsValue) out.end(begun, '[', ']');
    }
}
