package moldau.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.Received;
import moldau.records.subject.SchemaType;
import moldau.tables.place.TableVersion;
import moldau.tables.round.TableMode;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A table follows the versions of a schema, and keeps the values that it has.
class SchemaChangesTest {
    private LocalTable table;

    @BeforeEach
    void open(@TempDir Path home) throws IOException {
        table = new LocalTable(home, TableMode.APPEND);
    }

    @AfterEach
    void close() throws IOException {
        table.close();
    }

    private Function<String, byte[]> avro(String fields) {
        return table.schema(SchemaType.AVRO, "{'type': 'record', 'name': 'Order', 'fields': [" + fields + "]}");
    }

    private Function<String, byte[]> protobuf(String fields) {
        return table.schema(SchemaType.PROTOBUF, "syntax = 'proto3'; message Order { " + fields + " }");
    }

    private void add(byte[]... values) throws Exception {
        table.add(Stream.of(values).map(each -> table.record("k", each)).toArray(Received[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'int' | 30 | 'double' | 0.5 | v double | 30.0 | 0.5
            'long' | 30 | 'float' | 0.5 | v double | 30.0 | 0.5
            'string' | 'č\\\\' | 'bytes' | '/w==' | v binary | \\xC4\\x8D\\x5C | \\xFF
            {'type': 'bytes', 'logicalType': 'decimal', 'precision': 9, 'scale': 2} | 1.25 \
            | {'type': 'bytes', 'logicalType': 'decimal', 'precision': 9, 'scale': 4} | 0.0001 \
            | v decimal(38, 4) | 1.2500 | 0.0001
            'long' | 7 | ['long', 'string'] | 'x' | v string | 7 | "x"
            {'type': 'long', 'logicalType': 'timestamp-millis'} | 1000 \
            | [{'type': 'long', 'logicalType': 'timestamp-millis'}, 'boolean'] | true \
            | v string | "1970-01-01T00:00:01Z" | true
            {'type': 'array', 'items': 'int'} | [1] | {'type': 'array', 'items': 'double'} | [0.5] \
            | v list<double> | [1.0] | [0.5]
            {'type': 'map', 'values': {'type': 'record', 'name': 'R', 'fields': [{'name': 'n', 'type': 'int'}]}} \
            | {'a': {'n': 1}} \
            | {'type': 'map', 'values': {'type': 'record', 'name': 'R', 'fields': [{'name': 'n', 'type': 'float'}]}} \
            | {'b': {'n': 0.5}} | v map<string, struct<n: double>> | {a={'n': 1.0}} | {b={'n': 0.5}}
            """)
    void aCompatibleTypeConvertsItsColumn(String first, String firstValue, String second, String secondValue,
            String column, String firstCell, String secondCell) throws Exception {
        byte[] older = avro("{'name': 'v', 'type': " + first + "}").apply("{'v': " + firstValue + "}");
        add(older);
        int id = table.load().metadata().schema().findField("v").fieldId();

        add(older, avro("{'name': 'v', 'type': " + second + "}").apply("{'v': " + secondValue + "}"), older);

        assertEquals(column, table.columns());
        assertEquals(List.of(firstCell, firstCell, secondCell, firstCell), table.rows("v"));
        assertNotEquals(id, table.load().metadata().schema().findField("v").fieldId());
        assertEquals(0, table.state().progress().errors());
    }

    @Test
    void aValueOfAnotherKindGetsAColumnOfItsOwn() throws Exception {
        byte[] number = avro("{'name': 'visits', 'type': 'long'}").apply("{'visits': 1}");
        byte[] text = avro("{'name': 'visits', 'type': 'string'}").apply("{'visits': 'many'}");

        add(number, text);
        add(text, number);

        assertEquals("visits long, visits_string string", table.columns());
        assertEquals(List.of("1 | null", "null | many", "null | many", "1 | null"),
                table.rows("visits, visits_string"));
    }

    @Test
    void aCellThatTheNewTypeCannotHoldGoesIntoTheRest() throws Exception {
        String decimal =
                "{'name': 'v', 'type': {'type': 'bytes', 'logicalType': 'decimal', 'precision': 38, 'scale': %d}}";
        add(avro(decimal.formatted(0)).apply("{'v': " + "9".repeat(38) + "}"));

        add(avro(decimal.formatted(2)).apply("{'v': 0.25}"));

        assertEquals(List.of("null | {\"v\":" + "9".repeat(38) + "} | the earlier value of v is no decimal(38, 2)",
                "0.25 | null | null"), table.rows("v, _rest, _error"));
        assertEquals(1, table.state().progress().errors());
    }

    @Test
    void anIntegerThatAConversionRoundsGoesIntoTheRest() throws Exception {
        String schema = "{'properties': {'id': {'type': '%s'}, 'lines': {'type': 'array', 'items':"
                + " {'properties': {'ref': {'type': '%1$s'}}}}}}";
        table.describe(schema.formatted("integer"));
        add(LocalTable.utf8("{'id': 9007199254740993, 'more': 1.00000000000000000001}"),
                LocalTable.utf8("{'id': 7, 'lines': [{'ref': 9007199254740993, 'gift': true}]}"),
                LocalTable.utf8("{'id': 8, 'lines': [{'ref': 9007199254740992}]}"));
        int id = table.load().metadata().schema().findField("lines").fieldId();

        table.describe(schema.formatted("number"));
        add(LocalTable.utf8("{'id': 0.5}"));

        assertEquals(List.of("9007199254740992.0 | {\"more\":1.00000000000000000001,\"id\":9007199254740993}",
                "7.0 | {\"lines\":[{\"gift\":true}],\"lines#" + id + "\":[{\"ref\":9007199254740993}]}",
                "8.0 | null", "0.5 | null"), table.rows("id, _rest"));
        assertEquals(0, table.state().progress().errors());
    }

    @Test
    void aNestedValueThatTheNewTypeCannotHoldGoesIntoTheRest() throws Exception {
        String decimals = "{'name': 'v', 'type': {'type': 'map', 'values':"
                + " {'type': 'bytes', 'logicalType': 'decimal', 'precision': 38, 'scale': %d}}}";
        add(avro(decimals.formatted(0)).apply("{'v': {'a': " + "9".repeat(38) + "}}"));

        add(avro(decimals.formatted(2)).apply("{'v': {'b': 0.25}}"));

        assertEquals(List.of("{a=NULL} | {\"v\":{\"a\":" + "9".repeat(38) + "}}", "{b=0.25} | null"),
                table.rows("v, _rest"));
        assertEquals(1, table.state().progress().errors());
    }

    @ParameterizedTest
    @CsvSource({"18446744073709551615, true", "1234567890.123456789012, true", "1e-400, true", "0.1, false",
        "0.10000000000000001, false", "0.30000000000000004, false", "1.50000000000000000000, false", "0.0, false"})
    void aNumberWithMoreDigitsThanADoubleGoesIntoTheRest(String number, boolean hasRest) throws Exception {
        table.describe("{'properties': {'v': {'type': 'number'}}}");

        add(LocalTable.utf8("{'v': " + number + "}"));

        assertEquals(List.of(Boolean.toString(hasRest)), table.rows("_rest is not null"));
    }

    /// Each of GitHub's events has hundreds of fields in a few objects, and they differ from type to type.
    @Test
    void wideNestedRecordsFitTheMemory() throws Exception {
        String texts = IntStream.range(0, 80).mapToObj(each -> "'f" + each + "': {'type': 'string'}")
                .collect(Collectors.joining(", "));
        String parts = IntStream.range(0, 10).mapToObj(each -> "'r" + each + "': {'properties': {" + texts + "}}")
                .collect(Collectors.joining(", "));
        String schema = "{'properties': {'issue': {'properties': {'n': {'type': '%s'}, " + parts + "}}}}";
        table.describe(schema.formatted("integer"));
        add(LocalTable.utf8("{'issue': {'n': 1, 'r3': {'f7': 'x'}}}"));

        table.describe(schema.formatted("number"));
        add(LocalTable.utf8("{'issue': {'n': 0.5}}"));
        table.mergeAll();

        assertEquals(List.of("1.0 | x", "0.5 | null"), table.rows("issue.n, issue.r3.f7"));
    }

    @ParameterizedTest
    @CsvSource({"AVRO, true", "AVRO, false", "PROTOBUF, true", "PROTOBUF, false"})
    void aRenamedFieldKeepsItsColumnWhicheverVersionIsReadFirst(SchemaType type, boolean isInOrder) throws Exception {
        boolean isAvro = type == SchemaType.AVRO;
        byte[] older = (isAvro ? avro("{'name': 'total', 'type': 'long'}") : protobuf("int64 total = 1;"))
                .apply("{'total': 1}");
        byte[] newer = (isAvro ? avro("{'name': 'amount', 'aliases': ['total'], 'type': 'long'}")
                : protobuf("int64 amount = 1;")).apply("{'amount': 2}");
        List<Received> records = List.of(table.record(0, 1, null, older), table.record(1, 2, null, newer));

        for (Received each : isInOrder ? records : records.reversed()) table.add(each);
        table.add(table.record(0, 3, null, older));

        assertEquals("amount long", table.columns());
        assertEquals(List.of("1", "2", "1"), table.rows("amount"));
    }

    @Test
    void filesThatAreWrittenAgainFindRenamedFieldsByTheirIds() throws Exception {
        add(protobuf("message In { int64 a = 1; int64 b = 2; } repeated In parts = 1;")
                .apply("{'parts': [{'a': 1, 'b': 2}]}"));
        add(protobuf("message In { int64 b = 1; int64 a = 2; } repeated In items = 1;")
                .apply("{'items': [{'b': 3, 'a': 4}]}"));

        table.mergeAll();

        assertEquals(List.of("[{'b': 1, 'a': 2}]", "[{'b': 3, 'a': 4}]"), table.rows("items"));
    }

    @Test
    void aTableOfTheFirstFormatKeepsItsNarrowColumnsUntilTheyAreTooNarrow() throws Exception {
        TableVersion version = table.load();
        var columns = new ArrayList<>(version.metadata().schema().columns());
        columns.addAll(List.of(Types.NestedField.optional(20, "n", Types.IntegerType.get()),
                Types.NestedField.optional(21, "_type", Types.StringType.get())));
        table.commitAsFirstFormat(new Schema(columns));

        add(avro("{'name': 'n', 'type': 'int'}, {'name': '_type', 'type': 'string'}")
                .apply("{'n': 1, '_type': 'own'}"));
        assertEquals("n int, _type_ string", table.columns());
        add(avro("{'name': 'n', 'type': 'long'}").apply("{'n': 5000000000}"));

        assertEquals(List.of("1 | own | Order", "5000000000 | null | Order"), table.rows("n, _type_, _type"));
    }
}
