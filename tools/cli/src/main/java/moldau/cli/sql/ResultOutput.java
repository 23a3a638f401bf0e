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
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.terminal.Table;
import moldau.records.csv.CsvCells;
import moldau.sql.QueryResult;

/// Writes a query's result to the terminal or a file, in one of the formats of `--output`.
final class ResultOutput {
    /// A table is as wide as its widest cells, so a long result is printed as several tables.
    private static final int TABLE_ROWS = 1_000;
    private static final int TABLE_CHARS = 2 << 20;

    private final QueryResult result;
    private final CsvCells csv;

    ResultOutput(QueryResult result, CsvCells csv) {
        this.result = result;
        this.csv = csv;
    }

    /// Writes the result to `file`, or to the stream `otherwise` if `file` is null.
    void write(String format, Path file, PrintStream otherwise) {
        try {
            if (file == null) write(format, otherwise);
            else write(format, file);
        } catch (IOException e) {
            throw failure("the result cannot be written" + (file == null ? "" : " to " + file) + ": "
                    + (e instanceof FileSystemException ? e : e.getMessage()));
        }
    }

    /// A part of the result would look like all of it, so a file that cannot be completed is deleted.
    private void write(String format, Path file) throws IOException {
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

    private static boolean isGzip(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".gz");
    }

    private static Failure failure(String message) {
        return Failure.of(Exit.FAILED, "M-2081 QUERY_FAILED", message);
    }

    private static void deleteIncomplete(Path file) {
        try {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) Files.deleteIfExists(file);
        } catch (IOException e) {
            throw failure(file + " is incomplete, and cannot be deleted: " + e);
        }
    }

    private void write(String format, OutputStream out) throws IOException {
        switch (format) {
            case "parquet" -> result.writeParquet(out);
            case "json" -> result.writeJson(out);
            case "csv" -> result.writeCsv(csv, out);
            default -> table(out);
        }
    }

    private void table(OutputStream out) throws IOException {
        var tables = new Tables(result.names().stream().map(Printable::escape).toArray(String[]::new), out);
        result.eachRow(tables);
        print(out, tables.table);
    }

    /// Prints a table whenever it is full.
    private static final class Tables implements QueryResult.RowTaker {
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
                out.write('\n');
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
}
