package moldau.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.cli.terminal.SpareHeap.Usage;
import org.junit.jupiter.api.Test;

class SpareHeapTest {
    private static final long MIB = 1 << 20;

    private Usage usage = new Usage(32 * MIB, 0, 0);

    /// Takes five looks, and gives an `x` for each that collects, which leaves `keptMib`.
    private String looks(SpareHeap heap, long heapMib, long keptMib, long allocatedMib, long cpuMs) {
        var collections = new StringBuilder();
        long heapBytes = heapMib * MIB;
        for (int i = 0; i < 5; i++) {
            usage = new Usage(heapBytes, usage.allocatedBytes() + allocatedMib * MIB,
                    usage.cpuNanos() + cpuMs * 1_000_000);
            boolean isDue = heap.isDue(usage);
            if (isDue) heap.collected(heapBytes = keptMib * MIB);
            collections.append(isDue ? 'x' : '.');
        }
        return collections.toString();
    }

    @Test
    void aGrownHeapIsCollectedOnceWhenTheBurstIsOver() {
        var heap = new SpareHeap(true, usage);

        assertEquals(".....", looks(heap, 40, 40, 1, 10));
        assertEquals(".....", looks(heap, 600, 40, 2_000, 4_000));
        assertEquals("..x..", looks(heap, 600, 40, 1, 10));
    }

    @Test
    void aHeapThatIsInUseIsNotCollectedAgainAndAgain() {
        var heap = new SpareHeap(true, usage);

        assertEquals("..x..", looks(heap, 600, 600, 1, 10));
        assertEquals(".....", looks(heap, 700, 600, 1, 10));
    }

    @Test
    void aBusyBrokerIsCollectedOnlyIfThatDoesNotStopIt() {
        assertEquals(".....", looks(new SpareHeap(true, usage), 600, 40, 1, 2_000));
        usage = new Usage(32 * MIB, 0, 0);
        assertEquals("..x..", looks(new SpareHeap(false, usage), 600, 40, 1, 2_000));
    }
}
