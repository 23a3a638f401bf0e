package moldau.client.net;

import java.util.concurrent.atomic.LongAdder;

/// What the connections of one client have done so far. Read by any thread.
public final class LinkTally {
    final LongAdder requests = new LongAdder();
    final LongAdder connections = new LongAdder();
    private final LongAdder responses = new LongAdder();
    private final LongAdder waitedNanos = new LongAdder();

    void answered(long afterNanos) {
        waitedNanos.add(afterNanos);
        responses.increment();
    }

    public long requests() {
        return requests.sum();
    }

    public long responses() {
        return responses.sum();
    }

    /// Those that came as far as a broker's greeting.
    public long connections() {
        return connections.sum();
    }

    /// From asking to the answer, of all responses together.
    public double waitedMs() {
        return waitedNanos.sum() / 1e6;
    }
}
