package moldau.base.tls;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicBoolean;
import moldau.base.Buffers;
import moldau.base.Loop;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

class PoolTest {
    /// An encrypted connection keeps what it has read while it waits for memory for its request. If those bytes could
    /// fill the budget, every connection would wait for the others.
    @Test
    void connectionsThatWaitLeaveRoomForTheLargestRequest() {
        var universe = new Universe(1, Weather.CALM);
        Loop loop = universe.host("node").boot(1).loops().data(0);
        var budget = new Buffers.Budget(4 << 20);
        var isDone = new AtomicBoolean();

        loop.insist(() -> {
            var buffers = new Buffers(loop, budget, 0);
            for (int i = 0; i < 100; i++) {
                assertTrue(new Pool(buffers).orNew(64 << 10).remaining() >= Sealed.RECORD_BYTES);
            }
            assertNotNull(buffers.acquireWhole(budget.frameBytesMax()));
            isDone.set(true);
        });

        assertTrue(universe.runUntil(isDone::get, 1_000_000_000L));
    }
}
