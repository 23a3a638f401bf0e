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
import java.util.List;
import java.util.Objects;
import moldau.base.Printable;
import moldau.cli.terminal.Table;
import moldau.registry.record.CsvLine;

/// Writes the result of a [TopicQuery] as a table, as CSV, as JSON Lines or as Parquet.
final class ResultWriter {
    /// A table is as wide as its widest cells, so a long result is printed as several tables.
    private static final int TABLE_ROWS = 1_000;
    /// DuckDB writes all values, so that they look the same in each format.
    private static final String AS_TEXT = "select columns(*)::varchar from " + TopicQuery.RESULT;

    private final LockedDatabase database;

    ResultWriter(LockedDatabase database) {
        this.database = database;
    }

    /// @param file null for `otherwise`
    void write(String format, Path file, PrintStream otherwise) {
        try {
            if (file == null) write(format, otherwise);
            else write(format, file);
        } catch (SQLException e) {
            throw LockedDatabase.failure(e);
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
        try (Statement statement = database.connection().createStatement()) {
            switch (format) {
                case "parquet" -> parquet(out);
                case "json" -> json(statement, out);
                case "csv" -> csv(statement, out);
                default -> table(statement, out);
            }
        }
    }

    private void parquet(OutputStream out) throws SQLException, IOException {
        Path file = database.directory().resolve("result.parquet");
        database.execute("copy " + TopicQuery.RESULT + " to " + LockedDatabase.literal(file.toString()));
        Files.copy(file, out);
    }

    private static void json(Statement statement, OutputStream out) throws SQLException, IOException {
        ResultSet rows = statement.executeQuery("select to_json(" + TopicQuery.RESULT + ") from " + TopicQuery.RESULT);
        while (rows.next()) println(out, rows.getString(1));
    }

    private record Heading(String name, String type, boolean isNumber) {
        Heading(String name, String type) {
            this(name, type, type.matches("U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|FLOAT|DOUBLE|DECIMAL.*\\)"));
        }

        /// The value of a cell, as [CsvLine] wants it.
        Object typed(String text) {
            if (text == null) return null;
            if (type.equals("BOOLEAN")) return Boolean.valueOf(text);
            return isNumber && Character.isDigit(text.charAt(text.length() - 1)) ? new BigDecimal(text) : text;
        }
    }

    private static List<Heading> headings(Statement statement) throws SQLException {
        var headings = new ArrayList<Heading>();
        ResultSet columns = statement.executeQuery("describe " + TopicQuery.RESULT);
        while (columns.next()) headings.add(new Heading(columns.getString(1), columns.getString(2)));
        return headings;
    }

    private static void csv(Statement statement, OutputStream out) throws SQLException, IOException {
        List<Heading> headings = headings(statement);
        println(out, CsvLine.of(headings.stream().map(Heading::name).toList()));
        for (ResultSet rows = statement.executeQuery(AS_TEXT); rows.next(); ) {
            var cells = new ArrayList<>();
            for (Heading each : headings) cells.add(each.typed(rows.getString(cells.size() + 1)));
            println(out, CsvLine.of(cells));
        }
    }

    private static void table(Statement statement, OutputStream out) throws SQLException, IOException {
        String[] names = headings(statement).stream().map(each -> Printable.escape(each.name)).toArray(String[]::new);
        var table = new Table(names);
        long count = 0;
        for (ResultSet rows = statement.executeQuery(AS_TEXT); rows.next(); count++) {
            if (count > 0 && count % TABLE_ROWS == 0) {
                print(out, table);
                println(out, "");
                table = new Table(names);
            }
            var cells = new Object[names.length];
            for (int i = 0; i < cells.length; i++) cells[i] = Objects.requireNonNullElse(rows.getString(i + 1), "NULL");
            table.row(cells);
        }
        print(out, table);
    }

    /// A `PrintStream` would hide that the disk is full.
    private static void print(OutputStream out, Table table) throws IOException {
        var text = new ByteArrayOutputStream();
        table.print(new PrintStream(text, false, StandardCharsets.UTF_8));
        text.writeTo(out);
    }

    private static void println(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
