package moldau.cli.sql;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import moldau.base.Printable;
import moldau.cli.terminal.Table;
import moldau.registry.json.PlainJson;
import moldau.registry.record.CsvColumns;
import moldau.registry.record.CsvLine;
import moldau.registry.record.ExportedCell;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBPreparedStatement;

/// Writes the result of a [TopicQuery] as a table, as CSV, as JSON Lines or as Parquet.
final class ResultWriter {
    /// A table is as wide as its widest cells, so a long result is printed as several tables.
    private static final int TABLE_ROWS = 1_000;
    private static final int TABLE_CHARS = 2 << 20;
    private static final int PAGE_BYTES = 16 << 20;
    /// DuckDB's own size of a row group in a Parquet file.
    private static final int GROUP_ROWS_MAX = 122_880;
    /// How many copies of a Parquet row group to budget for. A thread holds several forms of it, and cannot spill them.
    private static final int GROUP_COPIES = 8;
    private static final String AS_JSON =
            "select to_json(" + TopicQuery.RESULT + ")::varchar from " + TopicQuery.RESULT;

    @FunctionalInterface
    private interface RowTaker {
        /// @param row has null for SQL's null
        void take(String[] row) throws IOException;
    }

    private final LockedDatabase database;
    private final long pageRows;
    private final int groupRows;
    private final boolean nestsAsJson;

    /// @param rowBytes about how large the result's rows are
    /// @param nestsAsJson whether structs, lists and maps are printed as JSON, which an import reads again
    ResultWriter(LockedDatabase database, long rowBytes, boolean nestsAsJson) {
        this.nestsAsJson = nestsAsJson;
        this.database = database;
        this.pageRows = Math.max(1, PAGE_BYTES / Math.max(1, rowBytes));
        this.groupRows = Math.clamp(database.bytesPerThread() / GROUP_COPIES / Math.max(1, rowBytes),
                SliceReader.ROWS_MAX, GROUP_ROWS_MAX);
    }

    /// Writes the result to `file`, or to the stream `otherwise` if `file` is null.
    void write(String format, Path file, PrintStream otherwise) {
        try {
            if (file == null) write(format, otherwise);
            else write(format, file);
        } catch (SQLException e) {
            throw database.explained(e);
        } catch (IOException e) {
            throw LockedDatabase.failure("the result cannot be written" + (file == null ? "" : " to " + file) + ": "
                    + (e instanceof FileSystemException ? e : e.getMessage()));
        }
    }

    /// A part of the result would look like all of it, so a file that cannot be completed is deleted.
    private void write(String format, Path file) throws SQLException, IOException {
        OutputStream opened = Files.newOutputStream(file);
        try (var out = new BufferedOutputStream(opened)) {
            write(format, out);
        } catch (SQLException | IOException e) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) Files.delete(file);
            throw e;
        }
    }

    private void write(String format, OutputStream out) throws SQLException, IOException {
        switch (format) {
            case "parquet" -> parquet(out);
            case "json" -> eachRow(AS_JSON, row -> println(out, row[0]));
            case "csv" -> csv(out);
            default -> table(out);
        }
    }

    private void parquet(OutputStream out) throws SQLException, IOException {
        Path file = database.directory().resolve("result.parquet");
        database.execute("copy " + TopicQuery.RESULT + " to " + LockedDatabase.literal(file.toString())
                + " (format parquet, row_group_size " + groupRows + ")");
        Files.copy(file, out);
    }

    /// Iterates over the result. DuckDB returns 2,048 rows at once regardless of their size and its memory limit. So
    /// large rows are paged by `rowid`, unless a result column shadows that name.
    private void eachRow(String texts, RowTaker taker) throws SQLException, IOException {
        if (pageRows >= SliceReader.ROWS_MAX || headings().stream().anyMatch(it -> it.name.equalsIgnoreCase("rowid"))) {
            eachRowOfPage(texts, taker);
            return;
        }
        String first = database.value("select min(rowid) from " + TopicQuery.RESULT);
        if (first == null) return;
        long last = Long.parseLong(database.value("select max(rowid) from " + TopicQuery.RESULT));
        for (long from = Long.parseLong(first); from <= last; from += pageRows) {
            eachRowOfPage(texts + " where rowid >= " + from + " and rowid < " + (from + pageRows), taker);
        }
    }

    /// Takes one row at a time out of DuckDB's memory, where a `ResultSet` would copy many to the heap.
    private void eachRowOfPage(String texts, RowTaker taker) throws SQLException, IOException {
        try (var statement = (DuckDBPreparedStatement) database.connection().prepareStatement(texts);
                DuckDBChunkedResult result = statement.query()) {
            while (result.nextChunk()) {
                DuckDBDataChunkReader chunk = result.chunk();
                for (long row = 0; row < chunk.rowCount(); row++) {
                    var cells = new String[(int) chunk.columnCount()];
                    for (int i = 0; i < cells.length; i++) {
                        cells[i] = chunk.vector(i).isNull(row) ? null : chunk.vector(i).getString(row);
                    }
                    taker.take(cells);
                }
            }
        }
    }

    private record Heading(String name, String type, boolean isNumber) {
        Heading(String name, String type) {
            this(name, type, type.matches("U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|FLOAT|DOUBLE|DECIMAL.*\\)"));
        }

        /// The value of a cell, as [CsvLine] wants it.
        ///
        /// @param isForImport whether the result looks like an export, whose texts are marked
        Object typed(String text, boolean isForImport) {
            if (text == null) return null;
            boolean isField = !name.equals(CsvColumns.KEY) && !name.equals(CsvColumns.VALUE);
            if (isForImport && isField && type.equals("VARCHAR")) return ExportedCell.of(text);
            if (type.equals("BOOLEAN")) return Boolean.valueOf(text);
            return isNumber && Character.isDigit(text.charAt(text.length() - 1)) ? PlainJson.number(text) : text;
        }
    }

    private List<Heading> headings() throws SQLException {
        var headings = new ArrayList<Heading>();
        try (Statement statement = database.connection().createStatement()) {
            ResultSet columns = statement.executeQuery("describe " + TopicQuery.RESULT);
            while (columns.next()) headings.add(new Heading(columns.getString(1), columns.getString(2)));
        }
        return headings;
    }

    /// Returns a query that casts every result column to text, so that values look the same in each output format.
    private String asText() throws SQLException {
        var cells = new StringJoiner(", ", "select ", " from " + TopicQuery.RESULT);
        for (Heading each : headings()) {
            String column = LockedDatabase.identifier(each.name);
            boolean isJson = nestsAsJson && each.type.matches("(?s)(STRUCT|MAP)\\(.*|.*]");
            cells.add((isJson ? "to_json(" + column + ")" : column) + "::varchar");
        }
        return cells.toString();
    }

    private void csv(OutputStream out) throws SQLException, IOException {
        List<Heading> headings = headings();
        List<String> names = headings.stream().map(Heading::name).toList();
        boolean isForImport = names.contains(CsvColumns.OFFSET);
        println(out, CsvLine.of(names));
        eachRow(asText(), row -> {
            var cells = new ArrayList<>();
            for (Heading each : headings) cells.add(each.typed(row[cells.size()], isForImport));
            println(out, CsvLine.of(cells));
        });
    }

    private void table(OutputStream out) throws SQLException, IOException {
        var tables = new Tables(headings().stream().map(it -> Printable.escape(it.name)).toArray(String[]::new), out);
        eachRow(asText(), tables);
        print(out, tables.table);
    }

    /// Prints a table whenever it is full.
    private static final class Tables implements RowTaker {
        private final String[] names;
        private final OutputStream out;
        private Table table;
        private long rows;
        private long widest;

        Tables(String[] names, OutputStream out) {
            this.names = names;
            this.out = out;
            this.table = new Table(names);
        }

        @Override
        public void take(String[] row) throws IOException {
            Arrays.setAll(row, i -> Objects.requireNonNullElse(row[i], "NULL"));
            long width = Arrays.stream(row).mapToLong(String::length).sum();
            if (rows == TABLE_ROWS || rows * Math.max(widest, width) > TABLE_CHARS) {
                print(out, table);
                println(out, "");
                table = new Table(names);
                rows = 0;
                widest = 0;
            }
            table.row((Object[]) row);
            rows++;
            widest = Math.max(widest, width);
        }
    }

    /// Prints a table through a buffer, because a `PrintStream` on `out` would swallow errors such as a full disk.
    private static void print(OutputStream out, Table table) throws IOException {
        var text = new ByteArrayOutputStream();
        table.print(new PrintStream(text, false, StandardCharsets.UTF_8));
        text.writeTo(out);
    }

    private static void println(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
