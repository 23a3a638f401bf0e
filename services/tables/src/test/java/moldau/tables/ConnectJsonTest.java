package moldau.tables;

import static moldau.tables.LocalTable.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import moldau.client.Received;
import moldau.tables.round.TableMode;
import moldau.tables.round.TableStop;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Debezium's changes as Kafka Connect's `JsonConverter` writes them, with and without their schemas.
class ConnectJsonTest {
    private LocalTable table;

    @BeforeEach
    void open(@TempDir Path home) throws IOException {
        table = new LocalTable(home, TableMode.LATEST);
    }

    @AfterEach
    void close() throws IOException {
        table.close();
    }

    @Test
    void embeddedSchemasGiveTheColumnsAndAreNoPartOfTheKey() throws Exception {
        table.add(embedded("int32", 1, "c", "{'id':1,'total':'BOI='}"), embedded("int32", 2, "c", "{'id':2}"));
        table.add(embedded("int64", 1, "u", "{'id':1,'total':'BOM='}"), embedded("int64", 2, "d", "null"));

        assertEquals("id long, total decimal(38, 2)", table.columns());
        assertEquals(List.of("{\"id\":1} | 1 | 12.51"), table.rows("_key, id, total"));
    }

    @Test
    void aBrokenEmbeddedSchemaGivesAnError() throws Exception {
        table.add(embedded("int128", 1, "c", "{'id':1}"));

        assertEquals(List.of("true"), table.rows("contains(_error, 'int128')"));
    }

    @Test
    void changesWithoutASchemaStopTheTableUntilTheUserDescribesTheirRows() throws Exception {
        table.stopsIfNothingFits();
        Received[] changes = {plain("1", "c", "{'id':1}"), plain("2", "c", "{'id':2}"), plain("1", "d", "null")};
        assertTrue(assertThrows(TableStop.class, () -> table.add(changes)).getMessage().contains("send schemas"));

        table.describe("{'properties': {'id': {'type': 'integer'}}}");
        table.add();

        assertEquals(List.of("2 | 2"), table.rows("_key, id"));
    }

    private Received plain(String key, String operation, String row) {
        return table.record(key, utf8(change(operation, row)));
    }

    private Received embedded(String idType, int id, String operation, String row) {
        String idField = "{'type':'" + idType + "','field':'id'}";
        String key = "{'schema':{'type':'struct','fields':[%s]},'payload':{'id':%d}}".formatted(idField, id);
        return table.record(key, utf8("""
                {'schema':{'type':'struct','fields':[{'type':'string','field':'before'},
                 {'type':'struct','field':'after','fields':[%s, {'type':'bytes','field':'total',
                  'name':'org.apache.kafka.connect.data.Decimal','parameters':{'scale':'2'}}]},
                 {'type':'string','field':'source'},{'type':'string','field':'op'}]},'payload':%s}"""
                .formatted(idField, change(operation, row))));
    }

    private static String change(String operation, String row) {
        return "{'before':null,'after':%s,'source':null,'op':'%s'}".formatted(row, operation);
    }
}
