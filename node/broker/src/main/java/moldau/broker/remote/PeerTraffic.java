package moldau.broker.remote;

import moldau.base.metrics.Counter;

/// Counts what some connections to other nodes send and receive. One event loop counts, and any thread may read.
public record PeerTraffic(Counter requests, Counter sentBytes, Counter responses, Counter receivedBytes) {

    public PeerTraffic() {
        this(new Counter(), new Counter(), new Counter(), new Counter());
    }
}
