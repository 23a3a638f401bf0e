package moldau.tables;

import static moldau.tables.LocalTable.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.Received;
import moldau.records.subject.SchemaType;
import moldau.tables.round.TableMode;
import moldau.tables.rows.RecordFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which columns a schema gives, and that each cell is exactly its value or an error.
class ColumnsTest {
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

    private void add(byte[]... values) throws Exception {
        table.add(Stream.of(values).map(each -> table.record("k", each)).toArray(Received[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'boolean' | true | boolean | true
            'int' | -2147483648 | long | -2147483648
            'long' | 9223372036854775807 | long | 9223372036854775807
            'float' | 0.1 | double | 0.10000000149011612
            'double' | -0.0 | double | -0.0
            'double' | NaN | double | nan
            'string' | 'čaj \\t\\\\ 🍵' | string | čaj \t\\ 🍵
            'string' | 'čaj?' | string | čaj?
            'bytes' | 'AP9c' | binary | \\x00\\xFF\\x5C
            {'type': 'enum', 'name': 'E', 'symbols': ['A']} | 'A' | string | A
            {'type': 'int', 'logicalType': 'date'} | '1969-12-31' | date | 1969-12-31
            {'type': 'int', 'logicalType': 'time-millis'} | '09:30' | string | 09:30:00
            {'type': 'long', 'logicalType': 'timestamp-micros'} | -1 | timestamptz | 1969-12-31 23:59:59.999999+00
            {'type': 'long', 'logicalType': 'local-timestamp-millis'} | 1500 | timestamp | 1970-01-01 00:00:01.5
            {'type': 'long', 'logicalType': 'timestamp-nanos'} | 1999 | timestamptz | 1970-01-01 00:00:00.000001+00
            {'type': 'long', 'connect.name': 'io.debezium.time.MicroTimestamp'} | 0 | timestamp | 1970-01-01 00:00:00
            {'type': 'long', 'connect.name': 'io.debezium.time.MicroTime'} | 86400000000 | string | 24:00:00
            {'type': 'bytes', 'logicalType': 'decimal', 'precision': 64, 'scale': 20} | 0.1 | decimal(38, 20) \
            | 0.10000000000000000000
            {'type': 'bytes', 'logicalType': 'decimal', 'precision': 22, 'scale': 4} | 0.1 | decimal(38, 4) | 0.1000
            ['null', 'int', 'string'] | '7' | string | "7"
            ['null', 'Order'] | {'v': null} | string | {"v":null}
            {'type': 'map', 'values': {'type': 'array', 'items': ['null', 'bytes']}} | {'a': [null, 'QQ=='], 'b': []} \
            | map<string, list<binary>> | {a=[NULL, A], b=[]}
            """)
    void avroKeepsItsValues(String type, String value, String column, String cell) throws Exception {
        add(avro("{'name': 'v', 'type': " + type + "}").apply("{'v': " + value + "}"));

        assertEquals("v " + column, table.columns());
        assertEquals(List.of(cell + " | null"), table.rows("v, _error"));
    }

    @Test
    void protobufKeepsItsValues() throws Exception {
        add(table.schema(SchemaType.PROTOBUF, """
                syntax = 'proto3'; import 'google/protobuf/timestamp.proto';
                message Order { enum Kind { A = 0; } int64 id = 1; uint64 big = 2; Kind kind = 3; double real = 4;
                  google.protobuf.Timestamp seen = 5; map<int32, string> notes = 6; optional int32 unset = 7; }""")
                .apply("{'id': '-9007199254740993', 'big': '18446744073709551615', 'kind': 5, 'real': '-Infinity',"
                        + " 'seen': '2026-03-01T09:30:00.25Z', 'notes': {'1': 'x'}}"));

        assertEquals(List.of("-9007199254740993 | 18446744073709551615 | 5 | -inf | 2026-03-01 09:30:00.25+00 | {1=x}"
                + " | null | null"), table.rows("id, big, kind, real, seen, notes, unset, _error"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type': 'integer'} | 120.5 | v must be an integer of 64 bits, but is 120.5
            {'type': 'integer'} | '7' | v must be an integer of 64 bits
            {'type': 'integer'} | 9223372036854775808 | v must be an integer of 64 bits
            {'type': 'number'} | 1e400 | v must be a double
            {'type': 'string'} | 7 | v must be a string
            {'type': 'string'} | '\\ud83c' | half of a surrogate pair
            {'type': 'boolean'} | 'true' | v must be true or false
            {'type': 'string', 'format': 'date'} | '2026-02-30' | v must be a date
            {'type': 'string', 'format': 'date-time'} | '2026-02-30T00:00:00Z' | v must be a timestamp
            {'type': 'string', 'format': 'date-time'} | '2026-02-01T00:00:00' | with a time zone
            {'type': 'string', 'format': 'date-time'} | '+999999-01-01T00:00:00Z' | that Iceberg can hold
            {'type': 'array', 'items': {'properties': {'n': {'type': 'integer'}}}} | [{'n': 1}, {'n': []}] | v[].n must
            """)
    void whatDoesNotFitIsKeptWithItsError(String type, String value, String error) throws Exception {
        table.format = RecordFormat.AUTO.withSchema(SchemaType.JSON,
                ("{'properties': {'id': {'type': 'integer'}, 'v': " + type + "}}").replace('\'', '"'));
        byte[] misfit = utf8("{'id': 2, 'v': " + value + "}");

        add(utf8("\uFEFF{'id': 1.0}"), misfit, utf8("{'id': 3, 'other': 1}"));

        assertEquals(List.of("1 | null", "2 | " + new String(misfit, StandardCharsets.UTF_8), "3 | null"),
                table.rows("id, decode(_raw)"));
        String found = table.rows("_error").get(1);
        assertTrue(found.contains(error), found);
        assertTrue(table.rows("_rest").get(1).startsWith("{\"v\":"));
    }

    @Test
    void whatNoColumnHasIsInTheRest() throws Exception {
        table.describe("""
                {'properties': {'id': {'type': 'integer'}, 'at': {'type': 'string', 'format': 'date-time'},
                 'lines': {'type': 'array', 'items': {'properties': {'n': {'type': 'integer'}}}}}}""");

        add(utf8("{'id': 1, 'lines': [{'n': 1}]}"), utf8("{'id': 2, 'coupon': {'code': 'A'}, 'none': null}"),
                utf8("{'lines': [{'n': 1}, {'n': 2, 'gift': true}], 'at': '2026-01-01T00:00:00.000000001Z'}"),
                utf8("{'id': 1,"));

        assertEquals(List.of("1 | null | false", "2 | {\"coupon\":{\"code\":\"A\"}} | false",
                "null | {\"at\":\"2026-01-01T00:00:00.000000001Z\",\"lines\":[null,{\"gift\":true}]} | false",
                "null | null | true"), table.rows("id, _rest, _error is not null"));
    }

    @Test
    void aMissingRequiredFieldIsAnErrorThatKeepsTheOthers() throws Exception {
        table.describe("""
                {'required': ['total'], 'properties': {'id': {'type': 'integer'}, 'total': {'type': ['number', 'null']},
                 'payer': {'required': ['name'], 'properties': {'name': {'type': 'string'}}}}}""");
        add(utf8("{'id': 1, 'amount': 7}"), utf8("{'id': 2, 'total': null}"),
                utf8("{'id': 3, 'total': 1, 'payer': {}}"));
        table.format = RecordFormat.AUTO.withSchema(SchemaType.AVRO, """
                {"type": "record", "name": "R", "fields": [{"name": "id", "type": "long"},
                 {"name": "total", "type": "double", "default": 0}]}""");

        add(utf8("{'id': 4}"), utf8("{'id': null}"));

        assertEquals(List.of("1 | total is required, but is missing", "2 | null",
                "3 | payer.name is required, but is missing", "4 | null", "null | id is required, but is null"),
                table.rows("id, _error"));
    }

    @Test
    void aRowNamesTheTypeOfItsRecord() throws Exception {
        String event = "{'type': 'record', 'name': 'shop.%s', 'fields': [{'name': 'cents', 'type': 'long'}]}";
        Function<String, byte[]> union = table.schema(SchemaType.AVRO,
                "[" + event.formatted("Lent") + ", " + event.formatted("Returned") + "]");

        add(table.schema(SchemaType.AVRO, event.formatted("Paid")).apply("{'cents': 1}"),
                table.schema(SchemaType.PROTOBUF, "syntax = 'proto3'; message Refunded { int64 cents = 1; }")
                        .apply("{'cents': 2}"),
                table.schema(SchemaType.JSON, "{'title': 'Owed', 'properties': {'cents': {'type': 'integer'}}}")
                        .apply("{'cents': 3}"),
                union.apply("{'shop.Returned': {'cents': 4}}"));

        assertEquals(List.of("shop.Paid | 1", "Refunded | 2", "Owed | 3", "shop.Returned | 4"),
                table.rows("_type, cents"));
    }

    @Test
    void columnsAreAddedAndWidenedAtEveryDepthAlsoWhenFilesAreMerged() throws Exception {
        String items = "{'name': 'items', 'type': {'type': 'array', 'items': {'type': 'map', 'values':"
                + " {'type': 'record', 'name': 'Item', 'fields': [%s]}}}}";
        Function<String, byte[]> narrow = avro(items.formatted("{'name': 'n', 'type': 'int'}"));
        Function<String, byte[]> wide = avro("{'name': 'note', 'type': 'string'}, "
                + items.formatted("{'name': 'price', 'type': 'double'}, {'name': 'n', 'type': 'long'}"));

        add(narrow.apply("{'items': [{'a': {'n': 1}}]}"));
        add(wide.apply("{'note': 'x', 'items': [{'b': {'n': 5000000000, 'price': 0.5}}]}"),
                narrow.apply("{'items': []}"));
        table.mergeAll();

        assertEquals("items list<map<string, struct<n: long, price: double>>>, note string", table.columns());
        assertEquals(1, table.files().size());
        assertEquals(List.of("[{a={'n': 1, 'price': NULL}}] | null", "[{b={'n': 5000000000, 'price': 0.5}}] | x",
                "[] | null"), table.rows("items, note"));
    }

    @Test
    void namesSuitEveryEngine() throws Exception {
        String text = "{'type': 'string'}";
        add(table.schema(SchemaType.JSON, "{'properties': {'First name': %s, '1st': %<s, '_key': %<s, '_pos': %<s}}"
                .formatted(text)).apply("{'First name': 'a', '1st': 'b', '_key': 'c', '_pos': 'd'}"));
        byte[] colliding = table.schema(SchemaType.JSON, "{'properties': {'Id': %s, 'id': %<s}}".formatted(text))
                .apply("{'Id': 'e', 'id': 'f'}");

        assertEquals(List.of("a | b | c | d | k"), table.rows("first_name, _1st, _key_, _pos_, _key"));
        add(colliding);
        add(colliding);
        assertEquals(List.of("null | null", "e | f", "e | f"), table.rows("id, id_2"));
    }

    @Test
    void recordsWithoutASchemaKeepAllTheirParts() throws Exception {
        var headers = List.of(moldau.wire.batch.Header.of("a", "1"), moldau.wire.batch.Header.of("a", (byte[]) null));
        table.add(table.record(0, -1, new byte[] {0, -1}, utf8("{'a': 1}")),
                table.record(1, Long.MAX_VALUE, utf8("0x00ff"), new byte[] {-1}),
                new Received("orders", 2, 9, 1_500, false, null, null, headers, 0));

        assertEquals(List.of("0 | null | 0x00ff | [] | false | {\"a\": 1} | null",
                "1 | null | 0x307830306666 | [] | false | null | \\xFF",
                "2 | 1970-01-01 00:00:01.5+00 | null | [{'key': a, 'value': 1}, {'key': a, 'value': NULL}] | true"
                        + " | null | null"),
                table.rows("_topic_partition, _timestamp, _key, _headers, _tombstone, _value, _raw"));
    }

    @Test
    void theReplacementCharacterIsTextButWhatItReplacesIsNot() throws Exception {
        add(utf8("a\uFFFD"), new byte[] {'a', -1});

        assertEquals(List.of("a\uFFFD | false", "null | true"), table.rows("_value, _error is not null"));
    }

    @Test
    void amongRecordsWithASchemaOthersAreErrors() throws Exception {
        add(avro("{'name': 'id', 'type': 'int'}").apply("{'id': 1}"), utf8("junk"), new byte[] {0, 0, 0, 0, 9, 2},
                new byte[] {0, 0, 0, 0, 1, 2, 2});

        assertEquals("id long", table.columns());
        assertEquals(List.of("1 | false", "null | true", "null | true", "null | true"),
                table.rows("id, _error is not null and _raw is not null"));
    }

    @Test
    void recordsWithManyNullsInsideFitTheMemory() throws Exception {
        String fields = IntStream.range(0, 60)
                .mapToObj("{'name': 'f%d', 'type': ['null', 'string'], 'default': null}"::formatted)
                .collect(Collectors.joining(", "));
        byte[] order = avro("{'name': 'lines', 'type': {'type': 'array', 'items': {'type': 'record', 'name': 'Line',"
                + " 'fields': [" + fields + "]}}}")
                .apply("{'lines': [" + String.join(", ", Collections.nCopies(200, "{'f0': 'ab'}")) + "]}");

        add(Collections.nCopies(1_500, order).toArray(byte[][]::new));

        assertEquals(1_500, table.load().rows());
    }

    @Test
    void largeRecordsFitTheMemory() throws Exception {
        byte[] value = utf8("x".repeat(3 << 20));

        add(Collections.nCopies(100, value).toArray(byte[][]::new));
        table.mergeAll();

        assertEquals(100, table.load().rows());
    }
}
