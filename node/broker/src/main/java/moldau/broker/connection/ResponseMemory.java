package moldau.broker.connection;

import java.util.ArrayDeque;
import moldau.base.Buffers;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.MemoryShare;
import moldau.base.Task;

/// The memory of responses that wait for their clients, as one event loop sees it.
///
/// A response lies in a pooled buffer while the pool has room to spare, and on the heap otherwise. What it holds of the
/// heap is charged to the node's share for responses. Records that are sent from files cost nothing.
final class ResponseMemory {
    /// A smaller response is not charged. Only a node that is short of memory puts one on the heap, and a connection
    /// then has few at a time.
    static final int UNCHARGED_BYTES_MAX = 2 << 10;
    /// A response of this size is sent even if the share is used up, so that heartbeats and commits always pass.
    static final int GRANTED_BYTES_MAX = 8 << 10;
    private static final long RETRY_MS = 20;
    /// What a partition without records takes of a fetch response, in a buffer that grows by doubling.
    private static final int PARTITION_BYTES = 84;
    /// Fetches are charged only when they are answered, so only a few may start at a time.
    private static final int READERS_PER_RETRY = 16;

    private final Loop loop;
    private final Clock clock;
    private final MemoryShare share;
    private final Buffers.Budget pool;
    private final ArrayDeque<Task> waiting = new ArrayDeque<>();
    private final ArrayDeque<Task> waitingReaders = new ArrayDeque<>();
    private boolean willRetry;

    ResponseMemory(Loop loop, Clock clock) {
        this.loop = loop;
        this.clock = clock;
        this.share = loop.memoryShares().responses();
        this.pool = loop.buffers().budget();
    }

    MemoryShare share() {
        return share;
    }

    /// Whether memory for responses is short: the buffer pool has none to spare, or fetches have used most of their
    /// half of the share.
    boolean isShort() {
        return pool.isTight(Buffers.BYTES_MIN) || share.readerRoomBytes() < share.limitBytes() / 16;
    }

    /// Runs `task` later, once the share has room, and after those that have waited longer.
    void whenRoom(Task task) {
        waiting.add(task);
        retryLater();
    }

    /// Whether a fetch response for so many partitions would be large, and fit neither the pool nor the readers' half.
    boolean lacksRoomToFetch(int partitions) {
        int bytes = (int) Math.min((long) partitions * PARTITION_BYTES, Integer.MAX_VALUE);
        return bytes > GRANTED_BYTES_MAX && share.readerRoomBytes() == 0 && pool.isTight(bytes);
    }

    /// As [#whenRoom], but waits for the half of the share that fetches may use.
    void whenReaderRoom(Task task) {
        waitingReaders.add(task);
        retryLater();
    }

    private void retryLater() {
        if (willRetry || waiting.isEmpty() && waitingReaders.isEmpty()) return;
        willRetry = true;
        loop.at(clock.nanosIn(RETRY_MS), () -> {
            for (int left = waiting.size(); left > 0 && share.canReserve(); left--) waiting.remove().run();
            int readers = Math.min(waitingReaders.size(), READERS_PER_RETRY);
            for (; readers > 0 && share.readerRoomBytes() > 0; readers--) waitingReaders.remove().run();
            willRetry = false;
            retryLater();
        });
    }
}
