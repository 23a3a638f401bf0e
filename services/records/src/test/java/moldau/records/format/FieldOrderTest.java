package moldau.records.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldOrderTest {
    private static Map<?, ?> read(String json, FieldOrder expected) {
        ValueTree tree = ValueTree.comparable(false).expecting(expected);
        JsonReading.read(ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)), false, tree, MemoryMeter.UNLIMITED);
        return (Map<?, ?>) tree.value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'a':1,'b':null}", "{}", "{'a':1}", "{'b':1}", "{'b':1,'a':2}", "{'a':1,'b':2,'c':3}",
        "{'a':1,'a':2}", "{'a':1,'b':2,'a':3}", "{'a':{'a':1,'b':2},'b':[{'a':3}]}", "{'a':1,'c':{'b':2}}"})
    void anObjectIsTheSameWhateverOrderWasExpected(String text) {
        String json = text.replace('\'', '"');
        Map<?, ?> plain = read(json, null);

        Map<?, ?> object = read(json, FieldOrder.of(read("{\"a\":0,\"b\":0}", null)));

        assertEquals(PlainJson.write(plain), PlainJson.write(object));
        assertEquals(plain, object);
        assertEquals(List.copyOf(plain.entrySet()), List.copyOf(object.entrySet()));
        for (String name : List.of("a", "b", "c")) {
            assertEquals(plain.containsKey(name), object.containsKey(name), name);
            assertEquals(plain.get(name), object.get(name), name);
        }
    }
}
