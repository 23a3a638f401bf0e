package moldau.http;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import moldau.client.engine.consumer.FetchClaims;
import moldau.registry.rule.SchemaCache;

/// The heap budget that the console, the schema registry and the REST proxy share. Code must reserve memory here before
/// it allocates anything that grows with the number of callers or the size of data. Thread-safe.
public final class ServiceMemory {
    /// How long a reservation waits for memory. The timeout also ends the deadlock of two waiters that each hold some
    /// already.
    private static final Duration WAIT = Duration.ofSeconds(3);
    /// One in this many bytes is reserved for [Use#WORK], so that slow or stalled readers cannot starve callers who
    /// write.
    private static final int KEPT_PARTS = 8;

    /// What memory is reserved for. Readers can hold every kind but [#WORK] indefinitely.
    public enum Use {
        /// The fixed overhead of each consumer.
        CONSUMERS(4),
        /// Fetch responses whose records have not been handed out.
        FETCHED(4),
        /// Pages of records, which wait until their caller has read them.
        PAGES(4),
        /// The records that readers are unpacking and decoding.
        RECORDS(1),
        /// Requests, their bodies, the clients of their callers, and schemas.
        WORK(1);

        private final int divisor;

        Use(int divisor) {
            this.divisor = divisor;
        }
    }

    private final long totalBytes;
    private final SchemaCache schemas;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition freed = lock.newCondition();
    private final long[] usedByUse = new long[Use.values().length];
    private volatile long usedBytes;

    public ServiceMemory(long totalBytes) {
        assert totalBytes > 0 : totalBytes;
        this.totalBytes = totalBytes;
        this.schemas = new SchemaCache(totalBytes / 8, totalBytes / 2, new SchemaCharges());
    }

    public long totalBytes() {
        return totalBytes;
    }

    public long usedBytes() {
        return usedBytes;
    }

    public long limit(Use use) {
        return Math.min(totalBytes / use.divisor, reach(use));
    }

    /// Returns the limit on the total of all uses that a reservation for this use must stay within.
    private long reach(Use use) {
        return use == Use.WORK ? totalBytes : totalBytes - totalBytes / KEPT_PARTS;
    }

    /// Returns how many bytes could be reserved for this use now.
    public long available(Use use) {
        lock.lock();
        try {
            return Math.max(0, Math.min(reach(use) - usedBytes, limit(use) - usedByUse[use.ordinal()]));
        } finally {
            lock.unlock();
        }
    }

    /// Returns the cache of parsed schemas that all callers share. Its key is a schema's whole text, so it leaks
    /// nothing between callers.
    public SchemaCache schemas() {
        return schemas;
    }

    public Charge open(Use use) {
        return new Charge(use);
    }

    /// Returns the 503 error for a request that does not fit only because other requests hold the memory.
    public static Refusal busy() {
        return new Refusal(503, "the node's memory for HTTP callers is in use; try again, or raise the heap");
    }

    /// One owner's memory reservation. It cannot grow once it is closed.
    public final class Charge implements FetchClaims.Source, AutoCloseable {
        private final Use use;
        private volatile long held;
        private boolean isClosed;

        private Charge(Use use) {
            this.use = use;
        }

        public long held() {
            return held;
        }

        @Override
        public long limit() {
            return ServiceMemory.this.limit(use);
        }

        @Override
        public long available() {
            lock.lock();
            try {
                return isClosed ? 0 : ServiceMemory.this.available(use);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public boolean tryAdd(long bytes) {
            return add(bytes, 0);
        }

        /// Reserves more memory, and waits briefly if too little is free.
        ///
        /// @throws Refusal with 503 if the wait times out, and at once with 413 if there can never be enough
        public void add(long bytes) {
            if (bytes > limit() - held) {
                throw new Refusal(413, "the request needs more than the " + (limit() >> 20) + " MiB that this node has"
                        + " for it; send less at a time, or raise the heap");
            }
            if (!add(bytes, WAIT.toNanos())) throw busy();
        }

        private boolean add(long bytes, long waitNanos) {
            assert bytes >= 0 : bytes;
            lock.lock();
            try {
                for (long left = waitNanos; bytes > available(); left = freed.awaitNanos(left)) {
                    if (left <= 0) return false;
                }
                change(bytes);
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void remove(long bytes) {
            if (bytes == 0) return;
            lock.lock();
            try {
                if (isClosed) return;
                assert bytes > 0 && bytes <= held : bytes + " of " + held;
                change(-bytes);
                freed.signalAll();
            } finally {
                lock.unlock();
            }
        }

        /// Reduces the reservation to at most `bytes`.
        public void shrinkTo(long bytes) {
            remove(Math.max(0, held - bytes));
        }

        private void change(long bytes) {
            held += bytes;
            usedByUse[use.ordinal()] += bytes;
            usedBytes += bytes;
        }

        @Override
        public void close() {
            lock.lock();
            try {
                remove(held);
                isClosed = true;
            } finally {
                lock.unlock();
            }
        }
    }

    private final class SchemaCharges implements SchemaCache.Memory {
        private final Charge charge = new Charge(Use.WORK);

        @Override
        public boolean add(long bytes) {
            return charge.add(bytes, WAIT.toNanos());
        }

        @Override
        public void remove(long bytes) {
            charge.remove(bytes);
        }
    }
}
