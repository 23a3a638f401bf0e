package moldau.http;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import moldau.client.engine.consumer.FetchClaims;
import moldau.registry.rule.SchemaCache;

/// The part of a node's heap that the console, the schema registry and the REST proxy hold for their callers. Whoever
/// is about to hold something that grows with callers or data charges it here first. For any thread.
public final class ServiceMemory {
    /// Whoever waits may hold some memory already, so two can wait for each other until this time is over.
    private static final Duration WAIT = Duration.ofSeconds(3);
    /// Callers who read slowly, or not at all, always leave this part of the memory to those who write.
    private static final int KEPT_PARTS = 8;

    /// All but [#WORK] is held by readers, for as long as they like.
    public enum Use {
        /// Consumers themselves.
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

    /// How much may be in use altogether when something is added for this use.
    private long reach(Use use) {
        return use == Use.WORK ? totalBytes : totalBytes - totalBytes / KEPT_PARTS;
    }

    /// What could be added for this use now.
    public long available(Use use) {
        lock.lock();
        try {
            return Math.max(0, Math.min(reach(use) - usedBytes, limit(use) - usedByUse[use.ordinal()]));
        } finally {
            lock.unlock();
        }
    }

    /// The parsed schemas of all callers. They are found by their whole text, so nobody learns anything from it.
    public SchemaCache schemas() {
        return schemas;
    }

    public Charge open(Use use) {
        return new Charge(use);
    }

    /// The refusal for a caller whose request would fit if others held less.
    public static Refusal busy() {
        return new Refusal(503, "the node's memory for HTTP callers is in use; try again, or raise the heap");
    }

    /// What one owner holds. Nothing can be added to it once it is closed.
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

        /// Waits a little for others to give memory back.
        ///
        /// @throws Refusal with 503 if they do not, and at once with 413 if there can never be enough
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

        /// Gives back all but so many bytes.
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
