package moldau.records.protobuf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import moldau.records.format.ValueTree;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Protobuf's own library judges the bytes that we write and read without it. Single quotes stand for double ones.
@Tag("services")
class ProtoWireTest {
    private static final String ALL = """
            syntax = "proto3";
            import "google/protobuf/struct.proto";
            import "google/protobuf/timestamp.proto";
            import "google/protobuf/wrappers.proto";
            message M {
              string long_text = 3000; int32 i = 1; sint64 s = 2; uint64 u = 3; fixed32 x = 4; sfixed64 y = 5;
              float f = 6; double d = 7; bool b = 8; bytes raw = 9; E e = 10; optional int32 maybe = 11;
              repeated sint32 packed = 12; repeated M more = 13; map<int32, string> names = 14;
              oneof choice { M inner = 15; string word = 16; }
              google.protobuf.Timestamp at = 17; google.protobuf.Int64Value count = 18;
              google.protobuf.Value free = 19;
              enum E { A = 0; B = 1; }
            }""";
    private static final String OLD = """
            syntax = "proto2";
            message M {
              optional int32 i = 1; repeated int32 loose = 2; optional E e = 3; optional M inner = 4;
              optional group Part = 5 { required string name = 1; }
              oneof choice { M other = 6; int32 n = 7; }
              enum E { A = 1; }
            }""";

    private static String written(String schema, String json) {
        Object value = PlainJson.read(json.replace('\'', '"'));
        return HexFormat.of().formatHex(ProtobufSchema.parse(schema, new LinkedHashMap<>()).encode(value, null));
    }

    private static String byLibrary(String schema, String json) throws IOException {
        Descriptor type = new ProtoImports(new LinkedHashMap<>()).link("default", ProtoDescriptors.parse(schema))
                .linked().getMessageTypes().getFirst();
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        JsonFormat.parser().merge(json.replace('\'', '"'), message);
        return "00" + HexFormat.of().formatHex(message.build().toByteArray());
    }

    private static String read(String hex) {
        var tree = new ValueTree(false);
        ProtobufSchema.parse(OLD, new LinkedHashMap<>())
                .read(ByteBuffer.wrap(HexFormat.of().parseHex("00" + hex)), tree, MemoryMeter.UNLIMITED);
        return PlainJson.write(tree.value()).replace('"', '\'');
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'longText':'é','y':-1,'i':-1,'s':'-2','u':18446744073709551615,'x':4294967295}",
            "{'i':0,'long_text':'','b':false,'e':'A','d':0,'raw':'','maybe':0,'packed':[],'word':'','inner':null}",
            "{'f':0.1,'d':'NaN','b':'true','raw':'-_8','e':7,'i':1e2,'long_text':12}",
            "{'packed':[0,-1,300],'more':[{},{'more':[{'i':1}]}],'names':{'0':'','7':'a'}}",
            "{'at':'1969-03-04T10:00:00.123+01:00','count':0,'free':null}", "{'free':{'a':[1]},'count':'5'}"})
    void aMessageHasTheBytesThatTheLibraryWrites(String json) throws IOException {
        assertEquals(byLibrary(ALL, json), written(ALL, json));
    }

    @Test
    void soHaveLongMessagesAndThoseOfProto2() throws IOException {
        String large = "{'inner':{'inner':{'long_text':'" + "a".repeat(20_000) + "'}}}";
        String old = "{'part':{'name':''},'loose':[0,1],'i':0,'e':1}";

        assertEquals(byLibrary(ALL, large), written(ALL, large));
        assertEquals(byLibrary(OLD, old), written(OLD, old));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'i':2147483648}      | Not an int32 value
            {'i':{}}              | expected type: INT32
            {'e':2}               | Invalid enum value
            {'n':1,'other':{}}    | same oneof
            {'loose':[null]}      | cannot be null
            {'inner':{'part':{}}} | missing required fields: inner.part.name""")
    void whatTheLibraryRefusesIsRefused(String json, String words) {
        assertThrows(Exception.class, () -> byLibrary(OLD, json));
        String said = assertThrows(IllegalArgumentException.class, () -> written(OLD, json)).getMessage();
        assertTrue(said.contains(words), said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            180108010802     | {'i':2,'loose':[],'e':'A'}
            100112020203     | {'loose':[1,2,3]}
            1809             | {'loose':[]}
            2202080122021002 | {'loose':[],'inner':{'i':1,'loose':[2]}}
            320208013805     | {'loose':[],'n':5}
            2b0a01612c4001   | {'loose':[],'part':{'name':'a'}}""")
    void fieldsMayComeInAnyOrderAndAgain(String hex, String json) {
        assertEquals(json, read(hex));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2205", "220108", "2b2c", "2b0a0161", "2c", "0a00", "3201083805"})
    void corruptBytesAreRefusedAtAnyLevel(String hex) {
        assertThrows(IllegalArgumentException.class, () -> read(hex));
    }
}
