package moldau.client.common.utils;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import moldau.client.common.errors.TimeoutException;

/// A clock that tests can replace. Threads share it.
public interface Time {
    Time SYSTEM = new SystemTime();

    /// Milliseconds since 1970.
    long milliseconds();

    /// [#nanoseconds] in milliseconds.
    default long hiResClockMs() {
        return TimeUnit.NANOSECONDS.toMillis(nanoseconds());
    }

    /// Returns a time in nanoseconds that is meaningful only in differences.
    long nanoseconds();

    void sleep(long ms);

    /// Waits on the monitor of `obj` until the condition holds.
    ///
    /// @throws TimeoutException if it does not hold at the deadline
    default void waitObject(Object obj, Supplier<Boolean> condition, long deadlineMs) throws InterruptedException {
        synchronized (obj) {
            while (!condition.get()) {
                long left = deadlineMs - milliseconds();
                if (left <= 0) throw new TimeoutException("The condition was not met before the deadline.");
                obj.wait(left);
            }
        }
    }

    default Timer timer(long timeoutMs) {
        return new Timer(this, timeoutMs);
    }

    default Timer timer(Duration timeout) {
        return timer(timeout.toMillis());
    }

    /// Returns the future's result, and waits for it until [#nanoseconds] reaches the deadline.
    default <T> T waitForFuture(Future<T> future, long deadlineNs)
            throws java.util.concurrent.TimeoutException, InterruptedException, ExecutionException {
        var late = new java.util.concurrent.TimeoutException();
        for (long now = nanoseconds(); now < deadlineNs; now = nanoseconds()) {
            try {
                return future.get(deadlineNs - now, TimeUnit.NANOSECONDS);
            } catch (java.util.concurrent.TimeoutException notYet) {
                late = notYet;
            }
        }
        throw late;
    }
}
