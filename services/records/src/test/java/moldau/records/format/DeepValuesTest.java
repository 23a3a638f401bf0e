package moldau.records.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.base.failure.InputLimit;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import moldau.records.value.InputValues;
import moldau.records.value.PackedJson;
import moldau.records.value.RecordEncoder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

@Tag("services")
class DeepValuesTest {
    private static final int DEEPEST = InputLimit.JSON_DEPTH.max();
    private static final String AVRO = """
            {"type":"record","name":"R","fields":[{"name":"a","type":["null","R"]}]}""";
    private static final String PROTOBUF = "syntax = 'proto3'; message M { M a = 1; }";

    private static String nested(int levels) {
        return "{\"a\":".repeat(levels) + "null" + "}".repeat(levels);
    }

    private static byte[] encoded(SchemaType format, String text, int levels) {
        ParsedSchema schema = format.parse(text, new LinkedHashMap<>());
        return schema.encode(
                InputValues.OF_SERVICE.checked(PlainJson.read(nested(levels)), schema.type(null), format), null);
    }

    private static void assertRefused(String words, Executable what) {
        String said = assertThrows(IllegalArgumentException.class, what).getMessage();
        assertTrue(said.contains(words), said);
    }

    @Test
    void theDeepestJsonIsEncoded() {
        String linked = """
                {"anyOf":[{"type":"null"},{"type":"object","properties":{"a":{"$ref":"#"}}}]}""";

        assertEquals(DEEPEST, encoded(SchemaType.AVRO, AVRO, DEEPEST).length);
        assertEquals(nested(DEEPEST).length(), encoded(SchemaType.JSON, linked, DEEPEST).length);
        for (RecordEncoder each : List.of(PackedJson.cbor(), PackedJson.messagePack())) {
            assertTrue(each.encode("[".repeat(DEEPEST) + "]".repeat(DEEPEST)).length >= DEEPEST);
            assertRefused("nesting of JSON", () -> each.encode(nested(DEEPEST + 1)));
        }
    }

    @Test
    void protobufHasTheLimitOfItsLibraries() {
        ParsedSchema schema = SchemaType.PROTOBUF.parse(PROTOBUF, new LinkedHashMap<>());
        byte[] deepest = encoded(SchemaType.PROTOBUF, PROTOBUF, 101);
        var deeper = new EncodedBytes();
        deeper.put(deepest);
        deeper.insertLength(1);
        byte[] field = deeper.from(1);

        schema.read(ByteBuffer.wrap(deepest), new ValueTree(false), MemoryMeter.UNLIMITED);
        assertRefused("100 levels", () -> encoded(SchemaType.PROTOBUF, PROTOBUF, 102));
        assertRefused("100 levels", () -> schema.decode(
                ByteBuffer.allocate(field.length + 2).put((byte) 0).put((byte) 0x0a).put(field).flip()));
    }
}
