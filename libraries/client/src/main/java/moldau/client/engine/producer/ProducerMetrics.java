package moldau.client.engine.producer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.metrics.stats.Avg;
import moldau.client.common.metrics.stats.Max;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.client.engine.metrics.LinkMetrics;
import moldau.client.engine.metrics.MetricGroup;

/// The producer's metrics, with Kafka's names and units. They are updated per batch and request, so a successful record
/// costs nothing.
public final class ProducerMetrics implements SendObserver {
    private static final double NANOS_A_MS = 1e6;
    private static final double NANOS_A_SECOND = 1e9;

    /// The operations whose time on application threads is measured.
    public enum Timed {
        FLUSH("flush", "flush()"),
        INIT("txn-init", "initTransactions()"),
        BEGIN("txn-begin", "beginTransaction()"),
        OFFSETS("txn-send-offsets", "sendOffsetsToTransaction()"),
        COMMIT("txn-commit", "commitTransaction()"),
        ABORT("txn-abort", "abortTransaction()"),
        TOPIC("metadata-wait", "waiting for topic metadata"),
        ROOM("bufferpool-wait", "waiting for room in buffer.memory");

        private final String metric;
        private final String what;

        Timed(String metric, String what) {
            this.metric = metric;
            this.what = what;
        }
    }

    private final ClientRegistry registry;
    private final MetricGroup group;
    private final LongAdder[] nanos = new LongAdder[Timed.values().length];
    private final Flow all = new Flow();
    private final Map<String, Flow> topics = new ConcurrentHashMap<>();
    private final Map<Integer, Sensor> brokers = new ConcurrentHashMap<>();
    private final LongAdder splits = new LongAdder();
    private final LongAdder exhausted = new LongAdder();
    private final LongAdder requests = new LongAdder();
    private final Sensor batchSize;
    private final Sensor recordSize;
    private final Sensor queueTime;
    private final Sensor latency;
    private final Sensor throttleTime;

    /// The send counters of one topic, or of all topics.
    private static final class Flow {
        final LongAdder records = new LongAdder();
        final LongAdder bytes = new LongAdder();
        final LongAdder batches = new LongAdder();
        final DoubleAdder ratios = new DoubleAdder();
        final LongAdder retries = new LongAdder();
        final LongAdder errors = new LongAdder();

        void sent(int count, int size, int plainSize) {
            records.add(count);
            bytes.add(size);
            batches.increment();
            ratios.add((double) size / plainSize);
        }

        MetricGroup showIn(MetricGroup group, String ratioName) {
            return group.meter("record-send", "Records sent.", records::sum)
                    .meter("record-retry", "Records that had to be sent again.", retries::sum)
                    .meter("record-error", "Records that failed.", errors::sum)
                    .average(ratioName, "Size of a batch by its size before compression.", ratios::sum, batches::sum);
        }
    }

    public ProducerMetrics(ClientRegistry registry) {
        this.registry = registry;
        this.group = registry.group("producer-metrics");
        for (Timed each : Timed.values()) {
            var total = new LongAdder();
            nanos[each.ordinal()] = total;
            group.gauge(each.metric + "-time-ns-total", "Nanoseconds spent in " + each.what + ".", total::sum);
        }
        all.showIn(group, "compression-rate-avg")
                .average("records-per-request-avg", "Records in a request.", all.records::sum, requests::sum)
                .meter("batch-split", "Batches that were too large and were split.", splits::sum)
                .meter("buffer-exhausted", "Records that failed for a full buffer.memory.", exhausted::sum)
                .rate("bufferpool-wait-ratio", "Share of the time that threads waited for room.",
                        () -> nanos[Timed.ROOM.ordinal()].sum() / NANOS_A_SECOND);
        batchSize = spread(group, "", "batch-size", "Bytes of a batch as it is sent");
        recordSize = spread(group, "", "record-size", "Bytes of a batch's largest record");
        queueTime = spread(group, "", "record-queue-time", "Milliseconds from a batch's first record until it leaves");
        latency = spread(group, "", "request-latency", "Milliseconds until a produce request is answered");
        throttleTime = spread(group, "", "produce-throttle-time",
                "Milliseconds for which a broker throttled this producer");
    }

    private Sensor spread(MetricGroup in, String prefix, String name, String description) {
        Sensor sensor = registry.metrics().sensor(prefix + name);
        sensor.add(in.name(name + "-avg", description + ", on average."), new Avg());
        sensor.add(in.name(name + "-max", description + ", at most."), new Max());
        return sensor;
    }

    /// Adds the metrics that read the engine's state. This is a separate step, because the engine is created after its
    /// observer.
    public void watch(ProducerEngine engine, long bufferBytes) {
        LinkMetrics.register(group, engine.links());
        group.gauge("buffer-total-bytes", "The setting buffer.memory.", () -> bufferBytes)
                .gauge("buffer-available-bytes", "Bytes of buffer.memory that are not in use.",
                        () -> bufferBytes - engine.load().bytesHeld())
                .gauge("waiting-threads",
                        "Threads that are waiting for buffer memory.", () -> engine.load().waitingThreads())
                .gauge("requests-in-flight", "Produce requests in flight.",
                        () -> engine.load().requestsUnderWay())
                .gauge("metadata-age", "The age of the metadata, in seconds.",
                        () -> engine.leaders().ageMs() / 1000);
    }

    private Flow flow(String topic) {
        Flow known = topics.get(topic);
        if (known != null) return known;
        var fresh = new Flow();
        known = topics.putIfAbsent(topic, fresh);
        if (known != null) return known;
        fresh.showIn(registry.group("producer-topic-metrics", "topic", topic), "compression-rate")
                .meter("byte", "Bytes sent.", fresh.bytes::sum);
        return fresh;
    }

    public void spent(Timed what, long spentNanos) {
        nanos[what.ordinal()].add(spentNanos);
    }

    /// Counts a record that failed before it reached a batch. No topic metrics are created, because the name may be a
    /// typo.
    public void refused(boolean isForLackOfRoom) {
        all.errors.increment();
        if (isForLackOfRoom) exhausted.increment();
    }

    @Override
    public void batchSent(String topic, int records, int bytes, int plainBytes, int recordBytesMax, long queuedNanos) {
        all.sent(records, bytes, plainBytes);
        flow(topic).sent(records, bytes, plainBytes);
        long nowMs = System.currentTimeMillis();
        batchSize.record(bytes, nowMs);
        recordSize.record(recordBytesMax, nowMs);
        queueTime.record(queuedNanos / NANOS_A_MS, nowMs);
    }

    @Override
    public void requestSent() {
        requests.increment();
    }

    @Override
    public void requestAnswered(int broker, long latencyNanos, int throttleMs) {
        long nowMs = System.currentTimeMillis();
        latency.record(latencyNanos / NANOS_A_MS, nowMs);
        throttleTime.record(throttleMs, nowMs);
        brokers.computeIfAbsent(broker, this::latencyOf).record(latencyNanos / NANOS_A_MS, nowMs);
    }

    private Sensor latencyOf(int broker) {
        String node = "node-" + broker;
        return spread(registry.group("producer-node-metrics", "node-id", node), node + ".", "request-latency",
                "Milliseconds until this broker answers a produce request");
    }

    @Override
    public void retried(String topic, int records) {
        all.retries.add(records);
        flow(topic).retries.add(records);
    }

    @Override
    public void failed(String topic, int records) {
        all.errors.add(records);
        flow(topic).errors.add(records);
    }

    @Override
    public void split() {
        splits.increment();
    }

    @Override
    public void waitedForTopic(long waitedNanos) {
        spent(Timed.TOPIC, waitedNanos);
    }

    @Override
    public void waitedForRoom(long waitedNanos) {
        spent(Timed.ROOM, waitedNanos);
    }
}
