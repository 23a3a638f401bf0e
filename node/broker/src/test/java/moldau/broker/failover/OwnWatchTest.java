package moldau.broker.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.concurrent.Semaphore;
import moldau.base.Loop;
import moldau.base.os.OsWorld;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.state.cluster.Symptom;
import moldau.wire.message.BrokerHeartbeatRequest.Observation;
import org.junit.jupiter.api.Test;

class OwnWatchTest {
    private static final long MS = 1_000_000;
    private static final int PULSE_MS = 250;

    private final Universe universe = new Universe(1, Weather.CALM);
    /// The loop that is watched is on a host of its own, so that it can be paused alone.
    private final SimWorld watched = universe.host("loop").boot(1);
    private final OwnWatch watch = new OwnWatch(watched.clock());
    private OwnWatch.Stall flush;

    OwnWatchTest() {
        watch.watch(watched.loops().data(0), () -> flush);
    }

    @Test
    void aHangingEventLoopIsFirstLateAndThenStalled() {
        assertNull(after(10_000));
        watched.host().pause(3_000 * MS);

        assertEquals(Symptom.LATE, after(1_000));
        assertEquals(Symptom.STALLED, after(1_250));
        assertEquals(Symptom.LATE, after(1_500));
        assertEquals(2_250, observation().forMs(), PULSE_MS);
        assertNull(after(500));
    }

    @Test
    void aHangingFlushIsReportedWithItsDirectory() {
        after(10_000);
        flush = new OwnWatch.Stall("log directory /a has completed no flush", watched.clock().nowMs());

        assertEquals(Symptom.STALLED, after(2_000));
        assertEquals("log directory /a has completed no flush for 2000 ms", observation().detail());
    }

    /// The controller of the same node asks for the confirmation before the loop has got to the next probe.
    @Test
    void aProbeOnItsWayDoesNotHideAHangingFlush() {
        after(10_000);
        flush = new OwnWatch.Stall("log directory /a has completed no flush", watched.clock().nowMs());
        after(2_000);

        watch.pulse(watched.clock().nowMs());

        assertEquals(Symptom.STALLED, Symptom.of(observation().symptom()));
    }

    @Test
    void aStallDuringTheWarmUpOrAPauseOfTheWholeNodeIsNotReported() {
        watched.host().pause(5_000 * MS);
        assertEquals(Symptom.LATE, after(4_000));
        assertNull(after(6_000));

        watched.host().pause(3_000 * MS);
        after(2_500);
        watch.forget(watched.clock().nowMs());
        assertNull(observation());
    }

    /// A real event loop works through one long task, as when it compresses many batches again.
    @Test
    void aBusyEventLoopIsNeitherStalledNorASlowLeaderUntilItBlocks() {
        int steps = 60;
        var mayStep = new Semaphore(0);
        var hasStepped = new Semaphore(0);
        try (var world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            Loop loop = world.loops().data(0);
            watch.watch(loop, () -> null);
            watch.limpsWhen(() -> "writes are late");
            loop.insist(() -> {
                for (int i = 0; i <= steps; i++) {
                    mayStep.acquireUninterruptibly();
                    long untilNanos = loop.cpuNanos() + 3 * MS;
                    while (loop.cpuNanos() < untilNanos) Thread.onSpinWait();
                    hasStepped.release();
                }
            });
            try {
                after(PULSE_MS);
                for (int i = 0; i < steps; i++) {
                    mayStep.release();
                    hasStepped.acquireUninterruptibly();
                    assertEquals(Symptom.LATE, after(PULSE_MS));
                }
                assertEquals(Symptom.STALLED, after(2_500));
            } finally {
                mayStep.release(steps + 1);
            }
        }
    }

    private Symptom after(long ms) {
        for (long passed = 0; passed < ms; passed += PULSE_MS) {
            watch.pulse(watched.clock().nowMs());
            universe.run(PULSE_MS * MS);
        }
        return observation() == null ? null : Symptom.of(observation().symptom());
    }

    private Observation observation() {
        return watch.observation(1, 1, watched.clock().nowMs());
    }
}
