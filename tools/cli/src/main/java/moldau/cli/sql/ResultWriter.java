package moldau.cli.sql;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.math.BigDecimal;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.zip.GZIPOutputStream;
import moldau.base.Printable;
import moldau.cli.terminal.Table;
import moldau.records.csv.CsvCells;
import moldau.records.csv.CsvLine;
import moldau.records.csv.ExportedCell;
import moldau.records.json.NotFinite;
import moldau.records.json.PlainJson;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBPreparedStatement;

/// Writes the result of a [TopicQuery] as a table, as CSV, as JSON Lines or as Parquet.
final class ResultWriter {
    /// A table is as wide as its widest cells, so a long result is printed as several tables.
    private static final int TABLE_ROWS = 1_000;
    private static final int TABLE_CHARS = 2 << 20;
    private static final int PAGE_BYTES = 16 << 20;
    /// Finds JSON that may have a number with more digits than a double.
    private static final String LONG_NUMBER = "'[0-9.]{" + (JsonCells.EXACT_DIGITS_MAX + 2) + "}'";

    @FunctionalInterface
    private interface RowTaker {
        /// @param row has null for SQL's null
        void take(String[] row) throws IOException;
    }

    private final LockedDatabase database;
    private final long pageRows;
    private final boolean nestsAsJson;
    private final Style style;
    private final CsvCells csvCells;
    private long rowsNotFinite;

    /// @param isPlain whether CSV has no apostrophes for spreadsheets
    /// @param isStrict whether JSON has null in the place of NaN and the infinities
    record Style(boolean isPlain, boolean isStrict) {}

    /// @param rowBytes about how large the result's rows are
    /// @param nestsAsJson whether structs, lists and maps are printed as JSON, which an import reads again
    ResultWriter(LockedDatabase database, long rowBytes, boolean nestsAsJson, Style style) {
        this.style = style;
        this.csvCells = new CsvCells(style.isPlain);
        this.nestsAsJson = nestsAsJson;
        this.database = database;
        this.pageRows = Math.max(1, PAGE_BYTES / Math.max(1, rowBytes));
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
        var onSignal = new Thread(() -> deleteIncomplete(file), "sql-result-cleaner");
        boolean isComplete = false;
        try {
            try (opened; var out = new BufferedOutputStream(isGzip(file) ? new GZIPOutputStream(opened) : opened)) {
                Runtime.getRuntime().addShutdownHook(onSignal);
                write(format, out);
            }
            isComplete = true;
        } finally {
            if (!isComplete) deleteIncomplete(file);
            Runtime.getRuntime().removeShutdownHook(onSignal);
        }
    }

    static boolean isGzip(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".gz");
    }

    /// What the user should know about the file.
    List<String> remarks() {
        if (rowsNotFinite == 0) return csvCells.notices("--plain");
        return List.of("rows with NaN or an infinity: " + rowsNotFinite + (style.isStrict ? "; those values are null"
                : "; strict readers refuse such JSON, and --strict-json writes null instead"));
    }

    private static void deleteIncomplete(Path file) {
        try {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) Files.deleteIfExists(file);
        } catch (IOException e) {
            throw LockedDatabase.failure(file + " is incomplete, and cannot be deleted: " + e);
        }
    }

    private void write(String format, OutputStream out) throws SQLException, IOException {
        switch (format) {
            case "parquet" -> Files.copy(ParquetResult.file(database), out);
            case "json" -> json(out);
            case "csv" -> csv(out);
            default -> table(out);
        }
    }

    /// DuckDB parses a column of JSON again and rounds its numbers to doubles, so such a column is put back.
    private void json(OutputStream out) throws SQLException, IOException {
        List<String> columns = headings().stream().filter(each -> each.type.equals("JSON")).map(Heading::name).toList();
        var cells = new StringJoiner(", ", "select ", " from " + TopicQuery.RESULT);
        cells.add("to_json(" + TopicQuery.RESULT + ")::varchar");
        for (String each : columns) {
            String text = LockedDatabase.identifier(each) + "::varchar";
            cells.add("if(regexp_matches(" + text + ", " + LONG_NUMBER + "), " + text + ", null)");
        }
        eachRow(cells.toString(), row -> {
            String line = row[0];
            for (int i = 1; i < row.length; i++) if (row[i] != null) line = withExact(line, columns.get(i - 1), row[i]);
            String strict = NotFinite.asNull(line);
            if (!strict.equals(line)) rowsNotFinite++;
            println(out, style.isStrict ? strict : line);
        });
    }

    private static String withExact(String row, String column, String json) {
        try {
            Object exact = PlainJson.read(json);
            if (!isRounded(exact)) return row;
            var cells = new LinkedHashMap<Object, Object>((Map<?, ?>) PlainJson.read(row));
            cells.put(column, exact);
            return PlainJson.write(cells);
        } catch (IllegalArgumentException _) {
            // DuckDB's JSON may have a bare NaN.
            return row;
        }
    }

    private static boolean isRounded(Object json) {
        return switch (json) {
            case BigDecimal number -> number.scale() > 0 && (Double.isInfinite(number.doubleValue())
                    || BigDecimal.valueOf(number.doubleValue()).compareTo(number) != 0);
            case Map<?, ?> object -> object.values().stream().anyMatch(ResultWriter::isRounded);
            case List<?> list -> list.stream().anyMatch(ResultWriter::isRounded);
            case null, default -> false;
        };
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
        Object typed(String text) {
            if (text == null) return null;
            if (type.equals("BOOLEAN")) return Boolean.valueOf(text);
            if (type.equals("VARCHAR")) return text;
            if (!isNumber) return ExportedCell.isStructure(text) ? new CsvLine.Json(text) : text;
            return Character.isDigit(text.charAt(text.length() - 1)) ? PlainJson.number(text)
                    : new CsvLine.Spelled(text);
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
        println(out, csvCells.header(names));
        eachRow(asText(), row -> {
            var cells = new ArrayList<>();
            for (Heading each : headings) cells.add(each.typed(row[cells.size()]));
            println(out, csvCells.row(names, cells, _ -> false));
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
