package moldau.trials.soak;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/// Waits for a cluster that has faults, on a machine that may be very busy.
final class Polling {
    /// Whatever takes longer than this is taken to hang.
    static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private Polling() {}

    static void until(String what, Callable<Boolean> condition) throws InterruptedException {
        until(() -> what, condition);
    }

    /// An exception from the condition counts as false, because requests fail during a fault. An `AssertionError`
    /// ends the wait at once.
    static void until(Supplier<String> what, Callable<Boolean> condition) throws InterruptedException {
        long beganNanos = System.nanoTime();
        while (true) {
            Exception failure = null;
            try {
                if (condition.call()) return;
            } catch (Exception e) {
                failure = e;
            }
            if (System.nanoTime() - beganNanos > PATIENCE.toNanos()) {
                throw new AssertionError("timed out waiting for " + what.get()
                        + (failure == null ? "" : ": " + failure), failure);
            }
            Thread.sleep(PAUSE);
        }
    }
}
