package moldau.tables;

import static moldau.tables.LocalTable.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.client.Received;
import moldau.records.subject.SchemaType;
import moldau.records.value.ReadAs;
import moldau.tables.round.DeletedKeys;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableStop;
import moldau.tables.round.TableUpkeep;
import moldau.tables.rows.RecordFormat;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        table.deletesByPosition = seed > 1;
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
            if (random.nextInt(3) == 0) table.restart();
            if (random.nextInt(4) == 0 && !source.isEmpty()) table.mergeAll();

            assertEquals(List.copyOf(source.values()), table.rows("_key, n, text").stream().sorted().toList());
        }
        assertEquals("n long, text string", table.columns());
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
    void aDeletedKeyDoesNotComeBackFromAnotherPartition() throws Exception {
        table.add(table.record(1, 9, utf8("a"), null), table.record(1, 9, utf8("b"), null));
        for (int each = 0; each < 5; each++) table.add(table.record(1, 10, utf8("other" + each), null));
        table.restart();

        table.add(table.record(0, 8, utf8("a"), utf8("older")), table.record(0, 10, utf8("b"), utf8("newer")));

        assertEquals(List.of("b | newer"), table.rows("_key, _value"));
        assertEquals(2, DeletedKeys.of(table.load().metadata().properties()).size(), "files after their merges");
    }

    @Test
    void aCommitWritesOnlyItsRowsAndTheirPositionsUntilHalfOfAFileIsGone() throws Exception {
        table.deletesByPosition = true;
        table.add(updates(0, 5_000));
        String first = table.files().getFirst().data().location();

        for (int from = 0; from < 2_400; from += 400) table.add(updates(from, from + 400));

        assertEquals(first, table.files().getFirst().data().location());
        assertEquals(List.of(400L, 2_000L),
                table.files().getFirst().deletes().stream().map(DeleteFile::recordCount).toList());
        assertEquals(List.of(), toMerge(System.currentTimeMillis()));
        assertEquals(List.of(first), toMerge(System.currentTimeMillis() + Duration.ofDays(1).toMillis()));
        table.add(updates(2_400, 2_500));
        table.add(table.record("key 2500", null));
        assertEquals(4_999, new HashSet<>(table.rows("_key")).size());
        assertEquals(4_999, table.rows("_key").size());
    }

    private Received[] updates(int from, int end) {
        return IntStream.range(from, end).mapToObj(each -> table.record("key " + each, utf8("value")))
                .toArray(Received[]::new);
    }

    private List<String> toMerge(long nowMs) {
        return TableUpkeep.toMerge(table.files(), table.load().metadata(), nowMs).stream()
                .map(each -> each.data().location()).toList();
    }

    @Test
    void filesAreSortedByKey() throws Exception {
        table.add(Stream.of("ž", "b", "Z", null, "a").map(each -> table.record(each, utf8("1")))
                .toArray(Received[]::new));

        DataFile file = table.files().getFirst().data();
        assertEquals(table.load().metadata().defaultSortOrderId(), file.sortOrderId());
        assertEquals(List.of("null", "Z", "a", "b", "ž"), table.keysAsStored(file));
    }

    @Test
    void longsAreNotTakenForKeysWithASchema() throws Exception {
        table.schema(SchemaType.PROTOBUF, "syntax = 'proto3'; message Order { int64 id = 1; }");

        table.add(LongStream.range(1 << 24, (1 << 24) + 3_000).mapToObj(this::withLongKey).toArray(Received[]::new));

        assertEquals(3_000, table.rows("_key").stream().filter(each -> each.startsWith("0x")).distinct().count());
    }

    @Test
    void theWindowedKeysOfLongsAreNotTakenForKeysWithASchema() throws Exception {
        table.schema(SchemaType.PROTOBUF, "syntax = 'proto3'; message Order { int64 id = 1; }");

        table.add(LongStream.range(33_000, 35_000).mapToObj(each -> table.record(0, 1,
                ByteBuffer.allocate(2 * Long.BYTES).putLong((1 << 24) + each).putLong(1_700_000_000_000L).array(),
                utf8("1"))).toArray(Received[]::new));

        assertEquals(2_000, table.rows("_key").stream().filter(each -> each.startsWith("0x")).distinct().count());
    }

    @ParameterizedTest
    @CsvSource({"orders-key", "shop.OrderKey"})
    void aLongerKeyHasAProtobufSchemaThatIsNotOnlyForValues(String subject) throws Exception {
        table.subjects.put(1, subject);
        byte[] key = table.schema(SchemaType.PROTOBUF, "syntax = 'proto3'; message Key { string id = 1; }")
                .apply("{'id': 'order-7'}");

        table.add(table.record(0, 1, key, utf8("1")));

        assertEquals(List.of("{\"id\":\"order-7\"}"), table.rows("_key"));
    }

    @ParameterizedTest
    @CsvSource({"orders-key, 10000", "orders-value, 0x0000000001a09c01", "others-key,"})
    void aKeyOfEightBytesHasASchemaOnlyIfItsSubjectSaysSo(String subject, String text) throws Exception {
        table.subjects.put(1, subject);
        Received record = table.record(0, 1, table.schema(SchemaType.AVRO, "'int'").apply("10000"), utf8("1"));
        if (text == null) {
            assertEquals(TableStop.Cause.AMBIGUOUS_KEYS,
                    assertThrows(TableStop.class, () -> table.add(record)).reason());
            table.format = new RecordFormat(ReadAs.SCHEMA, ReadAs.AUTO, null, "");
            table.add();
        } else {
            table.add(record);
        }

        assertEquals(List.of(text == null ? "10000" : text), table.rows("_key"));
    }

    private Received withLongKey(long key) {
        return table.record(0, 1, ByteBuffer.allocate(Long.BYTES).putLong(key).array(), utf8("1"));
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
        String untouched = table.files().getLast().data().location();

        table.add(table.record("a", null));

        assertEquals(List.of("null | 2 | the record has no key", "null | null | the record has no key",
                "b | null | null"), table.rows("_key, _raw, _error"));
        assertEquals(untouched, table.files().getFirst().data().location());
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
