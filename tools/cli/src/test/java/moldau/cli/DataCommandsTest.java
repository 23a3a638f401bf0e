package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.failure.Exit;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Files into topics and out of them, and SQL on topics, against a node in this process.
@Tag("long")
@Tag("services")
class DataCommandsTest extends CommandsOnNode {
    private static final String ORDERS = """
            id,country,total,at
            1,DE,120.5,2026-03-01T12:00:00Z
            2,FR,30,2026-03-02T12:00:00Z
            3,DE,-7,2026-03-03T12:00:00Z
            """;

    @BeforeAll
    static void fillOrders() {
        fill("orders", ORDERS, "--csv", "--key-column", "ID", "--time-column", "at");
    }

    @Test
    void rowsBecomeRecordsWithKeysAndTimes() {
        assertEquals("1 2026-03-01T12:00:00Z {\"id\":1,\"country\":\"DE\",\"total\":120.5,"
                + "\"at\":\"2026-03-01T12:00:00Z\"}\n", read("orders", "-n", "1", "-f", "%k %d{iso} %v\\n"));
        assertEquals("_key,total\n\"1\",120.5\n\"3\",-7\n",
                read("orders", "-o", "csv", "--columns", "_key,total", "--where", "country = 'DE'"));
    }

    @Test
    void anExportHasNoFormulasAndIsReadBackAsItWas() {
        String values = """
                {"note":"=1+1","zip":"10115","n":-1.50,"tags":["a,b"],"-x":true}
                {"note":"'@you\\nand \\"me\\"","zip":"","n":2}
                +plain text
                {"note":null}
                """;
        fill("notes", values, "-k", "@key");

        String export = read("notes", "-o", "csv");
        fill("notes-again", export, "--csv");

        assertTrue(export.startsWith("_timestamp,_partition,_offset,_key,note,zip,n,tags,'-x,_value\n"), export);
        assertTrue(export.contains(",0,0,'@key,'=1+1,\"10115\",-1.50,\"[\"\"a,b\"\"]\",true,\n"), export);
        assertEquals(read("notes", "-f", "%d %k %v\\n"), read("notes-again", "-f", "%d %k %v\\n"));
    }

    @Test
    void aSchemaDecidesTheTypesAndARowThatBreaksItWritesNothing() throws IOException {
        register("parcels-value", "parcel.avsc", """
                {"type":"record","name":"Parcel","fields":[{"name":"zip_code","type":"string"},
                 {"name":"grams","type":"int"},{"name":"fragile","type":"boolean","default":false}]}""");
        fill("parcels", "Zip Code;Grams;Fragile\n10115;0250;\n20095;7;TRUE\n", "--csv", "--encode");

        Said refused = say("zip_code,grams\n10115,1\n10115,2.5\n", "produce", "parcels", "--csv", "--encode");

        assertTrue(refused.err().contains("line 3, the value: grams must be int"), refused.err());
        assertEquals("""
                {"zip_code":"10115","grams":250,"fragile":false}
                {"zip_code":"20095","grams":7,"fragile":true}
                """, read("parcels", "--decode"));
        assertEquals("g\n257\n", sql("select sum(grams) g from parcels"));
    }

    @Test
    void linesMayEndWithReturnsAndBlankLinesAtTheEndAreNoError() {
        fill("lines", "one\rtwo\r");
        ok("a:three\n\n", "produce", "lines", "-f", "%k:%v\\n");

        assertEquals("one\ntwo\nthree\n", read("lines"));
    }

    @Test
    void aRecordThatIsTooLargeIsNamedByItsLine() {
        fill("large", "");

        Said said = say("a\nb\n" + "c".repeat(2_000_000) + "\n", "produce", "large");

        assertEquals(Exit.FAILED, said.exit());
        assertTrue(said.err().contains("line 3"), said.err());
    }

    @Test
    void aRowThatTheTopicWouldRefuseOrDeleteStopsTheImportBeforeItWrites() {
        ok("", "topic", "create", "strict", "-p", "1", "-c", "cleanup.policy=compact,delete",
                "-c", "retention.ms=86400000", "-c", "max.message.bytes=1000");

        Map.of("2,2020-01-01,", "retention would delete", "2,2262-01-05,", "too far in the future", ",,x", "has no key",
                "2,," + "x".repeat(1_000), "max.message.bytes", "2,202512291030,", "--time-format yyyyMMddHHmm")
                .forEach((row, cause) -> {
                    Said said = say("id,at,note\n1,,x\n" + row + "\n",
                            "produce", "strict", "--csv", "--key-column", "id", "--time-column", "at",
                            "--allow-missing");
                    assertEquals(Exit.FAILED, said.exit(), cause);
                    assertTrue(said.err().contains("line 3: ") && said.err().contains(cause), said.err());
                });
        assertEquals("", read("strict"));
    }

    @Test
    void anImportTakesTheFormatAndZoneOfItsTimesAndSaysWhatItDid() {
        fill("local", "at\n2026-03-01 14:30\n2026-03-01T14:30:00Z\n",
                "--csv", "--time-column", "at", "--time-zone", "Europe/Prague");

        Said said = say("at;n\n01.07.2026 14:30;2,5\n", "produce", "local", "--csv", "--time-column", "at",
                "--time-format", "dd.MM.yyyy HH:mm", "--time-zone", "Europe/Prague");

        assertEquals("% 1 row to local; separator ';'; text: at; numbers with a decimal comma: n\n", said.err());
        assertEquals("2026-03-01T13:30:00Z\n2026-03-01T14:30:00Z\n2026-07-01T12:30:00Z\n",
                read("local", "-f", "%d{iso}\\n"));
    }

    @Test
    void eachExportedCellComesBackWithItsType() {
        String values = """
                {"a":"{\\"total\\":12}"}
                {"a":{"total":12}}
                {"a":"[1]"}
                {"a":"'[1]"}
                {"a":[1]}
                {"a":{}}
                {"a":"[draft]"}
                {"a":-5}
                {"a":"-5"}
                {"a":"-"}
                {"a":"five"}
                {"a":true}
                {"a":"true"}
                {"a":123456789012345678901234567890}
                """;
        fill("typed", values);

        fill("typed-again", read("typed", "-o", "csv"), "--csv");

        assertEquals(values, read("typed-again"));
    }

    @Test
    void anExportKeepsBytesNullsReturnsAndHeaders() {
        fill("exact", """
                {"keyBase64":"/w==","value":{"a":"x\\r\\ny","b":null},"headers":[{"key":"h","valueBase64":"AP8="}]}
                {"keyBase64":"/g==","value":{"a":"\u2003x"}}
                {"key":"\\\\xff","valueBase64":"eyJhIjoi/yJ9"}
                {"key":"0xff","value":{"a":"nul\\u0000"," b":1,"2026":-0.0}}
                {"key":"","value":""}
                {"key":"\\\\N","value":"\\\\N"}
                {"key":"gone","value":null}
                """, "--json");

        fill("exact-again", read("exact", "-o", "csv"), "--csv");

        assertEquals(read("exact", "-o", "json"), read("exact-again", "-o", "json").replace("exact-again", "exact"));
    }

    @Test
    void anEmptyRowIsATombstoneOnlyWithTheExportsMarkOrTheOption() throws IOException {
        register("people-value", "person.avsc", """
                {"type":"record","name":"Person","fields":[{"name":"name","type":"string"}]}""");
        String rows = """
                _timestamp,_partition,_offset,_key,name
                2026-03-01T12:00:00Z,0,0,a,""
                2026-03-01T12:00:01Z,0,1,a,
                """;
        fill("people", rows, "--csv", "--encode", "--tombstone");
        Said unasked = say(rows, "produce", "people", "--csv", "--encode");
        ok(read("people", "-o", "csv"), "produce", "people", "--csv", "--encode");

        Said selected = say(sql("from people"), "produce", "people", "--csv", "--encode");
        Said narrow = say(read("people", "-o", "csv", "--columns", "_timestamp,_partition,_offset,_key,age"),
                "produce", "people", "--csv");

        assertTrue(unasked.err().contains("line 3: the row has no fields"), unasked.err());
        assertTrue(selected.err().contains("line 3: the row has no fields"), selected.err());
        assertTrue(narrow.err().contains("line 2: the row has no fields"), narrow.err());
        assertEquals("t\nfalse\ntrue\nfalse\ntrue\n", sql("select _value is null t from people order by _offset"));
    }

    @Test
    void anExportWithAnEndHasTheColumnsOfItsLastRecords() {
        fill("long", "a {\"n\":1}\n".repeat(11_000) + "d {\"other\":2}\nb \nc text\n", "-f", "%k %v\\n", "--tombstone");
        String columns = "_timestamp,_partition,_offset,_key,n,other";

        String export = read("long", "-o", "csv");
        fill("long-again", export, "--csv");

        assertEquals(columns + ",_value", export.lines().findFirst().orElseThrow());
        assertEquals(export, read("long", "-o", "csv", "-g", "long"));
        assertTrue(read("long", "-o", "csv", "-n", "11001").matches("(?s)" + columns + "\n.*,11000,d,,2\n"));
        assertEquals(read("long", "-f", "%k %v\\n"), read("long-again", "-f", "%k %v\\n"));
    }

    @Test
    void anExportWithoutAnEndStopsBeforeARecordThatDoesNotFitAndCommitsNoMore() {
        fill("growing", "{\"n\":1}\n{\"n\":2}\n{\"n\":3}\n{\"n\":4,\"coupon\":\"A\"}\n{\"n\":5}\n");

        Said said = say("", "consume", "growing", "--from-beginning", "-g", "growing", "-o", "csv",
                "-X", "max.poll.records=2");

        assertEquals(List.of(Exit.FAILED, 4L), List.of(said.exit(), said.out().lines().count()), said.toString());
        assertTrue(said.err().contains("before offset 3 of growing-0") && said.err().contains("'coupon'"), said.err());
        assertEquals("3\n4\n", read("growing", "-g", "growing", "-f", "%o\\n"));
    }

    @Test
    void anExportHasAColumnForEachFieldOrIsRefused() {
        IntFunction<String> record = count -> IntStream.range(0, count).mapToObj(i -> "\"f" + i + "\":1")
                .collect(Collectors.joining(",", "{", "}\n"));
        fill("wide", record.apply(1_200) + record.apply(17_000));

        Said said = say("", "consume", "wide", "--from-beginning", "--exit", "-o", "csv");

        assertTrue(read("wide", "-o", "csv", "-n", "1").contains(",f1199\n"));
        assertTrue(said.exit() == Exit.FAILED && said.out().isEmpty() && said.err().contains("--columns"), said.err());
    }

    @Test
    void aFileOfJsonLinesIsCheckedAsAWholeAndAStreamStopsAtALineThatRetentionWouldDelete() throws IOException {
        ok("", "topic", "create", "week", "-p", "1", "-c", "retention.ms=604800000");
        String lines = "{\"value\":1}\n{\"value\":2,\"timestamp\":1000}\n";

        Said file = say("", "produce", "week", "--json", Files.writeString(directory.resolve("old"), lines).toString());
        String written = read("week");
        Said stream = say(lines, "produce", "week", "--json");

        assertEquals(List.of(Exit.FAILED, "", Exit.FAILED, "1\n"),
                List.of(file.exit(), written, stream.exit(), read("week")));
        for (Said each : List.of(file, stream)) assertTrue(each.err().contains("line 2: retention"), each.err());
    }

    @Test
    void anExportSaysWhichOffsetsAreDeleted() {
        fill("trimmed", "a\nb\nc\n");
        try (ClusterAdmin admin = ClusterAdmin.open(server.clientSettings())) {
            admin.offsets().deleteRecords(Map.of(new TopicPartition("trimmed", 0), 2L)).await().all();
        }

        Said said = say("", "consume", "trimmed", "-o", "0", "--exit");

        assertEquals("c\n% trimmed-0: offsets 0 to 1 are deleted\n", said.out() + said.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--partition", "--group"})
    void aReadWithAnEndFailsIfRetentionOvertakesIt(String option) {
        String topic = "overtaken" + option;
        fill(topic, ("x".repeat(1_000) + "\n").repeat(200), "-X", "batch.size=1");
        var err = new ByteArrayOutputStream();
        try (ClusterAdmin admin = ClusterAdmin.open(server.clientSettings())) {
            var out = new OutputStream() {
                private boolean isTrimmed;

                @Override
                public void write(int ignored) {
                    if (!isTrimmed) {
                        admin.offsets().deleteRecords(Map.of(new TopicPartition(topic, 0), 199L)).await().all();
                    }
                    isTrimmed = true;
                }
            };

            assertEquals(Exit.FAILED, Main.run(new Terminal(InputStream.nullInputStream(), new PrintStream(out),
                    new PrintStream(err), Map.of(), false, false, false), List.of("consume", topic, "-o", "start",
                    "--exit", option, "0", "-X", "max.partition.fetch.bytes=1", "-b", server.bootstrapServers())));
        }
        assertTrue(err.toString(StandardCharsets.UTF_8).contains("M-2044 RECORDS_DELETED"), err.toString());
    }

    @Test
    void nanosecondsAndLongNumbersAreKept() {
        fill("precise", """
                {"seen":"2026-03-01T12:00:00.123456789Z","big":18446744073709551615,"n":9007199254740993}
                {"seen":"2026-03-01T12:00:01Z","big":1,"n":0.5}
                """);

        Said cut = say("", "sql", "select max(seen)::date d, max(n) n, sum(big) b from precise", "-o", "csv");

        assertEquals("seen\n2026-03-01 12:00:00.123456789+00\n", sql("select seen from precise where big > 1"));
        assertEquals("d,n,b\n2026-03-01,9007199254740993.0,18446744073709551616\n", cut.out(), cut.err());
        ok("", "sql", "from precise", "--file", directory.resolve("precise.parquet").toString());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aResultThatFindsTheDiskFullIsAnErrorInEachFormat() throws IOException {
        Path full = Files.createSymbolicLink(directory.resolve("full"), Path.of("/dev/full"));
        for (String format : List.of("table", "csv", "json", "parquet")) {
            Said said = say("", "sql", "select 1", "-o", format, "--file", full.toString());
            assertEquals(Exit.FAILED, said.exit());
            assertTrue(said.err().contains("the result cannot be written to " + full), said.err());
        }
    }

    @Test
    void aConditionThatNoRecordCanMeetIsExplained() {
        Said said = say("", "consume", "orders", "--from-beginning", "--exit", "--where", "contry = 'DE'");

        assertEquals(1, said.exit());
        assertTrue(said.err().contains("has “contry” (the values have fields such as id, country"), said.err());
    }

    @Test
    void sqlGroupsAndJoinsTopics() throws IOException {
        fill("web.countries", "{\"code\":\"DE\",\"name\":\"=Germany\",\"capital\":{\"name\":\"Berlin\"}}\n");
        Path parquet = directory.resolve("orders.parquet");

        assertEquals("country  n  sum\nDE       2  113.5\nFR       1  30.0\n",
                ok("", "sql", "select country, count(*) n, sum(total) sum from Orders group by 1 order by 1;"));
        assertEquals("name,city,day\n'=Germany,Berlin,2026-03-03\n", sql("""
                with late as (select * from orders where "at" > '2026-03-02')
                select name, capital->>'name' city, "at"::date as day from late join "web.countries" on code = country
                """));
        assertEquals("{\"_key\":\"2\",\"total\":30.0}\n",
                ok("", "sql", "select _key, total from orders where id = 2", "-o", "json"));
        ok("", "sql", "from orders", "--file", parquet.toString());
        assertTrue(Files.readString(parquet, StandardCharsets.ISO_8859_1).matches("(?s)PAR1.*country.*PAR1"));
    }

    @Test
    void sqlReadsOnlyWhatItsBoundsAllow() {
        Map.of("_offset between 1 and 0 + 1", "1 1", "_timestamp >= timestamptz '2026-03-02' + interval 12 hour", "2 2",
                "o._partition in (1, 2)", "0 0", "_offset = 0 or _offset = 2", "2 3", "_offset < id - 1", "0 3",
                "_timestamp < '2026-03-02' and _offset <= 1", "1 2", "_timestamp > now() + interval 1 day", "0 0")
                .forEach((condition, expected) -> {
                    Said said = say("", "sql", "select count(*) from orders o where " + condition, "--stats");
                    assertEquals(expected, said.out().lines().toList().getLast() + " "
                            + said.err().split("\n")[0].replace("% orders: records read: ", ""), condition);
                });
    }

    @Test
    void sqlSeesOnlyCommittedRecords() {
        fill("bids", "");
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", server.bootstrapServers(),
                "transactional.id", "bidder"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (String each : List.of("aborted", "committed", "open")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("bids", each));
                producer.flush();
                if (each.equals("aborted")) producer.abortTransaction();
                if (each.equals("committed")) producer.commitTransaction();
            }

            assertEquals("_value\ncommitted\n", sql("select _value from bids"));
            String remark = say("", "sql", "select count(*) from bids").err();
            assertTrue(remark.contains("their transactions are open or aborted"), remark);
            Said export = say("", "consume", "bids", "--from-beginning", "--exit", "-o", "csv", "--columns", "_value");
            assertEquals("_value\ncommitted\n", export.out());
            assertTrue(export.err().contains("their transactions are open or aborted"), export.err());
        }
    }

    @Test
    void aRareValueIsNeitherRoundedNorDropped() {
        fill("mixed", IntStream.range(0, 3_000)
                .mapToObj(i -> i == 1_500 ? "{\"n\":0.5,\"rare\":true}" : "{\"n\":1}")
                .collect(Collectors.joining("\n")));

        assertEquals("n\n2999.5\n", sql("select sum(n) n from mixed"));
        assertEquals("_key,n,rare\n,0.5,true\n",
                sql("select * exclude (_timestamp, _partition, _offset) from mixed where n < 1"));
    }

    @Test
    void aColumnThatOneValueMakesMixedIsRefusedWhereverThatValueIs() {
        for (int odd : new int[] {0, 1_500}) {
            String topic = "prices" + odd;
            fill(topic, IntStream.range(0, 3_000)
                    .mapToObj(i -> "{\"id\":" + i + ",\"price\":" + (i == odd ? "\"n/a\"" : i) + "}")
                    .collect(Collectors.joining("\n")));

            for (String each : List.of("max(price)", "sum(price)")) {
                Said said = say("", "sql", "select " + each + " from " + topic);
                assertTrue(said.out().isEmpty() && said.err().contains("try_cast"), said.toString());
            }
            assertEquals("", say("", "sql", "select max(id) from " + topic).err());
            assertEquals("m\n2999.0\n", sql("select max(try_cast(price as double)) m from " + topic));
        }
    }

    @Test
    void keysHeadersTombstonesAndCompressionChangeNoRow() {
        fill("parts", "");
        var expected = new StringBuilder("_offset,n,ms\n");
        int offset = 0;
        for (String codec : List.of("none", "lz4")) {
            try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers",
                    server.bootstrapServers(), "compression.type", codec, "linger.ms", "10000"),
                    new StringSerializer(), new StringSerializer())) {
                for (int i = 0; i < 100; i++, offset++) {
                    long timeMs = 1_000_000 + (i % 2 == 0 ? 999 : -999) * i;
                    var record = new ProducerRecord<>("parts", 0, timeMs, i % 3 == 0 ? null : "k".repeat(i),
                            i % 7 == 0 ? null : "{\"pad\":\"" + "x".repeat(i) + "\",\"n\":" + i + "}");
                    if (i % 5 == 0) record.headers().add("source", new byte[i % 2]);
                    producer.send(record);
                    if (offset >= 3) expected.append(offset + "," + (i % 7 == 0 ? "" : i) + "," + timeMs + "\n");
                }
            }
        }

        assertEquals(expected.toString(),
                sql("select _offset, n, epoch_ms(_timestamp) ms from parts where _offset >= 3 order by 1"));
    }

    @Test
    void decimalsStayExact() throws IOException {
        register("ledger-value", "booking.avsc", """
                {"type":"record","name":"Booking","fields":[
                 {"name":"euros","type":["null",{"type":"bytes","logicalType":"decimal","precision":9,"scale":2}]},
                 {"name":"tokens","type":{"type":"bytes","logicalType":"decimal","precision":38,"scale":18}},
                 {"name":"huge","type":{"type":"bytes","logicalType":"decimal","precision":50,"scale":0}}]}""");
        String huge = "9".repeat(45);
        fill("ledger", """
                {"euros":0.10,"tokens":1.000000000000000001,"huge":1}
                {"euros":0.20,"tokens":0.000000000000000002,"huge":%s}
                {"euros":null,"tokens":0,"huge":1}
                """.formatted(huge), "--encode");

        assertEquals("e,t\n0.30,1.000000000000000003\n", sql("select sum(euros) e, sum(tokens) t from ledger"));
        assertEquals("[1][" + huge + "][1]", cells("select huge from ledger"));
    }

    @Test
    void fieldsThatDifferOnlyInCaseAreExplained() {
        fill("payments", "{\"Amount\":1,\"id\":1}\n{\"amount\":100,\"id\":2}\n");

        Said said = say("", "sql", "select sum(amount) from payments");

        assertTrue(said.out().isEmpty() && said.err().contains("\"amount_\""), said.err());
        assertEquals("s\n100\n", sql("select sum(amount_) s from payments"));
        assertEquals("", say("", "sql", "select sum(id) from payments").err());
    }

    @Test
    void aFieldInAnotherCaseIsExplainedWhereverItIs() {
        String usual = "{\"amount\":1}\n".repeat(1_100);
        fill("respelled", usual + "{\"Amount\":5}\n" + usual);

        Said said = say("", "sql", "select sum(Amount) from respelled");

        assertTrue(said.err().contains("\"Amount_\""), said.err());
    }

    @Test
    void keysThatAreNumbersNeedNoPermissionForSchemas() throws IOException {
        fill("numbered", "0000000000000007 {\"total\":5}\n0000000002dfa7da {\"total\":6}\n", "-f", "%k{hex} %v\\n");
        HttpServer registry = registryThatAnswers(403);
        try {
            String url = "http://127.0.0.1:" + registry.getAddress().getPort();
            String query = "select _key, total from numbered order by 2";

            assertEquals("_key,total\n7,5\n48211930,6\n",
                    ok("", "sql", query, "-o", "csv", "--registry", url, "--key-as", "integer"));
            assertEquals("s\n11\n", ok("", "sql", "select sum(total) s from numbered", "-o", "csv", "--registry", url));
            assertTrue(say("", "sql", query, "--registry", url).err().contains("--key-as"));
        } finally {
            registry.stop(0);
        }
    }

    @Test
    void keysAndValuesAreReadAsTheUserSays() {
        String uuid = "00000000-0100-4000-8000-0000000000ff";
        fill("binary", "fffffffffffffffe " + uuid.replace("-", "") + "\n01020304 7b7d\n616263 00\n",
                "-f", "%k{hex} %v{hex}\\n");

        assertEquals("-2 " + uuid + "\n16909060 {}\n",
                read("binary", "--key-as", "integer", "--value-as", "uuid", "-n", "2", "-f", "%k %v\\n"));
        assertEquals("0x7b7d\n", read("binary", "--key-as", "integer", "--value-as", "bytes", "--where", "key > 0"));
        assertEquals("_key\n0xfffffffffffffffe\n0x01020304\nabc\n",
                sql("select _key from \"binary\" order by _offset"));
        Said said = say("", "sql", "select sum(b._key) s, max(b._value) v, max(o._key) o from \"binary\" b, orders o"
                + " where o.id = 1", "--key-as", "binary=integer", "--value-as", "binary=uuid", "-o", "csv",
                "--skip-undecodable");
        assertEquals("s,v,o\n-2," + uuid + ",\"1\"\n", said.out(), said.err());
        assertTrue(said.err().contains("are left out: 2"), said.err());
        assertTrue(say("", "sql", "select _key from \"binary\"", "--key-as", "integer").err().contains("M-2083"));
        assertEquals(Exit.USAGE, say("", "consume", "binary", "--key-as", "long").exit());
    }

    private static HttpServer registryThatAnswers(int status) throws IOException {
        HttpServer registry = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        registry.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        registry.start();
        return registry;
    }

    @Test
    void aSchemaMayAskForANumberOfTwentyDigits() throws IOException {
        register("hashes-value", "hash.proto", "syntax = \"proto3\"; message Hash { uint64 sum = 1; }");
        fill("hashes", "sum\n18446744073709551615\n", "--csv", "--encode");

        assertEquals("{\"sum\":18446744073709551615}\n", read("hashes", "--decode"));
    }

    @Test
    void protobufsLongNumbersAreNumbers() throws IOException {
        register("meters-value", "meter.proto", "syntax = \"proto3\"; message Meter { string id = 1; int64 wh = 2; }");
        fill("meters", "id,wh\n7,9007199254740993\n8,2\n", "--csv", "--encode");

        assertEquals("id,wh\n\"7\",9007199254740995\n", sql("select min(id) id, sum(wh) wh from meters"));
    }

    @Test
    void protobufsLongNumbersAreNumbersInEachMessageAndInWrappers() throws IOException {
        register("bills-value", "bill.proto", """
                syntax = "proto3";
                import "google/protobuf/wrappers.proto";
                message Address { int64 zip = 1; }
                message Bill { string zip = 1; int64 pesos = 2; google.protobuf.Int64Value tip = 3; }""");
        fill("bills", """
                {"zip":"7","pesos":900,"tip":9}
                {"zip":"8","pesos":10000,"tip":10}
                """, "--encode", "--message", "Bill");

        assertEquals("z,p,t\n\"8\",10000,10\n", sql("select max(zip) z, max(pesos) p, max(tip) t from bills"));
    }

    @Test
    void keysAreSerializedAsThoseOfTheTopicAre() throws IOException {
        register("tickets-key", "ticket-key.avsc", "\"string\"");
        register("tickets-value", "ticket.avsc", """
                {"type":"record","name":"Ticket","fields":[{"name":"note","type":"string"}]}""");
        fill("tickets", "{\"note\":\"a\"}\n", "--encode", "--key-schema", "tickets-key", "-k", "t1");
        String export = read("tickets", "-o", "csv");

        register("tickets-key", "ticket-key.avsc", "[\"string\",\"long\"]");

        ok(export, "produce", "tickets", "--csv", "--encode");
        ok("note\nt1\n", "produce", "tickets", "--csv", "--encode", "--key-column", "note");
        String stored = read("tickets", "-n", "1", "-f", "%k{hex}");
        ok(stored + " {\"note\":\"a\"}\n", "produce", "tickets", "--encode", "-f", "%k{hex} %v\\n");
        Said asText = say("{\"note\":\"a\"}", "produce", "tickets", "--schema", "tickets-value", "-k", "t1");
        ok("{\"note\":\"a\"}", "produce", "tickets", "--encode", "--key-schema", "none", "-k", "t1");

        assertEquals((stored + "\n").repeat(4) + "7431\n", read("tickets", "-f", "%k{hex}\\n"));
        assertTrue(asText.exit() == Exit.FAILED && asText.err().contains("--key-schema"), asText.err());
    }

    @Test
    void aKeySchemaAppliesUnlessTheTopicsKeysArePlain() throws IOException {
        for (String each : List.of("fresh", "settled")) {
            register(each + "-key", "key.avsc", "\"string\"");
            register(each + "-value", "value.avsc", "\"int\"");
            fill(each, each.equals("fresh") ? "" : "1\n", "-k", "k");
            ok("1\n", "produce", each, "--encode", "-k", "k");
        }

        assertTrue(read("fresh", "-f", "%k{hex}").matches("00\\p{XDigit}{8}026b"));
        assertEquals("kk", read("settled", "-f", "%k"));
    }

    @Test
    void sqlReachesNoFileAndChangesNothing() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret.csv"), "word\nswordfish\n");
        Path copy = directory.resolve("copy.csv");

        for (String each : List.of("from read_csv('" + secret + "')", "from '" + secret + "'", "install httpfs",
                "copy orders to '" + copy + "'", "set enable_external_access = true", "select 1; select 2",
                "from query('from read_text(''" + secret + "'')')", "select nothing from orders", "from ordres")) {
            Said said = say("", "sql", each);
            assertTrue(said.exit() != Exit.OK && said.err().matches("(?s)error M-(2081|1003).*"), each + "\n" + said);
            assertFalse(said.toString().contains("swordfish"), each);
        }
        assertFalse(Files.exists(copy));
    }

    @Test
    void aGroupPrintsWhatItCommitsWhenTheRegistryFailsDuringAnExport() throws IOException {
        fill("half-encoded", "{\"id\":17}\n\0\0\0\0\1x\n");
        HttpServer registry = registryThatAnswers(503);
        try {
            Said said = say("", "consume", "half-encoded", "-g", "exporters", "--from-beginning", "--exit",
                    "-o", "csv", "--registry", "http://127.0.0.1:" + registry.getAddress().getPort());

            assertTrue(said.exit() != Exit.OK && said.out().contains(",17"), said.toString());
        } finally {
            registry.stop(0);
        }
    }
}
