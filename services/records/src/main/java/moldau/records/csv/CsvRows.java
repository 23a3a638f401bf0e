package moldau.records.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;

/// Splits text into rows, and skips those that have only empty cells.
final class CsvRows implements Closeable {
    private static final int CELL_CHARS_MAX = 4 << 20;
    private static final int ROW_CHARS_MAX = 8 << 20;
    private static final int CELLS_MAX = 16_384;

    private final Cells cells;
    private final CsvReader<CsvRow> reader;
    private final Iterator<CsvRow> rows;

    /// @param isStrict whether misplaced quotes are an error
    /// @param keepsReturns whether line breaks within a cell stay as they are, and do not all become LF
    CsvRows(Reader text, char separator, boolean isStrict, boolean keepsReturns) {
        cells = new Cells(keepsReturns);
        reader = CsvReader.builder().fieldSeparator(separator).maxBufferSize(CELL_CHARS_MAX)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE).missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .trimWhitespacesAroundQuotes(separator > ' ' && isStrict)
                .allowExtraCharsAfterClosingQuote(!isStrict).allowUnclosedQuote(!isStrict)
                .build(cells, text);
        rows = reader.iterator();
    }

    /// Whether the first line ends with LF alone. A CR in a cell of such a file is no part of a line break of Windows.
    static boolean endsLinesWithFeed(Reader text) throws IOException {
        try (var buffered = new BufferedReader(text)) {
            int next = buffered.read();
            while (next >= 0 && next != '\n' && next != '\r') next = buffered.read();
            return next == '\n';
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
            throw CsvProblems.at(cells.line(), "a quote is misplaced or never closed, or the row is longer than "
                            + (CELL_CHARS_MAX >> 20) + " million characters")
                    .hint("in CSV", "a cell with quotes begins and ends with \", and each \" within it is doubled");
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private static final class Cells extends AbstractBaseCsvCallbackHandler<CsvRow> {
        private final boolean keepsReturns;
        private List<String> texts;
        private BitSet quoted;
        private long chars;
        /// See [#keepSpacesUnlessIn]; -1 if spaces are never kept.
        private int neverPadded = -1;

        Cells(boolean keepsReturns) {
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
            if (chars > ROW_CHARS_MAX || index >= CELLS_MAX) throw new CsvParseException("the row is too long");
            var text = new String(buffer, from, length);
            // A line break within a cell is the same whichever system has saved the file.
            texts.add(keepsReturns ? text : text.replace("\r\n", "\n").replace('\r', '\n'));
            quoted.set(index, isQuoted);
        }

        @Override
        protected CsvRow buildRecord() {
            boolean keepsSpaces = neverPadded >= 0 && neverPadded < texts.size()
                    && texts.get(neverPadded).matches("\\d+");
            for (int i = 0; i < texts.size() && !keepsSpaces; i++) {
                if (!quoted.get(i)) texts.set(i, texts.get(i).strip());
            }
            return new CsvRow(line(), texts, quoted);
        }
    }
}
