package moldau.base.os;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.UnpackLock;
import moldau.base.Work;

/// A pool of daemon threads, started as they are needed and gone after a while without work.
///
/// A lane is in `lanes` while a job of it runs or waits; its jobs behind the first wait there, so a
/// busy lane holds one thread at most.
final class OsWork implements Work {
    private static final long IDLE_NANOS = 10_000_000_000L;

    private final IntSupplier threadsMax;
    private final String name;
    private final UnpackLock unpackLock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition filled = lock.newCondition();
    private final ArrayDeque<Item> ready = new ArrayDeque<>();
    private final Map<Object, ArrayDeque<Item>> lanes = new HashMap<>();
    private final Set<Thread> idle = new HashSet<>();
    private final Map<LogDir, OsWork> directories = new HashMap<>();
    private final Map<LogDir, OsWork> journals = new HashMap<>();
    private int threads;
    private int started;
    private boolean stopped;

    private record Item(Object lane, Job job, Loop answerOn, Done done) {}

    OsWork(String name, int threadsMax, UnpackLock unpackLock) {
        this(name, () -> threadsMax, unpackLock);
    }

    OsWork(String name, IntSupplier threadsMax, UnpackLock unpackLock) {
        this.unpackLock = unpackLock;
        this.name = name;
        this.threadsMax = threadsMax;
    }

    @Override
    public void run(Object lane, Job job, Loop answerOn, Done done) {
        Item item = new Item(lane, job, answerOn, done);
        lock.lock();
        try {
            if (stopped) return;
            if (lane != null) {
                ArrayDeque<Item> waiting = lanes.get(lane);
                if (waiting != null) {
                    waiting.add(item);
                    return;
                }
                lanes.put(lane, new ArrayDeque<>(2));
            }
            ready.add(item);
            if (idle.size() >= ready.size()) {
                filled.signal();
            } else if (threads < threadsMax.getAsInt()) {
                threads++;
                Thread thread = new Thread(null, this::serve, name + "-work-" + started++, 0, false);
                thread.setDaemon(true);
                thread.start();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Work of(LogDir directory) {
        return queue(directories, "disk", directory);
    }

    @Override
    public Work ofJournal(LogDir directory) {
        return queue(journals, "journal", directory);
    }

    private Work queue(Map<LogDir, OsWork> queues, String purpose, LogDir directory) {
        lock.lock();
        try {
            if (stopped) return this;
            OsWork queue = queues.get(directory);
            if (queue == null) {
                queue = new OsWork(name + "-" + purpose + queues.size(), threadsMax, unpackLock);
                queues.put(directory, queue);
            }
            return queue;
        } finally {
            lock.unlock();
        }
    }

    private void serve() {
        unpackLock.join();
        Item item = null;
        while ((item = next(item)) != null) {
            try {
                answer(item, failureOf(item.job));
            } catch (OutOfMemoryError full) {
                // The loop would wait for this answer for ever.
                if (item.answerOn instanceof OsLoop loop) loop.bug(full);
            }
        }
    }

    private RuntimeException failureOf(Job job) {
        try {
            job.run();
            return null;
        } catch (RuntimeException e) {
            return e;
        } catch (Error e) {
            return new IllegalStateException("a job failed", e);
        } finally {
            unpackLock.releaseAll();
        }
    }

    private static void answer(Item item, RuntimeException failure) {
        if (item.answerOn == null) return;
        ((OsLoop) item.answerOn).postOrWait(() -> item.done.done(failure));
    }

    /// Ends `finished` and waits for the next job. Null: no more.
    private Item next(Item finished) {
        lock.lock();
        try {
            if (finished != null && finished.lane != null) {
                Item following = lanes.get(finished.lane).poll();
                if (following == null) {
                    lanes.remove(finished.lane);
                } else {
                    ready.add(following);
                }
            }
            long left = IDLE_NANOS;
            while (ready.isEmpty() && !stopped && left > 0) {
                idle.add(Thread.currentThread());
                try {
                    left = filled.awaitNanos(left);
                } catch (InterruptedException e) {
                    // Nobody interrupts these threads but user code that should not.
                } finally {
                    idle.remove(Thread.currentThread());
                }
            }
            Item item = ready.poll();
            if (item == null) threads--;
            return item;
        } finally {
            lock.unlock();
        }
    }

    /// Takes no more jobs; those queued are done first. Threads without a job have ended when this returns, since
    /// containers and tests look for threads that a closed client has left.
    void stop() {
        List<Thread> ending;
        List<OsWork> queues;
        lock.lock();
        try {
            stopped = true;
            filled.signalAll();
            ending = ready.isEmpty() ? List.copyOf(idle) : List.of();
            queues = Stream.concat(directories.values().stream(), journals.values().stream()).toList();
        } finally {
            lock.unlock();
        }
        queues.forEach(OsWork::stop);
        try {
            // They find no job and run nobody's code, so only a busy machine can hold them up.
            for (Thread each : ending) ThreadEnd.await(each);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
