package moldau.sql;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/// The file of texts in which a result is held back until it is known to be complete and right. DuckDB writes it much
/// quicker than JDBC returns cells, and it takes no memory.
///
/// It is CSV with control characters for the comma and the quote, so that few cells need quotes. A cell without any
/// bytes is null, and the empty text has quotes.
final class HeldRows implements AutoCloseable {
    private static final byte SEPARATOR = 1;
    private static final byte QUOTE = 2;
    private static final int BUFFER_BYTES = 1 << 16;

    private final Iterator<Path> files;
    private InputStream in = InputStream.nullInputStream();
    private byte[] buffer = new byte[BUFFER_BYTES];
    /// Where the next cell begins, and where the bytes end.
    private int start;
    private int limit;

    /// @param files as [#write] has returned them
    HeldRows(List<Path> files) {
        this.files = files.iterator();
    }

    /// Runs queries, and writes the texts of their cells into one file for each.
    static List<Path> write(LockedDatabase database, List<String> pages) throws SQLException {
        var files = new ArrayList<Path>();
        for (String each : pages) {
            files.add(database.directory().resolve("result-" + files.size() + ".txt"));
            database.execute("copy (" + each + ") to " + LockedDatabase.literal(files.getLast().toString())
                    + " (format csv, header false, use_tmp_file false, new_line '\\n', delimiter '" + (char) SEPARATOR
                    + "', quote '" + (char) QUOTE + "', escape '" + (char) QUOTE + "')");
        }
        return files;
    }

    boolean hasRow() throws IOException {
        return start < limit || fill();
    }

    /// @return null for SQL's null
    String nextCell() throws IOException {
        if (at(0) == QUOTE) return quotedCell();
        int size = 0;
        while (true) {
            int end = start + size;
            while (end < limit && buffer[end] != SEPARATOR && buffer[end] != '\n') end++;
            size = end - start;
            if (end < limit) break;
            need();
        }
        String cell = size == 0 ? null : new String(buffer, start, size, StandardCharsets.UTF_8);
        start += size + 1;
        return cell;
    }

    /// Takes the doubled quotes out in place.
    private String quotedCell() throws IOException {
        int size = 0;
        int next = 1;
        while (true) {
            byte each = at(next++);
            if (each == QUOTE && at(next++) != QUOTE) break;
            buffer[start + size++] = each;
        }
        String cell = new String(buffer, start, size, StandardCharsets.UTF_8);
        start += next;
        return cell;
    }

    private byte at(int distance) throws IOException {
        while (start + distance >= limit) need();
        return buffer[start + distance];
    }

    private void need() throws IOException {
        if (!fill()) throw new IOException("its temporary file ends within a row");
    }

    /// Keeps the bytes from `start` on, and returns false if the files have no more.
    private boolean fill() throws IOException {
        if (start > 0) System.arraycopy(buffer, start, buffer, 0, limit - start);
        limit -= start;
        start = 0;
        if (limit == buffer.length) buffer = Arrays.copyOf(buffer, Math.multiplyExact(2, limit));
        int count = in.read(buffer, limit, Math.min(BUFFER_BYTES, buffer.length - limit));
        while (count < 0 && files.hasNext()) {
            in.close();
            in = Files.newInputStream(files.next());
            count = in.read(buffer, limit, Math.min(BUFFER_BYTES, buffer.length - limit));
        }
        limit += Math.max(0, count);
        return count > 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
