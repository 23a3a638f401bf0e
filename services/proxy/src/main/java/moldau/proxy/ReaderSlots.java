package moldau.proxy;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// Limits the consumers in the node: consumer instances, queue workers, event streams and reads. Each has a thread, and
/// no user may have them all. Their bytes are charged to [moldau.http.ServiceMemory].
final class ReaderSlots {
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
