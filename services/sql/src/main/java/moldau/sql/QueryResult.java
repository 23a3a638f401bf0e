package moldau.sql;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.records.csv.CsvCells;
import moldau.records.csv.CsvLine;
import moldau.records.csv.ExportedCell;
import moldau.records.json.NotFinite;
import moldau.records.json.PlainJson;

/// The complete result of a [TopicQuery], as rows of texts, as CSV, as JSON Lines or as Parquet.
public final class QueryResult {
    /// The name of the table in which a result may be stored. It contains a space, so it cannot collide with a topic.
    static final String TABLE = "\"the result\"";
    private static final int PAGE_BYTES = 16 << 20;
    /// The 15 digits that each double holds, and the point.
    private static final int SHORT_NUMBER_CHARS_MAX = 16;

    @FunctionalInterface
    public interface RowTaker {
        /// @param row has null for SQL's null
        void take(String[] row) throws IOException;
    }

    private record Heading(String name, String type) {
        boolean isJson() {
            return type.equals("JSON");
        }

        /// DuckDB would parse a column of JSON again, and round its numbers to doubles.
        String asJson() {
            String column = LockedDatabase.identifier(name);
            return (isJson() ? column : "to_json(" + column + ")") + "::varchar";
        }

        /// Structs, lists and maps are printed as JSON, which an import reads again.
        String asText() {
            return type.matches("(?s)(STRUCT|MAP)\\(.*|.*]") ? asJson() : LockedDatabase.identifier(name);
        }

        /// What makes the value of a cell, as [CsvLine] wants it, of its text.
        Function<String, Object> csvCell() {
            if (isJson()) return PlainJson::readRecord;
            if (type.equals("BOOLEAN")) return Boolean::valueOf;
            if (type.equals("VARCHAR")) return text -> text;
            if (type.matches("U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|FLOAT|DOUBLE|DECIMAL.*\\)")) {
                return text -> Character.isDigit(text.charAt(text.length() - 1)) && !isShortFraction(text)
                        ? PlainJson.number(text) : new CsvLine.Spelled(text);
            }
            // A date needs neither quotes nor a mark, unless it is the word `infinity`.
            if (type.matches("DATE|TIMESTAMP[A-Z_ ]*")) {
                return text -> Character.isDigit(text.charAt(0)) ? new CsvLine.Spelled(text) : text;
            }
            return text -> ExportedCell.isStructure(text) ? new CsvLine.Json(text) : text;
        }
    }

    /// Whether a number is written as it stands, and no program rounds it, so that it need not be parsed.
    /// DuckDB writes `.5` if a decimal's type has no digit before its point.
    private static boolean isShortFraction(String number) {
        int point = number.indexOf('.');
        return number.length() <= SHORT_NUMBER_CHARS_MAX && point > 0 && number.charAt(point - 1) != '-'
                && number.indexOf('e') < 0;
    }

    private final LockedDatabase database;
    private final List<Heading> headings;
    private final List<Path> files;

    private QueryResult(LockedDatabase database, List<Heading> headings, List<Path> files) {
        this.database = database;
        this.headings = headings;
        this.files = files;
    }

    /// The result that a [ParquetResult] has written.
    static QueryResult ofParquet(LockedDatabase database) {
        return new QueryResult(database, List.of(), List.of());
    }

    /// Runs a query for any other form.
    static QueryResult of(LockedDatabase database, String query, ResultForm form) throws SQLException {
        List<Heading> headings = headings(database, query);
        return new QueryResult(database, headings, HeldRows.write(database, List.of(select(headings, form) + query)));
    }

    /// Stores the rows of a query in [#TABLE].
    static void store(LockedDatabase database, String query) throws SQLException {
        database.execute("create or replace temporary table " + TABLE + " as " + query);
    }

    /// As [#of], for stored rows. DuckDB writes 2,048 rows at once regardless of their size. So large rows are paged by
    /// `rowid`, unless a column shadows that name.
    ///
    /// @param rowBytes about how large the rows are
    static QueryResult ofStored(LockedDatabase database, long rowBytes, ResultForm form) throws SQLException {
        List<Heading> headings = headings(database, TABLE);
        String all = select(headings, form) + "from " + TABLE;
        long pageRows = Math.max(1, PAGE_BYTES / Math.max(1, rowBytes));
        var pages = new ArrayList<String>();
        if (pageRows >= Chunk.ROWS_MAX || headings.stream().anyMatch(each -> each.name.equalsIgnoreCase("rowid"))) {
            pages.add(all);
        } else if (database.value("select min(rowid) from " + TABLE) instanceof String first) {
            long last = Long.parseLong(database.value("select max(rowid) from " + TABLE));
            for (long from = Long.parseLong(first); from <= last; from += pageRows) {
                pages.add(all + " where rowid >= " + from + " and rowid < " + (from + pageRows));
            }
        }
        return new QueryResult(database, headings, HeldRows.write(database, pages));
    }

    private static List<Heading> headings(LockedDatabase database, String query) throws SQLException {
        return database.types(query).entrySet().stream().map(it -> new Heading(it.getKey(), it.getValue())).toList();
    }

    private static String select(List<Heading> headings, ResultForm form) {
        return headings.stream().map(form == ResultForm.JSON ? Heading::asJson : Heading::asText)
                .collect(Collectors.joining(", ", "select ", " "));
    }

    public List<String> names() {
        return headings.stream().map(Heading::name).toList();
    }

    /// The rows have the cells of the [ResultForm] for which the query has run.
    public void eachRow(RowTaker taker) throws IOException {
        try (var rows = new HeldRows(files)) {
            while (rows.hasRow()) {
                var cells = new String[headings.size()];
                for (int i = 0; i < cells.length; i++) cells[i] = rows.nextCell();
                taker.take(cells);
            }
        }
    }

    /// Only for a query that has run for Parquet, and the only method for such a query.
    public void writeParquet(OutputStream out) throws IOException {
        Files.copy(ParquetResult.file(database), out);
    }

    public void writeCsv(CsvCells csv, OutputStream out) throws IOException {
        List<String> names = names();
        List<Function<String, Object>> types = headings.stream().map(Heading::csvCell).toList();
        println(out, csv.header(names));
        eachRow(row -> {
            var cells = new ArrayList<>(row.length);
            for (String each : row) cells.add(each == null ? null : types.get(cells.size()).apply(each));
            println(out, csv.row(names, cells, _ -> false));
        });
    }

    /// DuckDB writes NaN and the infinities without quotes, and keeps the line breaks in a column of JSON. Such cells
    /// are written again, so that each line is JSON.
    public void writeJson(OutputStream out) throws IOException {
        List<String> names = headings.stream().map(each -> PlainJson.write(each.name) + ":").toList();
        eachRow(row -> {
            var line = new StringJoiner(",", "{", "}");
            for (int i = 0; i < row.length; i++) {
                boolean isRaw = row[i] != null && (headings.get(i).isJson() || NotFinite.occursIn(row[i]));
                line.add(names.get(i) + (isRaw ? PlainJson.write(PlainJson.readRecord(row[i])) : row[i]));
            }
            println(out, line.toString());
        });
    }

    private static void println(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
