package moldau.proxy;

import java.util.concurrent.atomic.AtomicLong;

/// The heap that the bodies of all requests may take together. A request is charged for what has arrived, not for what
/// it announces, so that a slow sender holds little.
final class BodyBudget {
    static final int BODY_BYTES_MAX = 8 << 20;
    static final int RECORDS_MAX = 50_000;
    /// A byte is held in the body, in its record and in the producer's batch, and an array is copied when it grows.
    static final int COPIES = 4;
    /// The objects of one record or header, and its part of the response.
    static final int BYTES_PER_RECORD = 256;

    private final long total;
    private final AtomicLong used = new AtomicLong();

    BodyBudget(long total) {
        this.total = total;
    }

    /// A sixth of the heap, but enough for one request of the largest size.
    static BodyBudget ofHeap() {
        return new BodyBudget(Math.max(56 << 20, Runtime.getRuntime().maxMemory() / 6));
    }

    Charge open() {
        return new Charge();
    }

    /// What one request holds. For one thread.
    final class Charge implements AutoCloseable {
        private long held;

        /// @throws ProxyError at once if there is no room
        void add(long bytes) {
            if (held + bytes > total) {
                throw new ProxyError(ProxyError.TOO_LARGE, "the request needs too much memory; send smaller ones");
            }
            if (used.addAndGet(bytes) > total) {
                used.addAndGet(-bytes);
                throw new ProxyError(ProxyError.UNAVAILABLE, "the node holds too many request bodies; try again");
            }
            held += bytes;
        }

        void remove(long bytes) {
            assert bytes <= held : bytes + " of " + held;
            held -= bytes;
            used.addAndGet(-bytes);
        }

        long held() {
            return held;
        }

        @Override
        public void close() {
            remove(held);
        }
    }
}
