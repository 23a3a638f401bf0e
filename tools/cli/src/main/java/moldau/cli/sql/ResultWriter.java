package moldau.cli.sql;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
            if (file == null) {
                write(format, otherwise);
                return;
            }
            try (var out = new PrintStream(
                    new BufferedOutputStream(Files.newOutputStream(file)), false, StandardCharsets.UTF_8)) {
                write(format, out);
                if (out.checkError()) throw LockedDatabase.failure(file + " is incomplete, because writing it failed");
            }
        } catch (SQLException e) {
            throw LockedDatabase.failure(e);
        } catch (IOException e) {
            throw LockedDatabase.failure("the result cannot be written: " + e);
        }
    }

    private void write(String format, PrintStream out) throws SQLException, IOException {
        try (Statement statement = database.connection().createStatement()) {
            switch (format) {
                case "parquet" -> parquet(out);
                case "json" -> json(statement, out);
                case "csv" -> csv(statement, out);
                default -> table(statement, out);
            }
        }
    }

    private void parquet(PrintStream out) throws SQLException, IOException {
        Path file = database.directory().resolve("result.parquet");
        database.execute("copy " + TopicQuery.RESULT + " to " + LockedDatabase.literal(file.toString()));
        Files.copy(file, out);
    }

    private static void json(Statement statement, PrintStream out) throws SQLException {
        ResultSet rows = statement.executeQuery("select to_json(" + TopicQuery.RESULT + ") from " + TopicQuery.RESULT);
        while (rows.next()) out.println(rows.getString(1));
    }

    private record Heading(String name, String type) {
        /// The value of a cell, as [CsvLine] wants it.
        Object typed(String text) {
            if (text == null) return null;
            if (type.equals("BOOLEAN")) return Boolean.valueOf(text);
            boolean isNumber = type.matches("U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|FLOAT|DOUBLE|DECIMAL.*\\)");
            return isNumber && Character.isDigit(text.charAt(text.length() - 1)) ? new BigDecimal(text) : text;
        }
    }

    private static List<Heading> headings(Statement statement) throws SQLException {
        var headings = new ArrayList<Heading>();
        ResultSet columns = statement.executeQuery("describe " + TopicQuery.RESULT);
        while (columns.next()) headings.add(new Heading(columns.getString(1), columns.getString(2)));
        return headings;
    }

    private static void csv(Statement statement, PrintStream out) throws SQLException {
        List<Heading> headings = headings(statement);
        out.println(CsvLine.of(headings.stream().map(Heading::name).toList()));
        for (ResultSet rows = statement.executeQuery(AS_TEXT); rows.next(); ) {
            var cells = new ArrayList<>();
            for (Heading each : headings) cells.add(each.typed(rows.getString(cells.size() + 1)));
            out.println(CsvLine.of(cells));
        }
    }

    private static void table(Statement statement, PrintStream out) throws SQLException {
        String[] names = headings(statement).stream().map(each -> Printable.escape(each.name)).toArray(String[]::new);
        var table = new Table(names);
        long count = 0;
        for (ResultSet rows = statement.executeQuery(AS_TEXT); rows.next(); count++) {
            if (count > 0 && count % TABLE_ROWS == 0) {
                table.print(out);
                out.println();
                table = new Table(names);
            }
            var cells = new Object[names.length];
            for (int i = 0; i < cells.length; i++) cells[i] = Objects.requireNonNullElse(rows.getString(i + 1), "NULL");
            table.row(cells);
        }
        table.print(out);
    }
}
