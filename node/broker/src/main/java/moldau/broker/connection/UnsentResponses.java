package moldau.broker.connection;

import java.util.ArrayDeque;

/// The responses of one connection that are on their way, and not all in the kernel yet.
final class UnsentResponses {
    /// The limit of unsent responses, because even a small one holds a buffer and its request.
    private static final int COUNT_MAX = 128;
    /// A stalled connection is not worth closing if it holds fewer pooled bytes than this.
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

    /// Whether sending has progressed or begun since the last call. The beginning counts, because the time that a
    /// request waited for its response is not the client's fault.
    boolean hasMoved(long unsentBytes) {
        boolean hasMoved = unsentBytes < unsentSeen || unsentSeen == 0 && unsentBytes > 0;
        unsentSeen = unsentBytes;
        return hasMoved;
    }

    /// Whether the responses hold memory that other connections could use.
    boolean holdsMuch() {
        return responses.stream().anyMatch(PendingResponse::isCharged)
                || responses.stream().mapToLong(PendingResponse::pooledBytes).sum() >= POOLED_BYTES_MUCH;
    }

    void allSent(long nowNanos) {
        PendingResponse sent;
        while ((sent = responses.poll()) != null) sent.sent(nowNanos);
    }

    /// Releases the responses, because the client has disconnected.
    void drop() {
        responses.forEach(PendingResponse::drop);
        responses.clear();
    }
}
