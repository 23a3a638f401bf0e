package moldau.base;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// Pooled direct buffers of one loop, charged to a budget that all loops share (T1, T2).
///
/// Sizes are rounded up to four steps per doubling, so at most a fifth of a buffer is idle. A buffer
/// comes back to the loop it was taken from, whoever releases it. Freed buffers are kept up to
/// `keptBytesMax` per loop. Further ones become [SpareBuffers] of the budget, or are left to the collector.
///
/// ```
///   4K 5K 6K 7K 8K 10K 12K 14K 16K ... 128M      free lists by step, last released first
/// ```
public final class Buffers {
    /// Smaller buffers cost more to account for than they hold.
    public static final int BYTES_MIN = 4096;
    private static final int SMALL_BYTES_MAX = 64 << 10;
    private static final int STEPS = 4 * (31 - 12);

    private final Loop owner;
    private final Budget budget;
    private final long keptBytesMax;
    private final ArrayDeque<Lease>[] free;
    /// In `free` and in `returned`.
    private final AtomicLong keptBytes = new AtomicLong();
    private volatile Lease returned;

    private static final VarHandle RETURNED;
    private static final VarHandle SHARERS;

    static {
        try {
            RETURNED = MethodHandles.lookup().findVarHandle(Buffers.class, "returned", Lease.class);
            SHARERS = MethodHandles.lookup().findVarHandle(Lease.class, "sharers", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    public Buffers(Loop owner, Budget budget, long keptBytesMax) {
        this.owner = owner;
        this.budget = budget;
        this.keptBytesMax = keptBytesMax;
        this.free = new ArrayDeque[STEPS];
    }

    /// A buffer with position 0 and limit `bytes`, its content undefined. Called on the loop.
    ///
    /// @param bytes `0 < bytes <= 2^30`
    /// @return null if the budget is used up: stop reading, or answer with a throttle
    public Lease acquire(int bytes) {
        return acquire(bytes, budget.bytesMax);
    }

    /// As [#acquire(int)], for a frame whose holder will ask for more before it gives anything back. Such buffers
    /// get a quarter of the budget: if they could fill it, all holders would wait for each other for ever.
    /// Responses are held to the same quarter, because a client that does not read never gives its own back.
    public Lease acquirePart(int bytes) {
        return acquire(bytes, budget.bytesMax / 4);
    }

    /// As [#acquire(int)], for a whole frame. Large frames leave an eighth of the budget to small ones, so that
    /// heartbeats and commits pass while producers wait.
    public Lease acquireWhole(int bytes) {
        return acquire(bytes, bytes <= SMALL_BYTES_MAX ? budget.bytesMax : budget.bytesMax / 8 * 7);
    }

    private Lease acquire(int bytes, long usedMax) {
        assert bytes > 0 && bytes <= 1 << 30 : bytes;
        assert owner.isCurrent() : "buffers belong to " + owner;
        takeBack();
        int step = step(bytes);
        int size = size(step);
        if (!budget.take(size, usedMax)) return null;
        ArrayDeque<Lease> list = free[step];
        Lease lease = list == null ? null : list.pollLast();
        if (lease == null) {
            ByteBuffer spare = budget.spare.take(size, budget.room());
            try {
                lease = new Lease(this, step, spare != null ? spare : ByteBuffer.allocateDirect(size));
            } catch (OutOfMemoryError _) {
                // Plug-ins and the JDK use direct memory too. The caller waits, as it does for the budget.
                budget.give(size);
                return null;
            }
        } else {
            keptBytes.addAndGet(-size);
        }
        lease.out = true;
        lease.bytes.clear().limit(bytes);
        return lease;
    }

    /// Returns a buffer for work on files, outside of any budget. It is on the heap if direct memory is used up.
    public static ByteBuffer unpooled(int bytes) {
        try {
            return ByteBuffer.allocateDirect(bytes);
        } catch (OutOfMemoryError _) {
            return ByteBuffer.allocate(bytes);
        }
    }

    /// The budget all loops of the node share.
    public Budget budget() {
        return budget;
    }

    private void takeBack() {
        if (returned == null) return;
        Lease lease = (Lease) RETURNED.getAndSet(this, (Lease) null);
        while (lease != null) {
            Lease next = lease.next;
            lease.next = null;
            keep(lease);
            lease = next;
        }
    }

    /// Makes room for a free buffer, if there is any. Callable from any thread.
    private boolean admit(int size) {
        if (keptBytes.addAndGet(size) <= keptBytesMax) return true;
        keptBytes.addAndGet(-size);
        return false;
    }

    private void keep(Lease lease) {
        if (free[lease.step] == null) free[lease.step] = new ArrayDeque<>(4);
        free[lease.step].addLast(lease);
    }

    /// The smallest step that holds `bytes`: `4 * doubling + quarter`.
    static int step(int bytes) {
        if (bytes <= BYTES_MIN) return 0;
        int doubling = 31 - Integer.numberOfLeadingZeros(bytes - 1);
        int quarter = ((bytes - 1) >>> (doubling - 2)) & 3;
        return 4 * (doubling - 12) + quarter + 1;
    }

    static int size(int step) {
        return (4 + (step & 3)) << ((step >>> 2) + 10);
    }

    /// A buffer on loan. Each holder releases it exactly once; the bytes are somebody else's after the last.
    public static final class Lease {
        private final Buffers home;
        private final int step;
        private final ByteBuffer bytes;
        private boolean out;
        private Lease next;
        /// The number of holders, less one.
        private volatile int sharers;

        private Lease(Buffers home, int step, ByteBuffer bytes) {
            this.home = home;
            this.step = step;
            this.bytes = bytes;
        }

        public ByteBuffer bytes() {
            assert out : "used after release";
            return bytes;
        }

        /// Adds a holder, who may be on another thread and must use only a slice of its own. Called by a holder.
        public Lease share() {
            assert out : "shared after release";
            SHARERS.getAndAdd(this, 1);
            return this;
        }

        /// Callable from any thread.
        public void release() {
            assert out : "released twice";
            if (sharers > 0) {
                if ((int) SHARERS.getAndAdd(this, -1) > 0) return;
                sharers = 0;
            }
            out = false;
            home.budget.give(bytes.capacity());
            if (!home.admit(bytes.capacity())) {
                home.budget.spare.offer(bytes, home.budget.room());
                return;
            }
            if (home.owner.isCurrent()) {
                home.keep(this);
                return;
            }
            Lease head;
            do {
                head = home.returned;
                next = head;
            } while (!RETURNED.compareAndSet(home, head, this));
        }
    }

    /// How many bytes of pooled buffers all loops of a node may have out together.
    public static final class Budget {
        private final long bytesMax;
        private final AtomicLong used = new AtomicLong();
        private final SpareBuffers spare;
        /// The readers of frames above [#frameBytesMax()], in the order in which they asked.
        private final Set<Object> oversized = new LinkedHashSet<>();

        public Budget(long bytesMax) {
            this(bytesMax, 0);
        }

        /// @param spareBytesMax how much of the budget may be kept as free buffers while it is not on loan
        public Budget(long bytesMax, long spareBytesMax) {
            this.bytesMax = bytesMax;
            this.spare = new SpareBuffers(spareBytesMax);
        }

        private long room() {
            return bytesMax - used.get();
        }

        /// The largest frame for which [Buffers#acquireWhole] succeeds once the other whole frames are given back:
        /// 7/8 of the budget, less 1/4 for parts, less the rounding of sizes.
        static int frameBytesMax(long bytesMax) {
            return (int) Math.min(bytesMax / 2, 1 << 30);
        }

        public int frameBytesMax() {
            return frameBytesMax(bytesMax);
        }

        /// Whether `reader` may hold a frame above [#frameBytesMax()] on the heap. Readers take turns, so that their
        /// number does not multiply the memory. Whoever has asked must call [#leaveOversized], whatever the answer.
        public synchronized boolean mayHoldOversized(Object reader) {
            oversized.add(reader);
            return oversized.iterator().next() == reader;
        }

        public synchronized void leaveOversized(Object reader) {
            oversized.remove(reader);
        }

        /// Whether so much is on loan that [Buffers#acquirePart] would refuse `bytes`.
        public boolean isTight(int bytes) {
            return used.get() + bytes > bytesMax / 4;
        }

        boolean take(long bytes, long usedMax) {
            long now = used.addAndGet(bytes);
            // The first buffer is always granted, so that one frame of any allowed size can pass.
            if (now <= usedMax || now == bytes) return true;
            used.addAndGet(-bytes);
            return false;
        }

        void give(long bytes) {
            long now = used.addAndGet(-bytes);
            assert now >= 0 : now;
        }

        public long bytesMax() {
            return bytesMax;
        }

        /// Bytes on loan now. 0 when every lease was released: tests check it for leaks.
        public long used() {
            return used.get();
        }

        MemoryUse use(String share) {
            return new MemoryUse(share, used(), bytesMax, 0);
        }
    }
}
