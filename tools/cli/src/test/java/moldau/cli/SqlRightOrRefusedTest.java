package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.base.failure.InputLimit;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A query gives the right result, or is refused before it has printed anything.
@Tag("long")
@Tag("services")
class SqlRightOrRefusedTest extends CommandsOnNode {
    private static String joined(int count, String separator, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }

    @Test
    void aFieldOfSeveralTypesIsShownAndNeedsACastForAllElse() {
        fill("prices", """
                {"price":9,"o":{"p":9,"l":[1]},"day":"2026-03-01","x":[5]}
                {"price":120.4,"o":{"p":"n/a","l":["a"]},"day":"soon","x":1}
                {"price":"n/a"}
                """);

        assertAnswers("""
                select price, o.p, day from prices => [9,9,'2026-03-01'][120.4,'n/a','soon']['n/a',null,null]
                select max(try_cast(price as double)), count(price), count(distinct price) from prices => [120.4,3,3]
                select count(*) from prices where (price->>'$') <> 'n/a' and day like '2%' and day <> 'soon' => [1]
                select max(try_cast(day as date)), max(day::varchar) from prices => ['2026-03-01','soon']
                select json_group_array(price), arg_max(price, _offset) from prices => [[9,120.4,'n/a'],'n/a']
                select count(*) from prices p, json_each(p.x) where p._offset = 0 => [1]
                select max(price) from prices => refused: 'price' is JSON
                select sum(price) from prices => refused: try_cast
                select max(o.p) from prices => refused: 'p' is JSON
                from prices order by price => refused: ordered as text
                select arg_max(_offset, price) from prices => refused: M-2082
                select rank() over (order by p) from (select price p from prices) => refused: M-2082
                select list_max(o.l) from prices => refused: M-2082
                from prices a join prices b on a.price < b.price => refused: M-2082
                from prices where _offset < 2 and price = 120 => refused: converted to INTEGER
                from prices where price = '9' => refused: compared as JSON
                from prices where price in ('9', 'n/a') => refused: compared as JSON
                from prices a join prices b on a.price = b._key => refused: compared as JSON
                select count(*) from prices where price = '"n/a"' or (_value->'x') = (_value->'x') => [3]
                from prices where _headers.tries = '7' => refused: compared as JSON
                select (select count(*) where a.price is not null) from prices a limit 1 => [1]
                from prices where price like 'n%' => refused: M-2082
                from prices where price::varchar <> 'n/a' => refused: keeps its quotes
                select x[1] from prices => refused: count from 0
                select max(day) from prices => refused: 'day' is text with times
                from prices where day between '2026-01-01' and '2027-01-01' => refused: M-2082""");
        assertEquals("price\n9\n120.4\n\"n/a\"\n", sql("select price from prices"));
    }

    @Test
    void aRefusalLeavesTheFileAsItWas() throws IOException {
        fill("broken", "{\"n\":1}\n{\"n\":\nping\n{\"n\":2}\n");
        Path file = Files.writeString(directory.resolve("kept.parquet"), "kept");

        Said said = say("", "sql", "from broken", "--file", file.toString());

        assertTrue(said.err().contains("M-2083") && said.err().contains("offset 1 in broken-0"), said.err());
        assertEquals("kept", Files.readString(file));
        assertEquals("[4,4]", cells("select count(*), count(_value) from broken"));
        assertEquals("n\n1\n2\n", ok("", "sql", "select n from broken", "--skip-undecodable", "-o", "csv"));
    }

    @Test
    void aDeclaredNaNIsShownAndMustBeDealtWithInAComputation() throws IOException {
        register("heat-value", "heat.avsc", """
                {"type":"record","name":"H","fields":[{"name":"t","type":"double"},{"name":"o","type":
                 {"type":"record","name":"O","fields":[{"name":"f","type":"float"},{"name":"g","type":"float"}]}}]}""");
        fill("heat", """
                {"t":"NaN","o":{"f":"NaN","g":0.1}}
                {"t":120.5,"o":{"f":1,"g":2}}
                """, "--encode");

        assertAnswers("""
                select t, o from heat where o.g < 1 => ['NaN',{'f':'NaN','g':0.1}]
                select count(*) from heat where nullif(t, 'NaN') > 100 => [1]
                select avg(nullif(t, 'NaN'::double)) from heat => [120.5]
                select max(t) from heat where not isnan(t) => [120.5]
                select count(*) from heat where t > 100 => refused: t has NaN
                select count(*) from (select t * o.g x from heat) where x > 100 => refused: t has NaN
                select count(*) filter (isnan(t)), count(*) filter (t > 100) from heat => refused: t has NaN
                select count(*) filter (isnan(t)), max(t) filter (not isnan(t)) from heat => [1,120.5]
                select max(x) from (select nullif(t, 'NaN') x from heat) => [120.5]
                from heat where (_value->>'$.o.f')::double > 100 => refused: f has NaN
                select sum(t) from heat => refused: nullif
                select max(o.f) from heat where isfinite(t) or true => refused: o.f has NaN""");
    }

    @Test
    void aBareNaNIsNotTakenOutOfAWholeValueAsANumber() {
        fill("frames", "{\"t\": NaN, \"at\": 1}\n{\"t\": 120.5, \"at\": 2}\n");

        assertAnswers("""
                select count(*) from frames where (_value->>'t')::double > 100 => refused: t has NaN
                select count(*) from frames where nullif((_value->>'t')::double, 'NaN') > 100 => [1]
                select sum((_value->>'at')::double), min(_value->>'t') from frames => [3.0,'120.5']""");
    }

    @Test
    void declaredTextsAreOrderedWhereThatIsTheOrderOfTheirTimes() throws IOException {
        String fields = Stream.of("py", "due", "java", "daily", "zones", "unset")
                .map("{\"name\":\"%s\",\"type\":\"string\"}"::formatted).collect(Collectors.joining(","));
        register("stamps-value", "stamps.avsc", "{\"type\":\"record\",\"name\":\"S\",\"fields\":[" + fields + "]}");
        fill("stamps", """
                {"py":"2026-03-01T12:00:00.500000+00:00","due":"2026-03-01T12:00:00+00:00",\
                "java":"2026-03-01T12:00:00.500Z","daily":"2026-03-01 00:00:00","zones":"2026-03-01T12:00:00+02:00",\
                "unset":""}
                {"py":"2026-03-01T12:00:00+00:00","due":"2026-03-02T12:00:00+00:00","java":"2026-03-01T12:00:00Z",\
                "daily":"2026-03-02 00:00:00","zones":"2026-03-01T11:00:00+00:00","unset":"2026-03-01T12:00:00Z"}
                """, "--encode");

        assertAnswers("""
                select _offset from stamps where py > '2026-03-01' order by py => [1][0]
                select _offset from stamps where py > due => [0]
                select _offset from stamps where py <= '2026-03-01T12:00:00+00:00' => [1]
                select count(*) from stamps where java >= '2026-03-01T12:00' and java < '2026-04' => [2]
                select max(daily) from stamps where daily >= '2026-03-01' => ['2026-03-02 00:00:00']
                select _offset from stamps where daily > '2026-02-28' and daily <= '2026-03-03' => [0][1]
                select _offset from stamps order by java::timestamptz => [1][0]
                from stamps order by java => refused: 'java' is text with times
                from stamps order by zones => refused: 'zones' is text with times
                from stamps where unset < '2026-01-01' => refused: 'unset' is text with times
                from stamps where daily between '2026-03-01' and '2026-03-02' => refused: M-2082
                from stamps where py >= '2026-03-01 13:00' => refused: M-2082
                from stamps where py >= '2026-03-01T13:00:00+02:00' => refused: M-2082
                from stamps where py > daily => refused: M-2082
                from stamps where py > now() => refused: NAME::timestamptz
                select left(py::timestamptz, 7) from stamps => refused: _value->>'NAME'""");
    }

    @Test
    void moneyIsExactAndIsNeverRoundedUnasked() {
        fill("money", "{\"p\":0.1,\"big\":999999999999.99}\n{\"p\":0.2,\"big\":1}\n");

        assertAnswers("""
                select sum(p) = 0.3, avg(p), sum(p / 4) > 0.0749, max(big * big) from money \
                => [true,0.15,true,999999999999980000000000.0001]
                select round(median(p), 9), round(quantile_cont(p, 0.25), 9) from money => [0.15,0.125]
                select round(mad(p), 9) from money => [0.05]
                select median(_offset), median(date '2026-01-01')::date from money => [0.5,'2026-01-01']
                select if(p > 0.1, p * 1.19, p) from money => [0.100][0.238]
                select max from (summarize money) where column_name = 'p' => ['0.2']
                select median(p) filter (p > 0) from money => refused: NAME::double
                select greatest(sum(p), 0.35) from money => refused: would round""");
    }

    @Test
    void whatNoTypeHoldsIsShownExactly() {
        String many = "0." + "1234567890".repeat(4);
        fill("fine", """
                {"n":%s,"far":1e300,"ns":"2026-03-01T12:00:00.123456789Z","end":"0001-01-01T00:00:00Z"}
                {"n":1,"far":9007199254740993,"ns":"2026-03-01T12:00:01Z","end":"2026-03-01T12:00:00.123456789Z"}
                """.formatted(many));

        assertAnswers("""
                select n from fine => [%s][1]
                select far, "end" from fine where _offset = 1 => [9007199254740993,'2026-03-01T12:00:00.123456789Z']
                select min(ns), min(hour(ns)) from fine => ['2026-03-01 12:00:00.123456789+00',12]
                select max(n) from fine => refused: M-2082
                select n + 1 from fine => refused: try_cast
                select ns + interval 1 day from fine limit 1 => ['2026-03-02 12:00:00.123456789+00']
                select ns - ns from fine => refused: cast""".formatted(many));
    }

    @Test
    void parquetHasIntervalsAsExactTexts() throws SQLException {
        String file = directory.resolve("spans.parquet").toString();

        ok("", "sql", "select -interval 90 minutes i, {'INTERVAL': [interval '1500 us']} s", "--file", file);

        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                ResultSet row = duck.createStatement().executeQuery("select i || ' ' || s.INTERVAL[1], typeof(s)"
                        + " from '" + file + "'")) {
            assertTrue(row.next());
            assertEquals("-01:30:00 00:00:00.0015", row.getString(1));
            assertEquals("STRUCT(\"INTERVAL\" VARCHAR[])", row.getString(2));
        }
    }

    @Test
    void aWideTopicLosesNoColumn() {
        fill("wide", joined(1_200, ",", i -> "\"q" + i + "\":1").transform(it -> "{" + it + "}"));
        fill("endless", joined(10_001, ",", i -> "\"u" + i + "\":1").transform(it -> "{" + it + "}"));

        assertEquals("[1204]", cells("select count(*) from (describe wide)"));
        assertTrue(sql("from wide").contains(",q1198,q1199\n"));
        assertEquals("[400]", cells("select " + joined(400, "+", i -> "q" + i) + " as score from wide"));
        assertAnswers("from endless => refused: M-2085\nselect u10000 from endless => [1]");
    }

    @Test
    void aFractionInCsvHasADigitBeforeItsPoint() {
        assertEquals("a,b,c\n0.5,-0.2500,-1.5\n",
                ok("", "sql", "select 0.5::decimal(1, 1) a, -0.25::decimal(4, 4) b, -1.5 c", "-o", "csv"));
    }

    @Test
    void theLimitsOfAQueryAreNamed() {
        String longest = "select 1 -- " + "x".repeat(InputLimit.QUERY.max() - "select 1 -- ".length());

        assertEquals("[1000]", cells("select " + joined(1_000, "+", _ -> "1") + " as s"));
        assertEquals("[1]", cells(longest));
        assertAnswers("select " + joined(1_001, "+", _ -> "1") + " => refused: the nesting of a query\n"
                + "select " + joined(50_000, "+", _ -> "1") + " => refused: the nesting of a query\n"
                + longest + "x => refused: the limit for a query, which is 1 MiB");
    }

    @Test
    void aLargeTopicIsReadOnlyAsFarAsAQueryNeeds() {
        fill("large", joined(30_000, "\n", i -> i == 15_000 ? "{\"n\":0.5,\"rare\":7}"
                : i == 0 ? "{\"n\":1,\"rare\":null}" : "{\"n\":1}"));

        assertEquals("[29999.5,7]", cells("select sum(n), max(rare) from large"));
        assertEquals("['DECIMAL(28,1)']['BIGINT']", cells("select column_type from (describe large) offset 4"));
        assertAnswers("""
                select sum(rare) from large where _offset < 5 => [null]
                select count(*) from large l where _offset between 1 and 5 and l.rare > 1 => [0]
                select count(absent) from large where _offset < 5 => refused: describe TOPIC""");
        for (String each : new String[] {"from large limit 5", "select n from large where _offset <= 4"}) {
            assertEquals("% large: records read: 5\n% large: records read for their types: 1005\n",
                    say("", "sql", each, "--stats").err());
        }
    }

    @Test
    void committedRecordsBehindAnOpenTransactionAreNeverMissing() {
        fill("held", "first");
        try (var open = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", server.bootstrapServers(),
                        "transactional.id", "holder"), new StringSerializer(), new StringSerializer());
                Producer plain = Producer.open(server.clientSettings())) {
            open.initTransactions();
            open.beginTransaction();
            open.send(new ProducerRecord<>("held", "open"));
            open.flush();
            plain.send(Event.of("held", null, new byte[1])).join();

            Said said = say("", "sql", "select count(*) from held", "-X", "default.api.timeout.ms=2500");
            assertAll(() -> assertEquals("", said.out()), () -> assertTrue(said.err().contains("M-2043"), said.err()));
            assertEquals("[1]", cells("select count(*) from held where _offset = 0"));
            open.abortTransaction();
            assertEquals("[2]", cells("select count(*) from held"));
        }
    }
}
