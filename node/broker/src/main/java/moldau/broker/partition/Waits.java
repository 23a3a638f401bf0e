package moldau.broker.partition;

import moldau.base.metrics.Counter;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// Counts one event loop's delayed produce and fetch requests, for Kafka's purgatory metrics. It is written on that
/// loop, and may be read on any thread.
public final class Waits {
    private static final String SERVER = "kafka.server";
    private static final Metric WAITING = Metric.gauge(SERVER, "DelayedOperationPurgatory", "NumDelayedOperations",
            "Delayed requests: produce requests waiting for replicas, and fetch requests waiting for records");
    private static final Metric PLACES = Metric.gauge(SERVER, "DelayedOperationPurgatory", "PurgatorySize",
            "Delayed requests: produce requests waiting for replicas, and fetch requests waiting for records");
    private static final Metric WRITES_EXPIRED = Metric.meter(
            SERVER, "DelayedProduceMetrics", "ExpiresPerSec",
                    "Produce requests that timed out while waiting for replicas");
    private static final Metric READS_EXPIRED = Metric.meter(
            SERVER, "DelayedFetchMetrics", "ExpiresPerSec",
            "Fetch requests whose wait ended before the requested minimum of bytes arrived");

    private final Counter writesBegun = new Counter();
    private final Counter writesEnded = new Counter();
    private final Counter writesExpired = new Counter();
    private final Counter readsBegun = new Counter();
    private final Counter readsEnded = new Counter();
    private final Counter readsExpired = new Counter();
    private final Counter copiesExpired = new Counter();

    public void writeBegins() {
        writesBegun.one();
    }

    public void writeEnds() {
        writesEnded.one();
    }

    /// Counts a produce request that has timed out. [#writeEnds] must still be called.
    public void writeExpires() {
        writesExpired.one();
    }

    public void readBegins() {
        readsBegun.one();
    }

    public void readEnds() {
        readsEnded.one();
    }

    /// As [#writeExpires].
    public void readExpires(boolean isFollower) {
        (isFollower ? copiesExpired : readsExpired).one();
    }

    public void tell(Readings to) {
        waiting(to, "Produce", writesBegun, writesEnded);
        waiting(to, "Fetch", readsBegun, readsEnded);
        to.count(WRITES_EXPIRED, writesExpired.count());
        to.count(READS_EXPIRED, readsExpired.count(), "fetcherType", "consumer");
        to.count(READS_EXPIRED, copiesExpired.count(), "fetcherType", "follower");
    }

    /// Reports how many requests wait. `ended` is read before `begun`, so that concurrent updates cannot make the
    /// difference negative.
    private static void waiting(Readings to, String what, Counter begun, Counter ended) {
        long over = ended.count();
        long waiting = begun.count() - over;
        to.value(WAITING, waiting, "delayedOperation", what);
        to.value(PLACES, waiting, "delayedOperation", what);
    }
}
