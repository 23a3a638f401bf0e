package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// SQL and conditions go by what a schema says that a value means, however it is stored.
@Tag("long")
@Tag("services")
class SchemaMeaningTest extends CommandsOnNode {
    private static final String ROW = """
            {"type":"record","name":"Envelope","fields":[{"name":"id","type":"int"},{"name":"made","type":"string"},
             {"name":"a","type":["null",{"type":"record","name":"Value","fields":[{"name":"s","type":"string"},
              {"name":"due","type":{"type":"int","connect.name":"io.debezium.time.Date"}},
              {"name":"days","type":{"type":"array","items":{"type":"int","connect.name":"io.debezium.time.Date"}}},
              {"name":"ts","type":["null",{"type":"long","connect.name":"io.debezium.time.%s"}]},
              {"name":"ns","type":{"type":"long","connect.name":"io.debezium.time.NanoTimestamp"}},
              {"name":"t","type":{"type":"long","connect.name":"io.debezium.time.MicroTime"}},
              {"name":"tt","type":{"type":"string","connect.name":"io.debezium.time.ZonedTime"}},
              {"name":"tz","type":{"type":"string","connect.name":"io.debezium.time.ZonedTimestamp"}},
              {"name":"k","type":{"type":"bytes","logicalType":"decimal","precision":3,"scale":-2}},
              {"name":"n","type":{"type":"record","name":"io.debezium.data.VariableScaleDecimal",
               "fields":[{"name":"scale","type":"int"},{"name":"value","type":"bytes"}]}}]}]}]}""";

    /// The first row is the earlier one in each field, although its texts sort later.
    @BeforeAll
    static void write() throws IOException {
        ok("", "schema", "config", "cdc-value", "--compatibility", "none");
        register("cdc-value", "cdc.avsc", ROW.formatted("Timestamp"));
        fill("cdc", """
                {"id":1,"made":"2026-03-01T14:00:00+05:00","a":{"s":"2026-03-01T10:00:00Z","due":20454,\
                "days":[-2147472691],\
                "ts":86400000,"ns":0,"t":3600000000,"tt":"10:00:00Z","tz":"2026-03-01T10:00:00Z","k":"DA==",\
                "n":{"scale":1,"value":"Dw=="}}}""", "--encode");
        ok("", "schema", "config", "cdc-value", "--compatibility", "none");
        register("cdc-value", "cdc.avsc", ROW.formatted("MicroTimestamp"));
        ok("""
                {"id":2,"made":"2026-03-01T13:00:00Z","a":{"s":"2026-03-01T10:00:00.000000005Z","due":20500,\
                "days":[20500,-2147472692],"ts":9223372036825200000,"ns":5,"t":86400000000,"tt":"10:00:00.5Z",\
                "tz":"2026-03-01T10:00:00.5Z","k":"DQ==","n":{"scale":0,"value":"Ag=="}}}""",
                "produce", "cdc", "--encode");
    }

    private static String offsets(String topic, String condition) {
        return read(topic, "--decode", "--where", condition, "-f", "%o");
    }

    private static void assertOnlySecondMatches(String topic, String... conditions) {
        assertAll(Stream.of(conditions).map(each -> () -> {
            assertEquals("[1]", cells("select _offset from " + topic + " where " + each), each);
            assertEquals("1", offsets(topic, each), each);
        }));
    }

    @Test
    void sqlAndConditionsCompareByMeaning() {
        assertOnlySecondMatches("cdc", "a.due >= '2026-02-01'", "a.ts != '1970-01-02 00:00:00+00:00'",
                "a.ns > '1970-01-01 00:00:00'", "a.t > '01:00'", "a.tt > '10:00:00'", "a.tz > '2026-03-01 10:00:00'",
                "a.k > 1250", "a.n > 1.75");
        for (String each : List.of("a.tt > '12:00:00+02:00'", "made > '2026-03-01 12:00'",
                "a.s > '2026-03-01 10:00:00'", "a.ts != '1970-01-02 02:00:00+02:00'")) {
            assertEquals("1", offsets("cdc", each), each);
        }
        assertEquals("1", offsets("cdc", "a.days.* > 2026-01-01"));
        assertEquals("1", offsets("cdc", "a.days.* > 9999-01-01"));
        assertEquals("[2]", cells("select id from cdc where a.days[-1] > now()"));
    }

    @Test
    void aTimeHasATimeTypeAndIsNoNumberOrText() {
        assertAnswers("""
                select a.due, a.ts, a.t, a.tz, a.days from cdc => ['2026-01-01','1970-01-02 00:00:00','01:00:00',\
                '2026-03-01 10:00:00+00',['-infinity']]['2026-02-16','infinity','24:00:00',\
                '2026-03-01 10:00:00.5+00',['2026-02-16','infinity']]
                select typeof(a.due), typeof(a.ts), typeof(a.ns), typeof(a.tt), typeof(made) from cdc limit 1 => \
                ['DATE','TIMESTAMP','TIMESTAMP_NS','TIME','VARCHAR']
                select month(a.due), a.due + 1, date '2026-01-31' - a.due from cdc limit 1 => [1,'2026-01-02',30]
                select sum(a.n), sum(a.k) from cdc => [3.5,2500]
                select id from cdc where made::timestamptz < '2026-03-01 12:00' => [1]
                select id from cdc where made < '2026-03-01 12:00' => refused: M-2082
                select id from cdc where a.ts = timestamptz '1970-01-02 02:00:00+02:00' => [1]
                select id from cdc where a.ts = '1970-01-02 02:00:00+02:00' => refused: ignore the offset
                select id from cdc where a.due > 20454 => refused: M-2081
                select a.due * 2 from cdc => refused: M-2081
                select length(a.due) from cdc => refused: M-2081""");
    }

    @Test
    void aDurationIsAnInterval() throws IOException {
        register("calls-value", "calls.avsc", """
                {"type":"record","name":"Call","fields":[
                 {"name":"began","type":{"type":"long","connect.name":"io.debezium.time.Timestamp"}},
                 {"name":"took","type":{"type":"long","connect.name":"io.debezium.time.MicroDuration"}}]}""");
        fill("calls", "{\"began\":1000,\"took\":60000000}", "--encode");

        assertEquals("['00:00:31',60000000]", cells("select (began + took / 2)::time, epoch_us(took) from calls"));
        fill("calls-again", sql("from calls"), "--csv", "--schema", "calls-value");
        assertEquals(read("calls", "--decode"), read("calls-again", "--decode"));
    }

    @Test
    void aRecordIsReadByTheLatestVersionOfItsOwnSubject() throws IOException {
        String schema = """
                {"type":"record","name":"%s","fields":[{"name":"cents","type":"long"}%s]}""";
        String added = ",{\"name\":\"off\",\"type\":\"long\",\"default\":%d}";
        register("shop.Order", "o.avsc", schema.formatted("shop.Order", ""));
        register("mixed-shop.Refund", "o.avsc", schema.formatted("shop.Refund", ""));
        fill("mixed", "{\"cents\":100}", "--schema", "shop.Order");
        ok("{\"cents\":100}", "produce", "mixed", "--schema", "mixed-shop.Refund");
        fill("mixed.dead", "{\"cents\":100}", "--schema", "mixed-shop.Refund");
        register("shop.Order", "o.avsc", schema.formatted("shop.Order", added.formatted(1)));
        register("mixed-shop.Refund", "o.avsc", schema.formatted("shop.Refund", added.formatted(2)));

        assertEquals("[99][98]", cells("select cents - off from mixed"));
        assertEquals("[98]", cells("select cents - off from \"mixed.dead\""));
        assertEquals("1", offsets("mixed", "off = 2"));

        register("other-value", "o.avsc", schema.formatted("shop.Refund", ""));
        assertEquals("[99][98]", cells("select cents - off from mixed"));
        assertAnswers("""
                select cents from "mixed.dead" => [100]
                select off from "mixed.dead" => refused: "off" not found""");
    }

    @Test
    void googlesAndConfluentsTypesHaveTheirMeaning() throws IOException {
        register("g-value", "g.proto", """
                syntax = "proto3"; import "google/type/date.proto"; import "google/type/timeofday.proto";
                import "google/protobuf/duration.proto"; import "confluent/type/decimal.proto";
                message G { google.type.Date d = 1; google.type.TimeOfDay t = 2; google.protobuf.Duration took = 3;
                  confluent.type.Decimal n = 4; }""");
        fill("g", """
                {"d":{"year":2025,"month":12,"day":31},"t":{"hours":9},"took":"9s",\
                "n":{"value":"Dw==","scale":1}}
                {"d":{"year":2026,"month":3,"day":1},"t":{"hours":10},"took":"10s","n":{"value":"Ag=="}}
                """, "--encode");

        assertOnlySecondMatches("g", "d = '2026-03-01'", "t > '09:30'", "took > '9.5s'", "n > 1.5");
        fill("g-again", sql("from g"), "--csv", "--schema", "g-value");
        assertEquals("""
                {"d":"2025-12-31","t":"09:00:00","took":"PT9S","n":1.5}
                {"d":"2026-03-01","t":"10:00:00","took":"PT10S","n":2.0}
                """, read("g-again", "--decode"));
    }

    @Test
    void olderProtobufRecordsAreReadAsAGeneratedClassWould() throws IOException {
        register("p-value", "p.proto", """
                syntax = "proto3"; message P { int64 cents = 1; S s = 2; repeated I items = 3; }
                enum S { NEW = 0; SENT = 1; } message I { string sku = 1; }""");
        fill("p", "{\"cents\":100,\"s\":\"SENT\",\"items\":[{}]}", "--encode");
        register("p-value", "p.proto", """
                syntax = "proto3"; message P { int64 total = 1; S s = 2; repeated I items = 3; bool gone = 4;
                  optional int32 maybe = 5; S was = 6; repeated string tags = 7; }
                enum S { NEW = 0; SHIPPED = 1; } message I { string sku = 1; int64 n = 2; }""");

        assertEquals("[100,'SHIPPED',0,false,null,'NEW',[]]",
                cells("select total, s, items[1].n, gone, maybe, was, tags from p"));
        assertEquals("0", offsets("p", "gone = false and items.*.n = 0 and total = 100"));
        assertFalse(read("p", "--decode").contains("gone"));
    }

    @Test
    void olderJsonRecordsGetTheDefaultsOfNewProperties() throws IOException {
        String schema = """
                {"type":"object","additionalProperties":false,"properties":{"n":{"type":"number","connect.type":"bytes",
                 "title":"org.apache.kafka.connect.data.Decimal","connect.parameters":{"scale":"1"}}%s}}""";
        register("j-value", "j.json", schema.formatted(""));
        fill("j", "{\"n\":0.1}\n{\"n\":0.2}\n", "--encode");
        register("j-value", "j.json", schema.formatted(",\"open\":{\"type\":\"boolean\",\"default\":true}"));

        assertEquals("[0.3]", cells("select sum(n) from j where open"));
        assertEquals("01", offsets("j", "open = true"));
    }

    @Test
    void eventsWithTheSameFieldsAreToldApart() throws IOException {
        register("ledger-value", "ledger.avsc", """
                {"type":"record","name":"Entry","fields":[{"name":"event","type":[
                 {"type":"record","name":"In","fields":[{"name":"cents","type":"long"}]},
                 {"type":"record","name":"Out","fields":[{"name":"cents","type":"long"}]}]}]}""");
        fill("ledger", "{\"event\":{\"In\":{\"cents\":5}}}\n{\"event\":{\"Out\":{\"cents\":5}}}\n", "--encode");
        register("moves-value", "moves.proto",
                "syntax = \"proto3\"; message In { int32 cents = 1; } message Out { int32 cents = 1; }");
        fill("moves", "{\"cents\":5}", "--encode");
        ok("{\"cents\":5}", "produce", "moves", "--encode", "--message", "Out");

        assertOnlySecondMatches("ledger", "event._type = 'Out' and event.cents = 5");
        assertOnlySecondMatches("moves", "_type = 'Out'");
        assertEquals("[0,5,'In'][1,5,'Out']", cells("select * exclude (_timestamp, _partition, _key) from moves"));
        fill("ledger-again", sql("from ledger"), "--csv", "--schema", "ledger-value");
        assertEquals(read("ledger", "--decode"), read("ledger-again", "--decode"));
    }

    @Test
    void daysWithoutASchemaCannotBeComparedWithATime() {
        fill("bare", "{\"due\":20454}\n");

        assertTrue(say("", "consume", "bare", "--from-beginning", "--exit", "--where", "due < 2026-01-01").err()
                .startsWith("error M-2053"));
    }
}
