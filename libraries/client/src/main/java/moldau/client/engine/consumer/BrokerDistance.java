package moldau.client.engine.consumer;

/// How large a broker's responses have to be to make up for its distance. A consumer has one fetch in flight to each
/// broker, so the link is idle for one round trip between two responses. Only the consumer's thread uses this.
final class BrokerDistance {
    /// A smaller response shows no backlog, so the broker may have waited for its records.
    private static final int BACKLOG_BYTES_MIN = 512 << 10;
    /// The first response may have waited for the connection too.
    private static final int RESPONSES_MIN = 2;
    /// About what one consumer can take. Responses keep their usual size up to a round trip of 5 ms.
    private static final int CONSUMED_BYTES_PER_MS = 600_000;
    /// On a thin link, a response grows only while it takes at most this part of `request.timeout.ms`.
    private static final int TIMEOUT_DIVISOR = 15;

    private final int responseMsMax;
    private long responses;
    private long roundTripMs = Integer.MAX_VALUE;
    private long bytesPerMs;

    BrokerDistance(int requestTimeoutMs) {
        responseMsMax = requestTimeoutMs / TIMEOUT_DIVISOR;
    }

    /// The times from a request to the first and to the last byte of its response.
    record Times(long firstByteMs, long lastByteMs) {
        static final Times UNMEASURED = new Times(0, 0);
    }

    void answered(long bytes, Times times) {
        if (bytes < BACKLOG_BYTES_MIN) return;
        responses++;
        roundTripMs = Math.min(roundTripMs, times.firstByteMs);
        bytesPerMs = bytes / Math.max(1, times.lastByteMs);
    }

    /// Measures anew, because the response may have been too large for the link, or the broker may have moved.
    void failed() {
        responses = 0;
        roundTripMs = Integer.MAX_VALUE;
    }

    /// Returns the size that is worth asking for, or 0 while the distance is unknown.
    long responseBytes() {
        if (responses < RESPONSES_MIN) return 0;
        return Math.min(roundTripMs * CONSUMED_BYTES_PER_MS, bytesPerMs * responseMsMax);
    }
}
