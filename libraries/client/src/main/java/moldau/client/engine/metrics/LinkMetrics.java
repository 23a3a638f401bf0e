package moldau.client.engine.metrics;

import java.lang.management.ManagementFactory;
import java.util.function.DoubleSupplier;
import moldau.client.net.LinkTally;
import moldau.client.net.Links;

/// The metrics of a client's connections and event loop, under Kafka's names.
///
/// The loop is not instrumented. Its working time is its thread's CPU time, which the operating system tracks anyway,
/// and the rest counts as waiting.
public final class LinkMetrics {
    private final Links links;
    private volatile long beganNanos;
    private volatile Thread loop;

    private LinkMetrics(Links links) {
        this.links = links;
        links.loop().insist(() -> {
            beganNanos = links.nowNanos();
            loop = Thread.currentThread();
        });
    }

    public static void register(MetricGroup group, Links links) {
        LinkTally tally = links.tally();
        DoubleSupplier transfers = () -> tally.requests() + tally.responses();
        tally.onSent(group.max("request-size-max", "Bytes of the largest request."));
        group.meter("request", "Requests sent.", tally::requests)
                .meter("response", "Responses received.", tally::responses)
                .meter("network-io", "Requests and responses.", transfers)
                .meter("outgoing-byte", "Bytes of requests.", tally::bytesOut)
                .meter("incoming-byte", "Bytes of responses.", tally::bytesIn)
                .meter("connection-creation", "Connections made.", tally::opened)
                .meter("connection-close", "Connections that were closed.", tally::closed)
                .gauge("connection-count", "Connections that are open.", () -> tally.opened() - tally.closed())
                .average("request-size-avg", "Bytes of a request.", tally::bytesOut, tally::requests)
                .average("request-latency-avg", "Milliseconds until a response.", tally::waitedMs, tally::responses);
        var time = new LinkMetrics(links);
        group.gauge("io-time-ns-total", "Nanoseconds that the event loop spent working.", time::workedNanos)
                .gauge("io-wait-time-ns-total", "Nanoseconds that the event loop spent waiting.", time::waitedNanos)
                .average("io-ratio", "The fraction of time that the event loop spends working.", time::workedNanos,
                        time::ageNanos)
                .average("io-wait-ratio", "The fraction of time that the event loop spends waiting.", time::waitedNanos,
                        time::ageNanos)
                .average("io-time-ns-avg", "The event loop's working time per request or response.", time::workedNanos,
                        transfers)
                .average("io-wait-time-ns-avg", "The event loop's waiting time per request or response.",
                        time::waitedNanos, transfers);
    }

    private double ageNanos() {
        return loop == null ? 0 : links.nowNanos() - beganNanos;
    }

    /// Returns the event loop's CPU time, or NaN if it is unavailable. It is capped at the client's age, because a
    /// shared loop may be older.
    private double workedNanos() {
        if (loop == null) return 0;
        long nanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(loop.threadId());
        return nanos < 0 ? Double.NaN : Math.min(nanos, ageNanos());
    }

    private double waitedNanos() {
        return Math.max(0, ageNanos() - workedNanos());
    }
}
