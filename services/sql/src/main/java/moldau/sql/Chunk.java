package moldau.sql;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBWritableVector;

/// Gathers rows, and hands them to DuckDB column by column. For one thread.
final class Chunk {
    /// The number of rows that DuckDB takes at once.
    static final int ROWS_MAX = 2048;
    /// Wide rows are handed over early, and so are those with large texts.
    private static final int CELLS_MAX = 1 << 18;
    private static final int TEXT_BYTES_MAX = 2 << 20;

    private final DuckDBColumnType[] carriers;
    private final int rowsMax;
    /// Row after row. Each chunk gets a new array, so that its cells die young with it.
    private Object[] cells;
    private int rows;
    private long textBytes;
    private long textBytesBefore;

    Chunk(List<Column> columns) {
        carriers = columns.stream().map(each -> each.type().carrier()).toArray(DuckDBColumnType[]::new);
        rowsMax = Math.clamp(CELLS_MAX / Math.max(1, carriers.length), 1, ROWS_MAX);
        cells = new Object[rowsMax * carriers.length];
    }

    /// Sets a cell of the unfinished row, which is otherwise null.
    ///
    /// @param cell as [Cells] spells it, or null
    void set(int column, Object cell) {
        cells[rows * carriers.length + column] = cell instanceof String text ? utf8(text) : cell;
    }

    private byte[] utf8(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        textBytes += bytes.length;
        return bytes;
    }

    void clearRow() {
        Arrays.fill(cells, rows * carriers.length, (rows + 1) * carriers.length, null);
    }

    void endRow() {
        rows++;
    }

    boolean isFull() {
        return rows == rowsMax || textBytes - textBytesBefore >= TEXT_BYTES_MAX && rows > 0;
    }

    /// The size of the texts in all rows so far.
    long textBytes() {
        return textBytes;
    }

    /// Moves the rows into DuckDB's vectors, and returns their number.
    int moveTo(DuckDBDataChunkWriter out) {
        int count = rows;
        assert count <= out.capacity() : count;
        for (int i = 0; i < carriers.length && count > 0; i++) {
            if (carriers[i] == DuckDBColumnType.VARCHAR) writeTexts(i, out.vector(i));
            else write(i, out.vector(i));
        }
        cells = new Object[cells.length];
        rows = 0;
        textBytesBefore = textBytes;
        return count;
    }

    private void writeTexts(int column, DuckDBWritableVector vector) {
        var texts = new byte[rows][];
        for (int row = 0; row < rows; row++) texts[row] = (byte[]) cells[row * carriers.length + column];
        vector.setStringUtf8Batch(0, texts);
    }

    private void write(int column, DuckDBWritableVector vector) {
        for (int row = 0; row < rows; row++) {
            Object cell = cells[row * carriers.length + column];
            if (cell == null) vector.setNull(row);
            else if (cell instanceof Long number) vector.setLong(row, number);
            else if (cell instanceof Double number) vector.setDouble(row, number);
            else vector.setBoolean(row, (Boolean) cell);
        }
    }
}
