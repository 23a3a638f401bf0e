package moldau.broker.connection;

import java.util.ArrayDeque;

/// The responses of one connection that are on their way, and not all in the kernel yet.
final class UnsentResponses {
    /// Each holds a buffer and its request, however few bytes it has.
    private static final int COUNT_MAX = 128;
    /// Less of the pool is not worth closing a connection for.
    private static final int POOLED_BYTES_MUCH = 16 << 10;

    private final ArrayDeque<PendingResponse> responses = new ArrayDeque<>(4);
    private long unsentSeen;

    void add(PendingResponse response) {
        responses.add(response);
    }

    int count() {
        return responses.size();
    }

    /// Whether the client has to read these before another of its requests starts.
    boolean holdsRequestsBack(ResponseMemory memory) {
        return !responses.isEmpty() && (responses.size() >= COUNT_MAX || memory.isShort());
    }

    /// Whether bytes have left, or the first have come, since this was last asked. The time that a request has waited
    /// for its response is not its client's fault.
    boolean hasMoved(long unsentBytes) {
        boolean hasMoved = unsentBytes < unsentSeen || unsentSeen == 0 && unsentBytes > 0;
        unsentSeen = unsentBytes;
        return hasMoved;
    }

    /// Whether they hold memory that others could use.
    boolean holdsMuch() {
        return responses.stream().anyMatch(PendingResponse::isCharged)
                || responses.stream().mapToLong(PendingResponse::pooledBytes).sum() >= POOLED_BYTES_MUCH;
    }

    void allSent(long nowNanos) {
        PendingResponse sent;
        while ((sent = responses.poll()) != null) sent.sent(nowNanos);
    }

    /// The client has gone.
    void drop() {
        responses.forEach(PendingResponse::drop);
        responses.clear();
    }
}
