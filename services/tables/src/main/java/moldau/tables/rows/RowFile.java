package moldau.tables.rows;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/// The local files of a round's rows, with one line of JSON for each. Its fields are named by the ids of the columns.
///
/// DuckDB would convert what does not fit without a word, so each cell is checked before it gets here, and has a form
/// that needs no guess: bytes are Base64, decimals are digits in quotes, dates are days, timestamps are microseconds,
/// and a map is a list of entries.
public final class RowFile implements AutoCloseable {
    /// The fields of a map's entry.
    public static final String ENTRY_KEY = "k";
    public static final String ENTRY_VALUE = "v";
    /// The fields that only the rows of `latest` tables have: the row's number in the round, whether it deletes its
    /// key, and the ids of the columns that keep their earlier values.
    public static final String NUMBER = "#n";
    public static final String DELETES = "#d";
    public static final String UNCHANGED = "#u";

    public static final String NULL = "null";

    /// DuckDB holds this many rows of a file at once, with room for each cell inside their lists and structs, also for
    /// those that are null and take no bytes here. So rows with more of these cells than the maximum begin a new file.
    private static final int CHUNK_ROWS = 2_048;
    private static final int CHUNK_CELLS_MAX = 500_000;
    private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FALSE = "false".getBytes(StandardCharsets.US_ASCII);
    private static final int FLUSH_BYTES = 128 << 10;
    /// The bytes that JSON escapes, and the question mark, by which Java's encoder replaces half of a surrogate pair.
    private static final boolean[] SPECIAL = new boolean[256];

    static {
        Arrays.fill(SPECIAL, 0, ' ', true);
        "\"\\?".chars().forEach(each -> SPECIAL[each] = true);
    }

    private final List<Path> paths = new ArrayList<>();
    private final byte[] digits = new byte[Long.toString(Long.MAX_VALUE).length()];
    private OutputStream file;
    private byte[] buffer = new byte[2 * FLUSH_BYTES];
    private int size;
    private int rowStart;
    private long flushedBytes;
    private long rows;
    private int longestRow;
    private int chunkRows;
    private long chunkCells;
    /// The first of the current row; null if it has none.
    private String error;

    public RowFile(Path path) throws IOException {
        open(path);
    }

    private void open(Path path) throws IOException {
        file = Files.newOutputStream(path);
        paths.add(path);
    }

    public List<Path> paths() {
        return paths;
    }

    public long rows() {
        return rows;
    }

    public long bytes() {
        return flushedBytes + size;
    }

    public int longestRow() {
        return longestRow;
    }

    /// The bytes that begin a field, with a comma before them.
    static byte[] field(Object name) {
        return (",\"" + name + "\":").getBytes(StandardCharsets.US_ASCII);
    }

    /// Begins an object or a list, each of whose parts begins with a comma. Returns what [#end] needs.
    int begin() {
        return size;
    }

    void end(int begun, char opening, char closing) {
        if (size == begun) put(opening);
        else buffer[begun] = (byte) opening;
        put(closing);
    }

    void endRow() throws IOException {
        end(rowStart, '{', '}');
        put('\n');
        rows++;
        longestRow = Math.max(longestRow, size - rowStart);
        error = null;
        boolean isCrowded = chunkCells >= CHUNK_CELLS_MAX;
        if (size >= FLUSH_BYTES || isCrowded) flush();
        rowStart = size;
        if (isCrowded) {
            file.close();
            open(Path.of(paths.getFirst() + "-" + paths.size()));
        }
        if (isCrowded || ++chunkRows == CHUNK_ROWS) {
            chunkRows = 0;
            chunkCells = 0;
        }
    }

    void countCells(int inner) {
        chunkCells += inner;
    }

    void noteError(String message) {
        if (error == null) error = message;
    }

    /// Returns null if the current row has no error.
    String error() {
        return error;
    }

    /// Forgets what was written since [#begin].
    void backTo(int begun) {
        size = begun;
    }

    /// Returns what a cell would write for a value, or null if the value does not fit it.
    String spelled(Cell cell, Object value) {
        int begun = size;
        String earlier = error;
        error = null;
        cell.writeAny(value, this);
        String text = error == null ? new String(buffer, begun, size - begun, StandardCharsets.UTF_8) : null;
        error = earlier;
        size = begun;
        return text;
    }

    /// Replaces halves of surrogate pairs.
    static String wellFormed(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    /// Forgets what was written of the current row.
    void dropRow() {
        size = rowStart;
        error = null;
    }

    void put(char ascii) {
        reserve(1);
        buffer[size++] = (byte) ascii;
    }

    void put(byte[] bytes) {
        put(bytes, 0);
    }

    private void put(byte[] bytes, int from) {
        reserve(bytes.length - from);
        System.arraycopy(bytes, from, buffer, size, bytes.length - from);
        size += bytes.length - from;
    }

    void ascii(String text) {
        put(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    void flag(boolean value) {
        put(value ? TRUE : FALSE);
    }

    /// A row has many numbers, and a string for each would take a tenth of its time.
    void number(long value) {
        if (value < 0) {
            ascii(Long.toString(value));
            return;
        }
        int first = digits.length;
        do {
            digits[--first] = (byte) ('0' + value % 10);
            value /= 10;
        } while (value > 0);
        put(digits, first);
    }

    void binary(byte[] bytes) {
        put('"');
        put(Base64.getEncoder().encode(bytes));
        put('"');
    }

    /// @throws Misfit if the text has half of a surrogate pair, for which UTF-8 has no bytes
    void text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        boolean isSpecial = false;
        for (byte each : bytes) isSpecial |= SPECIAL[each & 0xff];
        put('"');
        if (isSpecial) escaped(text, bytes);
        else put(bytes);
        put('"');
    }

    private void escaped(String text, byte[] bytes) {
        for (int i = 0; i < text.length(); i++) {
            if (!Character.isSurrogate(text.charAt(i))) continue;
            if (text.codePointAt(i) == text.charAt(i++)) throw new Misfit("a text has half of a surrogate pair");
        }
        for (byte each : bytes) {
            if (each >= 0 && each < ' ') {
                ascii("\\u00" + HexFormat.of().toHexDigits(each));
                continue;
            }
            if (each == '"' || each == '\\') put('\\');
            put((char) each);
        }
    }

    private void reserve(int bytes) {
        if (size + bytes > buffer.length) buffer = Arrays.copyOf(buffer, Math.max(size + bytes, size + size / 2));
    }

    private void flush() throws IOException {
        file.write(buffer, 0, size);
        flushedBytes += size;
        size = 0;
    }

    @Override
    public void close() throws IOException {
        try (OutputStream _ = file) {
            dropRow();
            flush();
        }
    }
}
