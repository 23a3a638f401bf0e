package moldau.records.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.records.input.InputProblems;
import moldau.records.value.NumberText;

/// Splits text into rows, and skips those that have only empty cells.
final class CsvRows implements Closeable {
    /// FastCSV holds a cell with its doubled quotes, and reads ahead of it. A wrong separator makes one cell of a row.
    private static final int BUFFER_CHARS_MAX = InputLimit.CSV_ROW.max() + (64 << 10);
    /// FastCSV tells a full buffer from a misplaced quote only by its message.
    private static final String FULL_BUFFER = "The maximum buffer size";
    private static final String QUOTING = "a cell with quotes begins and ends with \", and each \" within it is doubled";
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
                .trimWhitespacesAroundQuotes(separator > ' ' && isStrict)
                .allowExtraCharsAfterClosingQuote(!isStrict).allowUnclosedQuote(!isStrict), cells);
        rows = reader.iterator();
    }

    /// The separator that a first line such as `sep=;` names for Excel; 0 if there is no such line.
    static char declaredSeparator(CsvText text) throws IOException {
        try (var rows = new CsvRows(text, NO_SEPARATOR, false, true)) {
            rows.cells.keepsAllSpaces = true;
            CsvRow first = rows.next();
            boolean isDeclared = first != null && first.line() == 1 && first.cells().getFirst().matches("sep=[^\"]");
            return isDeclared ? first.cells().getFirst().charAt("sep=".length()) : 0;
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
        private List<String> texts = List.of();
        private BitSet quoted;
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
            texts = new ArrayList<>(texts.size());
            quoted = new BitSet();
            chars = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int from, int length, boolean isQuoted) {
            chars += length;
            if (index >= InputLimit.CSV_COLUMNS.max()) throw exceeding(InputLimit.CSV_COLUMNS);
            if (isStrict && length > InputLimit.CSV_CELL.max()) throw exceeding(InputLimit.CSV_CELL);
            if (chars > (isStrict ? InputLimit.CSV_ROW.max() : BUFFER_CHARS_MAX)) throw exceeding(InputLimit.CSV_ROW);
            var text = new String(buffer, from, length);
            source.check(line(), text);
            // A line break within a cell is the same whichever system has saved the file.
            boolean hasReturn = isQuoted && !keepsReturns && text.indexOf('\r') >= 0;
            texts.add(hasReturn ? text.replace("\r\n", "\n").replace('\r', '\n') : text);
            if (isQuoted) quoted.set(index);
        }

        @Override
        protected CsvRow buildRecord() {
            boolean keepsSpaces = keepsAllSpaces || neverPadded >= 0 && neverPadded < texts.size()
                    && NumberText.isDigits(texts.get(neverPadded));
            for (int i = 0; i < texts.size() && !keepsSpaces; i++) {
                if (!quoted.get(i)) texts.set(i, texts.get(i).strip());
            }
            return new CsvRow(line(), texts, quoted);
        }
    }
}
