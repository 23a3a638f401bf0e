package moldau.registry.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import moldau.registry.json.PlainJson;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Single quotes stand for double ones.
class FormatsTest {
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
            """.replace("CLOSED", "'additionalProperties':false")
            .replace("LIST", "{'type':'array','items':{'$ref':'#'}}");
    /// What stands within `message M`.
    private static final String PROTOBUF_CASES = """
            both     | int32 a = 1; | int32 a = 1; string b = 2;
            both     | int32 a = 1; | int32 renamed = 1;
            both     | int32 a = 1; | uint64 a = 1;
            both     | int32 a = 1; | E a = 1; enum E { Z = 0; }
            both     | int32 a = 1; | optional int32 a = 1;
            both     | string a = 1; | bytes a = 1;
            both     | string a = 1; | repeated string a = 1;
            both     | fixed32 a = 1; | sfixed32 a = 1;
            both     | E a = 1; enum E { Z = 0; } | E a = 1; enum E { Z = 0; Y = 1; }
            both     | map<string, int32> a = 1; | map<string, int64> renamed = 1;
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
            List<String> backward = next.whyUnreadable(old);
            List<String> forward = old.whyUnreadable(next);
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
                        both     | message M {} message N {} | message N {} message M {}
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
        assertRefused("'money.proto' is none of its references", () -> parse(SchemaType.PROTOBUF, ORDER));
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
        assertRefused("totl is no field", () -> hex(order, "{'totl':1}", null));
        assertRefused("to must be one of [ME, YOU]", () -> hex(order, "{'total':1,'to':'HE'}", null));
        assertRefused("ends before", () -> json(order, "feffffff0f"));
        assertRefused("goes on", () -> json(order, "04303902d00f00060200"));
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
        assertRefused("points at nothing", () -> parse(SchemaType.JSON, "{'$ref':'#/nope'}"));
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
                    assertRefused("nothing is fetched",
                            () -> hex(parse(SchemaType.JSON, schema.formatted(address)), "1", null));
                }
                assertEquals("31", hex(parse(SchemaType.JSON, "{'$schema':'" + address + "'}"), "1", null));
                assertRefused("none of its references", () -> parse(SchemaType.PROTOBUF, "import '" + address + "';"));
            }
            assertRefused("nothing is fetched", () -> parse(SchemaType.JSON, "{'$id':'" + site + "','$ref':'a.json'}"));
            assertNull(server.accept());
        }
    }
}
