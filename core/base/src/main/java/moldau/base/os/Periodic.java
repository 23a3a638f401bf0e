package moldau.base.os;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Repeats a job that may block, on a thread of its own, until it is closed. The [JobGuard] decides what follows from
/// a failure.
///
/// ```java
///   var sweeper = new Periodic(new JobGuard("sweeper", containment), () -> 5_000, this::sweep).start();
/// ```
public final class Periodic implements AutoCloseable {
    /// How long [#close] lets a running job finish before interrupting it. This is enough to write a file.
    private static final long GRACE_MS = 500;
    /// How long [#close] waits after the interrupt, so that a job on a hung disk cannot keep the node from stopping.
    private static final long INTERRUPTED_MS = 3_000;

    private final JobGuard guard;
    private final LongSupplier pauseMs;
    private final Runnable job;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /// @param pauseMs is asked before each round, the first one included
    public Periodic(JobGuard guard, LongSupplier pauseMs, Runnable job) {
        this.guard = guard;
        this.pauseMs = pauseMs;
        this.job = job;
        this.thread = new Thread(this::repeat, guard.name());
        thread.setDaemon(true);
    }

    public Periodic start() {
        thread.start();
        return this;
    }

    private void repeat() {
        try {
            while (!closed.await(pauseNanos(), TimeUnit.NANOSECONDS)) guard.attempt(job);
        } catch (InterruptedException _) {
            // Only close() interrupts this thread.
        }
    }

    private long pauseNanos() {
        return Math.max(TimeUnit.MILLISECONDS.toNanos(pauseMs.getAsLong()), guard.waitNanos());
    }

    /// Whether [#close] was called. A long round asks this before it changes anything.
    public boolean isClosed() {
        return closed.getCount() == 0;
    }

    /// No round begins after this. One that is under way gets a moment to end, and is then interrupted.
    @Override
    public void close() {
        guard.close();
        closed.countDown();
        try {
            thread.join(GRACE_MS);
            thread.interrupt();
            thread.join(INTERRUPTED_MS);
        } catch (InterruptedException _) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
    }
}
