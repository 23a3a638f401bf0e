package moldau.client.net;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleConsumer;

/// The traffic counters of a client's connections, from their handshakes on. Any thread may read them.
public final class LinkTally {
    final LongAdder opened = new LongAdder();
    final LongAdder bytesIn = new LongAdder();
    private final LongAdder closed = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder requests = new LongAdder();
    private final LongAdder responses = new LongAdder();
    private final LongAdder waitedNanos = new LongAdder();
    private volatile DoubleConsumer sizes;
    private volatile Runnable closings;

    /// Sets a listener that gets the size of each request, on the event loop.
    public void onSent(DoubleConsumer listener) {
        sizes = listener;
    }

    /// Runs `listener` whenever a connection has ended, on the client's loop.
    public void onClosed(Runnable listener) {
        closings = listener;
    }

    void parted() {
        closed.increment();
        if (closings != null) closings.run();
    }

    void sent(int bytes) {
        requests.increment();
        bytesOut.add(bytes);
        if (sizes != null) sizes.accept(bytes);
    }

    void answered(long afterNanos) {
        waitedNanos.add(afterNanos);
        responses.increment();
    }

    public long opened() {
        return opened.sum();
    }

    public long closed() {
        return closed.sum();
    }

    public long requests() {
        return requests.sum();
    }

    public long responses() {
        return responses.sum();
    }

    public long bytesOut() {
        return bytesOut.sum();
    }

    public long bytesIn() {
        return bytesIn.sum();
    }

    /// Returns the total latency of all requests that got a response.
    public double waitedMs() {
        return waitedNanos.sum() / 1e6;
    }
}
