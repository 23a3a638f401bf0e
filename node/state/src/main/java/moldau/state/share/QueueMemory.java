package moldau.state.share;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// The heap that all share partitions of a node may use to track waiting records. All event loops share it.
///
/// Three quarters are granted first come, first served, but optional data that only saves log reads stops at half. The
/// last quarter is for accounts below an equal share, so that one large queue cannot starve the others.
///
/// Entries of [UpcomingRecords] may take one quarter, which shrinks to nothing as other use grows from half to three
/// quarters. So they never displace that use. Accounts that want entries share this room equally.
public final class QueueMemory {
    /// An account may always grow to so much, or to a 256th of a small budget.
    private static final long GRANTED_BYTES = 4_096;
    private static final int GRANTED_PARTS = 256;
    /// With less room than this, making entries would read more of the log than it saves.
    private static final long ENTRIES_BYTES_MIN = 16 << 10;

    private final long limitBytes;
    /// The bytes in use, without the entries of [UpcomingRecords].
    private final AtomicLong heldBytes = new AtomicLong();
    private final AtomicLong entryBytes = new AtomicLong();
    private final AtomicInteger accountsInUse = new AtomicInteger();
    private final AtomicInteger accountsThatIndex = new AtomicInteger();

    public QueueMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    public long limitBytes() {
        return limitBytes;
    }

    public long usedBytes() {
        return heldBytes.get() + entryBytes.get();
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
        private long bytesOfEntries;
        private boolean wantsEntries;

        /// Sets the owner's current use in bytes, without the entries of [UpcomingRecords].
        public void holds(long now) {
            if (now == bytes) return;
            heldBytes.addAndGet(now - bytes);
            if (now == 0 || bytes == 0) accountsInUse.addAndGet(now == 0 ? -1 : 1);
            bytes = now;
        }

        /// The owner has ended, and holds nothing.
        public void close() {
            holds(0);
            needsNoEntries();
        }

        void holdsEntries(long now) {
            entryBytes.addAndGet(now - bytesOfEntries);
            bytesOfEntries = now;
        }

        /// Returns how many bytes the owner's [UpcomingRecords] may use, and reserves the owner's share from now on.
        long reserveRoomForEntries() {
            if (!wantsEntries) accountsThatIndex.incrementAndGet();
            wantsEntries = true;
            long all = Math.min(limitBytes / 4, limitBytes / 4 * 3 - heldBytes.get());
            long ofOthers = entryBytes.get() - bytesOfEntries;
            // While others leave their shares unused, one large queue may have up to half.
            long share = Math.max(Math.max(all / accountsThatIndex.get(), ENTRIES_BYTES_MIN), all / 2 - ofOthers);
            long room = Math.min(share, all - ofOthers);
            return room < ENTRIES_BYTES_MIN ? 0 : room;
        }

        void needsNoEntries() {
            if (!wantsEntries) return;
            holdsEntries(0);
            accountsThatIndex.decrementAndGet();
            wantsEntries = false;
        }

        /// Whether there is memory for optional data that only saves log reads.
        public boolean hasPlenty() {
            return heldBytes.get() < limitBytes / 2 || isSmall();
        }

        boolean mayGrow() {
            return heldBytes.get() < limitBytes / 4 * 3 || isSmall()
                    || usedBytes() < limitBytes && bytes < limitBytes / Math.max(1, accountsInUse.get());
        }

        private boolean isSmall() {
            return bytes < Math.min(GRANTED_BYTES, limitBytes / GRANTED_PARTS);
        }
    }
}
