package moldau.broker.partition;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.base.LogDir;
import moldau.base.metrics.Counter;
import moldau.base.metrics.HistogramSnapshot;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.state.share.Acknowledgement;
import moldau.wire.batch.Validated.Flaw;

/// One shard's traffic metrics, by topic and in total. They are written on its event loop, and may be read on any
/// thread.
public final class Traffic {
    private static final String SERVER = "kafka.server";
    private static final String TOPICS = "BrokerTopicMetrics";
    private static final String REPLICAS = "ReplicaManager";
    private static final Metric ISR_SHRINKS = Metric.meter(
            SERVER, REPLICAS, "IsrShrinksPerSec", "Times that a replica fell behind and left the ISR");
    private static final Metric ISR_EXPANDS = Metric.meter(
            SERVER, REPLICAS, "IsrExpandsPerSec", "Times that a replica caught up and joined the ISR");
    private static final Metric ISR_FAILURES = Metric.meter(
            SERVER, REPLICAS, "FailedIsrUpdatesPerSec", "Changes of an ISR that the controller did not carry out");
    private static final Metric TRUNCATED = Metric.total("moldau", "", "truncated_records_total",
            "Records that replicas on this broker have removed because a new leader does not have them");
    private static final Metric REASSIGNMENT_IN = Metric.meter(
            SERVER, TOPICS, "ReassignmentBytesInPerSec", "Bytes fetched for replicas that a reassignment adds");
    private static final Metric REASSIGNMENT_OUT = Metric.meter(
            SERVER, TOPICS, "ReassignmentBytesOutPerSec", "Bytes sent to replicas that a reassignment adds");
    private static final Map<Flaw, Metric> INVALID = new EnumMap<>(Map.of(
            Flaw.MAGIC, rejections("InvalidMagicNumberRecordsPerSec", "their message format is too old"),
            Flaw.CHECKSUM, rejections("InvalidMessageCrcRecordsPerSec", "their checksum is wrong"),
            Flaw.OFFSETS_OR_SEQUENCE, rejections("InvalidOffsetOrSequenceRecordsPerSec",
                    "their offsets or sequence numbers are invalid"),
            Flaw.NO_KEY, rejections("NoKeyCompactedTopicRecordsPerSec", "a record for a compacted topic has no key")));

    private static final Metric SESSIONS = Metric.gauge(
            SERVER, "FetchSessionCache", "NumIncrementalFetchSessions",
            "Fetch sessions in the cache");
    private static final Metric SESSIONS_LOST = Metric.meter(
            SERVER, "FetchSessionCache", "IncrementalFetchSessionEvictionsPerSec",
            "Fetch sessions evicted from the cache");
    private static final Metric ACKNOWLEDGEMENTS = Metric.meter(
            SERVER, "ShareGroupMetrics", "RecordAcknowledgementsPerSec",
            "Records acknowledged by members of share groups");

    /// One of the `BrokerTopicMetrics`.
    private enum Figure {
        BYTES_IN("BytesInPerSec", "Bytes produced by clients", it -> it.bytesIn),
        RECORDS_IN("MessagesInPerSec", "Records produced by clients", it -> it.recordsIn),
        BYTES_OUT("BytesOutPerSec", "Bytes fetched by consumers", it -> it.bytesOut),
        WRITES("TotalProduceRequestsPerSec", "Produce requests, counted once for each partition", it -> it.writes),
        READS("TotalFetchRequestsPerSec", "Reads of partitions for fetch requests; sessions skip quiet partitions",
                it -> it.reads),
        FAILED_WRITES("FailedProduceRequestsPerSec", "Rejected batches, not counting 'not leader' errors",
                it -> it.failedWrites),
        FAILED_READS("FailedFetchRequestsPerSec", "Failed fetch requests, counted once for each partition",
                it -> it.failedReads),
        BYTES_REJECTED("BytesRejectedPerSec",
                "Bytes in batches that were rejected as too large", it -> it.bytesRejected),
        REPLICATION_IN("ReplicationBytesInPerSec", "Bytes replicated from other brokers", it -> it.replicationIn),
        REPLICATION_OUT("ReplicationBytesOutPerSec", "Bytes replicated to other brokers", it -> it.replicationOut);

        private final Metric metric;
        private final Function<OfTopic, Counter> counter;

        Figure(String name, String help, Function<OfTopic, Counter> counter) {
            this.metric = Metric.meter(SERVER, TOPICS, name, help);
            this.counter = counter;
        }

        /// Whether the metric is also reported by topic. As in Kafka, replication bytes have only a total.
        boolean isOfTopics() {
            return this != REPLICATION_IN && this != REPLICATION_OUT;
        }
    }

    /// The figures of one topic, or of all.
    private static final class OfTopic {
        private final Counter bytesIn = new Counter();
        private final Counter recordsIn = new Counter();
        private final Counter bytesOut = new Counter();
        private final Counter writes = new Counter();
        private final Counter reads = new Counter();
        private final Counter failedWrites = new Counter();
        private final Counter failedReads = new Counter();
        private final Counter bytesRejected = new Counter();
        private final Counter replicationIn = new Counter();
        private final Counter replicationOut = new Counter();
    }

    /// @param ackType the tag that Kafka gives this kind of acknowledgement
    private record Acknowledged(String ackType, Counter records) {}

    private final OfTopic all = new OfTopic();
    private final ConcurrentHashMap<String, OfTopic> topics = new ConcurrentHashMap<>();
    private final Map<Acknowledgement.Kind, Acknowledged> acknowledged = new EnumMap<>(Map.of(
            Acknowledgement.Kind.ACCEPT, new Acknowledged("Accept", new Counter()),
            Acknowledgement.Kind.RELEASE, new Acknowledged("Release", new Counter()),
            Acknowledgement.Kind.REJECT, new Acknowledged("Reject", new Counter()),
            Acknowledgement.Kind.RENEW, new Acknowledged("Renew", new Counter())));
    private final Counter isrShrinks = new Counter();
    private final Counter isrExpands = new Counter();
    private final Counter isrFailures = new Counter();
    private final Counter truncated = new Counter();
    private final Counter reassignmentIn = new Counter();
    private final Counter reassignmentOut = new Counter();
    private final Counter[] invalid =
            Stream.generate(Counter::new).limit(Flaw.values().length).toArray(Counter[]::new);
    private final FlushTimes flushes = new FlushTimes();
    private int fetchSessions;
    private int fetchSessionsLost;

    private static Metric rejections(String name, String why) {
        return Metric.meter(SERVER, TOPICS, name, "Batches that were rejected because " + why);
    }

    private OfTopic of(String topic) {
        OfTopic known = topics.get(topic);
        return known != null ? known : topics.computeIfAbsent(topic, _ -> new OfTopic());
    }

    /// A client's batch was appended.
    public void written(String topic, long bytes, long records) {
        OfTopic of = of(topic);
        of.writes.one();
        of.bytesIn.add(bytes);
        of.recordsIn.add(records);
        all.writes.one();
        all.bytesIn.add(bytes);
        all.recordsIn.add(records);
    }

    /// Counts a rejected batch.
    ///
    /// @param tooLarge the batch's size if it was rejected as too large, otherwise 0
    public void refused(String topic, long tooLarge) {
        for (OfTopic of : new OfTopic[] {of(topic), all}) {
            of.writes.one();
            of.failedWrites.one();
            of.bytesRejected.add(tooLarge);
        }
    }

    /// A client's batch did not pass validation.
    public void invalid(Flaw flaw) {
        invalid[flaw.ordinal()].one();
    }

    /// Counts one read of a partition for a fetch.
    public void lookedUp(String topic, boolean failed) {
        OfTopic of = of(topic);
        of.reads.one();
        all.reads.one();
        if (!failed) return;
        of.failedReads.one();
        all.failedReads.one();
    }

    /// Records are sent to a client.
    public void read(String topic, long bytes) {
        of(topic).bytesOut.add(bytes);
        all.bytesOut.add(bytes);
    }

    /// Counts the records of a share group's acknowledgement. Gaps have no records, and are not counted.
    public void acknowledged(Acknowledgement said) {
        if (said.kind() == Acknowledgement.Kind.GAP) return;
        acknowledged.get(said.kind()).records().add(said.last() - said.first() + 1);
    }

    /// Records are sent to another broker.
    ///
    /// @param isAdded whether a reassignment is adding that broker's replica
    public void copiedOut(long bytes, boolean isAdded) {
        if (isAdded) reassignmentOut.add(bytes);
        all.replicationOut.add(bytes);
    }

    /// Records came from another broker.
    ///
    /// @param isAdded whether a reassignment is adding this broker's replica
    public void copiedIn(long bytes, boolean isAdded) {
        if (isAdded) reassignmentIn.add(bytes);
        all.replicationIn.add(bytes);
    }

    /// Counts an ISR shrink or expansion, given the ISR's size before and after.
    public void inSyncChanged(int before, int now) {
        if (now < before) isrShrinks.one();
        else if (now > before) isrExpands.one();
    }

    /// The controller has not carried out a change of the in-sync replicas.
    public void inSyncChangeFailed() {
        isrFailures.one();
    }

    /// A replica has removed records that its leader does not have.
    public void truncated(long records) {
        truncated.add(records);
    }

    /// A flush of the partition's log has taken so long.
    ///
    /// @param isAwaited whether writes have waited for it
    public void flushed(Partition partition, long nanos, boolean isAwaited) {
        flushes.add(partition, nanos, isAwaited);
    }

    /// The durations in nanoseconds of the flushes that writes have waited for within the last minute. Call it only on
    /// the event loop.
    public Map<LogDir, HistogramSnapshot> recentFlushes(long nowNanos) {
        return flushes.recent(nowNanos);
    }

    /// Updates the metrics of the fetch session cache.
    ///
    /// @param lost the number of evictions since the start
    public void fetchSessions(int now, int lost) {
        fetchSessions = now;
        fetchSessionsLost = lost;
    }

    /// Drops a deleted topic's metrics. The totals keep its counts.
    public void forget(String topic) {
        topics.remove(topic);
    }

    public void tell(Readings to) {
        for (Figure each : Figure.values()) {
            to.count(each.metric, each.counter.apply(all).count());
            if (!each.isOfTopics()) continue;
            topics.forEach((topic, of) -> to.count(each.metric, each.counter.apply(of).count(), "topic", topic));
        }
        for (Acknowledged each : acknowledged.values()) {
            to.count(ACKNOWLEDGEMENTS, each.records().count(), "ackType", each.ackType());
        }
        to.count(ISR_SHRINKS, isrShrinks.count());
        to.count(ISR_EXPANDS, isrExpands.count());
        to.count(ISR_FAILURES, isrFailures.count());
        to.value(TRUNCATED, truncated.count());
        to.count(REASSIGNMENT_IN, reassignmentIn.count());
        to.count(REASSIGNMENT_OUT, reassignmentOut.count());
        INVALID.forEach((flaw, metric) -> to.count(metric, invalid[flaw.ordinal()].count()));
        flushes.tell(to);
        to.value(SESSIONS, fetchSessions);
        to.count(SESSIONS_LOST, fetchSessionsLost);
    }
}
