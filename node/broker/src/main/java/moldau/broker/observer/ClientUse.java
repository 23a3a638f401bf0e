package moldau.broker.observer;

import moldau.replication.leader.LeaderTimes;
import moldau.replication.leader.WriteKind;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.observer.ObservedText;
import moldau.wire.observer.UseKind;

/// Counts what one client does with one topic or group. Callable from any thread.
final class ClientUse {

    static final int HEAP_BYTES = 240;

    private static final long RATE_STEP_MS = 10_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    final UseKind kind;
    final String name;
    /// Zero for a group, and for a topic that does not exist.
    final Uuid topicId;

    private long bytes;
    private long records;
    private long batches;
    private long throttledMs;
    private long usedMs;
    private short acks;
    private boolean isIdempotent;
    private long unsafeWriteMs = NEVER;
    private short error;
    private long errorCount;
    private long errorMs;

    /// The rate is measured since the earlier of two marks, which are at least [#RATE_STEP_MS] apart.
    private long earlierMs;
    private long earlierBytes;
    private long laterMs;
    private long laterBytes;

    ClientUse(UseKind kind, String name, Uuid topicId, long nowMs) {
        this.kind = kind;
        this.name = name;
        this.topicId = topicId;
        this.usedMs = nowMs;
        this.earlierMs = nowMs;
        this.laterMs = nowMs;
    }

    synchronized void wrote(ClientObserver.Write write, long nowMs) {
        used(write.bytes(), write.error(), nowMs);
        records += write.newRecords();
        batches++;
        acks = write.acks();
        isIdempotent = write.kind() == WriteKind.IDEMPOTENT;
        if (!isIdempotent) unsafeWriteMs = nowMs;
    }

    synchronized void used(long moreBytes, short code, long nowMs) {
        mark(nowMs);
        bytes += moreBytes;
        usedMs = nowMs;
        if (code == Errors.NONE) return;
        errorCount = code == error ? errorCount + 1 : 1;
        error = code;
        errorMs = nowMs;
    }

    private void mark(long nowMs) {
        if (nowMs - laterMs < RATE_STEP_MS) return;
        boolean wasIdle = nowMs - usedMs >= RATE_STEP_MS;
        earlierMs = wasIdle ? nowMs - RATE_STEP_MS : laterMs;
        earlierBytes = wasIdle ? bytes : laterBytes;
        laterMs = nowMs;
        laterBytes = bytes;
    }

    synchronized void throttled(int ms) {
        throttledMs += ms;
    }

    synchronized long idleMs(long nowMs) {
        return Math.max(0, nowMs - usedMs);
    }

    /// Takes over the totals of a client that has lost its row.
    synchronized void add(DescribeClusterResponse.Use other, long nowMs) {
        bytes += other.byteCount();
        earlierBytes += other.byteCount();
        laterBytes += other.byteCount();
        records += other.recordCount();
        batches += other.batchCount();
        throttledMs += other.throttledMs();
        usedMs = Math.max(usedMs, nowMs - other.idleMs());
    }

    /// @param isPinned whether this broker has pinned the topic, for whichever producer
    synchronized DescribeClusterResponse.Use describe(boolean isPinned, long nowMs) {
        mark(nowMs);
        long perSecond = (long) ((bytes - earlierBytes) * 1e3 / Math.max(1_000, nowMs - earlierMs));
        return new DescribeClusterResponse.Use(kind.word(), name, bytes, perSecond, records, batches, idleMs(nowMs),
                acks, isIdempotent, isPinned && nowMs - unsafeWriteMs < LeaderTimes.PIN_MS, throttledMs, error,
                errorCount, error == Errors.NONE ? -1 : Math.max(0, nowMs - errorMs));
    }

    int heapBytes() {
        return HEAP_BYTES + ObservedText.heapBytes(name);
    }
}
