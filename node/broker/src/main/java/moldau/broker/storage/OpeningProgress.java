package moldau.broker.storage;

import java.util.concurrent.atomic.AtomicInteger;

/// Whether the broker is busy opening logs. All event loops share it, because they share the disks and the processors.
final class OpeningProgress {
    /// If no log has been opened for so long, the rest are a few large ones, or lie on a disk that is stalled or full.
    private static final long STALLED_MS = 5_000;

    private final AtomicInteger pending = new AtomicInteger();
    private volatile long movedMs;

    void began(int logs, long nowMs) {
        if (pending.get() == 0) movedMs = nowMs;
        pending.addAndGet(logs);
    }

    void ended(long nowMs) {
        movedMs = nowMs;
        pending.decrementAndGet();
    }

    boolean isBusy(long nowMs) {
        return pending.get() > 0 && nowMs - movedMs < STALLED_MS;
    }
}
