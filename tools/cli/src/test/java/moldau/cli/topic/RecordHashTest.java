package moldau.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import moldau.client.Event;
import org.junit.jupiter.api.Test;

/// The journals of unfinished imports store these hashes, so a later release must compute the same.
class RecordHashTest {
    @Test
    void aHashIsBothChecksumsOfEachPartBehindItsSize() {
        var hashing = new RecordHash();
        var random = new Random(1);
        for (int keySize : List.of(0, 7, 4_088, 4_089, 4_092, 4_093, 10_000)) {
            for (int valueSize : List.of(0, 1, 4_081, 4_082, 10_000)) {
                byte[] key = new byte[keySize];
                byte[] value = new byte[valueSize];
                random.nextBytes(key);
                random.nextBytes(value);
                byte[] framed = ByteBuffer.allocate(2 * Integer.BYTES + keySize + valueSize)
                        .putInt(keySize).put(key).putInt(valueSize).put(value).array();

                assertEquals(checksums(framed), hashing.ofKeyAndValue(Event.of("orders", key, value)));
            }
        }
    }

    @Test
    void aMissingPartHasTheSizeMinusOne() {
        byte[] framed = ByteBuffer.allocate(2 * Integer.BYTES).putInt(-1).putInt(-1).array();

        assertEquals(checksums(framed), new RecordHash().ofKeyAndValue(Event.of("orders", null, null)));
    }

    private static long checksums(byte[] bytes) {
        var high = new CRC32();
        var low = new CRC32C();
        high.update(bytes);
        low.update(bytes);
        return high.getValue() << Integer.SIZE | low.getValue();
    }
}
