package moldau.records.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import moldau.client.Received;
import moldau.records.json.MemoryMeter;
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

    private static Decoded key(byte[] bytes) {
        return new RecordDecoder(null).key(new Received("t", 0, 0, 0, false, bytes, null, List.of(), 0));
    }

    @Test
    void binaryIdsInKeysAreNotTakenForMaps() {
        var random = new Random(1);
        var misread = new ArrayList<String>();
        for (int length : List.of(8, 16)) {
            for (int i = 0; i < 50_000; i++) {
                byte[] id = new byte[length];
                random.nextBytes(id);
                if (id[0] != 0 && key(id) instanceof Decoded.Text it) misread.add(length + " bytes as " + it.text());
            }
        }
        assertEquals(List.of(), misread);
    }

    @Test
    void keysWithFieldsAndValuesWithNumbersForNamesAreDecoded() {
        String fields = "{\"_id\":7,\"größe 2\":\"M\"}";
        for (RecordEncoder each : List.of(PackedJson.cbor(), PackedJson.messagePack())) {
            assertEquals(fields, ((Decoded.Text) key(each.encode(fields))).text());
        }
        assertEquals("{\"1\":2}", json(HexFormat.of().parseHex("a10102")));
    }
}
