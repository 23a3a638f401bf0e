package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.BitSet;
import java.util.HexFormat;
import java.util.SplittableRandom;
import moldau.base.fault.Malformed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The set of finished offsets against a plain bit set, and its stored form.
final class OffsetSetTest {
    private static final long BASE = 1L << 40;
    private static final int SPAN = 2_000;

    @Test
    void itAgreesWithABitSet() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new SplittableRandom(seed);
            var set = new OffsetSet();
            var model = new BitSet();
            for (int step = 0; step < 200; step++) {
                int first = random.nextInt(SPAN);
                if (random.nextInt(30) == 0) {
                    set.removeBelow(BASE + first);
                    model.clear(0, first);
                } else {
                    int length = 1 + random.nextInt(random.nextInt(20) == 0 ? 300 : 3);
                    set.add(BASE + first, BASE + first + length - 1);
                    model.set(first, first + length);
                }
                compare(model, set, random.nextInt(SPAN), random.nextInt(SPAN));
            }
        }
    }

    private static void compare(BitSet model, OffsetSet set, int at, int length) {
        assertEquals(model.cardinality(), set.count());
        assertEquals(model.get(at, at + length).cardinality(), set.count(BASE + at, BASE + at + length));
        assertEquals(model.get(at), set.contains(BASE + at));
        assertEquals(BASE + model.nextClearBit(at), set.nextAbsent(BASE + at));
        int next = model.nextSetBit(at);
        assertEquals(next < 0 ? OffsetSet.NO_MORE : BASE + next, set.nextPresent(BASE + at));
        assertEquals(model.isEmpty() ? 0 : BASE + model.length(), set.end());
        assertEquals(model.stream().filter(bit -> bit == 0 || !model.get(bit - 1)).count(), set.rangeCount());
        OffsetSet read = OffsetSet.of(set.toBytes());
        assertEquals(set, read);
        assertEquals(set.count(), read.count());
    }

    @Test
    void itsStoredFormStaysAsItIs() {
        var set = new OffsetSet();
        set.add(65, 65);
        set.add(128, 319);

        assertEquals("06" + "0000000000000002" + "05" + "0c", HexFormat.of().formatHex(set.toBytes()));
    }

    @Test
    void whatDoesNotFitIsLeftOutAndNothingIsInvented() {
        var set = new OffsetSet();
        for (long at = 0; at < 10_000; at += 7) set.add(at, at);

        byte[] bytes = set.toBytes(500);

        OffsetSet part = OffsetSet.of(bytes);
        assertTrue(bytes.length <= 500 && part.count() > 400, bytes.length + ", " + part);
        for (long at = 0; at < part.end(); at++) assertEquals(set.contains(at), part.contains(at));
    }

    @ParameterizedTest
    @ValueSource(strings = {"05", "0600", "07", "0500", "80", "fdffffffffffffff7f04"})
    void corruptBytesAreRefused(String hex) {
        assertThrows(Malformed.class, () -> OffsetSet.of(HexFormat.of().parseHex(hex)));
    }
}
