package moldau.streams.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import moldau.client.common.utils.Bytes;
import moldau.streams.query.Position;
import moldau.streams.state.KeyValueIterator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nobody who reads a database can tell which of its changes wait for a commit.
class UncommittedWritesTest {
    @TempDir
    private Path directory;

    private record Begun(KeyValueIterator<Bytes, byte[]> entries, List<Map.Entry<Byte, Byte>> wanted) {}

    @Test
    void aRangeShowsWhatThereWasAtItsBeginning() {
        DiskDatabase.load();
        DiskDatabase base = new DiskDatabase(new DiskErrors("store", directory.toFile(), StoreRecovery.NONE),
                directory.toFile(), DiskValues.unchanged(ValueLayout.PLAIN), Map.of(), DiskMeters.NONE);
        base.hold(1 << 20, Map.of());
        Random random = new Random(3);
        TreeMap<Byte, Byte> model = new TreeMap<>();
        Deque<Begun> begun = new ArrayDeque<>();
        // The program uses its arrays again.
        byte[] key = new byte[1];
        byte[] value = new byte[1];
        for (int step = 0; step < 5_000; step++) {
            key[0] = (byte) random.nextInt(20);
            value[0] = (byte) step;
            switch (random.nextInt(20)) {
                case 0 -> base.commit(Map.of(), Position.emptyPosition());
                case 1, 2 -> {
                    byte to = (byte) (key[0] + random.nextInt(10));
                    boolean backwards = random.nextBoolean();
                    TreeMap<Byte, Byte> part = new TreeMap<>(model.subMap(key[0], true, to, true));
                    begun.add(new Begun(base.range(key.clone(), new byte[] {to}, backwards),
                            List.copyOf((backwards ? part.descendingMap() : part).entrySet())));
                }
                case 3, 4, 5 -> {
                    if (!begun.isEmpty()) finish(begun.poll());
                }
                case 6, 7, 8, 9 -> {
                    base.put(key, null);
                    model.remove(key[0]);
                }
                default -> {
                    base.put(key, value);
                    model.put(key[0], value[0]);
                }
            }
            byte[] found = base.get(key);
            assertEquals(model.get(key[0]), found == null ? null : found[0]++);
        }
        base.close();
    }

    private static void finish(Begun range) {
        List<Map.Entry<Byte, Byte>> found = new ArrayList<>();
        range.entries.forEachRemaining(each -> found.add(Map.entry(each.key.get()[0], each.value[0])));
        range.entries.close();
        assertEquals(range.wanted, found);
    }
}
