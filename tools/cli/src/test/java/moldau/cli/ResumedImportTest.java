package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.failure.Exit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Imports that brokers stop midway, and that are run again.
class ResumedImportTest extends CommandsOnNode {
    /// Too large for a topic with `max.message.bytes=1000`, also when it is compressed.
    static final String NOISE =
            new Random(1).ints(9_000, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining());

    private static Said importLines(String topic, String lines) throws IOException {
        return say("", "produce", topic, "--json", "-z", "gzip", "-X", "batch.size=1",
                Files.writeString(directory.resolve("lines"), lines).toString());
    }

    @Test
    void anImportThatBrokersRefuseSaysHowFarItCame() {
        ok("", "topic", "create", "tiny", "-p", "1", "-c", "max.message.bytes=70");

        // Only the brokers know the size of compressed records.
        Said said = say("id,n\n,1\n,2\n", "produce", "tiny", "--csv", "-z", "gzip");

        assertEquals(Exit.FAILED, said.exit());
        assertTrue(said.err().contains("the import stopped after 0 of 2 records"), said.err());
    }

    @Test
    @Tag("long")
    @Tag("services")
    void anImportThatStoppedGoesOnWithoutDoubles() {
        ok("", "topic", "create", "resumed", "-p", "2", "-c", "max.message.bytes=100000");
        var random = new Random(1);
        String noise = random.ints(400_000, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining());
        int count = 101_000;
        String rows = IntStream.range(0, count).mapToObj(i -> i / 2 + "," + (i == count - 500 ? noise : "x") + "\n")
                .collect(Collectors.joining("", "id,note\n", ""));
        String[] command = {"produce", "resumed", "--csv", "-z", "lz4", "--key-column", "id"};

        // Only the brokers know the size of compressed records.
        Said stopped = say(rows, command);
        Said changed = say(rows.replace(noise, "x").replace("\n7,x", "\n7,y"), command);
        Said resumed = say(rows.replace(noise, "x"), command);

        assertTrue(stopped.exit() == Exit.FAILED && stopped.err().contains("run it again"), stopped.err());
        assertTrue(changed.exit() == Exit.FAILED && changed.err().contains("have changed"), changed.err());
        assertTrue(resumed.exit() == Exit.OK && resumed.err().contains("resumed an import"), resumed.err());
        assertEquals("n,least,most\n" + count / 2 + ",2,2\n",
                sql("select count(*) n, min(c) least, max(c) most from (select count(*) c from resumed group by id)"));
        // A finished import is forgotten, so an input that begins alike is no continuation of it.
        assertEquals(Exit.OK, say("id,note\n0,x\n", command).exit());
        assertEquals("n\n3\n", sql("select count(*) n from resumed where _key = '0'"));
    }

    @Test
    void anImportDoesNotGoOnIfARowThatItHasWrittenHasChanged() {
        ok("", "topic", "create", "edited", "-p", "1", "-c", "max.message.bytes=1000");
        String rows = "id,note\n1,a\n2,b\n3,c\n";
        String[] command = {"produce", "edited", "--csv", "-z", "gzip", "-X", "batch.size=1"};
        assertEquals(Exit.FAILED, say(rows + "4," + NOISE + "\n", command).exit());
        ok("another producer\n", "produce", "edited");

        for (String cell : List.of(",a", ",b", ",c")) {
            Said changed = say(rows.replace(cell, ",z") + "4,d\n", command);
            assertTrue(changed.exit() == Exit.FAILED && changed.err().contains("have changed"), cell + changed);
        }
        ok(rows + "4,d\n", command);

        assertEquals(List.of("another producer", "{\"id\":1,\"note\":\"a\"}", "{\"id\":2,\"note\":\"b\"}",
                "{\"id\":3,\"note\":\"c\"}", "{\"id\":4,\"note\":\"d\"}"), read("edited").lines().sorted().toList());
    }

    @Test
    void anImportDoesNotBeginAnewBecauseItsSchemaHasANewVersion() throws IOException {
        ok("", "topic", "create", "evolved", "-p", "1", "-c", "max.message.bytes=1000");
        String rows = "id,note\n1,a\n2,b\n";
        String[] command = {"produce", "evolved", "--csv", "--encode", "-z", "gzip", "-X", "batch.size=1"};
        addSchema("evolved", "");
        assertEquals(Exit.FAILED, say(rows + "3," + NOISE + "\n", command).exit());
        addSchema("evolved", ",{\"name\":\"more\",\"type\":\"int\",\"default\":0}");

        Said again = say(rows + "3,c\n", command);

        assertTrue(again.exit() == Exit.FAILED && again.err().contains("have changed"), again.err());
        assertEquals(2, read("evolved", "--decode").lines().count());
    }

    private static void addSchema(String topic, String moreFields) throws IOException {
        ok("", "schema", "add", topic + "-value", Files.writeString(directory.resolve("note.avsc"), """
                {"type":"record","name":"Note","fields":[{"name":"id","type":"int"},{"name":"note","type":"string"}%s]}
                """.formatted(moreFields)).toString());
    }

    @Test
    void anImportDoesNotGoOnIfCompactionMayHaveRemovedItsRecords() {
        ok("", "topic", "create", "thinned", "-p", "1", "-c", "max.message.bytes=1000", "-c",
                "cleanup.policy=compact,delete");
        String rows = "id,note\n1,old\n1,new\n";
        String[] command = {"produce", "thinned", "--csv", "--key-column", "id", "-z", "gzip", "-X", "batch.size=1"};
        assertEquals(Exit.FAILED, say(rows + "2," + NOISE + "\n", command).exit());
        ok("", "topic", "trim", "thinned", "--before", "1", "--yes");

        Said resumed = say(rows + "2,short\n", command);

        assertTrue(resumed.exit() == Exit.FAILED && resumed.err().contains("compaction may have"), resumed.err());
        assertEquals("{\"id\":1,\"note\":\"new\"}\n", read("thinned"));
    }

    @Test
    void headersTimesAndPartitionsArePartsOfAWrittenRow() throws IOException {
        ok("", "topic", "create", "marked", "-p", "2", "-c", "max.message.bytes=1000");
        String lines = """
                {"value":"a","timestamp":1000,"partition":0,"headers":{"h":"x"}}
                {"value":"b","timestamp":1000,"partition":0,"headers":{"h":"x"}}
                {"value":"last"}
                """;
        assertEquals(Exit.FAILED, importLines("marked", lines.replace("last", NOISE)).exit());

        for (String edited : List.of(lines.replace("1000", "2000"), lines.replace("1000", "null"),
                lines.replace("\"x\"", "\"y\""), lines.replace("\"h\"", "\"i\""), lines.replace(":0,", ":1,"))) {
            Said changed = importLines("marked", edited);
            assertTrue(changed.exit() == Exit.FAILED && changed.err().contains("have changed"), edited + changed);
        }
        assertEquals(Exit.OK, importLines("marked", lines).exit());

        assertEquals(List.of("a", "b", "last"), read("marked").lines().sorted().toList());
    }

    @Test
    void aRecordThatDiffersOnlyInItsTimeOrHeadersIsNotTakenForARow() throws IOException {
        ok("", "topic", "create", "ticks", "-p", "1", "-c", "max.message.bytes=1000");
        String first = "{\"value\":\"first\",\"timestamp\":1}\n";
        assertEquals(Exit.FAILED, importLines("ticks", first + "{\"value\":\"" + NOISE + "\"}\n").exit());
        ok("""
                {"value":"tick","timestamp":2}
                {"value":"tick","timestamp":3,"headers":{"from":"another producer"}}
                """, "produce", "ticks", "--json");

        Said resumed = importLines("ticks", first + "{\"value\":\"tick\",\"timestamp\":3}\n");

        assertTrue(resumed.err().contains("1 of 2 records were in the topic"), resumed.err());
        assertEquals("first\ntick\ntick\ntick\n", read("ticks"));
    }

    @Test
    void timesThatTheTopicReplacesDoNotCount() throws IOException {
        ok("", "topic", "create", "stamped", "-p", "1", "-c", "max.message.bytes=1000", "-c",
                "message.timestamp.type=LogAppendTime");
        String lines = "{\"value\":\"a\",\"timestamp\":1000}\n{\"value\":\"last\"}\n";
        assertEquals(Exit.FAILED, importLines("stamped", lines.replace("last", NOISE)).exit());

        assertEquals(Exit.OK, importLines("stamped", lines).exit());

        assertEquals("a\nlast\n", read("stamped"));
    }
}
