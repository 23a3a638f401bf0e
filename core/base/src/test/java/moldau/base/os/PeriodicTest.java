package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeriodicTest {
    private final List<Throwable> bugs = new CopyOnWriteArrayList<>();
    private final JobGuard guard = new JobGuard("job", bugs::add);

    @Test
    void aJobThatFailsIsReportedAndWaitsLongerEachTime() throws InterruptedException {
        var rounds = new LinkedBlockingQueue<Long>();
        var bug = new StackOverflowError();

        try (var _ = new Periodic(guard, () -> 1, () -> {
            rounds.add(System.nanoTime());
            if (bugs.size() < 2) throw bug;
        }).start()) {
            long first = rounds.take();
            long second = rounds.take();
            long third = rounds.take();

            assertTrue(second - first >= TimeUnit.SECONDS.toNanos(1));
            assertTrue(third - second >= TimeUnit.SECONDS.toNanos(2));
            assertEquals(List.of(bug, bug), bugs);
        }
    }

    @Test
    void anExpectedFailureIsNotReportedAndItsWaitIsBounded() {
        guard.expecting(IllegalStateException.class::isInstance, 0);
        int[] attempts = {0};

        for (int i = 0; i < 100; i++) {
            guard.attempt(() -> {
                attempts[0]++;
                throw new IllegalStateException("the server is down");
            });
        }

        assertEquals(100, attempts[0]);
        assertEquals(List.of(), bugs);
    }

    @Test
    void closingInterruptsARoundAndTakesItsFailureForNoBug() throws Exception {
        var running = new CompletableFuture<Thread>();
        var periodic = new Periodic(guard, () -> 0, () -> {
            running.complete(Thread.currentThread());
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }).start();
        Thread thread = running.get();

        periodic.close();
        periodic.close();
        thread.join();

        assertEquals(List.of(), bugs);
    }

    @Test
    void theLongestPauseMeansNeverAndAJobThatNeverStartedCanBeClosed() {
        var round = new CompletableFuture<Void>();

        new Periodic(guard, () -> Long.MAX_VALUE, () -> round.complete(null)).start().close();
        new Periodic(guard, () -> 0, () -> round.complete(null)).close();

        assertFalse(round.isDone());
    }
}
