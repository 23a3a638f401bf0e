package moldau.tables;

import static moldau.tables.LocalTable.utf8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.Received;
import moldau.records.subject.SchemaType;
import moldau.tables.place.TablePlace;
import moldau.tables.place.TableVersion;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableStop;
import moldau.wire.batch.Header;
import org.apache.iceberg.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Rows are repaired, erased, partitioned and expired.
class TableEditsTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    @TempDir
    Path home;

    @ParameterizedTest
    @EnumSource
    void rowsWithErrorsAreRepairedFromTheirBytes(TableMode mode) throws Exception {
        try (var table = new LocalTable(home, mode)) {
            table.describe("{'properties': {'total': {'type': 'integer'}}}");
            table.add(table.record("a", utf8("{'total': 1}")), table.record("b", utf8("junk")),
                    new Received("orders", 0, 2, 1_500, false, utf8("c"), utf8("{'total': 0.5, 'note': 'x'}"),
                            List.of(Header.of("h", "1"), Header.of("n", (byte[]) null)), 0));
            table.describe("{'properties': {'total': {'type': 'number'}, 'note': {'type': 'string'}}}");

            TableEdits edits = table.edits(table.place);
            assertEquals(1, edits.repair(table.format, table.registry));

            assertEquals(List.of("a | 1.0 | null | null | null", "b | null | null | junk | null",
                    "c | 0.5 | x | null | null"), table.rows("_key, total, note, _raw, _rest"));
            assertEquals("1970-01-01 00:00:01.5+00 | [{'key': h, 'value': 1}, {'key': n, 'value': NULL}]",
                    table.rows("_timestamp, _headers").getLast());
            assertEquals(1, edits.rowsWithErrors());
            assertEquals(1, TableInspection.of(table.place, "orders").report(null).errors());
            assertEquals(0, edits.repair(table.format, table.registry));
        }
    }

    @ParameterizedTest
    @EnumSource
    void anErasedKeyIsInNoFileEvenAsADeletedRow(TableMode mode) throws Exception {
        try (var table = new LocalTable(home, mode)) {
            table.deletesByPosition = true;
            table.add(table.record("ann", utf8("1")), table.record("bob", utf8("2")),
                    table.record("cyril", utf8("3")));
            table.add(table.record("ann", utf8("4")), table.record("dora", utf8("5")));

            assertEquals(mode == TableMode.LATEST ? 1 : 2, table.edits(table.place).erase("ann"));

            var stored = new ArrayList<String>();
            for (var each : table.files()) stored.addAll(table.keysAsStored(each.data()));
            assertEquals(List.of("bob", "cyril", "dora"), stored);
            assertEquals(-1, table.edits(table.place).erase("ann"));
            table.add(table.record("bob", utf8("6")));
            assertEquals(mode == TableMode.LATEST ? List.of("3", "5", "6") : List.of("2", "3", "5", "6"),
                    table.rows("_value"));
        }
    }

    /// The writer commits whenever the edit has loaded the table, three times over.
    @ParameterizedTest
    @ValueSource(strings = {"bob", "other"})
    void anEditThatTheWriterOvertakesUndoesNothing(String updated) throws Exception {
        try (var table = new LocalTable(home, TableMode.LATEST)) {
            table.deletesByPosition = true;
            table.add(Stream.of("ann", "bob", "cyril").map(each -> table.record(each, utf8("0")))
                    .toArray(Received[]::new));
            var left = new ArrayList<>(List.of("1", "2", "3"));

            table.edits(new WatchedPlace(table.place, () -> {
                if (!left.isEmpty()) table.add(table.record(updated, utf8(left.removeFirst())));
            })).erase("ann");

            assertEquals(updated.equals("bob") ? List.of("cyril | 0", "bob | 3")
                    : List.of("bob | 0", "cyril | 0", "other | 3"), table.rows("_key, _value"));
        }
    }

    private record WatchedPlace(TablePlace place, Executable afterLoad) implements TablePlace {
        @Override
        public TableVersion load(String name) {
            TableVersion version = place.load(name);
            assertDoesNotThrow(afterLoad);
            return version;
        }

        @Override
        public List<String> names() {
            return place.names();
        }

        @Override
        public void create(String name, Schema schema, Map<String, String> properties) {
            place.create(name, schema, properties);
        }

        @Override
        public void prepareForWriting() {}

        @Override
        public boolean isWaiting() {
            return false;
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @EnumSource
    void eachFileHasOneDayAndOldDaysGoWhole(TableMode mode) throws Exception {
        try (var table = new LocalTable(home, mode)) {
            table.dayColumn = "_timestamp";
            table.deletesByPosition = true;
            table.add(Stream.of(-1L, 0L, DAY_MS - 1, DAY_MS, 2 * DAY_MS, 2 * DAY_MS + DAY_MS / 2)
                    .map(ms -> table.record(0, ms, utf8("" + ms), utf8("1"))).toArray(Received[]::new));
            assertEquals("{0=2, 1=1, 2=2, null=1}", rowsByDay(table));
            table.add(table.record(0, 9 * DAY_MS, utf8("0"), utf8("2")));
            assertEquals(0, table.expire(100 * DAY_MS));

            TableInspection.of(table.place, "orders").keepRowsFor(DAY_MS);

            assertEquals(1, table.expire(3 * DAY_MS + 1));
            assertEquals("{2=2, 9=1, null=1}", rowsByDay(table));
            assertEquals(1, table.expire(3 * DAY_MS + DAY_MS / 4));
            assertEquals("{2=1, 9=1, null=1}", rowsByDay(table));
            assertEquals(3, table.rows("_key").size());
        }
    }

    @Test
    void aTableIsPartitionedByAColumnOfItsValuesAlsoBefore1970() throws Exception {
        try (var table = new LocalTable(home, TableMode.APPEND)) {
            table.describe("{'properties': {'at': {'type': 'string', 'format': 'date-time'}}}");
            table.dayColumn = "absent";
            Received[] records = Stream.of("1969-12-31T00:00:00Z", "1969-12-31T23:59:59Z", "1970-01-01T23:00:00-02:00")
                    .map(each -> table.record("k", utf8("{'at': '" + each + "'}"))).toArray(Received[]::new);
            assertEquals(TableStop.Cause.NO_DAYS, assertThrows(TableStop.class, () -> table.add(records)).reason());

            table.dayColumn = "at";
            table.add();

            assertEquals("{-1=2, 1=1}", rowsByDay(table));
        }
    }

    @Test
    void aRenamedColumnGoesOnPartitioningUnderItsEarlierName() throws Exception {
        try (var table = new LocalTable(home, TableMode.APPEND)) {
            table.dayColumn = "at";
            table.add(table.record("k", days(table, "'name': 'at'").apply("{'at': 1}")));

            table.add(table.record("k", days(table, "'name': 'paid', 'aliases': ['at']").apply("{'paid': 2}")));

            assertEquals("paid date", table.columns());
            assertEquals("{1=1, 2=1}", rowsByDay(table));
        }
    }

    /// Iceberg would name the partition field `at_day`, and allows no column of that name beside it.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFieldMayBeNamedAsThePartitionsAre(boolean isThereFirst) throws Exception {
        try (var table = new LocalTable(home, TableMode.APPEND)) {
            table.dayColumn = "at";
            byte[] without = days(table, "'name': 'at'").apply("{'at': 1}");
            byte[] with = days(table, "'name': 'at'", "'name': 'at_day'").apply("{'at': 2, 'at_day': 5}");

            for (byte[] each : isThereFirst ? List.of(with, without) : List.of(without, with)) {
                table.add(table.record("k", each));
            }

            assertEquals("{1=1, 2=1}", rowsByDay(table));
        }
    }

    @Test
    void oneRoundReplacesRowsOfManyDays() throws Exception {
        try (var table = new LocalTable(home, TableMode.LATEST)) {
            table.dayColumn = "at";
            Function<String, byte[]> schema = days(table, "'name': 'at'");
            table.add(IntStream.range(0, 80)
                    .mapToObj(each -> table.record("k" + each, schema.apply("{'at': " + each / 2 + "}")))
                    .toArray(Received[]::new));

            table.add(IntStream.range(0, 40).mapToObj(each -> table.record("k" + 2 * each, null))
                    .toArray(Received[]::new));

            assertEquals(IntStream.range(0, 40).mapToObj(each -> "k" + (2 * each + 1)).toList(), table.rows("_key"));
        }
    }

    private static Function<String, byte[]> days(LocalTable table, String... fields) {
        return table.schema(SchemaType.AVRO, Stream.of(fields)
                .map(each -> "{" + each + ", 'type': {'type': 'int', 'logicalType': 'date'}}")
                .collect(Collectors.joining(", ", "{'type': 'record', 'name': 'Order', 'fields': [", "]}")));
    }

    private static String rowsByDay(LocalTable table) {
        return table.files().stream().collect(Collectors.groupingBy(
                each -> String.valueOf(each.data().partition().get(0, Integer.class)), TreeMap::new,
                Collectors.summingLong(each -> each.liveRows()))).toString();
    }
}
