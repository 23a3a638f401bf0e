package moldau.base.os;

import java.util.concurrent.TimeUnit;

/// Joins a thread without pinning the caller. Before Java 24, a virtual thread keeps its carrier in [Thread#join].
public final class ThreadEnd {

    private static final boolean JOIN_PINS = Runtime.version().feature() < 24;
    private static final long PAUSE_MS_MAX = 50;

    private ThreadEnd() {}

    public static void await(Thread thread) throws InterruptedException {
        if (JOIN_PINS && Thread.currentThread().isVirtual()) {
            for (long ms = 1; thread.isAlive(); ms = Math.min(2 * ms, PAUSE_MS_MAX)) Thread.sleep(ms);
        } else {
            thread.join();
        }
    }

    /// @return false if the thread is still alive after `nanos`
    public static boolean await(Thread thread, long nanos) throws InterruptedException {
        if (JOIN_PINS && Thread.currentThread().isVirtual()) {
            long beganNanos = System.nanoTime();
            while (thread.isAlive() && System.nanoTime() - beganNanos < nanos) Thread.sleep(1);
        } else {
            TimeUnit.NANOSECONDS.timedJoin(thread, nanos);
        }
        return !thread.isAlive();
    }
}
