package moldau.records.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.records.input.InputProblems;
import moldau.records.value.NumberText;

/// Splits text into rows, and skips those that have only empty cells.
final class CsvRows implements Closeable {
    /// FastCSV holds a cell with its doubled quotes, and reads ahead of it. A wrong separator makes one cell of a row.
    private static final int BUFFER_CHARS_MAX = InputLimit.CSV_ROW.max() + (64 << 10);
    private static final int BLOCK_CHARS = 4 << 10;
    /// FastCSV tells a full buffer from a misplaced quote only by its message.
    private static final String FULL_BUFFER = "The maximum buffer size";
    private static final String QUOTING =
            "a cell with quotes begins and ends with \", and each \" within it is doubled";
    /// Unicode reserves this code, so that no text has it.
    private static final char NO_SEPARATOR = '\uffff';

    private final Cells cells;
    private final CsvReader<CsvRow> reader;
    private final Iterator<CsvRow> rows;

    /// @param isStrict whether the separator is certain, so that misplaced quotes and too long cells are errors
    /// @param keepsReturns whether line breaks within a cell stay as they are, and do not all become LF
    CsvRows(CsvText text, char separator, boolean isStrict, boolean keepsReturns) throws IOException {
        cells = new Cells(text, isStrict, keepsReturns);
        reader = text.open(CsvReader.builder().fieldSeparator(separator).maxBufferSize(BUFFER_CHARS_MAX)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE).missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .trimWhitespacesAroundQuotes(separator > ' ' && isStrict && text.needsRelaxedParser())
                .allowExtraCharsAfterClosingQuote(!isStrict).allowUnclosedQuote(!isStrict), cells);
        rows = reader.iterator();
    }

    /// The separator that a first line such as `sep=;` names for Excel; 0 if there is no such line.
    static char declaredSeparator(CsvText text) throws IOException {
        try (var rows = new CsvRows(text, NO_SEPARATOR, false, true)) {
            rows.cells.keepsAllSpaces = true;
            CsvRow first = rows.next();
            boolean isDeclared = first != null && first.line() == 1 && first.text(0).matches("sep=[^\"]");
            return isDeclared ? first.text(0).charAt("sep=".length()) : 0;
        }
    }

    /// Keeps the spaces around cells, because a program that saves a text with spaces need not put it in quotes. A row
    /// with spaces around the cell of this index was typed with them, and loses them all.
    void keepSpacesUnlessIn(int index) {
        cells.neverPadded = index;
    }

    /// @return null at the end
    CsvRow next() {
        try {
            while (rows.hasNext()) {
                CsvRow row = rows.next();
                if (row.width() > 0) return row;
            }
            return null;
        } catch (CsvParseException e) {
            if (e.getCause() instanceof Failure own) throw own;
            if (e.getCause() instanceof CsvParseException cause) throw refusal(cause);
            throw refusal(e);
        }
    }

    private Failure refusal(CsvParseException cause) {
        if (!cause.getMessage().startsWith(FULL_BUFFER)) {
            return InputProblems.at(cells.line(), "a quote is misplaced or never closed").hint("in CSV", QUOTING);
        }
        return cells.exceeding(cells.isStrict ? InputLimit.CSV_CELL : InputLimit.CSV_ROW)
                .hint("if a quote is never closed", QUOTING);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private static final class Cells extends AbstractBaseCsvCallbackHandler<CsvRow> {
        private final CsvText source;
        private final boolean isStrict;
        private final boolean keepsReturns;
        private boolean keepsAllSpaces;
        /// The cells of the row so far.
        private CsvCell[] row = new CsvCell[1];
        private int count;
        /// Where the texts of the next cells go.
        private char[] block = new char[0];
        private int blockUsed;
        private long chars;
        /// See [#keepSpacesUnlessIn]; -1 if spaces are never kept.
        private int neverPadded = -1;

        Cells(CsvText source, boolean isStrict, boolean keepsReturns) {
            this.source = source;
            this.isStrict = isStrict;
            this.keepsReturns = keepsReturns;
        }

        long line() {
            return getStartingLineNumber();
        }

        Failure exceeding(InputLimit limit) {
            return limit.failure("line " + line());
        }

        @Override
        protected void handleBegin(long line) {
            row = new CsvCell[Math.max(1, count)];
            count = 0;
            chars = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int from, int length, boolean isQuoted) {
            chars += length;
            if (index >= InputLimit.CSV_COLUMNS.max()) throw exceeding(InputLimit.CSV_COLUMNS);
            if (isStrict && length > InputLimit.CSV_CELL.max()) throw exceeding(InputLimit.CSV_CELL);
            if (chars > (isStrict ? InputLimit.CSV_ROW.max() : BUFFER_CHARS_MAX)) throw exceeding(InputLimit.CSV_ROW);
            CsvCell cell = copy(buffer, from, length, isQuoted);
            if (count == row.length) row = Arrays.copyOf(row, 2 * count);
            row[count++] = cell;
        }

        private CsvCell copy(char[] buffer, int from, int length, boolean isQuoted) {
            if (block.length - blockUsed < length) {
                block = new char[Math.max(length, BLOCK_CHARS)];
                blockUsed = 0;
            }
            char[] target = block;
            int start = blockUsed;
            boolean isSuspect = false;
            for (int i = 0; i < length; i++) {
                char each = buffer[from + i];
                target[start + i] = each;
                if (each <= '\r' || each == CsvText.REPLACEMENT) isSuspect = true;
            }
            blockUsed += length;
            var cell = new CsvCell(target, start, length, isQuoted);
            return isSuspect ? checked(cell) : cell;
        }

        private CsvCell checked(CsvCell cell) {
            source.check(line(), cell);
            if (keepsReturns || !cell.contains('\r')) return cell;
            // A line break within a cell is the same whichever system has saved the file.
            return CsvCell.of(cell.toString().replace("\r\n", "\n").replace('\r', '\n'), cell.isQuoted());
        }

        @Override
        protected CsvRow buildRecord() {
            boolean keepsSpaces = keepsAllSpaces
                    || neverPadded >= 0 && neverPadded < count && NumberText.isDigits(row[neverPadded]);
            for (int i = 0; i < count && !keepsSpaces; i++) {
                if (!row[i].isQuoted()) row[i] = row[i].strip();
            }
            return new CsvRow(line(), count == row.length ? row : Arrays.copyOf(row, count));
        }
    }
}
