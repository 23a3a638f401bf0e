package moldau.cli.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.cli.Said;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.wire.batch.SchemaMark;

/// The values of one schema. Each way in writes them to the same topic, and each way out then reads all of it, so
/// every pair of ways is tried.
final class RoundTrip {
    private static final String JSON = "application/json";
    private static final int MARK_BYTES = 5;

    /// What the record at one offset must be.
    private record Written(String way, Sample sample) {}

    private final Ways ways;
    private final String topic;
    private final String mediaType;
    private final int schemaId;
    private final List<Sample> samples;
    private final List<Written> written = new ArrayList<>();

    /// @param format as the REST proxy names it
    RoundTrip(Ways ways, String topic, String format, int schemaId, List<Sample> samples) {
        this.ways = ways;
        this.topic = topic;
        this.mediaType = "application/vnd.kafka." + format + ".v2+json";
        this.schemaId = schemaId;
        this.samples = samples;
    }

    void writeByEachWay() throws IOException, InterruptedException {
        ways.write(topic, samples.stream().map(each -> SchemaMark.before(schemaId, each.payload())).toList());
        note("a serializer", samples);
        String table = consume("-o", "csv");
        String lines = consume("--decode", "-o", "json");
        String download = ways.getPage("/api/topics/" + topic + "/export");
        ways.command(download, "produce", topic, "--csv", "--encode");
        note("the console's export", samples);
        ways.command(table, "produce", topic, "--csv", "--encode");
        note("an export as CSV", samples);
        ways.command(lines, "produce", topic, "--json", "--encode");
        note("an export as JSON", samples);

        String plain = joined(each -> PlainJson.write(Sample.json(each.plain())), "\n");
        ways.command(plain, "produce", topic, "--encode");
        note("JSON Lines", samples);
        writeTable(samples.stream().filter(each -> each.plain().values().stream().allMatch(RoundTrip::fitsCell)
                && each.plain().values().stream().anyMatch(field -> field != null)).toList());
        ways.post("/topics/" + topic, JSON, plain);
        note("the REST proxy", samples);
        ways.post("/topics/" + topic, mediaType, "{\"value_schema_id\":" + schemaId + ",\"records\":["
                + joined(each -> "{\"value\":" + each.standard() + "}", ",") + "]}");
        note("API v2", samples);
        String cluster = JsonFields.read(ways.get("/v3/clusters", JSON)).objects("data").getFirst().text("cluster_id");
        ways.post("/v3/clusters/" + cluster + "/topics/" + topic + "/records", JSON,
                        joined(each -> "{\"value\":{\"data\":" + each.standard() + "}}", "\n"))
                .lines().forEach(report -> assertEquals(200, JsonFields.read(report).number("error_code"), report));
        note("API v3", samples);
    }

    /// A table that people write has no marks, so an empty text, a return or the branch of a union has no spelling.
    private static boolean fitsCell(Object field) {
        return !(field instanceof Sample.Choice || field instanceof String text && text.matches("(?s)|NaN|.*[\0\r].*"));
    }

    private void writeTable(List<Sample> rows) {
        if (rows.isEmpty()) return;
        List<String> names = rows.stream().flatMap(each -> each.plain().keySet().stream()).distinct().toList();
        var table = new StringBuilder(String.join(",", names));
        for (Sample row : rows) {
            table.append('\n').append(names.stream().map(row.plain()::get)
                    .map(it -> it == null ? "" : it instanceof String text ? text : PlainJson.write(Sample.json(it)))
                    .map(cell -> '"' + cell.replace("\"", "\"\"") + '"').collect(Collectors.joining(",")));
        }
        ways.command(table.toString(), "produce", topic, "--csv", "--encode", "--header-line", "1");
        note("a CSV file", rows);
    }

    void readByEachWay() throws IOException, InterruptedException {
        check("a deserializer", ways.read(topic), (sample, bytes) -> {
            byte[] payload = Arrays.copyOfRange(bytes, MARK_BYTES, bytes.length);
            return Arrays.equals(bytes, SchemaMark.before(schemaId, payload)) && sample.isPayload().test(payload);
        });
        checkPlain("consume", consume("--decode").lines().map(PlainJson::read).toList());
        checkPlain("consume -o json", values(consume("--decode", "-o", "json").lines().map(JsonFields::read).toList()));
        checkTable("consume -o csv", consume("-o", "csv"));
        checkTable("the console", ways.getPage("/api/topics/" + topic + "/export").substring(1));
        Said sql = ways.command("", "sql", "from " + topic + " order by _offset", "-o", "csv");
        checkTable("sql", sql.out());

        var pages = new ArrayList<Object>();
        var messages = new ArrayList<Object>();
        while (pages.size() < written.size()) {
            pages.addAll(values(JsonFields.read(ways.get("/topics/" + topic + "/records?limit=10000&offset="
                    + pages.size(), JSON)).objects("records")));
        }
        while (messages.size() < written.size()) {
            String path = "/topics/" + topic + "/partitions/0/messages?count=10000&offset=" + messages.size();
            messages.addAll(values(JsonFields.read("{\"all\":" + ways.get(path, mediaType) + "}").objects("all")));
        }
        checkPlain("the REST proxy", pages);
        check("Confluent's API", messages, (sample, json) -> sample.isStandard().test(PlainJson.write(json)));
    }

    private static List<Object> values(List<JsonFields> records) {
        return records.stream().map(each -> each.all().get("value")).toList();
    }

    private void checkPlain(String way, List<Object> shown) {
        check(way, shown, (sample, json) -> Sameness.ofJson(sample.plain(), json));
    }

    private void checkTable(String way, String table) throws IOException {
        List<Map<String, String>> rows;
        try (var reader = CsvReader.builder().ofNamedCsvRecord(table)) {
            rows = reader.stream().map(NamedCsvRecord::getFieldsAsMap).toList();
        }
        check(way, rows, (sample, row) -> sample.plain().entrySet().stream().allMatch(field -> {
            // SQL appends an underscore to a name that differs from another only in case.
            String cell = row.getOrDefault(field.getKey(), row.get(field.getKey() + "_"));
            return Sameness.ofCell(field.getValue(), cell);
        }));
    }

    private <T> void check(String way, List<T> shown, BiPredicate<Sample, T> isSame) {
        assertEquals(written.size(), shown.size(), "the records that came out by " + way);
        for (int i = 0; i < shown.size(); i++) {
            Written each = written.get(i);
            T came = shown.get(i);
            assertTrue(isSame.test(each.sample, came), () -> "in by " + each.way + ", out by " + way + ":\n"
                    + PlainJson.write(Sample.json(each.sample.plain())) + "\n"
                    + (came instanceof byte[] bytes ? HexFormat.of().formatHex(each.sample.payload()) + "\n"
                            + HexFormat.of().formatHex(bytes, MARK_BYTES, bytes.length) : PlainJson.write(came)));
        }
    }

    private String consume(String... options) {
        var words = new ArrayList<>(List.of("consume", topic, "--from-beginning", "--exit"));
        Collections.addAll(words, options);
        return ways.command("", words.toArray(String[]::new)).out();
    }

    private String joined(Function<Sample, String> spelling, String separator) {
        return samples.stream().map(spelling).collect(Collectors.joining(separator));
    }

    private void note(String way, List<Sample> sent) {
        for (Sample each : sent) written.add(new Written(way, each));
    }
}
