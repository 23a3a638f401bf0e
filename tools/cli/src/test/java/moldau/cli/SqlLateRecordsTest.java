package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A query begins with the types of a sample. A record outside of it still gets the types that it needs.
@Tag("long")
@Tag("services")
class SqlLateRecordsTest extends CommandsOnNode {
    private static final String USUAL = """
            {"n":1,"p":0.5,"d":"2026-03-01","none":null,"o":{"a":1},"l":[1],"s":"a","x":1e0,"more":1,"twice":{"a":1}}
            """;
    /// It has the offset 20,000, which is neither among the first nor among the newest.
    private static final String RARE = """
            {"n":0.25,"p":12345678901234567890.5,"d":"9999-12-31T01:00:00Z","none":7,"o":{"a":1,"b":"x"},"l":["a"],\
            "s":"b","x":9007199254740993,"more":123456,"twice":{"a":"lost","a":2},"new":true}
            """;

    @BeforeAll
    static void write() {
        fill("late", USUAL.repeat(20_000) + RARE + USUAL.repeat(1_500));
    }

    private static String stats(String query) {
        return say("", "sql", query, "--stats").err().replace("% late: records ", "");
    }

    @Test
    void eachKindOfWiderValueIsKept() {
        assertAnswers("""
                select sum(n) from late => [21500.25]
                select max(p) from late => [12345678901234567890.5]
                select max(d) from late => ['9999-12-31 01:00:00+00']
                select max(none) from late => [7]
                select max(o.b), sum(o.a) from late => ['x',21501]
                select l from late where s = 'b' => [['a']]
                select x from late where s = 'b' => [9007199254740993]
                select count(new) from late => [1]
                select max(x) from late => refused: 'x' is JSON""");
    }

    @Test
    void aQueryIsRepeatedOnlyIfAColumnChanges() {
        assertEquals("[144956,21502]", cells("select sum(more), sum(twice.a) from late"));
        assertEquals("read: 21501\nread for their types: 2000\n", stats("select sum(more), sum(twice.a) from late"));
        assertEquals("read: 21501\n", stats("select count(*) from late"));
    }

    @Test
    void theFirstRunLeavesNoTrace() throws SQLException {
        List<String> lines = sql("from late").lines().toList();
        String file = directory.resolve("late.parquet").toString();
        ok("", "sql", "from late where _timestamp between now() - interval 1 day and now()", "--file", file);

        assertEquals(1 + 21_501, lines.size());
        assertTrue(lines.getFirst().endsWith(",twice,new") && lines.get(1).contains(",1.00,0.5,"), lines.get(1));
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                ResultSet row = duck.createStatement().executeQuery(
                        "select count(*) || ' ' || sum(n) || ' ' || count(new) from '" + file + "'")) {
            assertTrue(row.next());
            assertEquals("21501 21500.25 1", row.getString(1));
        }
    }

    @Test
    void theTypesDoNotDependOnHowManyRecordsDuckDbAsksFor() {
        assertAnswers("""
                select typeof(n) from late where s = 'a' limit 1 => ['DECIMAL(28,2)']
                select any_value(typeof(n)), count(*) from late => ['DECIMAL(28,2)',21501]
                select round(median(n), 9) from late => [1.0]""");
    }

    @Test
    void describeGivesTheTypesOfEachQuery() throws SQLException {
        String file = directory.resolve("part.parquet").toString();
        for (String each : List.of("from late", "from late limit 3", "select n, o from late where _offset > 21400",
                "from late where _offset >= 19000", "select n, new from late where _offset < 3")) {
            String types = "select string_agg(column_name || ' ' || column_type, ', ') t from (describe %s)";
            ok("", "sql", each, "--file", file);

            try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                    ResultSet row = duck.createStatement().executeQuery(types.formatted("from '" + file + "'"))) {
                assertTrue(row.next());
                assertEquals("['" + row.getString(1).replace('"', '\'') + "']",
                        cells(types.formatted(each)).replace("\\", ""), each);
            }
        }
    }

    @Test
    void aRecordThatIsLeftOutChangesNoType() {
        fill("torn", "{\"n\":1}\n".repeat(20_000) + "{\"n\":\"a\",\"m\":\n" + "{\"n\":1}\n".repeat(1_500));

        assertEquals("s\n21500\n", ok("", "sql", "select sum(n) s from torn", "--skip-undecodable", "-o", "csv"));
        assertAnswers("from torn => refused: offset 20000 in torn-0");
    }

    @Test
    void aLateSpellingOfATimeStillRefusesItsOrder() throws IOException {
        register("zones-value", "zones.json", "{\"type\":\"object\",\"properties\":{\"t\":{\"type\":\"string\"}}}");
        String usual = "{\"t\":\"2026-03-01T12:00:00Z\"}\n";
        fill("zones", usual.repeat(20_000) + "{\"t\":\"2026-03-01T13:00:00+02:00\"}\n" + usual.repeat(1_500));

        assertAnswers("select max(t) from zones => refused: 't' is text with times");
    }

    @Test
    void everyCharacterComesThroughTheFileThatHoldsAResultBack() {
        assertEquals("a,b,c,d\n\"\",,\"\u0001\u0002\u0002\n\r\"\"\",\u0002\n",
                sql("select '' a, null b, chr(1) || chr(2) || chr(2) || chr(10) || chr(13) || '\"' c, chr(2) d"));
        assertEquals("a\n\n\n", sql("select null::int a from range(2)"));
        assertEquals(300_003, sql("select repeat('é' || chr(2), 150000) a").length());
    }
}
