package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The types that SQL gives nested and declared fields.
@Tag("long")
@Tag("services")
class NestedSqlTest extends CommandsOnNode {
    private static final String FIRST = "{\"c\":20,\"t\":\"2026-03-02T06:00:00+09:00\",\"name\":\"Ann\"}";

    @BeforeAll
    static void write() {
        fill("changes", """
                {"after":%s,"items":[{"p":20.2},{"p":1}]}
                {"after":{"c":20.4,"more":{}},"items":[]}
                """.formatted(FIRST));
    }

    private static String types(String topic) {
        return cells("select string_agg(column_type, '; ') from (describe " + topic + ") where column_name[1] <> '_'");
    }

    @Test
    void aNestedNumberIsANumberHoweverTheQueryComesToIt() {
        for (String each : List.of("changes where after.c > 20", "changes c where c.after['c'] > 20",
                "changes where after.c > 20 and (after->>'name') is null",
                "(select after a, after->>'t' from changes) where a.c > 20",
                "(select after, after->>'t' from changes) x(a, b) where a.c > 20",
                "(from changes union all from changes where false) where after.c > 20 and json_valid(after)",
                "(select after.*, after->>'t' from changes) where c > 20",
                "(select coalesce(after, after) a from changes where after::varchar <> '') where a.c > 20",
                "changes, unnest(items) u(i) where i.p > 20 and json_array_length(items) > 0")) {
            assertEquals("[1]", cells("select count(*) from " + each), each);
        }
    }

    @Test
    void aColumnHasOneTypeWhateverAQueryDoesWithIt() {
        assertAnswers("""
                select after->>'t', after.t, _value->>'$.after.t' from changes limit 1 => \
                ['2026-03-01 21:00:00+00','2026-03-01 21:00:00+00','2026-03-02T06:00:00+09:00']
                select typeof(after) = (select column_type from (describe changes) where column_name = 'after') \
                from changes where after.c = 20 => [true]
                select count(*) from changes where after::varchar like '%Ann%' => [1]
                select count(*) from changes where contains(after, 'Ann') => refused: M-2081
                select after.nmae from changes => refused: Could not find key
                select aftre from changes => refused: after""");
    }

    @Test
    void subscriptsBeginAtOne() {
        assertAnswers("""
                select items[1].p, items[1]->>'p', items[-1].p from changes limit 1 => [20.2,'20.2',1.0]
                select items[1].p from changes where items[0].p > 20 => refused: subscripts begin at 1
                with x as (select items l from changes) select list_extract(l, 0) from x => refused: [0] of 'l'
                select map {0: 'a'}[0], json('[7]')->0 => ['a',7]""");
    }

    @Test
    void aRareNestedValueIsNeitherChangedNorMissed() {
        String usual = "{\"a\":{\"n\":1,\"m\":1,\"s\":{\"x\":1}},\"before\":null}\n".repeat(1_100);
        fill("late", usual + "{\"a\":{\"n\":0.5,\"m\":\"n/a\",\"rare\":7,\"s\":3},\"before\":{\"n\":2}}\n" + usual);

        assertEquals("[2200.5]", cells("select sum(a.n) from late"));
        assertEquals("[7]", cells("select sum(a.rare) from late"));
        assertEquals("[2]", cells("select sum(before.n) from late"));
        Said wrong = say("", "sql", "select sum(a) from late");
        assertTrue(wrong.err().contains("sum(") && !wrong.err().contains("\\t"), wrong.err());
    }

    @Test
    void unsignedNumbersAreExact() throws IOException {
        register("spans-value", "spans.proto", "syntax = \"proto3\"; message S { fixed64 ns = 1; uint64 most = 2; }");
        fill("spans", "{\"ns\":\"1772618459000000001\",\"most\":\"18446744073709551615\"}", "--encode");

        assertEquals("[16674125614709551614,29543640]",
                cells("select most - ns, ns::ubigint // 60000000000 from spans"));
    }

    @Test
    void manyEventTypesInOneFieldKeepTheirTypes() {
        String part = IntStream.range(0, 40).mapToObj(i -> "\"f" + i + "\":1").collect(Collectors.joining(","));
        fill("hooks", IntStream.range(0, 60).mapToObj(i -> """
                {"p":{"by":{"login":"ann","left":null},"commits":["a"],"part%d":{%s}}}
                """.formatted(i, part)).collect(Collectors.joining()));

        assertEquals("[60,60,60,1]", cells("select count(*) filter (p.by.login like 'an%'),"
                + " count(*) filter (p.by.left is null), count(p.commits[1]), sum(p.part7.f3) from hooks"));
        ok("", "sql", "from hooks", "--file", directory.resolve("hooks.parquet").toString());
    }

    @Test
    void jsonOutputHasAllDigitsAndAllFields() {
        String usual = "{\"n\":1}\n".repeat(1_100);
        fill("rare", usual + "{\"n\":2,\"rare\":7}\n" + usual);
        fill("digits", "{\"o\":{\"id\":1,\"d\":12345678901.23456789}}\n");

        assertEquals("['7']", cells("select max(to_json(r)->>'rare') from rare r"));
        for (String each : List.of("select o from digits", "select o from digits where o.id = 1")) {
            assertEquals("[{'id':1,'d':12345678901.23456789}]", cells(each));
        }
    }

    @Test
    void oddObjectsHaveTypesAndGoIntoParquet() {
        fill("odd", IntStream.range(0, 250).mapToObj(i -> """
                {"by":{"u%d":%1$d},"o":{"a":1,"A":2,"":3,"it's \\"x\\"":4,"a":5,"none":{}},"e":{},"deep":%s,\
                "n":{"t":"2026-03-01T12:00:00.123456789Z","d":"2026-03-01"}}
                """.formatted(i, "[".repeat(40) + "]".repeat(40))).collect(Collectors.joining()));

        assertEquals("[7,5,2,'MAP(VARCHAR, BIGINT)','2026-03-02']",
                cells("select \"by\".u7, o.a, o.a_, typeof(\"by\"), n.d + 1 from odd where _offset = 7"));
        assertEquals("['2026-03-01 12:00:00.123456789+00']", cells("select n.t from odd limit 1"));
        ok("", "sql", "from odd", "--file", directory.resolve("odd.parquet").toString());
    }

    @Test
    void aNumberThatADoubleWouldRoundMakesADecimal() {
        fill("fine", """
                {"a":{"n":0.5},"cents":90071992547409.93,"printed":0.10000000000000001,"far":1e300}
                {"a":{"n":9007199254740993},"cents":0.01,"printed":0.30000000000000004,"far":9007199254740993}
                """);

        assertEquals("n,c,t\n9007199254740993.5,90071992547409.94,DOUBLE\n",
                sql("select sum(a.n) n, sum(cents) c, typeof(max(printed)) t from fine"));
        assertAnswers("select min(far) from fine => refused: M-2082");
    }

    @Test
    void anAvroSchemaGivesTheSameTypesWhateverTheRecordsHold() throws IOException {
        register("pay-value", "pay.avsc", """
                {"type":"record","name":"Pay","fields":[{"name":"begins","type":"string"},
                 {"name":"discount","type":["null","double"]},{"name":"o","type":["null",
                  {"type":"record","name":"O","fields":[{"name":"s","type":"string"},{"name":"f","type":"float"},
                   {"name":"d","type":{"type":"bytes","logicalType":"decimal","precision":9,"scale":2}},
                   {"name":"l","type":{"type":"long","logicalType":"local-timestamp-millis"}},
                   {"name":"t","type":{"type":"int","logicalType":"time-millis"}}]}]}]}""");
        fill("pay", "");
        String declared = "['VARCHAR; DOUBLE; STRUCT(s VARCHAR, f DOUBLE, d DECIMAL(28,2), l TIMESTAMP, t TIME)']";
        assertEquals(declared, types("pay"));

        ok("""
                {"begins":"2026-03-02T06:00:00+09:00","o":{"s":"2026-03-01","f":"NaN","d":0.1,"l":"2026-03-01T08:00",\
                "t":"09:30"}}""", "produce", "pay", "--encode");

        assertEquals(declared, types("pay"));
        assertEquals("['2026-03-02T06:00:00+09:00',true,'0.10',8,'09:30:00']",
                cells("select begins, isnan(o.f), o.d::varchar, hour(o.l), o.t from pay"));
        assertAnswers("""
                select hour(begins::timestamptz) from pay => [21]
                select hour(begins) from pay => refused: M-2081
                from pay where begins > '2026-03-02 00:00' => refused: 'begins' is text with times""");
    }

    @Test
    void aJsonSchemaAlsoTypesPlainRecords() throws IOException {
        register("plain-value", "plain.json", """
                {"type":"object","definitions":{"n":{"type":["number","null"]}},"properties":{"s":{"type":"string"},
                 "l":{"type":"array","items":{"$ref":"#/definitions/n"}},
                 "m":{"type":"object","additionalProperties":{"type":"string","format":"date"}}}}""");
        fill("plain", "{\"more\":1,\"s\":\"2026-03-01\",\"l\":[1]}\n");

        assertEquals("['VARCHAR; DOUBLE[]; MAP(VARCHAR, DATE); BIGINT']", types("plain"));
    }

    @Test
    void aMessageMayContainItselfAndWhatCannotBeDecoded() throws IOException {
        register("tree-value", "tree.proto", """
                syntax = "proto3"; import "google/protobuf/any.proto"; import "google/protobuf/timestamp.proto";
                message Tree { int64 n = 1; Tree up = 2; map<uint32, google.protobuf.Any> bodies = 3;
                  repeated google.protobuf.Timestamp times = 4; }""");
        String odd = """
                {"n":1,"bodies":{"4294967295":{"@type":"type.googleapis.com/shop.Paid","@bytes":"CAc="}},\
                "times":["2026-03-01T00:00:00Z",{"@bytes":"CP///////38="}]}
                """;
        fill("tree", odd + "{\"up\":{\"up\":{\"up\":{\"n\":9007199254740993}}}}\n", "--encode");

        assertEquals(odd, read("tree", "--decode", "-n", "1"));
        assertEquals("[1,9007199254740994]", cells("select max(n), max(up.up.up.n + 1) from tree"));
    }
}
