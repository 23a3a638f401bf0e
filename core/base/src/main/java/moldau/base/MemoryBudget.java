package moldau.base;

/// How a node divides the memory that its JVM may use. Every share is for the whole node, however many event loops
/// it has.
///
/// ```
///   direct memory   1/2 connections   3/16 replication   1/8 free buffers   3/16 for files, and the JDK's own
///   heap            1/4 compaction    1/4 services       1/8 remote storage 1/8 queues
///                   3/32 responses    1/32 sessions      1/32 standbys      3/32 for metadata, groups, garbage
/// ```
///
/// @param heapBytes the JVM's limit for its heap
/// @param directBytes the JVM's limit for direct buffers
public record MemoryBudget(long heapBytes, long directBytes) {
    /// The budget to use if the JVM's limits are unknown, or if the JVM is shared with an application.
    public static final MemoryBudget DEFAULT = new MemoryBudget(512L << 20, 512L << 20);

    public MemoryBudget {
        assert heapBytes > 0 : heapBytes;
        assert directBytes > 0 : directBytes;
    }

    /// Requests that are being read. Responses that wait to be sent may use a quarter of it.
    public long connectionBytes() {
        return directBytes / 2;
    }

    /// The largest request that is guaranteed to get a buffer eventually, whatever the other connections hold.
    public int requestBytesMax() {
        return Buffers.Budget.frameBytesMax(connectionBytes());
    }

    /// The array elements of one request, such as its topics and partitions. Each costs a few hundred bytes of heap
    /// while the request is handled.
    public int requestElementsMax() {
        return (int) Math.min(heapBytes >> 10, Integer.MAX_VALUE);
    }

    /// The most connections that fit into the heap, given the overhead of each that no budget accounts for.
    public int connectionsMax(boolean withTls) {
        return (int) Math.min(heapBytes / (withTls ? 32 << 10 : 8 << 10), Integer.MAX_VALUE);
    }

    /// The clients for which one kind of quota keeps a bucket. With its metrics, each costs about a kilobyte of heap.
    public int quotaBucketsMax() {
        return (int) Math.min(heapBytes >> 14, 50_000);
    }

    /// The values that are kept of all clients' telemetry. Each costs about a kilobyte while metrics are scraped.
    public int telemetryValuesMax() {
        return (int) Math.min(heapBytes >> 13, Integer.MAX_VALUE);
    }

    /// Memory for responses from other nodes, mostly those to follower fetches. Clients cannot use this share up.
    public long replicationBytes() {
        return directBytes / 16 * 3;
    }

    /// Buffers that connections keep for their next use. Replication keeps as many again.
    public long freeBufferBytes() {
        return directBytes / 16;
    }

    /// What clients may leave unread in the kernel's send buffers, beyond a small buffer each. This memory lies outside
    /// the JVM, but it counts towards the limit of a container.
    public long socketBytes() {
        return directBytes / 4;
    }

    /// The cache of what was read from remote storage.
    public long remoteStorageBytes() {
        return heapBytes / 8;
    }

    /// The key tables of all compactions that run at once.
    public long compactionBytes() {
        return heapBytes / 4;
    }

    /// Memory for the state that share groups keep about waiting records.
    public long queueBytes() {
        return heapBytes / 8;
    }

    /// Responses that wait for their clients outside of pooled buffers, such as the records of share groups.
    public long responseBytes() {
        return heapBytes / 32 * 3;
    }

    /// Memory for the fetch sessions of consumers.
    public long sessionBytes() {
        return heapBytes / 32;
    }

    /// The state of group and transaction coordinators that followers keep ready for an election.
    public long standbyBytes() {
        return heapBytes / 32;
    }

    /// The offsets of stopped groups that are kept beyond a week. Each costs about half a kilobyte, with its group.
    public long prolongedOffsetsMax() {
        return heapBytes / 32 / 512;
    }

    /// What the console, the schema registry and the REST proxy hold for their callers.
    public long serviceBytes() {
        return heapBytes / 4;
    }

    /// The table of who writes and reads. With the next two, it takes less than 2 % of the heap.
    public long observedClientBytes() {
        return heapBytes / 112;
    }

    /// Where consumers fetch in each partition.
    public long observedPositionBytes() {
        return heapBytes / 160;
    }

    /// The latest events of groups.
    public long groupEventBytes() {
        return heapBytes / 256;
    }

    /// The partitions whose lag is reported one by one. Each costs about 300 bytes while the lag is computed.
    public int lagPartitionsMax() {
        return (int) Math.min(heapBytes >> 14, Integer.MAX_VALUE);
    }
}
