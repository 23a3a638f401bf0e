package moldau.cli.topic;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Received;
import moldau.records.csv.CsvCells;
import moldau.records.csv.CsvColumns;
import moldau.records.value.RecordFields;
import moldau.wire.batch.Header;

/// `moldau consume -o csv`. The header comes first, but depends on the records, so the first records are held back. If
/// they become too many, the rest of a range is read in advance for its columns. Where no end is known, the export
/// stops before a record that needs another column.
final class CsvExport {
    private static final int HELD_MAX = 10_000;
    private static final int HELD_BYTES_MAX = 4 << 20;
    /// The memory of a header, beside its name and value.
    private static final int HEADER_BYTES = 100;

    private final PrintBuffer out;
    private final PrintStream err;
    private final Function<Received, RecordFields> decoding;
    private final CsvColumns columns;
    private final CsvCells cells;
    private final boolean isChosen;
    /// The records that are buffered to determine the columns; null once the header is printed. They are held as they
    /// are stored, because their fields may take any multiple of that memory.
    private List<Received> held = new ArrayList<>();
    private long heldBytes;
    private List<String> told = List.of();

    /// @param decoding gives the fields of a record that was held back
    /// @param names of the columns; empty to take them from the records
    /// @param isPlain whether no text is guarded for spreadsheets
    CsvExport(PrintBuffer out, PrintStream err, Function<Received, RecordFields> decoding, List<String> names,
            boolean isPlain) {
        this.cells = new CsvCells(isPlain);
        this.out = out;
        this.err = err;
        this.decoding = decoding;
        this.isChosen = !names.isEmpty();
        this.columns = names.isEmpty() ? new CsvColumns(isPlain) : new CsvColumns(names);
    }

    void print(RecordFields fields) {
        if (held == null) {
            printRow(fields);
            return;
        }
        widen(fields);
        held.add(fields.stored());
        heldBytes += size(fields.stored());
        if (isChosen) finish();
    }

    /// Adds the columns of a record that is printed later.
    void widen(RecordFields fields) {
        columns.widen(fields);
    }

    /// Whether the records that are held back have to be printed now.
    ///
    /// @param commits whether the next poll commits them
    boolean isDue(boolean commits) {
        return held != null && !held.isEmpty() && (commits || held.size() >= HELD_MAX || heldBytes > HELD_BYTES_MAX);
    }

    private static long size(Received record) {
        long bytes = length(record.key()) + length(record.value());
        for (Header each : record.headers()) {
            bytes += HEADER_BYTES + each.key().length() + (each.value() == null ? 0 : each.value().remaining());
        }
        return bytes;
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

    /// As [#flush], when the columns of all records are known.
    void finish() {
        if (held == null || held.isEmpty()) return;
        List<Received> first = held;
        held = null;
        out.println(cells.header(columns.names()));
        for (Received each : first) printRow(decoding.apply(each));
    }

    /// Says which cells a reader will not get as they were. An export without an end says so at its first pause.
    void tellCells(boolean isAtEnd) {
        if (!told.isEmpty() && !isAtEnd) return;
        List<String> notices = cells.notices("--plain");
        if (!notices.equals(told)) notices.forEach(each -> err.println("% " + each));
        told = notices;
    }

    private void printRow(RecordFields fields) {
        CsvColumns.Row row = columns.rowOf(fields);
        if (row.lacking() instanceof String column) throw misfit(fields.stored(), column);
        out.println(row.line(cells));
    }

    private static Failure misfit(Received record, String column) {
        return Failure.of(Exit.FAILED, "M-2045 COLUMNS_DO_NOT_FIT", "the export stops before offset " + record.offset()
                        + " of " + record.topic() + "-" + record.partition() + ", because it needs the column '"
                        + Printable.escape(column) + "', which the header lacks")
                .hint("to find all columns first", "--exit")
                .hint("to choose them", "--columns a,b, where _value is the whole value and _headers has the headers");
    }
}
