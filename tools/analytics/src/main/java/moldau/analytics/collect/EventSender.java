package moldau.analytics.collect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import moldau.analytics.count.PageView;
import moldau.client.Event;
import moldau.client.Producer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes page views to the input topic. While the cluster is unavailable, they wait in the producer's buffer. The
/// producer is idempotent, so its retries write nothing twice.
public final class EventSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventSender.class);
    private static final Map<String, String> DEFAULTS = Map.of("client.id", "analytics-collector", "linger.ms", "10",
            "delivery.timeout.ms", Long.toString(Duration.ofHours(1).toMillis()), "max.block.ms", "5000",
            // Metadata is kept while idle, because a producer without the topic's metadata cannot buffer records during
            // an outage.
            "metadata.max.idle.ms", Long.toString(Duration.ofDays(365).toMillis()));
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final long LOG_INTERVAL_MS = 10_000;
    private static final long WAIT_MS_MAX = 10_000;
    /// A failure is reported for this long, unless a later page view is written.
    private static final long FAILURE_MS = 60_000;

    private record Sample(CompletableFuture<?> outcome, long sentAtMs) {}

    private record Failure(String why, long atMs) {}

    private final Producer producer;
    private final String topic;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();
    private volatile long loggedAtMs;
    /// One pending send, sampled to detect stalls. It is replaced only when it completes, so it soon rests on a stalled
    /// partition.
    private volatile Sample watched = new Sample(CompletableFuture.completedFuture(null), 0);
    /// Null if the last page view was written.
    private volatile Failure lastFailure;

    public EventSender(Map<String, String> connection, String topic) {
        var settings = new HashMap<>(DEFAULTS);
        settings.putAll(connection);
        this.producer = Producer.open(settings);
        this.topic = topic;
        producer.learn(topic);
    }

    /// @return completes with whether the cluster has acknowledged the page view
    public CompletableFuture<Boolean> send(String visitor, PageView view) {
        sent.incrementAndGet();
        var outcome = producer.send(Event.of(topic, visitor.getBytes(UTF_8), view.json()));
        if (watched.outcome.isDone()) watched = new Sample(outcome, System.currentTimeMillis());
        return outcome.handle((_, failure) -> {
            lastFailure = failure == null ? null : new Failure(failure.getMessage(), System.currentTimeMillis());
            if (failure == null) written.incrementAndGet();
            else report(lost.incrementAndGet(), failure);
            return failure == null;
        });
    }

    private void report(long count, Throwable failure) {
        long nowMs = System.currentTimeMillis();
        if (nowMs - loggedAtMs < LOG_INTERVAL_MS) return;
        loggedAtMs = nowMs;
        LOG.error("A page view could not be written to {} ({} since the start): {}",
                topic, count, failure.getMessage());
    }

    /// Says why page views do not reach the topic, as on a full disk, where the cluster still answers everything else.
    ///
    /// @return empty if all is well
    public String problem(long nowMs) {
        Sample sample = watched;
        if (!sample.outcome.isDone() && nowMs - sample.sentAtMs > WAIT_MS_MAX) {
            return "New page views wait in memory, because they cannot be written to " + topic + ": "
                    + producer.waitingFor();
        }
        Failure failure = lastFailure;
        return failure == null || nowMs - failure.atMs > FAILURE_MS ? ""
                : "New page views are lost, because they cannot be written to " + topic + ": " + failure.why;
    }

    /// How many page views were handed over since the start.
    public long sent() {
        return sent.get();
    }

    /// How many page views the producer has given up.
    public long lost() {
        return lost.get();
    }

    @Override
    public void close() {
        producer.close(CLOSE_TIMEOUT);
        long unwritten = sent.get() - written.get();
        if (unwritten > 0) LOG.error("{} page views were not written to {}", unwritten, topic);
    }
}
