package moldau.records.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import moldau.records.json.MemoryMeter;
import org.junit.jupiter.api.Test;

/// One parser reads many values, and none may depend on those before it.
class JsonReadingTest {
    @Test
    void aValueEndsWithItsBytes() {
        assertEquals(12L, read("12"));
        assertEquals(34L, read("34 \n"));
        assertEquals(true, read("true"));
        assertEquals("é", read("\"é\""));
        assertEquals(Map.of("a", List.of(1L)), read("{\"a\":[1]}\r\n"));
    }

    @Test
    void aNumberDoesNotInheritAnExponent() {
        assertEquals(Arrays.asList(100.0, new BigDecimal("1.5"), null), read("[1e2, 1.5, NaN]"));
    }

    @Test
    void aCorruptValueLeavesNoTrace() {
        for (String each : List.of("", "{\"a\":[1", "{\"a\":\"b", "{} {}", "{},", "1 2", "[1e99999]", "}")) {
            assertThrows(IllegalArgumentException.class, () -> read(each), each);
            assertEquals(Map.of("b", 2L), read("{\"b\":2}"), each);
        }
    }

    @Test
    void aComplaintCountsLinesAndColumnsWithinItsValue() {
        read("{\n\n\"a\": 1}");

        String complaint = assertThrows(IllegalArgumentException.class, () -> read("{\"a\" 1}")).getMessage();

        assertTrue(complaint.startsWith("malformed JSON at line 1, column 6: "), complaint);
    }

    /// The bytes around the value would continue a number.
    private static Object read(String json) {
        byte[] bytes = ("77" + json + "77").getBytes(UTF_8);
        var tree = new ValueTree(false);
        JsonReading.read(ByteBuffer.wrap(bytes, 2, bytes.length - 4), false, tree, MemoryMeter.UNLIMITED);
        return tree.value();
    }
}
