package moldau.proxy;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// Limits the consumers in the node: consumer instances, queue workers, event streams and reads. Each holds little at a
/// time, so their number bounds their memory.
final class ReaderSlots {
    /// A consumer that fetches little and unpacks one record at a time.
    static final Map<String, String> SMALL_CONSUMER = Map.of("fetch.max.bytes", "1048576",
            "max.partition.fetch.bytes", "524288", "max.poll.records", "1", "enable.auto.commit", "false",
            "allow.auto.create.topics", "false", "default.api.timeout.ms", "30000");
    /// A response takes no further record once it has this size.
    static final int PAGE_BYTES = 1 << 20;

    private final int total;
    private final Map<String, Integer> byUser = new HashMap<>();
    private int used;

    interface Slot extends AutoCloseable {
        @Override
        void close();
    }

    ReaderSlots(int total) {
        this.total = total;
    }

    static ReaderSlots ofHeap() {
        return new ReaderSlots(Math.clamp(Runtime.getRuntime().maxMemory() / (16 << 20), 8, 256));
    }

    /// @param user empty for unauthenticated callers, who cannot be told apart and may take all slots
    /// @throws ProxyError at once if there is no slot
    synchronized Slot take(String user) {
        if (!user.isEmpty() && byUser.getOrDefault(user, 0) >= total / 2) {
            throw new ProxyError(ProxyError.TOO_MANY, "you have " + total / 2 + " consumers, queue workers and"
                    + " streams open, which is the limit for one user; close one");
        }
        if (used == total) {
            throw new ProxyError(ProxyError.UNAVAILABLE, total + " consumers, queue workers and streams are open,"
                    + " which is this node's limit; try again, or give the node a larger heap");
        }
        used++;
        byUser.merge(user, 1, Integer::sum);
        var isClosed = new AtomicBoolean();
        return () -> {
            if (!isClosed.getAndSet(true)) release(user);
        };
    }

    private synchronized void release(String user) {
        used--;
        byUser.compute(user, (_, count) -> count == 1 ? null : count - 1);
    }
}
