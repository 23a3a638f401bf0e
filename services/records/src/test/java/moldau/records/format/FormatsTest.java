package moldau.records.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Any;
import com.google.protobuf.BytesValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Single quotes stand for double ones.
@Tag("long")
@Tag("services")
class FormatsTest {
    private static final Comparison BACKWARD = new Comparison(true, false);
    /// Whether the new one reads what the old one writes, and the other way round; the old one; the new one.
    private static final String JSON_CASES = """
            both     | {'type':'string','title':'a'} | {'type':'string','description':'b'}
            backward | {'type':'integer'} | {'type':'number'}
            neither  | {'type':'string'} | {'type':'number'}
            backward | {'type':'string'} | {'type':['string','null']}
            backward | {'type':'string'} | {'oneOf':[{'type':'null'},{'type':'string'}]}
            both     | {'type':['string','null']} | {'anyOf':[{'type':'null'},{'type':'string'}]}
            backward | {'type':'string'} | true
            backward | false | {'type':'string'}
            backward | {'enum':['a']} | {'enum':['b','a']}
            backward | {'const':1} | {'enum':[1.0,2]}
            forward  | {'type':'string'} | {'type':'string','enum':['a']}
            backward | {'maxLength':5} | {'maxLength':6}
            forward  | {'type':'string'} | {'type':'string','minLength':1}
            neither  | {'pattern':'a'} | {'pattern':'b'}
            forward  | {'maximum':5} | {'exclusiveMaximum':5}
            backward | {'minimum':5} | {'minimum':4}
            backward | {'multipleOf':10} | {'multipleOf':5}
            forward  | {'type':'array'} | {'type':'array','uniqueItems':true}
            backward | {'items':{'type':'integer'}} | {'items':{'type':'number'}}
            backward | {'items':[true],'additionalItems':false} | {'items':[true,true],'additionalItems':false}
            forward  | {'items':[true]} | {'items':[true,{'type':'string'}]}
            forward  | {'properties':{}} | {'properties':{'a':{'type':'string'}}}
            both     | {'properties':{}} | {'properties':{'a':{}}}
            backward | {CLOSED} | {CLOSED,'properties':{'a':{'type':'string'}}}
            neither  | {CLOSED} | {CLOSED,'properties':{'a':{'type':'string'}},'required':['a']}
            backward | {CLOSED} | {CLOSED,'properties':{'a':{'type':'string','default':''}},'required':['a']}
            backward | {CLOSED} | {}
            backward | {'required':['a']} | {}
            both     | {'patternProperties':{'^x':false}} | {'patternProperties':{'^x':false},'properties':{'xa':false}}
            backward | {'additionalProperties':{'type':'integer'}} | {'additionalProperties':{'type':'number'}}
            forward  | {} | {'dependencies':{'a':['b']}}
            backward | {'not':{'type':'number'}} | {'not':{'type':'integer'}}
            backward | {'allOf':[{'type':'string'},{'maxLength':3}]} | {'type':'string'}
            forward  | {} | {'if':{'type':'string'},'then':{'minLength':1}}
            both     | {'$ref':'#/definitions/a','definitions':{'a':{'type':'string'}}} | {'type':'string'}
            backward | {'properties':{'n':{'$ref':'#'}},'maxProperties':1} | {'properties':{'n':{'$ref':'#'}}}
            backward | {'anyOf':[{'type':'integer'},LIST]} | {'anyOf':[{'type':'number'},LIST]}
            forward  | {'const':2} | {'const':2,'enum':[1]}
            neither  | {'format':'date'} | {'format':'date-time'}
            forward  | {D20,'contains':{'const':1},'minContains':0} | {D20,'contains':{'const':1}}
            forward  | {D20,SEALED,'properties':{'a':{}}} | {D20,SEALED}
            forward  | {D20,SEALED,'allOf':[{'properties':{'a':{},'b':{}}}]} | {D20,SEALED,'properties':{'a':{}}}
            neither  | {D20,SEALED,'anyOf':[{'properties':{'a':{}}}]} | {D20,SEALED,'anyOf':[{'properties':{'b':{}}}]}
            both     | {D20,SEALED,'anyOf':[{'required':['a']}]} | {D20,SEALED,'anyOf':[{'required':['a']}],'title':''}
            neither  | {D20,'unevaluatedItems':false,'prefixItems':[{}]} | {D20,'unevaluatedItems':false}
            forward  | {D7,'$ref':'#/definitions/a','definitions':{'a':{}},'maxLength':3} | {'maxLength':3}
            forward  | {D7,'dependentRequired':{'a':['b']}} | {D20,'dependentRequired':{'a':['b']}}
            forward  | {CLOSED,'patternProperties':{'^a':{}}} | {CLOSED,'patternProperties':{'^a':{},'^ab':false}}
            backward | {CLOSED,'patternProperties':{'^a':{}}} | {CLOSED,'patternProperties':{'^a':{},'^b':{'const':1}}}
            forward  | {CLOSED,NOT_A,'properties':{'a':{}}} | {CLOSED,NOT_A}
            neither  | {'allOf':[{NOT_A},{CLOSED,'patternProperties':{'^a':{}}}]} | {CLOSED,NOT_A}
            forward  | {'allOf':[{'items':[{}]},{'items':[{},{}],ENDED}]} | {'items':[{}],ENDED}
            both     | {'title':'a','allOf':[{IF_A},{IF_B}]} | {'title':'b','allOf':[{IF_A},{IF_B,'x-owner':'c'}]}
            backward | {'maxProperties':1,'allOf':[{IF_A},{IF_B}]} | {'allOf':[{IF_B},{IF_A}]}
            forward  | {'allOf':[{IF_A}]} | {'allOf':[{IF_A},{IF_B}]}
            both     | {'propertyNames':{'maxLength':3}} | {'propertyNames':{'maxLength':3,'examples':['a']}}
            both     | {'contains':true} | {'contains':{'$comment':'any'}}
            neither  | {'const':{'title':'a'}} | {'const':{'title':'b'}}
            neither  | {'properties':{'title':{'type':'string'}}} | {'properties':{'title':{'type':'null'}}}
            forward  | {'dependencies':{}} | {'dependencies':{'title':['a']}}
            """.replace("IF_A", "'if':{'required':['a']},'then':{'required':['c']}")
            .replace("IF_B", "'if':{'required':['b']},'then':{'required':['d']}")
            .replace("CLOSED", "'additionalProperties':false").replace("SEALED", "'unevaluatedProperties':false")
            .replace("ENDED", "'additionalItems':false").replace("NOT_A", "'patternProperties':{'^(?!a)':{}}")
            .replace("D7", "'$schema':'http://json-schema.org/draft-07/schema#'")
            .replace("D20", "'$schema':'https://json-schema.org/draft/2020-12/schema'")
            .replace("LIST", "{'type':'array','items':{'$ref':'#'}}");
    /// What stands within `message M`.
    private static final String PROTOBUF_CASES = """
            both     | int32 a = 1; | int32 a = 1; string b = 2;
            both     | int32 a = 1; | int32 renamed = 1;
            neither  | int32 a = 1; | uint64 a = 1;
            neither  | int32 a = 1; | E a = 1; enum E { Z = 0; }
            both     | int32 a = 1; | optional int32 a = 1;
            backward | string a = 1; | bytes a = 1;
            backward | string a = 1; | repeated string a = 1;
            neither  | fixed32 a = 1; | sfixed32 a = 1;
            both     | E a = 1; enum E { Z = 0; } | E a = 1; enum E { Z = 0; Y = 1; }
            backward | map<string, int32> a = 1; | map<string, int64> renamed = 1;
            both     | int32 a = 1; | oneof o { int32 a = 1; string b = 2; }
            both     | M a = 1; | M a = 1; int32 b = 2;
            neither  | int32 a = 1; | sint32 a = 1;
            neither  | int32 a = 1; | string a = 1;
            neither  | float a = 1; | double a = 1;
            neither  | int32 a = 1; | repeated int32 a = 1;
            neither  | map<string, int32> a = 1; | map<string, string> a = 1;
            neither  | A a = 1; message A {} message B {} | B a = 1; message A {} message B {}
            neither  | message A { int32 a = 1; } | message A { string a = 1; }
            backward | int32 a = 1; | int32 a = 1; message A {}
            backward | oneof o { int32 a = 1; } | oneof o { int32 a = 1; int32 b = 2; }
            backward | oneof o { int32 a = 1; } | oneof renamed { int32 a = 1; int32 b = 2; }
            forward  | int32 a = 1; int32 b = 2; | oneof o { int32 a = 1; int32 b = 2; }
            forward  | oneof o { int32 a = 1; } int32 b = 2; | oneof o { int32 a = 1; int32 b = 2; }
            """;
    private static final String ORDER = """
            syntax = 'proto3';
            package shop;
            import 'google/protobuf/timestamp.proto';
            import 'money.proto';
            option java_package = 'com.shop';
            message Other {}
            message Order {
              // Of the shop.
              int64 order_id = 1;
              map<string, Line> lines = 2;
              optional string note = 3;
              google.protobuf.Timestamp at = 4;
              oneof paid { Money card = 5; bool cash = 6; }
              message Line { int32 count = 1; }
            }
            """;
    private static final String MONEY = "syntax = 'proto3'; package shop; message Money { double amount = 1; }";

    /// @param references names and texts in turn
    private static ParsedSchema parse(SchemaType type, String text, String... references) {
        var named = new LinkedHashMap<String, String>();
        for (int i = 0; i < references.length; i += 2) named.put(references[i], references[i + 1].replace('\'', '"'));
        return type.parse(text.replace('\'', '"'), named);
    }

    private static Stream<DynamicTest> cases(String table, SchemaType type, UnaryOperator<String> whole) {
        return table.lines().map(line -> DynamicTest.dynamicTest(line, () -> {
            String[] cells = line.split(" *\\| ");
            ParsedSchema old = parse(type, whole.apply(cells[1]));
            ParsedSchema next = parse(type, whole.apply(cells[2]));
            List<Conflict> backward = next.conflicts(old, BACKWARD);
            List<Conflict> forward = old.conflicts(next, new Comparison(false, false));
            assertEquals(cells[0], backward.isEmpty() ? forward.isEmpty() ? "both" : "backward"
                    : forward.isEmpty() ? "forward" : "neither", backward + " " + forward);
        }));
    }

    @TestFactory
    Stream<DynamicTest> changesOfJsonSchemas() {
        return cases(JSON_CASES, SchemaType.JSON, it -> it);
    }

    @TestFactory
    Stream<DynamicTest> changesOfProtobuf() {
        return Stream.concat(cases(PROTOBUF_CASES, SchemaType.PROTOBUF,
                it -> "syntax='proto3'; message M {" + it + "}"),
                cases("""
                        neither  | message M {} | message M { required int32 a = 1; }
                        forward  | message M { optional int32 a = 1; } | message M { required int32 a = 1; }
                        neither  | package a; message M {} | package b; message M {}
                        neither  | message M {} message N {} | message N {} message M {}
                        """, SchemaType.PROTOBUF, it -> it));
    }

    private static String hex(ParsedSchema schema, String json, String message) {
        return HexFormat.of().formatHex(schema.encode(PlainJson.read(json.replace('\'', '"')), message));
    }

    private static String json(ParsedSchema schema, String hex) {
        return PlainJson.write(schema.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex)))).replace('"', '\'');
    }

    private static void assertRefused(String complaint, Executable what) {
        String said = assertThrows(IllegalArgumentException.class, what).getMessage();
        assertTrue(said.contains(complaint), said);
    }

    @Test
    void theStandardSpellingOfAvroIsWhatAvrosOwnEncoderWrites() throws IOException {
        String text = """
                {'type':'record','name':'R','namespace':'shop','fields':[{'name':'token','type':'bytes'},
                 {'name':'id','type':{'type':'fixed','name':'Id','size':2}},{'name':'note','type':['null','string']},
                 {'name':'none','type':['null','long']},{'name':'other','type':['null','Id']},
                 {'name':'day','type':{'type':'int','logicalType':'date'}},
                 {'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':5,'scale':2}}]}""";
        String json = ("{'token':'abcd\\u0000ÿ','id':'éa','note':{'string':'x'},'none':null,'other':{'shop.Id':'ab'},"
                + "'day':20000,'price':'09'}").replace('\'', '"');
        Schema avro = new Schema.Parser().parse(text.replace('\'', '"'));
        var bytes = new ByteArrayOutputStream();
        new GenericDatumWriter<>(avro).write(
                new GenericDatumReader<>(avro).read(null, DecoderFactory.get().jsonDecoder(avro, json)),
                EncoderFactory.get().directBinaryEncoder(bytes, null));
        ParsedSchema ours = parse(SchemaType.AVRO, text);

        assertArrayEquals(bytes.toByteArray(), ours.encode(PlainJson.read(json), null, JsonSpelling.STANDARD));
        assertEquals(json, PlainJson.write(
                ours.decode(ByteBuffer.wrap(bytes.toByteArray()), JsonSpelling.STANDARD, MemoryMeter.UNLIMITED)));
        assertRefused("token must be a string with one character",
                () -> ours.encode(PlainJson.read(json.replace("abcd", "€")), null, JsonSpelling.STANDARD));
    }

    @Test
    void theStandardSpellingOfProtobufHasItsJsonNames() {
        ParsedSchema schema = parse(SchemaType.PROTOBUF, "syntax = 'proto3'; message M { int32 order_id = 1; }");
        assertEquals("{\"orderId\":7}", PlainJson.write(
                schema.decode(ByteBuffer.wrap(new byte[] {0, 8, 7}), JsonSpelling.STANDARD, MemoryMeter.UNLIMITED)));
    }

    @Test
    void decodingSaysWhatItTakesHoweverSmallTheRecordIs() {
        var needed = new AtomicLong();
        // A hundred thousand nulls take four bytes.
        parse(SchemaType.AVRO, "{'type':'array','items':'null'}")
                .decode(ByteBuffer.wrap(HexFormat.of().parseHex("c09a0c00")), JsonSpelling.PLAIN, needed::addAndGet);
        assertTrue(needed.get() > 100_000 * 8, needed.toString());
    }

    @Test
    void aLongListOfValuesCanGrowAndCannotShrink() {
        for (String form : List.of("enum:'A%d'", "enum:%d.0", "oneOf:{'const':'A%d','title':'a code'}",
                "anyOf:{'properties':{'kind':{'const':%d}},'required':['kind']}")) {
            String[] parts = form.split(":", 2);
            IntFunction<ParsedSchema> codes = count -> parse(SchemaType.JSON, IntStream.range(0, count)
                    .mapToObj(parts[1]::formatted).collect(Collectors.joining(",", "{'" + parts[0] + "':[", "]}")));
            ParsedSchema before = codes.apply(2_500);
            ParsedSchema after = codes.apply(2_501);

            assertEquals(List.of(), after.conflicts(before, BACKWARD), form);
            List<Conflict> why = before.conflicts(after, BACKWARD);
            assertTrue(!why.isEmpty() && !why.toString().contains("too complex"), form + why);
        }
    }

    @Test
    void theIdThatJacksonsGeneratorWritesIsPassedOverOrReferredTo() {
        ParsedSchema order = parse(SchemaType.JSON, """
                {'type':'object','id':'urn:jsonschema:shop:Order','properties':{'id':{'type':'integer'},
                 'from':{'type':'object','id':'urn:jsonschema:shop:Address','properties':{'zip':{'type':'string'}}},
                 'to':{'$ref':'urn:jsonschema:shop:Address'}}}""");
        order.checkNew();

        hex(order, "{'id':1,'to':{'zip':'a'}}", null);
        assertRefused("/id", () -> hex(order, "{'id':'a'}", null));
        assertRefused("/to/zip", () -> hex(order, "{'to':{'zip':1}}", null));
    }

    @Test
    void protobufNamesItsMessageByIndexes() {
        ParsedSchema order = parse(SchemaType.PROTOBUF, ORDER, "money.proto", MONEY);
        assertEquals("00", hex(order, "{}", null));
        assertEquals("0202" + "0807", hex(order, "{'orderId':7}", "Order"));
        assertEquals("040200" + "0803", hex(order, "{'count':3}", "shop.Order.Line"));
        assertEquals("{'count':3}", json(order, "0402000803"));
        assertEquals("{'order_id':'7','lines':{}}", json(order, "070a054f72646572" + "0807"), "as Apicurio begins");
        assertEquals("{'amount':2.0}", json(parse(SchemaType.PROTOBUF, MONEY), "090000000000000040"), "as kafkajs");
        String whole = "{'order_id':'7','lines':{'a':{'count':0}},'note':'','at':'2026-01-02T03:04:05Z',"
                + "'card':{'amount':1.5}}";
        assertEquals(whole, json(order, hex(order, whole, "Order")));
        assertRefused("Cannot find field: nope", () -> hex(order, "{'nope':1}", "Order"));
        assertRefused("does not have", () -> json(order, "0212"));
        assertRefused("'money.proto' is not among the schema's references", () -> parse(SchemaType.PROTOBUF, ORDER));
        assertRefused("Nope", () -> parse(SchemaType.PROTOBUF, "message M { optional Nope a = 1; }"));
    }

    @Test
    void aDescriptorIsTheSameSchemaAsItsTextOnceNormalised() {
        ParsedSchema text = parse(SchemaType.PROTOBUF, ORDER, "money.proto", MONEY);
        ParsedSchema sent = parse(SchemaType.PROTOBUF, text.formatted("serialized"), "money.proto", MONEY);
        assertNotEquals(text.identity(false), sent.identity(false));
        assertEquals(text.identity(true), sent.identity(true));
        assertEquals(text.identity(false), parse(SchemaType.PROTOBUF, ORDER.replace("// Of the shop.", "/* x */\n\n"),
                "money.proto", MONEY).identity(false));
        assertNotEquals(text.identity(true), parse(SchemaType.PROTOBUF, ORDER.replace("= 3;", "= 3 [(pii) = true];"),
                "money.proto", MONEY).identity(true));
    }

    @Test
    void avroIsPlainJson() {
        ParsedSchema order = parse(SchemaType.AVRO, """
                {'type':'record','name':'Order','fields':[
                  {'name':'total','type':{'type':'bytes','logicalType':'decimal','precision':6,'scale':2}},
                  {'name':'at','type':['null',{'type':'long','logicalType':'timestamp-millis'}],'default':null},
                  {'name':'n','type':['int','long'],'default':3},
                  {'name':'to','type':'shop.Who'}]}
                """, "shop.Who", "{'type':'enum','name':'Who','namespace':'shop','symbols':['ME','YOU']}");
        assertEquals("043039" + "02d00f" + "0006" + "02",
                hex(order, "{'total':123.45,'at':'1970-01-01T01:00:01+01:00','to':'YOU'}", null));
        assertEquals("{'total':123.45,'at':'1970-01-01T00:00:01Z','n':3,'to':'YOU'}",
                json(order, "04303902d00f000602"));
        assertEquals("0264" + "00" + "0202" + "00", hex(order, "{'total':1,'n':{'long':1},'to':'ME'}", null));
        assertTrue(order.text(false).contains("\"type\":\"shop.Who\""), "a reference is not spelt out");
        assertRefused("total must be a number of 6 digits", () -> hex(order, "{'total':0.001,'to':'ME'}", null));
        assertRefused("to is missing", () -> hex(order, "{'total':1}", null));
        assertRefused("totl is not a field", () -> hex(order, "{'totl':1}", null));
        assertRefused("to must be one of [ME, YOU]", () -> hex(order, "{'total':1,'to':'HE'}", null));
        assertRefused("ends before", () -> json(order, "feffffff0f"));
        assertRefused("extra bytes", () -> json(order, "04303902d00f00060200"));
        assertRefused("more than", () -> json(parse(SchemaType.AVRO, "{'type':'array','items':'null'}"), "feffffff07"));
    }

    @Test
    void aJsonSchemaJudgesByItsReferences() {
        ParsedSchema order = parse(SchemaType.JSON, "{'$id':'https://shop.example/order.json',"
                + "'$schema':'https://json-schema.org/draft/2020-12/schema',"
                + "'properties':{'to':{'$ref':'who.json#/$defs/name'}}}",
                "who.json", "{'$defs':{'name':{'type':'string'}}}");
        order.checkNew();
        assertEquals("{'to':'me'}", json(order, hex(order, "{ 'to': 'me' }", null)));
        assertRefused("/to", () -> hex(order, "{'to':1}", null));
        assertRefused("/type", () -> parse(SchemaType.JSON, "{'type':'text'}").checkNew());
        assertRefused("cannot be resolved", () -> parse(SchemaType.JSON, "{'$ref':'#/nope'}"));
    }

    @Test
    void aPointerOrAnAnchorIsOfTheSchemaInWhichItStands() {
        String bundle = "{'properties':{'a':{'$ref':'https://shop.example/a'}},'definitions':{'x':{},"
                + "'a':{'$id':'https://shop.example/a','items':{'$ref':'#/definitions/x'},'definitions':{'x':%s}}}}";
        assertEquals(1, parse(SchemaType.JSON, bundle.formatted("{'maxLength':1}"))
                .conflicts(parse(SchemaType.JSON, bundle.formatted("{}")), BACKWARD).size());
        String own = "{'items':{'$ref':'a.json'},'definitions':{'x':{'$id':'#x'}}}";
        String other = "{'items':{'$ref':'#x'},'definitions':{'x':{'$id':'#x','maxLength':%d}}}";
        assertEquals(1, parse(SchemaType.JSON, own, "a.json", other.formatted(1))
                .conflicts(parse(SchemaType.JSON, own, "a.json", other.formatted(2)), BACKWARD).size());
    }

    @Test
    void aUnionOfAvroRoundsANumberOnlyIfNoTypeHoldsIt() {
        ParsedSchema number = parse(SchemaType.AVRO, "['float','double','long']");
        for (String each : List.of("0.1", "0.123456789", "9007199254740993", "1.0E-60")) {
            assertEquals(each, json(number, hex(number, each, null)));
        }
        assertEquals("0.12345678901234568", json(number, hex(number, "0.12345678901234567890", null)));
        ParsedSchema rough = parse(SchemaType.AVRO, "['null','float']");
        assertEquals("0.12345679", json(rough, hex(rough, "0.123456789", null)));
    }

    @Test
    void decodedAvroIsEncodedToTheSameBranchAgain() {
        String event = "{'type':'record','name':'%s','namespace':'shop','fields':[{'name':'order','type':'string'}]}";
        """
                [PAID,GONE] | 000237 | {'shop.Paid':{'order':'7'}}
                [PAID,GONE] | 020237 | {'shop.Gone':{'order':'7'}}
                ['null',PAID] | 020237 | {'order':'7'}
                [PAID,{'type':'record','name':'None','fields':[]}] | 000237 | {'order':'7'}
                [{'type':'map','values':'string'},PAID] | 020237 | {'shop.Paid':{'order':'7'}}
                [{'type':'map','values':'int'},'int'] | 000206696e740200 | {'map':{'int':1}}
                ['int','long'] | 0202 | {'long':1}
                ['int','long'] | 028080808010 | 2147483648
                ['float','double'] | 02000000000000f83f | {'double':1.5}
                ['string','bytes'] | 020241 | {'bytes':'QQ=='}
                ['string','double'] | 02000000000000f87f | {'double':'NaN'}
                ['string','long'] | 0202 | 1
                ['string',{'type':'enum','name':'E','symbols':['A']}] | 0200 | {'E':'A'}
                ['string',{'type':'int','logicalType':'date'}] | 0200 | {'int':'1970-01-01'}
                """.replace("PAID", event.formatted("Paid")).replace("GONE", event.formatted("Gone")).lines()
                .map(line -> line.split(" \\| ")).forEach(cells -> {
                    ParsedSchema union = parse(SchemaType.AVRO, cells[0]);
                    assertEquals(cells[2], json(union, cells[1]), cells[0]);
                    assertEquals(cells[1], hex(union, cells[2], null), cells[0]);
                });
        Object decoded = avroRecord("{'name':'n','type':['int','long']}").decode(ByteBuffer.wrap(new byte[] {2, 2}));
        assertEquals("{\"n\":1}", PlainJson.write(NamedBranch.unnamed(decoded)), "what a search sees");
    }

    @Test
    void aWholeValueOfAvroBytesHasNoLengthAsInConfluentsSerializers() {
        ParsedSchema bytes = parse(SchemaType.AVRO, "'bytes'");
        assertEquals("'AkE='", json(bytes, "0241"));
        assertEquals("0241", hex(bytes, "'AkE='", null));

        ParsedSchema price = parse(SchemaType.AVRO, "{'type':'bytes','logicalType':'decimal','precision':6,'scale':2}");
        assertEquals("5.13", json(price, "0201"));
        assertEquals("0201", hex(price, "5.13", null));
    }

    private static ParsedSchema avroRecord(String fields) {
        return parse(SchemaType.AVRO, "{'type':'record','name':'R','fields':[" + fields + "]}");
    }

    @TestFactory
    Stream<DynamicTest> aUnionOfAvroIsReadByTheBranchOfTheSameFullName() {
        String table = """
                forward  | [ORDER1[]},ORDER2[]}] | [ORDER1[{'name':'a','type':'int'}]},ORDER2[]}]
                both     | [ORDER1[]},ORDER2[]}] | [ORDER1[{'name':'a','type':'int','default':0}]},ORDER2[]}]
                backward | [SIZE1['S']},SIZE2['S','L']}] | [SIZE1['S','L']},SIZE2['S','L']}]
                """.replaceAll("ORDER(\\d)", "{'type':'record','name':'v$1.Order','fields':")
                .replaceAll("SIZE(\\d)", "{'type':'enum','name':'v$1.Size','symbols':");
        return cases(table, SchemaType.AVRO, it -> it);
    }

    @Test
    void aDefaultOfAvroIsWrittenAsItsSchemaSpellsIt() {
        ParsedSchema all = avroRecord("""
                {'name':'a','type':{'type':'bytes','logicalType':'decimal','precision':3,'scale':1},'default':'\u00ff'},
                {'name':'b','type':['null','string'],'default':'b'},
                {'name':'c','type':'double','default':'NaN'},
                {'name':'d','type':{'type':'record','name':'D','fields':[{'name':'e','type':'int','default':4}]},
                 'default':{}}""");
        assertEquals("{'a':-0.1,'b':'b','c':'NaN','d':{'e':4}}", json(all, hex(all, "{}", null)));
        assertEquals(List.of(), all.conflicts(avroRecord(""), BACKWARD));
    }

    @Test
    void aDefaultThatCannotBeReadIsNone() {
        for (String each : List.of("'type':'string','default':null", "'type':'int','default':'0'",
                "'type':'R','default':{}")) {
            ParsedSchema reader = avroRecord("{'name':'a'," + each + "}");
            assertTrue(reader.conflicts(avroRecord(""), BACKWARD).toString().contains("does not match"), each);
            assertEquals(List.of(), reader.conflicts(avroRecord("{'name':'a'," + each + ",'doc':''}"), BACKWARD));
            assertRefused("default does not match", () -> hex(reader, "{}", null));
        }
    }

    @Test
    void normalisingAvroLeavesValuesAlone() {
        String field = "{'name':'a','aliases':['y','x'],'type':{'type':'map','values':{'type':'array','items':'int'}},"
                + "'default':{'aliases':[2,1]}}";
        String normal = avroRecord(field).text(true).replace('"', '\'');
        assertTrue(normal.contains("'default':{'aliases':[2,1]},'aliases':['x','y']"), normal);
    }

    @Test
    void protobufThatIsOfAnotherTypeIsNotShownAsZero() {
        ParsedSchema schema = parse(SchemaType.PROTOBUF,
                "syntax='proto3'; message M { int32 a = 1; repeated N n = 2; message N { int32 b = 1; } }");
        assertRefused("M.a", () -> json(schema, "00" + "0a0141"));
        assertRefused("M.N.b", () -> json(schema, "00" + "12030a0141"));
        assertEquals("{'a':1,'n':[]}", json(schema, "00" + "0801" + "1801"), "a field of a later version");
        assertEquals("{'b':7}", json(schema, "030a014e" + "0807"), "as Apicurio names a nested message");
    }

    @Test
    void protobufTakesNoDayThatThereIsNot() {
        ParsedSchema order = parse(SchemaType.PROTOBUF, ORDER, "money.proto", MONEY);
        assertRefused("is not a timestamp", () -> hex(order, "{'at':'2026-02-30T00:00:00Z'}", "Order"));
        assertRefused("does not have", () -> json(order, "040202"));
    }

    /// Records of which each has the one before twice, down to one with this field.
    private static ParsedSchema doubling(String field) {
        String type = "{'type':'record','name':'R0','fields':[" + field + "]}";
        for (int i = 1; i < 40; i++) {
            type = ("{'type':'record','name':'R%d','fields':[{'name':'a','type':%s,'default':{}},"
                    + "{'name':'b','type':'R%d','default':{}}]}").formatted(i, type, i - 1);
        }
        return parse(SchemaType.AVRO, type);
    }

    @Test
    void aSmallSchemaOfAvroMakesLittleWork() {
        ParsedSchema numbers = doubling("{'name':'a','type':'int'}");
        assertEquals(1, doubling("{'name':'a','type':'string'}").conflicts(numbers, BACKWARD).size());
        assertEquals(List.of(), doubling("{'name':'a','type':'long'}").conflicts(numbers, BACKWARD));
        assertRefused("too many", () -> hex(doubling("{'name':'a','type':'null','default':null},"
                + "{'name':'b','type':'string','default':'" + "b".repeat(10_000) + "'}"), "{}", null));
        assertRefused("MB as JSON", () -> json(parse(SchemaType.AVRO, "{'type':'array','items':{'type':'record',"
                + "'name':'R','fields':[{'type':'null','name':'" + "a".repeat(10_000) + "'}]}}"), "80800200"));
    }

    @Test
    void aSmallJsonSchemaMakesLittleWork() {
        var doubling = new StringBuilder("{'$ref':'#/definitions/0','definitions':{");
        for (int i = 0; i < 40; i++) {
            doubling.append("'%d':{'allOf':[{'$ref':'#/definitions/%d'},{'$ref':'#/definitions/%2$d'}]},"
                    .formatted(i, i + 1));
        }
        assertRefused("too many steps", () -> hex(parse(SchemaType.JSON, doubling + "'40':{}}}"), "1", null));
    }

    @Test
    void protobufIsBoundedInDepthAndSize() {
        assertRefused("nesting of a Protobuf schema",
                () -> parse(SchemaType.PROTOBUF, "message M {".repeat(101) + "}".repeat(101)));
        ParsedSchema schema = parse(SchemaType.PROTOBUF, "syntax='proto3'; import 'google/protobuf/any.proto';"
                + " message M { google.protobuf.Any a = 1; repeated M m = 2; int32 " + "n".repeat(10_000) + " = 3; }");
        assertRefused("MB as JSON", () -> json(schema, "00" + "1200".repeat(2_000)));
        Any any = Any.getDefaultInstance();
        for (int i = 0; i < 300; i++) any = Any.pack(any);
        String field = HexFormat.of().formatHex(BytesValue.of(any.toByteString()).toByteArray());
        assertRefused("levels deep", () -> json(schema, "00" + field));
    }

    @Test
    void nothingIsFetched(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("a.json"), "{}").toUri().toString();
        try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            server.configureBlocking(false);
            String site = "http://127.0.0.1:" + server.socket().getLocalPort() + "/";
            for (String address : List.of(site + "a.json", file, "classpath:draft-07/schema")) {
                for (String schema : List.of("{'$ref':'%s'}",
                        "{'$schema':'https://json-schema.org/draft/2020-12/schema','$dynamicRef':'%s#a'}",
                        "{'$ref':'#/default','default':{'$ref':'%s'}}")) {
                    assertRefused("URLs are not fetched",
                            () -> hex(parse(SchemaType.JSON, schema.formatted(address)), "1", null));
                }
                assertEquals("31", hex(parse(SchemaType.JSON, "{'$schema':'" + address + "'}"), "1", null));
                assertRefused("not among the schema's", () -> parse(SchemaType.PROTOBUF, "import '" + address + "';"));
            }
            assertRefused("URLs are not fetched",
                    () -> parse(SchemaType.JSON, "{'$id':'" + site + "','$ref':'a.json'}"));
            assertNull(server.accept());
        }
    }
}
