package moldau.cli.values;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A topic has records of two versions of an Avro schema. Whatever names fields reads both by the later version, and
/// whatever shows a whole value shows it as it was written.
@Timeout(180)
@Tag("long")
@Tag("services")
class SchemaVersionsTest {
    private static final String OLD = "{\"price\":10,\"gone\":1,\"items\":[{\"id\":7}]}";
    private static final String NEW = "{\"amount\":20,\"due\":\"2026-03-01\",\"items\":[]}";

    @TempDir
    static Path directory;

    private static Ways ways;

    @BeforeAll
    static void start() throws IOException {
        ways = new Ways(directory);
        ways.command("", "topic", "create", "carts", "-p", "1");
        write("carts", OLD, """
                {"type":"record","name":"Cart","fields":[{"name":"price","type":"long"},{"name":"gone","type":"int"},
                 {"name":"items","type":{"type":"array","items":
                  {"type":"record","name":"Item","fields":[{"name":"id","type":"int"}]}}}]}""");
        write("carts", NEW, """
                {"type":"record","name":"Cart","fields":[{"name":"amount","aliases":["price"],"type":"long"},
                 {"name":"due","type":{"type":"int","logicalType":"date"},"default":1},
                 {"name":"items","type":{"type":"array","items":{"type":"record","name":"Item","fields":[
                  {"name":"sku","aliases":["id"],"type":"int"},{"name":"n","type":"int","default":1}]}}}]}""");
    }

    @AfterAll
    static void stop() {
        ways.close();
    }

    private static void write(String topic, String value, String schema) throws IOException {
        ways.command("", "schema", "add", topic + "-value",
                Files.writeString(directory.resolve("schema.avsc"), schema).toString());
        ways.command(value, "produce", topic, "--encode");
    }

    private static String consume(String topic, String... options) {
        var words = new ArrayList<>(List.of("consume", topic, "--from-beginning", "--exit"));
        words.addAll(List.of(options));
        return ways.command("", words.toArray(String[]::new)).out();
    }

    private static String withoutRecordParts(String export) {
        return export.lines().map(each -> each.split(",", 5)[4]).collect(Collectors.joining("\n", "", "\n"));
    }

    @Test
    void sqlHasOneColumnForARenamedField() {
        String query = "select amount, due, gone, (items->0->>'sku')::int sku, (items->0->>'n')::int n from carts";

        assertEquals("amount,due,gone,sku,n\n10,1970-01-02,1,7,1\n20,2026-03-01,,,\n",
                ways.command("", "sql", query, "-o", "csv").out());
    }

    @Test
    void exportsHaveOneColumnForARenamedField() throws Exception {
        String expected = """
                amount,due,items,gone
                10,1970-01-02,"[{""sku"":7,""n"":1}]",1
                20,2026-03-01,[],
                """;

        assertEquals(expected, withoutRecordParts(consume("carts", "-o", "csv")));
        assertEquals(expected, withoutRecordParts(ways.getPage("/api/topics/carts/export")));
        assertEquals("amount,price,items.0.n\n10,10,1\n20,,\n",
                consume("carts", "-o", "csv", "--columns", "amount,price,items.0.n"));
    }

    @Test
    void conditionsFindAnOlderRecordByBothNamesAndShowItAsItWasWritten() throws Exception {
        for (String condition : List.of("amount = 10", "price = 10", "due < 2000-01-01", "items.0.sku = 7")) {
            String where = "where=" + URLEncoder.encode(condition, StandardCharsets.UTF_8);
            String inConsole = ways.getPage("/api/topics/carts/records?" + where);
            String byProxy = ways.get("/topics/carts/records?" + where, "application/json");

            assertEquals(OLD + "\n", consume("carts", "--decode", "--where", condition));
            assertTrue(inConsole.contains(OLD.replace("\"", "\\\"")), inConsole);
            assertTrue(byProxy.contains(OLD), byProxy);
            for (String each : List.of(inConsole, byProxy)) assertFalse(each.contains("amount"), each);
        }
    }

    @Test
    void theConsoleAndTheProxyTellOfRecordsThatAConditionCannotRead() throws Exception {
        ways.command("", "topic", "create", "torn", "-p", "1");
        ways.command("{\"n\":NaN,\"a\":1}\n{\"a\":1,\n", "produce", "torn");

        String inConsole = ways.getPage("/api/topics/torn/records?where=a%3D1");
        String byProxy = ways.get("/topics/torn/records?where=a%3D1", "application/json");

        assertTrue(inConsole.contains("NaN") && inConsole.contains("1 record could not be read"), inConsole);
        assertTrue(byProxy.contains("NaN") && byProxy.contains("\"unreadable\":1"), byProxy);
    }

    @Test
    void theProxyAppliesTheSchemaOfKeysAsThatOfValues() throws Exception {
        ways.command("", "topic", "create", "keyed", "-p", "1");
        ways.command("\"string\"", "schema", "add", "keyed-key", "-");
        ways.command("{}", "produce", "keyed", "--key-schema", "keyed-key", "-k", "a");
        ways.command("[\"string\",\"long\"]", "schema", "add", "keyed-key", "-");

        for (String query : List.of("key=a", "key_field=id", "key=a&schema=none&key_schema=none")) {
            ways.post("/topics/keyed?" + query, "application/json", "{\"id\":\"a\"}");
        }

        String stored = consume("keyed", "-n", "1", "-f", "%k{hex} ");
        assertEquals(stored.repeat(3) + "61 ", consume("keyed", "-f", "%k{hex} "));
    }

    @Test
    void theProxyLeavesKeysPlainIfTheTopicsKeysAre() throws Exception {
        for (String each : List.of("settled", "fresh")) {
            ways.command("", "topic", "create", each, "-p", "1");
            ways.command("\"string\"", "schema", "add", each + "-key", "-");
            if (each.equals("settled")) ways.command("{}", "produce", each, "-k", "a");
            ways.post("/topics/" + each + "?key=a", "application/json", "{}");
        }

        assertEquals("aa", consume("settled", "-f", "%k"));
        assertTrue(consume("fresh", "-f", "%k{hex}").matches("00\\p{XDigit}{8}0261"));
    }

    @Test
    void wholeValuesStayAsTheyWereWritten() throws Exception {
        String byConfluentsRoute =
                ways.get("/topics/carts/partitions/0/messages?offset=0", "application/vnd.kafka.avro.v2+json");

        assertEquals(OLD + "\n" + NEW + "\n", consume("carts", "--decode"));
        assertTrue(byConfluentsRoute.contains(OLD), byConfluentsRoute);
        assertEquals("p\n10\n", ways.command("", "sql",
                "select (_value->>'price')::int p from carts where amount = 10", "-o", "csv").out());
    }

    @Test
    void anExportKeepsTheBytesOfAFieldThatChangedBetweenStringAndBytes() throws IOException {
        String schema = """
                {"type":"record","name":"Note","fields":[{"name":"a","type":"%s"},
                 {"name":"b","type":["null","%s"]}]}""";
        ways.command("", "topic", "create", "notes", "-p", "1");
        ways.command("", "schema", "config", "notes-value", "--compatibility", "none");
        write("notes", "{\"a\":\"milk\",\"b\":\"dGVh\"}", schema.formatted("string", "bytes"));
        write("notes", "{\"a\":\"dGVh\",\"b\":null}", schema.formatted("bytes", "string"));

        ways.command(consume("notes", "-o", "csv"), "produce", "notes", "--csv", "--encode");

        assertEquals(List.of("{\"a\":\"bWlsaw==\",\"b\":\"tea\"}", "{\"a\":\"dGVh\",\"b\":null}"),
                consume("notes", "--decode").lines().skip(2).toList());
    }

    @Test
    void aNewFieldWithTheFormerNameOfAnotherGetsItsDefault() throws IOException {
        ways.command("", "topic", "create", "fees", "-p", "1");
        write("fees", "{\"price\":10}", """
                {"type":"record","name":"Fee","fields":[{"name":"price","type":"long"}]}""");
        write("fees", "{\"net\":20,\"price\":24}", """
                {"type":"record","name":"Fee","fields":[{"name":"net","aliases":["price"],"type":"long"},
                 {"name":"price","type":"long","default":-1}]}""");

        assertEquals("net,price\n10,-1\n20,24\n", withoutRecordParts(consume("fees", "-o", "csv")));
    }

    @Test
    void anExportOfOlderRecordsIsImportedByTheLatestSchemaWithTheBranchesOfItsUnions() throws IOException {
        String schema = """
                {"type":"record","name":"Event","fields":[{"name":"what","type":[
                 {"type":"record","name":"Paid","fields":%2$s},
                 {"type":"record","name":"%1$s","aliases":["Undone"],"fields":%2$s}]}]}""";
        ways.command("", "topic", "create", "events", "-p", "1");
        write("events", "{\"what\":{\"Undone\":{\"id\":1}}}",
                schema.formatted("Undone", "[{\"name\":\"id\",\"type\":\"int\"}]"));
        write("events", "{\"what\":{\"Paid\":{\"no\":2}}}",
                schema.formatted("Refunded", "[{\"name\":\"no\",\"aliases\":[\"id\"],\"type\":\"int\"}]"));

        ways.command(consume("events", "-o", "csv"), "produce", "events", "--csv", "--encode");

        assertEquals(List.of("{\"what\":{\"Refunded\":{\"no\":1}}}", "{\"what\":{\"Paid\":{\"no\":2}}}"),
                consume("events", "--decode").lines().skip(2).toList());
    }
}
