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
import moldau.records.input.InputProblems;

/// Splits text into rows, and skips those that have only empty cells.
final class CsvRows implements Closeable {
    private static final int CELL_CHARS_MAX = 4 << 20;
    private static final int ROW_CHARS_MAX = 8 << 20;
    /// Unicode reserves this code, so that no text has it.
    private static final char NO_SEPARATOR = '\uffff';
    /// As many as Excel has columns.
    static final int CELLS_MAX = 16_384;

    private final Cells cells;
    private final CsvReader<CsvRow> reader;
    private final Iterator<CsvRow> rows;

    /// @param isStrict whether misplaced quotes are an error
    /// @param keepsReturns whether line breaks within a cell stay as they are, and do not all become LF
    CsvRows(CsvText text, char separator, boolean isStrict, boolean keepsReturns) throws IOException {
        cells = new Cells(text, keepsReturns);
        reader = text.open(CsvReader.builder().fieldSeparator(separator).maxBufferSize(CELL_CHARS_MAX)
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
            throw InputProblems.at(cells.line(), "a quote is misplaced or never closed, or a cell is longer than "
                            + (CELL_CHARS_MAX >> 20) + " million characters")
                    .hint("in CSV", "a cell with quotes begins and ends with \", and each \" within it is doubled");
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private static final class Cells extends AbstractBaseCsvCallbackHandler<CsvRow> {
        private final CsvText source;
        private final boolean keepsReturns;
        private boolean keepsAllSpaces;
        private List<String> texts;
        private BitSet quoted;
        private long chars;
        /// See [#keepSpacesUnlessIn]; -1 if spaces are never kept.
        private int neverPadded = -1;

        Cells(CsvText source, boolean keepsReturns) {
            this.source = source;
            this.keepsReturns = keepsReturns;
        }

        long line() {
            return getStartingLineNumber();
        }

        @Override
        protected void handleBegin(long line) {
            texts = new ArrayList<>();
            quoted = new BitSet();
            chars = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int from, int length, boolean isQuoted) {
            chars += length;
            if (index >= CELLS_MAX) throw InputProblems.at(line(), "the row has more than " + CELLS_MAX + " cells");
            if (chars > ROW_CHARS_MAX) {
                throw InputProblems.at(line(),
                        "the row has more than " + (ROW_CHARS_MAX >> 20) + " million characters");
            }
            var text = new String(buffer, from, length);
            source.check(line(), text);
            // A line break within a cell is the same whichever system has saved the file.
            texts.add(keepsReturns ? text : text.replace("\r\n", "\n").replace('\r', '\n'));
            quoted.set(index, isQuoted);
        }

        @Override
        protected CsvRow buildRecord() {
            boolean keepsSpaces = keepsAllSpaces || neverPadded >= 0 && neverPadded < texts.size()
                    && texts.get(neverPadded).matches("\\d+");
            for (int i = 0; i < texts.size() && !keepsSpaces; i++) {
                if (!quoted.get(i)) texts.set(i, texts.get(i).strip());
            }
            return new CsvRow(line(), texts, quoted);
        }
    }
}
