package moldau.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import moldau.base.failure.Exit;
import org.junit.jupiter.api.Test;

/// What pandas, polars and Pydantic write goes through the commands. [DataFramesTest] runs those programs themselves.
class PythonDataTest extends CommandsOnNode {
    private static final String PERSON = """
            {"$defs": {"Kind": {"enum": ["1", "2"], "type": "string"}}, "type": "object", "required": ["id", "note"],
             "properties": {"id": {"type": "integer"}, "zip": {"anyOf": [{"type": "string"}, {"type": "null"}]},
              "kind": {"$ref": "#/$defs/Kind"}, "note": {"anyOf": [{"type": "number"}, {"type": "null"}]},
              "more": {"anyOf": [{"type": "object"}, {"type": "null"}]},
              "at": {"anyOf": [{"type": "string", "format": "date-time"}, {"type": "null"}]}}}""";

    private static Said export(String topic, String... options) {
        return say("", Stream.concat(Stream.of("consume", topic, "--from-beginning", "--exit", "-o", "csv"),
                Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void declaredNumbersAreExportedAsNumbersAndGuardedTextsAreCounted() throws IOException {
        register("pay-value", "pay.proto", """
                syntax = "proto3"; message Payment { int64 cents = 1; string phone = 2; double rate = 3; }""");
        fill("pay", "{\"cents\":-500,\"phone\":\"+4912\",\"rate\":-Infinity}", "--encode");

        Said guarded = export("pay", "--columns", "cents,phone,rate");
        Said plain = export("pay", "--columns", "cents,phone,rate", "--plain");

        assertEquals("cents,phone,rate\n-500,'+4912,-Infinity\n", guarded.out());
        assertTrue(guarded.err().contains("apostrophe") && guarded.err().contains(": 1, in 'phone'"), guarded.err());
        assertEquals(new Said(Exit.OK, "cents,phone,rate\n-500,+4912,-Infinity\n", ""), plain);
        assertTrue(export("pay").out().contains(",-500,'+4912,-Infinity\n"));
        assertEquals("phone,rate\n+4912,-inf\n", ok("", "sql", "select phone, rate from pay", "-o", "csv", "--plain"));
    }

    @Test
    void anExportThatPandasHasSavedKeepsItsNumbersSpacesAndNaN() {
        fill("saved", """
                ,_timestamp,_partition,_offset,_key,p,word,_nonfinite
                0,2026-03-01 08:00:00+00:00,0,0,a,2e-05, padded ,
                1,2026-03-01 08:00:00+00:00,0,1,b,,Infinity,"[""p""]"
                2,2026-03-01 08:00:00+00:00,0,2,c,-inf,x,
                """, "--csv");

        assertEquals("""
                {"p":0.00002,"word":" padded "}
                {"p":NaN,"word":"Infinity"}
                {"p":-Infinity,"word":"x"}
                """, read("saved"));
    }

    @Test
    void aColumnOfNumbersMayHaveTheSpellingsOfDataFrames() {
        fill("spelled", "n,id,text\n0.5,1e10,\"a\r\nb\"\n1e20,inf,c\ninf,2e20,d\nnan,,e\n", "--csv");

        assertEquals("""
                {"n":0.5,"id":"1e10","text":"a\\r\\nb"}
                {"n":1E+20,"id":"inf","text":"c"}
                {"n":Infinity,"id":"2e20","text":"d"}
                {"n":null,"id":null,"text":"e"}
                """, read("spelled"));
    }

    @Test
    void pydanticsSchemaGivesTheTypesOfAnImport() throws IOException {
        ok("", "schema", "add", "people-value", "--type", "json",
                Files.writeString(directory.resolve("person.json"), PERSON).toString());

        fill("people", """
                id,zip,kind,note,more,at
                1.0,10115,1,,"{""a"":1}",2026-03-04 10:30:00.5
                2,,2,inf,,2026-03-04T10:30:00+0000
                """, "--csv", "--encode");

        assertEquals("""
                {"id":1,"zip":"10115","kind":"1","note":null,"more":{"a":1},"at":"2026-03-04T10:30:00.5"}
                {"id":2,"kind":"2","note":"Infinity","at":"2026-03-04T10:30:00Z"}
                """, read("people", "--decode"));
        assertEquals(Exit.FAILED, say("{\"id\":1,\"note\":1,\"at\":\"soon\"}", "produce", "people", "--encode").exit());
    }

    @Test
    void avroTakesTheTimesOfPandasPolarsAndSql() throws IOException {
        register("times-value", "times.avsc", """
                {"type":"record","name":"T","fields":[
                 {"name":"at","type":{"type":"long","logicalType":"timestamp-micros"}},
                 {"name":"day","type":{"type":"int","logicalType":"date"}}]}""");
        String rows =
                "at,day\n2026-03-04T10:30:00.000000+0000,2026-03-04 00:00:00\n2026-03-04 10:30:00+00,2026-03-04\n";
        fill("times", rows, "--csv", "--encode");

        ok("at,day\n2026-03-04 10:30:00,2026-03-04\n", "produce", "times", "--csv", "--encode");
        ok("at,day\n2026-03-04 11:30,2026-03-04\n", "produce", "times", "--csv", "--encode", "--time-zone", "+01:00");

        assertEquals("{\"at\":\"2026-03-04T10:30:00Z\",\"day\":\"2026-03-04\"}\n".repeat(4), read("times", "--decode"));
    }

    @Test
    void aBinaryFileIsSentOnlyAsOneRecord() throws IOException {
        fill("table", "{\"n\":1}\n{\"n\":2}\n");
        String parquet = directory.resolve("table.parquet").toString();
        ok("", "sql", "select n, repeat(chr(10), n) breaks from \"table\"", "--file", parquet);
        String unknown = Files.writeString(directory.resolve("model.bin"), "\u0080\u0004a\0b\nc\0.").toString();
        ok("", "topic", "create", "files", "-p", "1");

        for (Said each : List.of(say("", "produce", "files", parquet), say("", "produce", "files", unknown),
                say("PK\3\4\24\0\nrest", "produce", "files"), say("\4a\nb\0c\nd", "produce", "files"))) {
            assertTrue(each.exit() == Exit.FAILED && each.err().contains("--whole"), each.toString());
        }
        ok("", "produce", "files", "--whole", parquet, unknown);

        assertEquals("0\n1\n", read("files", "-f", "%o\\n"));
    }

    @Test
    void binaryInputThatLosesNothingAtLineBreaksNeedsNoOption() throws IOException {
        String whole = Files.writeString(directory.resolve("small.zip"), "PK\3\4\24\0rest").toString();
        String packed = Files.writeString(directory.resolve("packed.bin"), "\1a\0b\n\2c\0d\n").toString();
        String log = Files.writeString(directory.resolve("fields.log"), "a\0b\nc\0d").toString();
        ok("", "topic", "create", "bytes", "-p", "1");

        ok("", "produce", "bytes", whole, packed, log);
        ok("PK\3\4\24\0rest", "produce", "bytes");

        assertEquals("10\n4\n4\n3\n3\n10\n", read("bytes", "-f", "%V\\n"));
    }

    @Test
    void onlyAPlainExportGetsAColumnForNaN() throws IOException {
        register("gauges-value", "gauges.proto", """
                syntax = "proto3"; message Gauge { int32 n = 1; double t = 2; }""");
        fill("gauges", "{\"n\":1,\"t\":NaN}", "--encode");
        fill("loose", "{\"n\":1,\"t\":NaN}");
        String columns = "_timestamp,_partition,_offset,_key,n,t";

        Said guarded = export("gauges");

        assertTrue(guarded.out().startsWith(columns + "\n") && guarded.err().contains("1, in 't'"), guarded.toString());
        assertTrue(export("loose").out().startsWith(columns + ",_value\n"));
        assertTrue(export("gauges", "--plain").out().startsWith(columns + ",_nonfinite\n"));
    }

    @Test
    void aBareNaNIsNullInAQuery() {
        fill("readings",
                "[{\"t\":NaN,\"in\":{\"t\":NaN},\"s\":\"NaN\",\"n\":1},{\"t\":120.5,\"in\":{\"t\":1.5},\"n\":2}]",
                "--json-values");

        assertEquals("[1,120.5,1.5]", cells("select count(*) filter (t > 100), avg(t), max(\"in\".t) from readings"));
        assertEquals("{\"t\":null,\"s\":\"NaN\",\"v\":\"NaN\"}\n",
                ok("", "sql", "select t, s, 'NaN'::double v from readings where n = 1", "-o", "json"));
    }

    @Test
    void aResultCanBeCompressedAndKeepsItsSumsWholeInParquet() throws Exception {
        fill("sums", "{\"n\":9007199254740992}\n{\"n\":1}\n");
        Path csv = directory.resolve("sums.csv.gz");
        Path parquet = directory.resolve("sums.parquet");

        ok("", "sql", "select sum(n) n from sums", "--file", csv.toString());
        ok("", "sql", "select sum(n) n, sum(n) * 10000 large from sums", "--file", parquet.toString());

        try (var in = new GZIPInputStream(Files.newInputStream(csv));
                Connection duckDb = DriverManager.getConnection("jdbc:duckdb:")) {
            assertEquals("n\n9007199254740993\n", new String(in.readAllBytes(), UTF_8));
            ResultSet row = duckDb.createStatement().executeQuery("from '" + parquet + "'");
            assertTrue(row.next());
            assertEquals(List.of(9007199254740993L, new BigDecimal("90071992547409930000")),
                    List.of(row.getObject(1), row.getObject(2)));
        }
    }
}
