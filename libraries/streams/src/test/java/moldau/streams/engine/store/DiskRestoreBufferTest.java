package moldau.streams.engine.store;

import java.util.Map;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import org.junit.jupiter.api.Test;

class DiskRestoreBufferTest {
    @Test
    void entriesComeInOrderAndOfEachKeyTheLast() {
        Random random = new Random(7);
        for (int range : new int[] {1, 300, 100_000_000}) {
            DiskRestoreBuffer load = new DiskRestoreBuffer(MemoryShares.of(Map.of()));
            TreeMap<Bytes, String> wanted = new TreeMap<>();
            for (int batch = 0; batch < 3; batch++) {
                List<KeyValue<byte[], byte[]>> entries = new ArrayList<>();
                for (int i = 0; i < 3_000; i++) {
                    String key = "user-" + "x".repeat(random.nextInt(3)) + random.nextInt(range)
                            + (char) random.nextInt(0x250);
                    entries.add(new KeyValue<>(key.getBytes(UTF_8), (batch + " " + i).getBytes(UTF_8)));
                    wanted.put(Bytes.wrap(key.getBytes(UTF_8)), batch + " " + i);
                }
                load.add(entries);
            }

            List<KeyValue<byte[], byte[]>> taken = load.take();

            assertEquals(List.copyOf(wanted.keySet()), taken.stream().map(each -> Bytes.wrap(each.key)).toList());
            assertEquals(List.copyOf(wanted.values()),
                    taken.stream().map(each -> new String(each.value, UTF_8)).toList());
            assertTrue(load.isEmpty());
        }
    }

    @Test
    void largeValuesAreWrittenBeforeTheyFillTheirShareOfTheHeap() {
        DiskRestoreBuffer load = new DiskRestoreBuffer(MemoryShares.of(Map.of()));

        boolean isDue = load.add(Collections.nCopies(2_000, new KeyValue<>(new byte[8], new byte[35_000])));

        load.forget();
        assertTrue(isDue);
    }

    @Test
    void keysThatAreTheBeginningOfOthersComeFirst() {
        DiskRestoreBuffer load = new DiskRestoreBuffer(MemoryShares.of(Map.of()));
        load.add(List.of(new KeyValue<>(new byte[] {1, 0}, null), new KeyValue<>(new byte[] {1}, null),
                new KeyValue<>(new byte[] {}, null), new KeyValue<>(new byte[] {-1}, null)));
        assertEquals(List.of(0, 1, 2, 1), load.take().stream().map(each -> each.key.length).toList());
    }
}
