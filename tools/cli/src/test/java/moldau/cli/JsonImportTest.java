package moldau.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import moldau.base.failure.Exit;
import org.junit.jupiter.api.Test;

/// JSON files become records, and a number that may be a time is read right or refused.
class JsonImportTest extends CommandsOnNode {
    private static final String ONE = "{\"u\":{\"id\":7},\"t\":1772618400,\"n\":1.10,\"s\":\"č 😀\"}";
    private static final String TWO = "{\"u\":{\"id\":\"b\"},\"t\":\"2026-03-04T12:00+01:00\",\"n\":-1e400}";
    private static final String ARRAY = "[\r\n  " + ONE + ",\r\n  " + TWO + "\r\n]\r\n";

    private static String file(String name, byte[] bytes) throws IOException {
        return Files.write(directory.resolve(name), bytes).toString();
    }

    private static byte[] gzip(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private static void assertSays(int exit, String text, Said said) {
        assertTrue(said.exit() == exit && said.err().contains(text), said.toString());
    }

    @Test
    void aFileInAnotherEncodingIsNamedBeforeAnythingIsSent() throws IOException {
        String clean = file("clean.csv", "name\nAnn\n".getBytes(UTF_8));
        String czech = file("czech.csv", ("name\n" + "Bob\n".repeat(50_000) + "Dvořák\n").getBytes("windows-1250"));
        String lines = file("lines.txt", "one\ntwo\n".getBytes(UTF_16));
        fill("encodings", "");

        for (String text : List.of("czech.csv", "line 50002: the text is not valid UTF-8", "--charset windows-1252")) {
            assertSays(Exit.FAILED, text, say("", "produce", "encodings", "--csv", clean, czech));
        }
        assertSays(Exit.FAILED, "lines.txt is UTF-16; convert it", say("", "produce", "encodings", clean, lines));
        assertSays(Exit.FAILED, "an Excel workbook", say("PK\3\4\n", "produce", "encodings", "--csv"));
        String json = file("czech.json", "[\"Dvořák\"]".getBytes("windows-1250"));
        assertSays(Exit.FAILED, "--charset windows-1252", say("", "produce", "encodings", "--json-values", json));
        ok("", "produce", "encodings", "--json-values", json, "--charset", "windows-1250");

        assertEquals("\"Dvořák\"\n", read("encodings"));
    }

    @Test
    void arraysLinesAndGzipNeedNoOption() throws IOException {
        String lines = ONE + "\n" + TWO + "\n";

        fill("files", "", file("a.json", ARRAY.getBytes(UTF_8)), file("B.JSON", ARRAY.getBytes(UTF_16)),
                file("c.json.gz", gzip(ARRAY)), file("d.gz", gzip(lines)),
                file("e.json", lines.replace("{", "{\n").getBytes(UTF_8)));

        assertEquals(lines.repeat(5), read("files"));
    }

    @Test
    void jsonWhoseLinesMayBeNoRecordsNeedsAnOption() throws IOException {
        fill("hinted", "");

        for (String each : List.of("[{\"a\":1}]\n\n", ARRAY, "{\n\"a\":1}\n")) {
            assertSays(Exit.FAILED, "--json-values", say(each, "produce", "hinted"));
            assertSays(Exit.FAILED, "--whole", say("", "produce", "hinted", file("saved.txt", each.getBytes(UTF_8))));
        }
        assertSays(Exit.OK, "--array-field", say("{\"all\":[{},{}]}", "produce", "hinted", "--json-values"));
        ok("[1]\n[2]\n", "produce", "hinted", "--json-values");
        ok("[{}]\n[{}]\n", "produce", "hinted");
        ok("[{}]\n", "produce", "hinted", "-D", "\\n");

        assertEquals("{\"all\":[{},{}]}\n[1]\n[2]\n[{}]\n[{}]\n[{}]\n", read("hinted"));
    }

    @Test
    void fieldsGiveKeysAndTimes() {
        fill("keyed", "");

        Said said = say("{\"data\":{\"other\":[1],\"all\":" + ARRAY + "}}", "produce", "keyed",
                "--array-field", "data.all", "--key-field", "u.id", "--time-field", "t");

        assertSays(Exit.OK, "2 rows", said);
        assertEquals("7 1772618400000\nb 1772622000000\n", read("keyed", "-f", "%k %d\\n"));
    }

    @Test
    void anInputWithAnErrorWritesNothing() throws IOException {
        fill("none", "");

        Map.of(ONE + "\n{\"t\":", "line 2", ONE + "\n{\"t\":20260304}", "may be a date",
                ONE + "\n{\"T\":1}", "--allow-missing", "{\"t\":86400000000}", "--time-unit",
                "[" + ONE + ",{\"t\":46085}]", "element of the array", "{\"t\":1,\"t\":2}", "Duplicate")
                .forEach((input, cause) ->
                        assertSays(Exit.FAILED, cause, say(input, "produce", "none", "--time-field", "t")));
        assertSays(Exit.FAILED, "damaged or incomplete",
                say("", "produce", "none", file("cut.gz", Arrays.copyOf(gzip(ARRAY), 60))));

        assertEquals("", read("none"));
    }

    @Test
    void theRecordsOfKcatAndOfTheConsoleComeIn() {
        fill("copied", """
                {"topic":"t","partition":0,"offset":5,"tstype":"create","ts":1772618400000,"broker":1,\
                "headers":["h","1"],"key":"k","payload":"{\\"a\\":1}"}
                """, "--json");
        ok("""
                {
                  "topic": "t", "partition": 0, "offset": "5", "timestamp": "2026-03-04T10:00:00.000Z", "key": "k",
                  "value": { "a": 1 }, "headers": [ { "name": "h", "value": "1" } ]
                }""", "produce", "copied", "--json");

        assertEquals("k 1772618400000 h=1 {\"a\":1}\n".repeat(2), read("copied", "-f", "%k %d %h %v\\n"));
    }

    @Test
    void secondsDoNotBecome1970InASchema() throws IOException {
        register("charges-value", "charge.avsc", """
                {"type":"record","name":"Charge","fields":[
                 {"name":"at","type":["null",{"type":"long","logicalType":"timestamp-millis"}]},
                 {"name":"days","default":[],"type":{"type":"array","items":{"type":"int","logicalType":"date"}}}]}""");
        fill("charges", "at\n1772618400\n", "--csv", "--encode", "--time-unit", "s");

        ok("{\"at\":1772618400000,\"days\":[20516]}", "produce", "charges", "--encode");

        assertSays(Exit.FAILED, "looks like seconds", say("at\n1772618400", "produce", "charges", "--csv", "--encode"));
        assertSays(Exit.FAILED, "looks like seconds",
                say("{\"at\":{\"long\":1772618400}}", "produce", "charges", "--encode"));
        assertSays(Exit.FAILED, "46085 is 2026-03-04 in a spreadsheet",
                say("{\"at\":null,\"days\":[46085]}", "produce", "charges", "--encode"));
        assertSays(Exit.FAILED, "which Europe/Prague repeats",
                say("at\n2026-10-25 02:30", "produce", "charges", "--csv", "--encode", "--time-zone", "Europe/Prague"));
        assertSays(Exit.FAILED, "looks like a date", say("{\"at\":20260304}", "produce", "charges", "--encode"));
        assertSays(Exit.FAILED, "days.* is a date",
                say("{\"at\":null,\"days\":[20260304]}", "produce", "charges", "--encode"));
        ok("{\"at\":1772618400}", "produce", "charges", "--encode", "--time-unit", "ms");

        assertEquals("at\n" + "2026-03-04T10:00:00Z\n".repeat(2) + "1970-01-21T12:23:38.400Z\n",
                read("charges", "-o", "csv", "--columns", "at"));
    }

    @Test
    void cellsHaveTheTypesThatConnectsSchemasMean() throws IOException {
        register("changes-value", "change.avsc", """
                {"type":"record","name":"Change","fields":[
                 {"name":"at","type":{"type":"long","connect.name":"org.apache.kafka.connect.data.Timestamp"}},
                 {"name":"sum","type":{"type":"bytes","connect.name":"org.apache.kafka.connect.data.Decimal",
                  "connect.parameters":{"scale":"2"}}}, {"name":"next","type":["null","Change"]}]}""");
        fill("changes", "at,sum,next\n2026-03-04 10:00,1250,\"{\"\"at\"\":0,\"\"sum\"\":1}\"\n", "--csv", "--encode");

        assertSays(Exit.FAILED, "looks like seconds",
                say("at,sum\n1772618400,1", "produce", "changes", "--csv", "--encode"));
        assertEquals("at,sum,next.sum\n2026-03-04T10:00:00Z,1250.00,1.00\n",
                read("changes", "-o", "csv", "--columns", "at,sum,next.sum"));
    }

    @Test
    void secondsAreNotTakenForMillisecondsInSilence() {
        fill("stamped", "");

        assertSays(Exit.FAILED, "looks like seconds", say("1772618400 a\n", "produce", "stamped", "-f", "%d %v\\n"));
        assertSays(Exit.FAILED, "--time-unit", say("{\"ts\":1772618400,\"value\":1}", "produce", "stamped", "--json"));
        ok("1772618400 a\n", "produce", "stamped", "-f", "%d %v\\n", "--time-unit", "ms");
        ok("{\"ts\":1772618400,\"value\":1}", "produce", "stamped", "--json", "--time-unit", "s");
        assertSays(Exit.USAGE, "looks like seconds",
                say("", "group", "reset", "billing", "--topic", "stamped", "--to", "@1772618400", "--yes"));
        assertSays(Exit.USAGE, "looks like a date", say("", "consume", "stamped", "-o", "@20260304", "--exit"));
        assertSays(Exit.USAGE, "looks like seconds", say("", "topic", "trim", "stamped", "--before", "@1772618400"));
        assertSays(Exit.USAGE, "looks like microseconds",
                say("", "topic", "trim", "stamped", "--before", "@1772618400000000", "--yes"));
        assertSays(Exit.USAGE, "looks like seconds", say("", "restore", "backups", "--until", "1772618400"));
        assertEquals("1772618400 1772618400000 ",
                ok("", "consume", "stamped", "-o", "@1970-01-21T12:00Z", "--exit", "-f", "%d "));
    }
}
