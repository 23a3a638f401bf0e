package moldau.client.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import moldau.base.os.ThreadEnd;

/// Makes daemon threads for a client, and lets its `close()` wait for their end. Containers and tests look for threads
/// that a closed client has left.
public final class ClientThreads implements ThreadFactory {
    /// A thread may be stuck in a plug-in, which must not keep the client from closing.
    private static final long END_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final ThreadFactory factory;
    /// The oldest comes first. So a thread is looked at only after the one that may still start it has ended.
    private final List<Thread> made = new ArrayList<>();

    public ClientThreads(String name) {
        this.factory = Thread.ofPlatform().name(name).daemon().factory();
    }

    @Override
    public synchronized Thread newThread(Runnable work) {
        made.removeIf(each -> each.getState() == Thread.State.TERMINATED);
        Thread thread = factory.newThread(work);
        made.add(thread);
        return thread;
    }

    /// Waits up to a second for all threads, which the caller has told to end. An interrupt ends the wait.
    public void awaitEnd() {
        long deadlineNanos = System.nanoTime() + END_NANOS_MAX;
        try {
            // A thread may start another one before it ends.
            for (Thread next = oldestAlive(); next != null; next = oldestAlive()) {
                if (!ThreadEnd.await(next, deadlineNanos - System.nanoTime())) return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return null if there is none
    private synchronized Thread oldestAlive() {
        for (Thread each : made) {
            if (each.isAlive() && each != Thread.currentThread()) return each;
        }
        return null;
    }
}
