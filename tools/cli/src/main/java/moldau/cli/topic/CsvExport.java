package moldau.cli.topic;

import java.util.ArrayList;
import java.util.List;
import moldau.cli.terminal.Terminal;
import moldau.client.Received;
import moldau.records.csv.CsvCells;
import moldau.records.csv.CsvColumns;
import moldau.records.value.RecordFields;

/// `moldau consume -o csv`. The header comes first, but depends on the records, so the first records are held back
/// until there are enough of them or no more are coming.
final class CsvExport {
    private static final int HELD_MAX = 10_000;
    private static final int HELD_BYTES_MAX = 4 << 20;

    private final Terminal terminal;
    private final CsvColumns columns;
    private final CsvCells cells;
    /// The records that are buffered to determine the columns; null once the header is printed.
    private List<RecordFields> held = new ArrayList<>();
    private long heldBytes;
    private boolean hasWarned;
    private List<String> told = List.of();

    /// @param names of the columns; empty to take them from the first records
    /// @param isPlain whether no text is guarded for spreadsheets
    CsvExport(Terminal terminal, List<String> names, boolean isPlain) {
        this.cells = new CsvCells(isPlain);
        this.terminal = terminal;
        this.columns = names.isEmpty() ? new CsvColumns(isPlain) : new CsvColumns(names);
    }

    void print(RecordFields fields) {
        if (held == null) {
            printRow(fields);
            return;
        }
        columns.widen(fields);
        held.add(fields);
        heldBytes += length(fields.record().key()) + length(fields.record().value());
        if (held.size() == HELD_MAX || heldBytes > HELD_BYTES_MAX) flush();
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /// Prints the header and the records that were held back, if there are any, although more records may follow.
    void flush() {
        if (held == null || held.isEmpty()) return;
        columns.expectOthers();
        finish();
    }

    /// As [#flush], after the last record.
    void finish() {
        if (held == null || held.isEmpty()) return;
        terminal.out().println(cells.header(columns.names()));
        held.forEach(this::printRow);
        held = null;
    }

    /// Says which cells a reader will not get as they were. An export without an end says so at its first pause.
    void tellCells(boolean isAtEnd) {
        if (!told.isEmpty() && !isAtEnd) return;
        List<String> notices = cells.notices("--plain");
        if (!notices.equals(told)) notices.forEach(each -> terminal.err().println("% " + each));
        told = notices;
    }

    private void printRow(RecordFields fields) {
        terminal.out().println(columns.row(fields, cells));
        if (hasWarned || columns.holds(fields)) return;
        hasWarned = true;
        Received record = fields.record();
        terminal.err().println("% the record at offset " + record.offset() + " of " + record.topic() + "-"
                + record.partition() + " has headers, which the first records did not have, and they are left out;"
                + " name all columns with --columns, where _value is the whole value and _headers has the headers");
    }
}
