package moldau.tables;

import static moldau.tables.LocalTable.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.client.Received;
import moldau.tables.place.TableVersion;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableStop;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types.NestedField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The copy of a database's table follows its columns and its truncations, in whatever order the changes come.
class SourceCopyTest {
    private static final String ID = "{'type':'int32','optional':false,'field':'id'}";
    private static final String NAME = "{'type':'string','optional':true,'field':'name'}";
    private static final String ACTIVE = "{'type':'boolean','optional':false,'default':true,'field':'active'}";
    private static final String NOTE = "{'type':'string','optional':true,'field':'note'}";

    private LocalTable table;
    private long lsn;
    private String origin = "customers";

    @BeforeEach
    void open(@TempDir Path home) throws IOException {
        table = new LocalTable(home, TableMode.LATEST);
        table.deletesByPosition = true;
    }

    @AfterEach
    void close() throws IOException {
        table.close();
    }

    /// The value of a change, as Connect's `JsonConverter` writes it. All changes are made in one millisecond.
    private byte[] change(String operation, String before, String after, String... fields) {
        return utf8("""
                {'schema':{'type':'struct','fields':[{'type':'struct','optional':true,'field':'before','fields':[%s]},
                 {'type':'struct','optional':true,'field':'after','fields':[%<s]},{'type':'string','field':'op'},
                 {'type':'struct','field':'source','fields':[{'type':'int64','field':'lsn'}]}]},
                 'payload':{'before':%s,'after':%s,'op':'%s',
                  'source':{'name':'shop','schema':'public','table':'%s','ts_ms':1,'lsn':%d}}}"""
                .formatted(String.join(",", fields), before, after, operation, origin, ++lsn));
    }

    private byte[] row(String after, String... fields) {
        return change("c", null, after, fields);
    }

    private void put(int id, byte[] change) throws Exception {
        table.add(table.record("" + id, change));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'type':'boolean','optional':false,'default':true | null | true
            'type':'string','optional':true,'default':'č' | null | č
            'type':'string','optional':true | null | null
            'type':'bytes','name':'org.apache.kafka.connect.data.Decimal','parameters':{'scale':'2'},'default':'BOI=' \
            | null | 12.50
            'type':'int32','name':'io.debezium.time.Date','default':1 | null | 1970-01-02
            'type':'int32','optional':true,'default':5 | {'id':2,'v':5} | 5
            'type':'int32','optional':true,'default':5 | {'id':2,'v':null} | null
            'type':'int32','optional':false,'default':0 | {'id':2,'v':17} | error
            'type':'int32','optional':true | {'id':2,'v':17} | error
            'type':'int32','optional':false | null | error
            'type':'int64','name':'io.debezium.time.MicroTimestamp','default':0 | null | error
            """)
    void earlierRowsHaveWhatTheDatabaseGaveThemInANewColumnOrAnError(String field, String before, String cell)
            throws Exception {
        put(1, row("{'id':1}", ID));

        put(2, change("u", before, "{'id':2}", ID, "{" + field + ",'field':'v'}"));

        assertEquals(cell, table.rows("if(_error is null, v::varchar, 'error')").getFirst());
    }

    @Test
    void theValuesOfADroppedColumnDoNotComeBack() throws Exception {
        put(1, row("{'id':1,'name':'Ann','note':'old'}", ID, NAME, NOTE));
        put(2, row("{'id':2,'name':'Bob'}", ID, NAME));
        assertEquals("id long, name string", table.columns());

        put(3, row("{'id':3,'name':'Cyril','note':'new'}", ID, NAME, NOTE));
        put(4, row("{'id':4,'note':'x','name':'Dora'}", ID, NOTE, NAME));
        table.mergeAll();

        assertEquals(List.of("null | null", "null | null", "null | new", "Dora | x"), table.rows("name, note"));
    }

    @Test
    void aRenamedColumnKeepsItsValuesAndARetypedOneConvertsThem() throws Exception {
        put(1, row("{'id':1,'name':'17','active':false}", ID, NAME, ACTIVE));

        put(2, row("{'id':2,'note':'many','active':true}", ID, NOTE, ACTIVE));
        put(3, row("{'id':3,'note':4,'active':true}", ID, NOTE.replace("string", "int32"), ACTIVE));

        assertEquals(List.of("17 | null", "null | {\"note\":\"many\"}", "4 | null"), table.rows("note, _rest"));
    }

    @ParameterizedTest
    @CsvSource({"renamed, Ann", "replaced, null"})
    void aPersonSaysWhetherTheLastColumnWasRenamed(String answer, String cell) throws Exception {
        put(1, row("{'id':1,'name':'Ann'}", ID, NAME));
        TableStop stop = assertThrows(TableStop.class, () -> put(2, row("{'id':2,'note':'Bob'}", ID, NOTE)));

        table.resume(answer);
        table.add();

        assertEquals(TableStop.Cause.SOURCE_COLUMN, stop.reason());
        assertEquals(List.of(cell, "Bob"), table.rows("note"));
    }

    @Test
    void anOlderChangeFromAnotherPartitionChangesNoColumn() throws Exception {
        byte[] first = row("{'id':1,'name':'Ann','note':'old'}", ID, NAME, NOTE);
        byte[] late = row("{'id':2,'name':'Bob','note':'old'}", ID, NAME, NOTE);
        put(1, first);
        put(3, row("{'id':3,'name':'Cyril'}", ID, NAME));
        put(4, row("{'id':4,'name':'Dora','note':'new','active':false}", ID, NAME, NOTE, ACTIVE));

        table.add(table.record(1, 1_000, utf8("2"), late));

        assertEquals(List.of("Ann | null | true", "Cyril | null | true", "Dora | new | false", "Bob | null | true"),
                table.rows("name, note, active"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aTruncationRemovesTheRowsBeforeItAndNoOthers(int partition) throws Exception {
        List<byte[]> changes = List.of(row("{'id':1}", ID), row("{'id':2}", ID), change("t", null, null, ID),
                row("{'id':3}", ID), row("{'id':4}", ID));
        Function<Integer, Received> record =
                i -> table.record(i % 3 == 0 ? partition : 0, 1_000, i == 2 ? null : utf8("" + i), changes.get(i));

        for (int each : partition == 0 ? List.of(0, 1, 2, 3, 4) : List.of(0, 3, 1, 2, 4)) table.add(record.apply(each));

        assertEquals(List.of("3", "4"), table.rows("id"));
        assertEquals(5, table.state().progress().records());
    }

    @Test
    void aRowThatWasTruncatedDoesNotComeLate() throws Exception {
        byte[] late = row("{'id':1}", ID);
        table.partitions = 2;
        table.add(table.record(0, 1_000, null, change("t", null, null, ID)));

        table.add(table.record(1, 1_000, utf8("1"), late), table.record(1, 1_000, utf8("2"), row("{'id':2}", ID)));

        assertEquals(List.of("2"), table.rows("id"));
    }

    @Test
    void severalTablesInOneTopicTakeNothingFromEachOther() throws Exception {
        put(1, row("{'id':1,'name':'Ann'}", ID, NAME));
        origin = "shard";

        put(2, row("{'id':2}", ID));

        assertEquals(List.of("Ann", "null"), table.rows("name"));
        assertEquals(TableStop.Cause.TRUNCATED_SOURCE, assertThrows(TableStop.class,
                () -> table.add(table.record(null, change("t", null, null, ID)))).reason());
    }

    @Test
    void anotherPrimaryKeyStopsTheTable() throws Exception {
        String key = "{'schema':{'type':'struct','fields':[]},'payload':%s}";
        table.add(table.record(key.formatted("{'id':1}"), row("{'id':1,'name':'Ann'}", ID, NAME)));

        Received later = table.record(key.formatted("{'name':'Ann'}"), row("{'id':1,'name':'Ann'}", ID, NAME));

        assertEquals("the primary key of the database's table has changed from (id) to (name as text)",
                assertThrows(TableStop.class, () -> table.add(later)).getMessage());
    }

    @Test
    void infinityComparesAsItDoesInTheDatabase() throws Exception {
        String until = "{'type':'string','name':'io.debezium.time.ZonedTimestamp','field':'until'}";

        put(1, row("{'id':1,'until':'infinity'}", ID, until));
        put(2, row("{'id':2,'until':'-infinity'}", ID, until));

        assertEquals(List.of("9999-12-31 23:59:59.999999+00 | {\"until\":\"infinity\"} | null",
                "0001-01-01 00:00:00+00 | {\"until\":\"-infinity\"} | null"), table.rows("until, _rest, _error"));
    }

    @Test
    void anInfiniteTimeFollowsItsColumn() throws Exception {
        String day = "{'type':'int32','optional':true,'name':'io.debezium.time.Date','field':'day'}";
        String until = "{'type':'int64','optional':true,'name':'io.debezium.time.MicroTimestamp','field':'until'}";
        put(1, row("{'id':1,'day':-2147472692}", ID, day, NAME));

        put(2, row("{'id':2}", ID, day.replace("'day'", "'until'"), NAME));
        put(2, row("{'id':2}", ID, until, NAME));
        assertEquals("9999-12-31 23:59:59.999999 | {\"until\":\"infinity\"}", table.rows("until, _rest").getFirst());

        put(2, row("{'id':2}", ID, NAME));
        assertEquals(List.of("null", "null"), table.rows("_rest"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'type':'double' | 2.5 | 'type':'int64' | 2
            'type':'double' | -0.125 | CENTS | -0.13
            CENTS | 'BOI=' | 'type':'int64' | 13
            'type':'boolean' | true | 'type':'int32' | 1
            'type':'string' | '17' | 'type':'int32' | 17
            """)
    void aLateValueIsCastAsTheStoredOnesWere(String from, String value, String to, String cell) throws Exception {
        String cents = "'type':'bytes','name':'org.apache.kafka.connect.data.Decimal','parameters':{'scale':'2'}";
        String field = "{%s,'optional':true,'field':'v'}";
        put(1, row("{'id':1,'v':" + value + "}", ID, field.formatted(from.replace("CENTS", cents))));
        byte[] late = row("{'id':2,'v':" + value + "}", ID, field.formatted(from.replace("CENTS", cents)));
        put(3, row("{'id':3}", ID, field.formatted(to.replace("CENTS", cents))));

        put(2, late);

        assertEquals(List.of(cell + " | null", "null | null", cell + " | null"), table.rows("v, _error"));
    }

    @Test
    void droppingAColumnLeavesTheFilesWithoutARestAlone() throws Exception {
        put(1, row("{'id':1,'name':'Ann'}", ID, NAME));
        String location = table.files().getFirst().data().location();

        put(2, row("{'id':2}", ID));

        assertEquals(location, table.files().getFirst().data().location());
    }

    @Test
    void aDecimalHasBounds() throws Exception {
        String total = "{'type':'bytes','name':'org.apache.kafka.connect.data.Decimal','parameters':{'scale':'2'},"
                + "'field':'total'}";
        table.add(table.record("1", row("{'id':1,'total':'BOI='}", ID, total)),
                table.record("2", row("{'id':2,'total':'/w=='}", ID, total)));

        TableVersion version = table.load();
        DataFile file = ManifestFiles.read(version.metadata().currentSnapshot().dataManifests(version.files())
                .getFirst(), version.files(), version.metadata().specsById()).iterator().next();
        NestedField column = version.metadata().schema().findField("total");

        assertEquals(List.of("-0.01", "12.50"), Stream.of(file.lowerBounds(), file.upperBounds())
                .map(each -> Conversions.<Object>fromByteBuffer(column.type(), each.get(column.fieldId())).toString())
                .toList());
        assertEquals(16, file.lowerBounds().get(column.fieldId()).remaining());
    }

    private Received flattened(long madeAt, String row, String... fields) {
        String value = "{'schema':{'type':'struct','name':'shop.public.customers.Value','fields':[%s]},'payload':%s}";
        Received record = table.record(row.substring(0, 7), utf8(value.formatted(String.join(",", fields), row)));
        return LocalTable.withHeaders(record, Map.of("__op", "u", "__source_ts_ms", "1", "__source_lsn", "" + madeAt));
    }

    @Test
    void aFlattenedRowThatIsSentAgainChangesNoColumn() throws Exception {
        table.add(flattened(1, "{'id':1}", ID), flattened(2, "{'id':2,'name':'Bob'}", ID, NAME));

        table.add(flattened(1, "{'id':1}", ID));

        assertEquals(List.of("2 | Bob", "1 | null"), table.rows("id, name"));
    }

    @Test
    void aFlattenedRowWhosePayloadIsNullIsDeleted() throws Exception {
        String value = "{'schema':{'type':'struct','optional':true,'name':'shop.Value','fields':[%s]},'payload':%s}";
        put(1, utf8(value.formatted(ID, "{'id':1}")));
        put(2, utf8(value.formatted(ID, "{'id':2}")));

        put(1, utf8(value.formatted(ID, "null")));

        assertEquals(List.of("2"), table.rows("id"));
    }

    @Test
    void aTruncationInItsEnvelopeRemovesFlattenedRows() throws Exception {
        table.add(flattened(0, "{'id':1}", ID));

        table.add(table.record(null, change("t", null, null, ID)), flattened(2, "{'id':2}", ID));

        assertEquals(List.of("2"), table.rows("id"));
    }

    @Test
    void flattenedRowsFollowTheirTableToo() throws Exception {
        String value = "{'schema':{'type':'struct','name':'shop.customers.Value','fields':[%s,"
                + "{'type':'string','field':'__deleted'}]},'payload':%s}";
        put(1, utf8(value.formatted(ID + "," + NAME, "{'id':1,'name':'long','__deleted':'false'}")));
        put(2, utf8(value.formatted(ID + "," + NAME, "{'id':2,'name':'Bob','__deleted':'false'}")));
        put(3, utf8(value.formatted(ID + "," + NAME, "{'id':3,'name':'Cyril','__deleted':'false'}")));

        put(1, utf8(value.formatted(ID + "," + NAME, "{'id':1,'name':'__debezium_unavailable_value'}")));
        put(2, utf8(value.formatted(ID + "," + NAME + "," + ACTIVE, "{'id':2,'active':true,'__deleted':'true'}")));

        assertEquals(List.of("Cyril | true", "long | true"), table.rows("name, active"));
    }
}
