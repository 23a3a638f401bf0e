package moldau.tables;

import static moldau.tables.LocalTable.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.client.Received;
import moldau.records.subject.SchemaType;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableStop;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A table with the last row of each key.
class LastRowsTest {
    private static final String UNCHANGED = "__debezium_unavailable_value";

    private LocalTable table;

    @BeforeEach
    void open(@TempDir Path home) throws IOException {
        table = new LocalTable(home, TableMode.LATEST);
    }

    @AfterEach
    void close() throws IOException {
        table.close();
    }

    /// Random changes of rows with a large column, in rounds of random lengths, as Debezium sends them.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aTableEndsEqualToItsSource(long seed) throws Exception {
        Function<String, byte[]> envelope = envelope();
        var random = new Random(seed);
        var source = new TreeMap<String, String>();
        var texts = new HashMap<String, String>();
        for (int round = 0, version = 0; round < 6; round++) {
            var records = new ArrayList<Received>();
            for (int i = random.nextInt(1, 25); i > 0; i--, version++) {
                String key = "k" + random.nextInt(8);
                if (random.nextInt(5) == 0) {
                    source.remove(key);
                    records.add(table.record(key, random.nextBoolean() ? null : envelope.apply(change("d", "null"))));
                    continue;
                }
                boolean keepsText = source.containsKey(key) && random.nextInt(4) > 0;
                if (!keepsText) texts.put(key, random.nextInt(4) == 0 ? null : "text" + version);
                String text = keepsText ? UNCHANGED : texts.get(key);
                source.put(key, key + " | " + version + " | " + texts.get(key));
                records.add(table.record(key, envelope.apply(change("u",
                        "{'n': " + version + ", 'text': " + (text == null ? null : "'" + text + "'") + "}"))));
            }
            table.add(records.toArray(Received[]::new));

            assertEquals(List.copyOf(source.values()), table.rows("_key, n, text").stream().sorted().toList());
        }
        assertEquals("n int, text string", table.columns());
    }

    @Test
    void aPlaceholderWithoutAnEarlierValueIsAnErrorUntilTheValueComes() throws Exception {
        Function<String, byte[]> envelope = envelope();
        byte[] update = envelope.apply(change("u", "{'n': 2, 'text': '" + UNCHANGED + "'}"));
        table.add(table.record("a", envelope.apply(change("c", "{'n': 1, 'text': 'outdated'}"))));

        table.add(table.record("a", utf8("junk")), table.record("a", update), table.record("b", update));

        String cells = "_key, n, text, _error like 'the database has not sent the value of text,%'";
        String incomplete = " | 2 | " + UNCHANGED + " | true";
        assertEquals(List.of("a" + incomplete, "b" + incomplete), table.rows(cells));

        table.add(table.record("a", update),
                table.record("b", envelope.apply(change("u", "{'n': 3, 'text': 'sent'}"))), table.record("b", update));

        assertEquals(List.of("a" + incomplete, "b | 2 | sent | null"), table.rows(cells));
    }

    @Test
    void aTruncationStopsTheTable() {
        Received truncation = table.record(null, envelope().apply(change("t", "null")));

        assertEquals(TableStop.Cause.TRUNCATED_SOURCE,
                assertThrows(TableStop.class, () -> table.add(truncation)).reason());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLaterOffsetWinsInAPartitionAndTheLaterTimeBetweenThem(boolean isOneRound) throws Exception {
        Received[] records = {table.record(0, 9, utf8("a"), utf8("first")), table.record(1, 9, utf8("b"), utf8("new")),
            table.record(0, 1, utf8("a"), utf8("second")), table.record(0, 1, utf8("b"), utf8("old")),
            table.record(0, 2, utf8("b"), null)};

        if (isOneRound) table.add(records);
        else for (Received each : records) table.add(each);

        assertEquals(List.of("b | new", "a | second"), table.rows("_key, _value"));
    }

    @Test
    void aKeyIsTheSameUnderAnotherSchema() throws Exception {
        String key = "{'type': 'record', 'name': 'Key', 'fields': [%s]}";
        byte[] first = table.schema(SchemaType.AVRO, key.formatted("{'name': 'b', 'type': 'int'},"
                + " {'name': 'a', 'type': 'int'}")).apply("{'a': 1, 'b': 2}");
        byte[] second = table.schema(SchemaType.AVRO, key.formatted("{'name': 'a', 'type': 'long'},"
                + " {'name': 'b', 'type': 'int'}, {'name': 'c', 'type': ['null', 'int']}"))
                .apply("{'a': 1, 'b': 2, 'c': null}");

        table.add(table.record(0, 1, first, utf8("old")));
        table.add(table.record(0, 1, second, utf8("new")));

        assertEquals(List.of("{\"a\":1,\"b\":2} | new"), table.rows("_key, _value"));
    }

    @Test
    void recordsWithoutKeysAreKeptAsErrorsAndOnlyTouchedFilesAreRewritten() throws Exception {
        table.add(table.record("a", utf8("1")), table.record(null, utf8("2")), table.record(null, null));
        table.add(table.record("b", utf8("3")));
        String untouched = table.load().dataFiles().getLast().location();

        table.add(table.record("a", null));

        assertEquals(List.of("null | 2 | the record has no key", "null | null | the record has no key",
                "b | null | null"), table.rows("_key, _raw, _error"));
        assertEquals(untouched, table.load().dataFiles().getFirst().location());
    }

    private Function<String, byte[]> envelope() {
        return table.schema(SchemaType.AVRO, """
                {'type': 'record', 'name': 'Envelope', 'fields': [
                  {'name': 'before', 'type': ['null', {'type': 'record', 'name': 'Value', 'fields': [
                    {'name': 'n', 'type': 'int'}, {'name': 'text', 'type': ['null', 'string']}]}]},
                  {'name': 'after', 'type': ['null', 'Value']},
                  {'name': 'source', 'type': 'string'}, {'name': 'op', 'type': 'string'}]}""");
    }

    private static String change(String operation, String after) {
        return "{'before': null, 'after': " + after + ", 'source': 'shop', 'op': '" + operation + "'}";
    }
}
