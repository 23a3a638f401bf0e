package moldau.state.share;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// The heap that all queues of one node may use to keep track of waiting records. All event loops share it.
///
/// Three quarters of it go to whoever comes first, and only half for what merely saves reading. The last quarter goes
/// to accounts that have less than an equal share, so that one large queue does not stop the others.
public final class QueueMemory {
    /// An account may always grow to so much, or to a 256th of a small budget.
    private static final long GRANTED_BYTES = 4_096;
    private static final int GRANTED_PARTS = 256;

    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicInteger accountsInUse = new AtomicInteger();

    public QueueMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    public long limitBytes() {
        return limitBytes;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    public boolean isUsedUp() {
        return usedBytes() >= limitBytes;
    }

    public Account open() {
        return new Account();
    }

    /// What one owner holds. It is used on the owner's event loop only.
    public final class Account {
        private long bytes;

        /// The owner holds so much now. It says 0 when it ends.
        public void holds(long now) {
            if (now == bytes) return;
            usedBytes.addAndGet(now - bytes);
            if (now == 0 || bytes == 0) accountsInUse.addAndGet(now == 0 ? -1 : 1);
            bytes = now;
        }

        /// Whether it may grow for what merely saves reading.
        public boolean hasPlenty() {
            return usedBytes() < limitBytes / 2 || isSmall();
        }

        boolean mayGrow() {
            long used = usedBytes();
            return used < limitBytes / 4 * 3 || isSmall()
                    || used < limitBytes && bytes < limitBytes / Math.max(1, accountsInUse.get());
        }

        private boolean isSmall() {
            return bytes < Math.min(GRANTED_BYTES, limitBytes / GRANTED_PARTS);
        }
    }
}
