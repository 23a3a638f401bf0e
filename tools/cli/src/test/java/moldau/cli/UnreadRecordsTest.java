package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What cannot be read is counted and told, and Python's numbers can be read.
@Tag("long")
@Tag("services")
class UnreadRecordsTest extends CommandsOnNode {
    @BeforeAll
    static void write() {
        fill("python", """
                {"age": NaN, "in": {"n": Infinity}, "country": "DE"}
                {"age": 30.5, "in": {"n": -Infinity}, "country": "DE"}
                \ufeff{"age": Infinity, "in": {"n": 1}, "country": "DE"}
                """);
        fill("torn", "{\"n\":1,\"note\":null}\n{\"n\":2,\"note\":\"cut\nping\n");
    }

    private static Said search(String topic, String condition) {
        return say("", "consume", topic, "--from-beginning", "--exit", "--where", condition, "-f", "%o");
    }

    @Test
    void pythonsNumbersAreNumbers() {
        assertEquals(new Said(0, "012", ""), search("python", "country = \"DE\""));
        assertEquals("12", search("python", "age > 30").out());
        assertEquals("1", search("python", "in.n < 0").out());
        assertEquals("[3,1,30.5,2]", cells("select count(*) filter (country = 'DE'), count(*) filter (age is null),"
                + " min(age), count(*) filter (isinf(\"in\".n)) from python"));
        assertEquals("[{'n':'Infinity'}]", cells("select \"in\" from python limit 1"));
    }

    @Test
    void anExportOfThemIsImportedAsItWas() {
        fill("python-again", read("python", "-o", "csv", "-n", "2"), "--csv");

        assertEquals(read("python", "-n", "2"), read("python-again"));
    }

    @Test
    void aCorruptValueFailsASearchWhoseAnswerDependsOnIt() {
        Said said = search("torn", "note = null");

        assertEquals(1, said.exit());
        assertTrue(said.err().startsWith("error M-2052") && said.err().contains("offset 1 of torn-0"), said.err());
        assertEquals(new Said(0, "1", ""), search("torn", "cut"));
        assertEquals(new Said(0, "0", ""), search("torn", "n = 1 and offset != 1 and offset != 2"));
        assertTrue(say("", "replay", "torn", "--where", "n = 1", "--dry-run").err().contains("--skip-undecodable"));
    }

    @Test
    void aSkippedValueIsCountedAndLacksNoField() {
        Said said = say("", "consume", "torn", "--from-beginning", "--exit", "--where", "note = null", "-f", "%o",
                "--skip-undecodable");

        assertEquals("0 02", said.exit() + " " + said.out());
        assertTrue(said.err().contains("2 records could not be read (first at offset 1 of torn-0"), said.err());
    }

    @Test
    void aFieldMustOccurEvenIfOnlyAsNull() {
        fill("nulls", "{\"note\":null,\"in\":{\"n\":NaN}}\n");

        assertEquals(new Said(0, "", ""), search("nulls", "note = 'x' or in.n > 1"));
        assertEquals(new Said(0, "0", ""), search("nulls", "in.n = null"));
        for (String each : List.of("nota = 'x'", "in.m > 1", "nota = null")) {
            assertTrue(search("nulls", each).err().startsWith("error M-2053"), each);
        }
    }

    @Test
    void aSearchMayAskForAFieldThatNoRecordHas() {
        fill("healthy", "{\"n\":1}\n");

        for (String each : List.of("error != null", "error.code > 1 and error.code != null")) {
            Said said = search("healthy", each);
            assertTrue(said.exit() == 0 && said.err().contains("none of the records"), said.toString());
        }
        assertTrue(search("healthy", "error != null and m = 1").err().contains("and NAME != null"));
    }

    @Test
    void sqlNoticesAValueThatEndsBehindTheFieldsThatItNeeds() {
        Said said = say("", "sql", "select sum(n) n from torn", "-o", "csv");

        assertEquals("", said.out());
        assertTrue(said.err().contains("offset 1 in torn-0 cannot be decoded"), said.err());
    }
}
