package moldau.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.failure.Failure;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// What is decided about a file without a cluster.
class ClusterFileTest {
    /// A file with `|` for its line breaks, the line at fault, and a part of the message.
    private static final String WRONG = """
            # nothing => 1 => is empty
            topic:|  a: => 1 => did you mean topics?
            topics:|  a:|  b:|  'a': => 4 => already in line 2
            topics:|  a:|topics:|  b: => 3 => already in line 1
            topics:|  a:|---|topics:|  b: => 4 => second document
            topics:|\ta: => 2 => invalid YAML
            topics:|  a:|    partitions: 1|   replicas: 1 => 4 => invalid YAML
            topics:|  a:|  b\1: => 3 => U+0001
            topics:|  a:|    partitions:\u00a01|    replicas: 1 => 4 => line 3 has the invisible character U+00A0
            topics:|  a:|    partitions:\u00a01 => 3 => U+00A0 (no-break space)
            quotas:|- client-id: a\u00a0|  request_percentage: 1 => 2 => U+00A0 (no-break space)
            quotas:|- {user: "😀"}|- {user: "a\u200b"} => 3 => U+200B (zero width space)
            groups:|  '\u200ea': => 2 => U+200E (left-to-right mark)
            acls:|- {principal: a, deny: all, topic: 'a\u202f*'} => 2 => U+202F
            owns: {prefixes: [a, b\u00ad]} => 1 => U+00AD (soft hyphen)
            schemas:|  subjects:|    a\u3000b: => 3 => U+3000
            ```yaml|topics:|``` => 1 => Markdown
            topics: &t|  a: *t => 1 => alias of itself
            topics:|  - a => 1 => not a list
            topics:|  a b: => 2 => only ASCII
            topics:|  a.b:|  a_b: => 3 => collide
            topics:|  _schemas: => 2 => internal
            topics:|  a:|    partitions: 010 => 3 => leading zeros
            topics:|  a:|    partitions: 0x10 => 3 => whole number
            topics:|  a:|    partitions: => 3 => has no value
            topics:|  a:|    replicas: 65537 => 3 => to 32767
            topics:|  a:|    settings:|      retention.ms: 0100 => 4 => leading zeros
            topics:|  a:|    settings:|      retention.ms: 1:30 => 4 => 1:30
            topics:|  a:|    settings:|      retention.ms: ~ => 4 => has no value
            topics:|  a:|    settings:|      preallocate: no => 4 => true
            topics:|  a:|    settings:|      moldau.mirror: m => 4 => cannot set
            users:|  a:|    password: hunter2 => 3 => {env: NAME}
            users:|  a:|    password: hunter2: x => 3 => invalid YAML
            users:|  a:|    password: !hunter2 x => 3 => tags
            users:|  a:|    password: {env: UNSET} => 3 => UNSET is not set
            users:|  a:|    password: {env: EMPTY} => 3 => is empty
            users:|  a:|    password: {file: missing} => 3 => does not exist
            users:|  a:|    mechanisms: {SCRAM-SHA-256: 10} => 3 => from 4096
            quotas:|- user: *|  request_percentage: 1 => 2 => needs quotes
            quotas:|- {user: a}|- {user: a} => 3 => already in line 2
            quotas:|- user: a|  producer_byte_rate: 1,000 => 3 => such as 10MB
            acls:|- principal: a|  allow: reed|  topic: a => 3 => not an ACL operation
            acls:|- principal: a|  allow: read|  topic: a|  group: a => 5 => both topic and group
            acls:|- principal: a|  topic: a => 2 => allow or deny
            acls:|- {principal: a, deny: all, topic: a, host: 10.0.0.0/33} => 2 => network
            schemas:|  compatibility: no => 2 => NONE
            schemas:|  subjects:|    a:|      versions:|      - schema: {"type": "int"} => 5 => single quotes
            """;

    @TestFactory
    Stream<DynamicTest> aWrongFileIsRefusedWithItsLine() {
        return WRONG.lines().map(row -> row.split(" => ")).map(row -> DynamicTest.dynamicTest(row[0], () -> {
            String message = assertThrows(Failure.class, () -> ClusterFile.parse("f", row[0].replace('|', '\n'),
                    new FileInputs(Path.of("f"), Map.of("EMPTY", "")))).getMessage();
            assertTrue(message.startsWith("f, line " + row[1] + ": ") && message.contains(row[2]), message);
            assertFalse(message.contains("hunter2"), message);
        }));
    }

    @Test
    void everyTextComesBackAsItWasWritten() {
        for (String text : List.of("no", "010", "1e3", "null", "~", "*", "<<", "a: b", "a:", "a,b", " a ", "a #b", "'",
                "Zoë 😀", "a\r\nb", "  a\n\nb \n\n", "a\n\n", "\n", " a\nb\n", "a\n\tb", "a\u2028b", "\u0085", "${A}",
                "a\u00a0", "😀\u200bë", "a\n\u00adb", "a\tb", "x".repeat(2_000))) {
            String yaml = YamlWriter.write(Map.of(text, List.of(Map.of("value", text))));
            assertEquals(text, YamlReader.read(yaml).get(text).items().getFirst().get("value").text(), yaml);
        }
    }

    @Test
    void aSchemaMayHaveInvisibleCharactersAndAnEmojiItsJoiner() {
        assertEquals("👩\u200d🔬", YamlReader.read("user: 👩\u200d🔬").get("user").text());
        assertEquals("10\u00a0kg", YamlReader.read("schema: 10\u00a0kg").get("schema").text());
    }

    @Test
    void anEntryOverridesWhatItMerges() {
        YamlValue merged = YamlReader.read("a: &a {x: 1, y: 2}\nb: {x: 3, <<: *a}").get("b");
        assertEquals(List.of("3", "2"), List.of(merged.get("x").text(), merged.get("y").text()));
    }
}
