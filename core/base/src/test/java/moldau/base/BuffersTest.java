package moldau.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

/// The pools of two loops, each of which keeps one buffer. The test itself runs on neither loop.
class BuffersTest {
    private static final int SIZE = 64 << 10;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final Loops loops = universe.host("node").boot(2).loops();
    private final Buffers.Budget budget = new Buffers.Budget(4 * SIZE, 4 * SIZE);
    private final List<Buffers> pools = List.of(
            new Buffers(loops.data(0), budget, SIZE), new Buffers(loops.data(1), budget, SIZE));

    private List<Buffers.Lease> acquire(int loop, int count, int bytes) {
        var leases = new ArrayList<Buffers.Lease>();
        loops.data(loop).insist(() -> IntStream.range(0, count)
                .forEach(_ -> leases.add(pools.get(loop).acquire(bytes))));
        assertTrue(universe.runUntil(() -> leases.size() == count, 1_000_000_000L));
        return leases;
    }

    private static List<ByteBuffer> release(List<Buffers.Lease> leases) {
        List<ByteBuffer> buffers = leases.stream().map(Buffers.Lease::bytes).toList();
        leases.forEach(Buffers.Lease::release);
        return buffers;
    }

    @Test
    void aSharedBufferIsOnLoanUntilItsLastHolderReleasesIt() {
        Buffers.Lease lease = acquire(0, 1, SIZE).getFirst();
        lease.share().share();

        lease.release();
        lease.release();
        assertEquals(SIZE, budget.used());
        lease.release();
        assertEquals(0, budget.used());
    }

    @Test
    void whatOtherThreadsReleaseBeyondALoopsShareServesAnyLoop() {
        List<ByteBuffer> buffers = release(acquire(0, 2, SIZE));

        assertSame(buffers.getLast(), acquire(1, 1, SIZE).getFirst().bytes());
        assertSame(buffers.getFirst(), acquire(0, 1, SIZE).getFirst().bytes());
    }

    @Test
    void spareBuffersAreDroppedWhenTheBudgetIsNeededForOthers() {
        List<ByteBuffer> buffers = release(acquire(0, 2, SIZE));

        release(acquire(1, 1, 4 * SIZE));

        assertNotSame(buffers.getLast(), acquire(1, 1, SIZE).getFirst().bytes());
    }
}
