package moldau.records.value;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import moldau.records.format.ParsedSchema;
import moldau.records.format.ValueType;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What stored values mean, by their own schema, by a later one, and without any.
class MeaningTest {
    private static ParsedSchema avro(String fields) {
        return SchemaType.AVRO.parse(json("{'type':'record','name':'R','fields':[" + fields + "]}"),
                new LinkedHashMap<>());
    }

    private static ParsedSchema protobuf(String fields) {
        return SchemaType.PROTOBUF.parse("syntax = 'proto3'; import 'google/protobuf/duration.proto';"
                + " import 'confluent/type/decimal.proto'; import 'google/type/date.proto';"
                + " message R { " + fields + " }", new LinkedHashMap<>());
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static TypedValue value(ParsedSchema writer, ParsedSchema latest, String stored) {
        var plan = new ReadingPlan("1", writer, new LatestSchemas.Latest(latest, null, List.of()), null,
                MemoryMeter.UNLIMITED);
        return new TypedValue(plan, ByteBuffer.wrap(writer.encode(PlainJson.read(json(stored)), null)));
    }

    private static void assertMeans(String expected, TypedValue value) {
        assertEquals(json(expected), value.json(ReadingPlan.Form.MEANT, false));
    }

    private static void assertPrints(ParsedSchema schema, String stored, String meant, String whole) {
        TypedValue value = value(schema, null, "{'v':" + stored + "}");
        String printed = value.json(ReadingPlan.Form.WHOLE, true);

        assertMeans("{'v':" + meant + "}", value);
        assertEquals(json("{'v':" + Objects.requireNonNullElse(whole, meant) + "}"), printed);
        assertArrayEquals(value.payload().array(), schema.encode(PlainJson.read(printed), null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'int','connect.name':'io.debezium.time.Date'} | 20485 | '2026-02-01' |
            {'type':'int','connect.name':'io.debezium.time.Date'} | -2147472692 | 'infinity' | -2147472692
            {'type':'int','connect.name':'io.debezium.time.Date'} | 2146033979 | 'infinity' | 2146033979
            {'type':'long','connect.name':'io.debezium.time.MicroTimestamp'} | -9223372036854775808 | '-infinity' \
            | -9223372036854775808
            {'type':'long','connect.name':'io.debezium.time.NanoTimestamp'} | -1 | '1969-12-31T23:59:59.999999999' |
            {'type':'long','connect.name':'io.debezium.time.MicroTime'} | 86400000000 | '24:00:00' |
            {'type':'long','connect.name':'io.debezium.time.MicroTime'} | -500000 | '-00:00:00.5' |
            {'type':'long','connect.name':'io.debezium.time.MicroDuration'} | 1500000 | 'PT1.5S' |
            {'type':'string','connect.name':'io.debezium.time.ZonedTime'} | '10:00+01:00' | '09:00:00' | '10:00+01:00'
            {'type':'bytes','logicalType':'decimal','precision':9,'scale':8} | 0.0000001 | 0.00000010 |
            {'type':'bytes','logicalType':'decimal','precision':3,'scale':-2} | 'DA==' | 1200 | 1.2E+3
            {'type':'bytes','logicalType':'decimal','scale':1} | 'AAw=' | 1.2 | 'AAw='
            {'type':'bytes','logicalType':'big-decimal'} | 12.50 | 12.50 |
            ['string',{'type':'int','connect.name':'io.debezium.time.Date'}] | 20485 | '2026-02-01' | 20485
            ['null',{'type':'record','name':'io.debezium.data.VariableScaleDecimal','fields':[\
            {'name':'scale','type':'int'},{'name':'value','type':'bytes'}]}] | {'scale':1,'value':'Dw=='} | 1.5 |
            """)
    void aWholeValueOfAvroHasItsMeaningIfThatEncodesAgain(String type, String stored, String meant, String whole) {
        assertPrints(avro("{'name':'v','type':" + type + "}"), stored, meant, whole);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            uint64 | '18446744073709551615' | 18446744073709551615 |
            google.type.Date | {} | null | {'year':0,'month':0,'day':0}
            google.protobuf.Duration | '-1.500s' | 'PT-1.5S' |
            confluent.type.Decimal | {'value':'Dw==','precision':2,'scale':1} | 1.5 |
            confluent.type.Decimal | {'value':'Dw==','scale':1} | 1.5 | {'value':'Dw==','precision':0,'scale':1}
            """)
    void soHasOneOfProtobuf(String type, String stored, String meant, String whole) {
        assertPrints(protobuf(type + " v = 1;"), stored, meant, whole);
    }

    @Test
    void aTimeKeepsTheUnitThatItWasWrittenWith() {
        String field = "{'name':'v','type':{'type':'long','connect.name':'io.debezium.time.%s'}}";

        assertMeans("{'v':'1970-01-01T00:00:00.000001'}",
                value(avro(field.formatted("MicroTimestamp")), avro(field.formatted("Timestamp")), "{'v':1}"));
    }

    @Test
    void aNameThatHasMovedBelongsToItsLatestField() {
        ParsedSchema writer = protobuf("int32 a = 1; int32 b = 2; string c = 3;");

        assertMeans("{'b':1,'c':['x'],'a':false}", value(writer,
                protobuf("int32 b = 1; repeated string c = 3; bool a = 4;"), "{'a':1,'b':2,'c':'x'}"));
        assertMeans("{'b':1,'a':7,'n':null}", value(avro("{'name':'a','type':'int'}"),
                avro("{'name':'b','aliases':['a'],'type':'long'},{'name':'a','type':'int','default':7},"
                        + "{'name':'n','type':['null',{'type':'int','connect.default':5}],'default':null}"),
                "{'a':1}"));
    }

    @Test
    void onlyTheFieldsOnWhichSubjectsDisagreeAreInDoubt() {
        ParsedSchema writer = protobuf("int32 a = 1;");
        var rivals = List.of(writer, protobuf("int32 a = 1; int32 b = 2;"));
        var plan = new ReadingPlan("1", writer, new LatestSchemas.Latest(null, "is not known", rivals), null,
                MemoryMeter.UNLIMITED);

        assertNull(plan.doubtAbout("a"));
        assertNotNull(plan.doubtAbout("b"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1, NaN, null | INT64
            0.1, 12.25 | Decimal[precision=4, scale=2]
            0.1, 1e-3 | DOUBLE
            1, 0.30000000000000004 | DOUBLE
            9, 'n/a' | Mixed[branches=[INT64, TEXT]]
            1e300, 9007199254740993 | Mixed[branches=[DOUBLE, Decimal[precision=16, scale=0]]]
            '2026-02-01', '2026-02-01 10:00:00.5' | Time[kind=LOCAL_DATE_TIME, digits=3]
            """)
    void withoutASchemaTheValuesDecide(String values, String type) {
        TypedValue list = new JsonPlans(MemoryMeter.UNLIMITED)
                .typed(ByteBuffer.wrap(json("[" + values + "]").getBytes(StandardCharsets.UTF_8)));

        assertEquals("ListOf[element=" + type + "]",
                TypeInference.widened(ValueType.Simple.UNKNOWN, list.tree(FieldSelection.ALL), list.type()).toString());
    }
}
