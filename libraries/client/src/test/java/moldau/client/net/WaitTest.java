package moldau.client.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.client.Unreachable;
import org.junit.jupiter.api.Test;

class WaitTest {
    private final List<Long> slept = new ArrayList<>();
    private final Wait wait = new Wait(() -> 1_000 + slept.stream().mapToLong(each -> each).sum(), slept::add);

    @Test
    void aLastAttemptFollowsTheTimeoutWhichLoopsShare() {
        assertTrue(wait.upTo(250).every(100).until(() -> wait.elapsedMs() == 300));
        assertFalse(wait.until(() -> false));
        assertEquals(List.of(100L, 100L, 100L), slept);
    }

    @Test
    void theSmallestTimeoutsAllowOneAttemptAndTheLargestNeverEnds() {
        for (long each : List.of(0L, -1L, Long.MIN_VALUE)) assertFalse(wait.upTo(each).again());
        assertEquals(List.of(), slept);
        assertTrue(wait.upTo(Long.MAX_VALUE).again());
    }

    @Test
    void pausesDoubleUpToTheirLimit() {
        wait.every(100).doublingTo(500).until(() -> wait.pauses() == 5);
        assertEquals(List.of(100L, 200L, 400L, 500L, 500L), slept);
    }

    @Test
    void onlyTemporaryFailuresAreRetriedAndTheLastIsThrown() {
        Supplier<String> attempt = () -> {
            if (wait.pauses() < 4) throw new Unreachable("after " + wait.pauses());
            return "done";
        };
        wait.upTo(20).every(10);
        assertEquals("after 0", assertThrows(Unreachable.class, () -> wait.retry(attempt, _ -> false)).getMessage());
        assertEquals("after 2", assertThrows(Unreachable.class, () -> wait.retry(attempt, _ -> true)).getMessage());
        assertEquals("done", wait.upTo(100).retry(attempt, _ -> true));
    }

    @Test
    void anInterruptIsNoTimeout() {
        Thread.currentThread().interrupt();
        Unreachable thrown = assertThrows(Unreachable.class, () -> Wait.inRealTime().until(() -> false));
        assertTrue(Thread.interrupted());
        assertTrue(thrown.isInterruption());
    }
}
