package moldau.cli.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Random queries over random nested records give what plain DuckDB gives for the same rows, as JSON and as Parquet.
/// `-Dsql.queries=N` sets how many each format gets, and `-Dsql.seed` draws others. `-Dsql.files=DIRECTORY` also
/// queries each JSON file in there.
@Tag("long")
@Tag("services")
@Timeout(1800)
class DuckDbAgreesTest {
    private static final int QUERIES = Integer.getInteger("sql.queries", 15);
    private static final long SEED = Long.getLong("sql.seed", 1);
    private static final int QUERIES_PER_TOPIC = 20;
    private static final int ROWS = 120;
    private static final Pattern FRACTION = Pattern.compile("(?<=[:,\\[])-?\\d+\\.\\d+(?=[,}\\]])");

    @TempDir
    static Path directory;

    private static Ways ways;
    private static PlainDuckDb judge;

    @BeforeAll
    static void start() throws SQLException {
        ways = new Ways(directory);
        judge = new PlainDuckDb();
    }

    @AfterAll
    static void stop() throws SQLException {
        ways.close();
        judge.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "avsc", "proto"})
    void randomRecords(String format) throws IOException {
        var scalars = new Scalars(new Random(SEED + format.hashCode()));
        boolean hasSchema = !format.equals("json");
        for (int done = 0; done < QUERIES; done += QUERIES_PER_TOPIC) {
            String topic = format + done;
            var rows = new NestedRows(scalars);
            if (hasSchema) {
                Path schema = Files.writeString(directory.resolve(topic + "." + format),
                        format.equals("avsc") ? rows.avro() : rows.protobuf());
                ways.command("", "schema", "add", topic + "-value", schema.toString());
            }
            Path file = Files.write(directory.resolve("rows.jsonl"), Stream.generate(rows::row).limit(ROWS).toList());
            load(topic, file, hasSchema ? "--encode" : "--json-values", "columns = " + rows.columns(hasSchema));
            if (hasSchema) compareAsParquet("select columns('^f') from " + topic + " order by _offset");
            compare(topic, scalars, Math.min(QUERIES_PER_TOPIC, QUERIES - done));
        }
    }

    @Test
    void filesWhoseTypesBothInfer() throws IOException {
        var files = new ArrayList<>(List.of(Files.writeString(directory.resolve("few.json"), """
                [{"a": {"n": 4, "tags": []}}, {"a": {"n": 4.4, "tags": ["x", null], "b": {"c": [[1], [2.5, 3]]}}},
                 {"a": null, "d": [{"e": true}, {"f": "9"}, null]}]""")));
        if (System.getProperty("sql.files") != null) {
            try (Stream<Path> more = Files.list(Path.of(System.getProperty("sql.files")))) {
                more.sorted().forEach(files::add);
            }
        }
        for (Path each : files) {
            String topic = each.getFileName().toString().replaceAll("\\W", "_");
            load(topic, each, "--json-values", "sample_size = -1");
            compare(topic, new Scalars(new Random(SEED)), Math.min(QUERIES, QUERIES_PER_TOPIC));
        }
    }

    private static void load(String topic, Path file, String option, String reading) {
        ways.command("", "topic", "create", topic, "-p", "1");
        ways.command("", "produce", topic, option, file.toString());
        judge.column("create table " + topic + " as select row_number() over () - 1 as _offset, * from read_json('"
                + file + "', " + reading + ")");
    }

    private static void compare(String topic, Scalars scalars, int count) {
        var queries = new NestedQueries(judge, scalars, topic);
        for (int i = 0; i < count; i++) {
            String query = queries.next();
            if (scalars.oneIn(3)) {
                compareAsParquet(query);
            } else {
                assertEquals(rows(query), byValue(ways.command("", "sql", query, "-o", "json").out().lines()),
                        "seed " + SEED + ": " + query);
            }
        }
    }

    private static void compareAsParquet(String query) {
        Path file = directory.resolve(UUID.randomUUID() + ".parquet");
        ways.command("", "sql", query, "--file", file.toString());
        String ours = "from '" + file + "'";
        assertEquals(types(query), types(ours), "seed " + SEED + ": " + query);
        assertEquals(rows(query), rows(ours), "seed " + SEED + ": " + query);
    }

    private static List<String> rows(String query) {
        return byValue(judge.column("select to_json(found)::varchar from (" + query + ") found").stream());
    }

    /// Without a schema, a number with few places is a decimal for us and a double for DuckDB, so 1.50 must equal
    /// 1.5.
    private static List<String> byValue(Stream<String> rows) {
        return rows.map(row -> FRACTION.matcher(row)
                .replaceAll(each -> new BigDecimal(each.group()).stripTrailingZeros().toPlainString())).toList();
    }

    private static List<String> types(String query) {
        return judge.column("select column_type from (describe " + query + ")").stream()
                .map(each -> each.replaceAll("DECIMAL\\(28,[1-6]\\)", "DOUBLE")).toList();
    }
}
