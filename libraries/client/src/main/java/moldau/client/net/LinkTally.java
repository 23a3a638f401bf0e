package moldau.client.net;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleConsumer;

/// What the connections of one client have done so far, after their greetings. Read by any thread.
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

    /// Has the size of each request told, on the client's loop.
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

    /// From asking to the answer, of all responses together.
    public double waitedMs() {
        return waitedNanos.sum() / 1e6;
    }
}
