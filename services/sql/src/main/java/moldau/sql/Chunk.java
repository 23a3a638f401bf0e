package moldau.sql;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBWritableVector;

/// Gathers rows, and hands them to DuckDB column by column. A cell is null unless it is set. For one thread.
final class Chunk {
    /// The number of rows that DuckDB takes at once.
    static final int ROWS_MAX = 2048;
    /// Wide rows are handed over early, and so are those with large texts.
    private static final int CELLS_MAX = 1 << 18;
    private static final int TEXT_BYTES_MAX = 2 << 20;

    private final DuckDBColumnType[] carriers;
    private final int rowsMax;
    /// These three have row after row. A number is the bits of a double, or 1 for true.
    private final long[] numbers;
    private final boolean[] hasNumber;
    /// Each chunk gets a new array, so that its texts die young with it.
    private byte[][] texts;
    private int rows;
    /// Where the unfinished row begins.
    private int start;
    private long textBytes;
    private long textBytesBefore;

    Chunk(List<Column> columns) {
        carriers = columns.stream().map(each -> each.type().carrier()).toArray(DuckDBColumnType[]::new);
        rowsMax = Math.clamp(CELLS_MAX / Math.max(1, carriers.length), 1, ROWS_MAX);
        numbers = new long[rowsMax * carriers.length];
        hasNumber = new boolean[numbers.length];
        texts = new byte[numbers.length][];
    }

    /// Sets a cell of the unfinished row.
    ///
    /// @param cell as [Cells] spells it, or null
    void set(int column, Object cell) {
        if (cell instanceof String text) setText(column, text);
        else if (cell instanceof Long number) setNumber(column, number);
        else if (cell instanceof Double number) setNumber(column, Double.doubleToRawLongBits(number));
        else if (cell instanceof Boolean flag) setFlag(column, flag);
        else setNull(column);
    }

    void setNumber(int column, long number) {
        numbers[start + column] = number;
        hasNumber[start + column] = true;
    }

    void setFlag(int column, boolean flag) {
        setNumber(column, flag ? 1 : 0);
    }

    void setText(int column, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        texts[start + column] = bytes;
        textBytes += bytes.length;
    }

    private void setNull(int column) {
        hasNumber[start + column] = false;
        texts[start + column] = null;
    }

    void clearRow() {
        for (int i = 0; i < carriers.length; i++) setNull(i);
    }

    void endRow() {
        rows++;
        start += carriers.length;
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
            else writeNumbers(i, out.vector(i));
        }
        Arrays.fill(hasNumber, 0, start, false);
        texts = new byte[texts.length][];
        rows = 0;
        start = 0;
        textBytesBefore = textBytes;
        return count;
    }

    private void writeTexts(int column, DuckDBWritableVector vector) {
        var own = new byte[rows][];
        for (int row = 0; row < rows; row++) own[row] = texts[row * carriers.length + column];
        vector.setStringUtf8Batch(0, own);
    }

    private void writeNumbers(int column, DuckDBWritableVector vector) {
        DuckDBColumnType carrier = carriers[column];
        for (int row = 0, at = column; row < rows; row++, at += carriers.length) {
            if (!hasNumber[at]) vector.setNull(row);
            else if (carrier == DuckDBColumnType.BIGINT) vector.setLong(row, numbers[at]);
            else if (carrier == DuckDBColumnType.DOUBLE) vector.setDouble(row, Double.longBitsToDouble(numbers[at]));
            else vector.setBoolean(row, numbers[at] != 0);
        }
    }
}
