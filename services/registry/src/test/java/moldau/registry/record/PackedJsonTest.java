package moldau.registry.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import java.util.List;
import moldau.registry.json.MemoryMeter;
import org.junit.jupiter.api.Test;

class PackedJsonTest {
    private static String json(byte[] bytes) {
        return ((Decoded.Text) PackedJson.recognize(bytes, MemoryMeter.UNLIMITED)).text();
    }

    @Test
    void numbersComeBackAsTheyWereOrAreRefused() {
        String extremes = "{\"a\":[18446744073709551615,-9223372036854775808,0.1]}";
        for (RecordEncoder each : List.of(PackedJson.cbor(), PackedJson.messagePack())) {
            assertEquals(extremes, json(each.encode(extremes)));
            assertThrows(IllegalArgumentException.class, () -> each.encode("{\"a\":1e400}"));
            assertThrows(IllegalArgumentException.class, () -> each.encode("{\"a\":18446744073709551616}"));
        }
    }

    @Test
    void aFloatOf32BitsHasItsOwnDigits() {
        assertEquals("{\"a\":0.1}", json(HexFormat.of().parseHex("81a161ca3dcccccd")));
    }
}
