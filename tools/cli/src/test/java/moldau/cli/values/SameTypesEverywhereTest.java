package moldau.cli.values;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.CsvReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import moldau.cli.values.TypedTopic.Field;
import moldau.cli.values.TypedTopic.Format;
import moldau.records.format.ParsedSchema;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import moldau.records.value.FieldPath;
import moldau.wire.batch.SchemaMark;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every tool gives each field of random records the same type and value, however the format stores it.
/// `-Dvalues.seed` draws other records, and a failure names its seed.
@Tag("long")
@Tag("services")
class SameTypesEverywhereTest {
    private static final long SEED = Long.getLong("values.seed", 1);

    @TempDir
    static Path directory;
    private static Ways ways;
    private static PlainDuckDb duckDb;

    private String topic;
    private List<Field> fields;

    @BeforeAll
    static void start() throws SQLException {
        ways = new Ways(directory);
        duckDb = new PlainDuckDb();
    }

    @AfterAll
    static void stop() throws SQLException {
        duckDb.close();
        ways.close();
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void inEachFormat(Format format) throws Exception {
        var records = new TypedTopic(format, new Scalars(new Random(SEED)));
        topic = format.name().toLowerCase(Locale.ROOT);
        fields = records.fields;
        try {
            write(format, records);
            // The whole value of Connect's converter is its schema and its payload, as they are stored.
            if (format != Format.CONNECT) checkWholeValues();
            checkCsv("consume -o csv", consume("-o", "csv"));
            checkCsv("the console's export", ways.getPage("/api/topics/" + topic + "/export").substring(1));
            checkConditions();
            checkSql();
            // A table has no columns for the fields of JSON without a schema.
            if (format != Format.PLAIN) checkTable();
            if (format != Format.PLAIN && format != Format.CONNECT) checkImports();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("-Dvalues.seed=" + SEED + ": " + e + "\n" + records.schema(), e);
        }
    }

    private void write(Format format, TypedTopic records) throws Exception {
        ways.command("", "topic", "create", topic, "-p", "1");
        if (format == Format.PLAIN || format == Format.CONNECT) {
            ways.write(topic, records.records().stream().map(each -> each.getBytes(StandardCharsets.UTF_8)).toList());
            return;
        }
        SchemaType type = format == Format.JSON_SCHEMA ? SchemaType.JSON : SchemaType.valueOf(format.name());
        String file = topic + (type == SchemaType.AVRO ? ".avsc" : type == SchemaType.JSON ? ".json" : ".proto");
        Files.writeString(directory.resolve(file), records.schema());
        ways.command("", "schema", "add", topic + "-value", directory.resolve(file).toString());
        int id = JsonFields.read(ways.getPage("/subjects/" + topic + "-value/versions/latest")).number("id");
        ParsedSchema schema = type.parse(records.schema(), new LinkedHashMap<>());
        ways.write(topic, records.records().stream()
                .map(each -> SchemaMark.before(id, schema.encode(PlainJson.read(each), null))).toList());
    }

    private void checkWholeValues() throws Exception {
        checkJson("consume", consume("--decode").lines().map(PlainJson::read).toList());
        checkJson("the REST proxy", JsonFields.read(ways.get("/topics/" + topic + "/records", "application/json"))
                .objects("records").stream().map(each -> each.all().get("value")).toList());
        checkJson("the console", JsonFields.read(ways.getPage("/api/topics/" + topic + "/records")).objects("records")
                .stream().sorted(Comparator.comparing(each -> each.number("offset")))
                .map(each -> PlainJson.read(each.text("value"))).toList());
    }

    private void checkJson(String way, List<Object> records) {
        for (Field field : fields) {
            check(way, field, records.stream().map(each -> FieldPath.within(each, field.path()))
                    .map(each -> assertInstanceOf(field.meaning().inJson(), each, way + ", " + field.path()).toString())
                    .toList());
        }
    }

    private void checkCsv(String way, String table) throws Exception {
        try (var reader = CsvReader.builder().ofNamedCsvRecord(table)) {
            var rows = reader.stream().toList();
            for (Field field : fields) {
                // Spreadsheets would take Base64 that begins with a plus sign for a formula.
                check(way, field, rows.stream().map(row -> row.getField(field.name()).replaceFirst("^'", ""))
                        .map(cell -> field.place() == TypedTopic.Place.TOP ? cell
                                : FieldPath.within(Map.of(field.name(), PlainJson.read(cell)), field.path()).toString())
                        .toList());
            }
        }
    }

    private void checkConditions() {
        String condition = fields.stream().filter(each -> each.meaning() != Meaning.BYTES)
                .map(each -> each.path() + " = " + PlainJson.write(each.values().getFirst()))
                .collect(Collectors.joining(" and "));
        assertEquals("0", consume("--where", condition, "-f", "%o"), condition);
    }

    private void checkSql() {
        String query = "from " + topic + " order by _offset";
        checkJson("sql", ways.command("", "sql", query, "-o", "json").out().lines().map(PlainJson::read).toList());
        String types = fields.stream().map(each -> "typeof(" + each.inSql() + ") " + each.name())
                .collect(Collectors.joining(", ", "select ", " from " + topic + " limit 1"));
        JsonFields found = JsonFields.read(ways.command("", "sql", types, "-o", "json").out());
        for (Field each : fields) checkType("sql", each, found.text(each.name()));
        Path file = directory.resolve(topic + ".parquet");
        ways.command("", "sql", query, "-o", "parquet", "--file", file.toString());
        checkParquet("the Parquet export", file.toString());
    }

    private void checkTable() {
        Path lake = directory.resolve("lake-" + topic);
        ways.command("", "table", "run", topic, "--to", lake.toString(), "--until-caught-up");
        checkParquet("the table", lake + "/**/*.parquet");
    }

    private void checkParquet(String way, String files) {
        String from = " from read_parquet('" + files + "') order by _offset";
        for (Field each : fields) {
            String type = duckDb.column("select typeof(" + each.inSql() + ")" + from).getFirst();
            // Several engines that read tables have no type for a time of day.
            boolean isText = each.meaning() == Meaning.TIME && way.equals("the table");
            if (!isText) checkType(way, each, type);
            String text = type.equals("BLOB") ? "base64(" + each.inSql() + ")" : each.inSql() + "::varchar";
            check(way, each, duckDb.column("select " + text + from));
        }
    }

    private void checkImports() {
        List<byte[]> stored = ways.read(topic);
        String table = consume("-o", "csv");
        ways.command(consume("--decode"), "produce", topic, "--encode");
        ways.command(table, "produce", topic, "--csv", "--encode");
        List<byte[]> all = ways.read(topic);
        assertEquals(3 * stored.size(), all.size());
        for (int i = stored.size(); i < all.size(); i++) {
            assertArrayEquals(stored.get(i % stored.size()), all.get(i), "the import at offset " + i);
        }
    }

    private static void checkType(String way, Field field, String type) {
        assertTrue(type.matches(field.meaning().sqlType), way + " gives " + field.path() + " the type " + type);
    }

    private static void check(String way, Field field, List<String> shown) {
        assertEquals(field.values(), shown.stream().map(field.meaning().parser).toList(), way + ", " + field.path());
    }

    private String consume(String... options) {
        var words = new ArrayList<>(List.of("consume", topic, "--from-beginning", "--exit"));
        Collections.addAll(words, options);
        return ways.command("", words.toArray(String[]::new)).out();
    }
}
