package moldau.base.os;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import moldau.base.Loop;

/// The world of a client or a Streams instance, which runs inside somebody else's program and never decides over that
/// program's life: its threads are daemons, and nothing halts the process.
///
/// Whatever escapes a task, an `OutOfMemoryError` or an `Error` of a plug-in for example, fails the world for good,
/// because the task may have left its work half done. The event loop stops, the connections close, and the listeners
/// release the threads that wait.
public final class LibraryWorld extends OsWorld {
    private static final long MEMORY_PAUSE_NANOS = 100_000_000;
    private static volatile Bugs host = (_, _) -> { };

    private final Failure failure;

    /// @param name the prefix of the names of its threads
    public LibraryWorld(String name) {
        this(name, new Failure());
    }

    private LibraryWorld(String name, Failure failure) {
        super(Options.embedded(failure).withName(name).withLoops(1).withWorkers(1));
        this.failure = failure;
    }

    /// Registers a process-wide listener for fatal failures of clients. A node uses it for its warnings.
    public static void reportFailuresTo(Bugs program) {
        host = program;
    }

    /// The first thing that failed this world; null while it works.
    public Throwable failure() {
        return failure.cause;
    }

    /// Fails this world for something that was caught outside its tasks. Callable from any thread.
    public void fail(Throwable cause) {
        failure.found(loops().data(0), cause);
    }

    /// Runs `listener` after a failure, on the thread of the event loop once that runs no more tasks; or at once if
    /// that is over. A listener that runs out of memory is run again, so it must be safe to repeat.
    public void onFailure(Runnable listener) {
        failure.listeners.add(listener);
        if (failure.hasStopped) listener.run();
    }

    /// Removes a listener that was registered with [#onFailure].
    public void forget(Runnable listener) {
        failure.listeners.remove(listener);
    }

    @Override
    public void close() {
        failure.isClosed = true;
        super.close();
    }

    private static final class Failure implements Bugs {
        private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
        private volatile Throwable cause;
        private volatile boolean hasStopped;
        private volatile boolean isClosed;

        /// This allocates nothing, because the heap may be full.
        @Override
        public void found(Loop where, Throwable what) {
            synchronized (this) {
                if (cause == null) cause = what;
            }
            ((OsLoop) where).stop();
            try {
                host.found(where, what);
            } catch (OutOfMemoryError _) {
                // The threads that wait for this world still have to be released.
            }
        }

        /// After a failure, closes the connections and runs the listeners. It retries on `OutOfMemoryError`, because
        /// another part of the program may hold all memory for a while.
        @Override
        public void loopEnded(Loop loop) {
            if (cause == null) return;
            hasStopped = true;
            do {
                try {
                    ((OsLoop) loop).closeAll();
                    for (Runnable each : listeners) notifyListener(each);
                    return;
                } catch (OutOfMemoryError _) {
                    LockSupport.parkNanos(MEMORY_PAUSE_NANOS);
                }
            } while (!isClosed);
        }

        /// One listener that fails must not keep the others from releasing their threads.
        private void notifyListener(Runnable listener) {
            try {
                listener.run();
            } catch (OutOfMemoryError full) {
                throw full;
            } catch (RuntimeException | Error e) {
                if (e != cause && e.getCause() != cause) cause.addSuppressed(e);
            }
        }
    }
}
