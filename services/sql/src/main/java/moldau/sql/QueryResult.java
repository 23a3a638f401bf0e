package moldau.sql;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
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
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBPreparedStatement;

/// The complete result of a [TopicQuery], as rows of texts, as CSV, as JSON Lines or as Parquet.
public final class QueryResult {
    /// The name of the table that holds it. It contains a space, so it cannot collide with a topic.
    static final String TABLE = "\"the result\"";
    private static final int PAGE_BYTES = 16 << 20;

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
            return type.matches("(?s)(STRUCT|MAP)\\(.*|.*]") ? asJson() : LockedDatabase.identifier(name) + "::varchar";
        }

        /// What makes the value of a cell, as [CsvLine] wants it, of its text.
        Function<String, Object> csvCell() {
            if (isJson()) return PlainJson::readRecord;
            if (type.equals("BOOLEAN")) return Boolean::valueOf;
            if (type.equals("VARCHAR")) return text -> text;
            if (type.matches("U?(TINYINT|SMALLINT|INTEGER|BIGINT|HUGEINT)|FLOAT|DOUBLE|DECIMAL.*\\)")) {
                return text -> Character.isDigit(text.charAt(text.length() - 1)) ? PlainJson.number(text)
                        : new CsvLine.Spelled(text);
            }
            return text -> ExportedCell.isStructure(text) ? new CsvLine.Json(text) : text;
        }
    }

    private final LockedDatabase database;
    private final long pageRows;

    /// @param rowBytes about how large the rows are
    QueryResult(LockedDatabase database, long rowBytes) {
        this.database = database;
        this.pageRows = Math.max(1, PAGE_BYTES / Math.max(1, rowBytes));
    }

    public List<String> names() {
        return headings().stream().map(Heading::name).toList();
    }

    public void eachRow(RowTaker taker) throws IOException {
        eachRow(Heading::asText, taker);
    }

    /// Only for a query that has run for Parquet, and the only method for such a query.
    public void writeParquet(OutputStream out) throws IOException {
        Files.copy(ParquetResult.file(database), out);
    }

    public void writeCsv(CsvCells csv, OutputStream out) throws IOException {
        List<String> names = names();
        List<Function<String, Object>> types = headings().stream().map(Heading::csvCell).toList();
        println(out, csv.header(names));
        eachRow(row -> {
            var cells = new ArrayList<>();
            for (String each : row) cells.add(each == null ? null : types.get(cells.size()).apply(each));
            println(out, csv.row(names, cells, _ -> false));
        });
    }

    /// DuckDB writes NaN and the infinities without quotes, and keeps the line breaks in a column of JSON. Such cells
    /// are written again, so that each line is JSON.
    public void writeJson(OutputStream out) throws IOException {
        List<Heading> headings = headings();
        List<String> names = headings.stream().map(each -> PlainJson.write(each.name) + ":").toList();
        eachRow(Heading::asJson, row -> {
            var line = new StringJoiner(",", "{", "}");
            for (int i = 0; i < row.length; i++) {
                boolean isRaw = row[i] != null && (headings.get(i).isJson() || NotFinite.occursIn(row[i]));
                line.add(names.get(i) + (isRaw ? PlainJson.write(PlainJson.readRecord(row[i])) : row[i]));
            }
            println(out, line.toString());
        });
    }

    /// DuckDB returns 2,048 rows at once regardless of their size and its memory limit. So large rows are paged by
    /// `rowid`, unless a column shadows that name.
    private void eachRow(Function<Heading, String> cell, RowTaker taker) throws IOException {
        String texts = headings().stream().map(cell).collect(Collectors.joining(", ", "select ", " from " + TABLE));
        try {
            if (pageRows >= SliceReader.ROWS_MAX || names().stream().anyMatch("rowid"::equalsIgnoreCase)) {
                eachRowOfPage(texts, taker);
                return;
            }
            String first = database.value("select min(rowid) from " + TABLE);
            if (first == null) return;
            long last = Long.parseLong(database.value("select max(rowid) from " + TABLE));
            for (long from = Long.parseLong(first); from <= last; from += pageRows) {
                eachRowOfPage(texts + " where rowid >= " + from + " and rowid < " + (from + pageRows), taker);
            }
        } catch (SQLException e) {
            throw database.explained(e);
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

    private List<Heading> headings() {
        var headings = new ArrayList<Heading>();
        try (Statement statement = database.connection().createStatement()) {
            ResultSet columns = statement.executeQuery("describe " + TABLE);
            while (columns.next()) headings.add(new Heading(columns.getString(1), columns.getString(2)));
        } catch (SQLException e) {
            throw database.explained(e);
        }
        return headings;
    }

    private static void println(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
