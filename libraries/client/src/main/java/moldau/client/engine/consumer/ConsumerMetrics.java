package moldau.client.engine.consumer;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import moldau.client.TopicPartition;
import moldau.client.common.metrics.MeasurableStat;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.metrics.stats.Avg;
import moldau.client.common.metrics.stats.Max;
import moldau.client.common.metrics.stats.Min;
import moldau.client.engine.ConsumerObserver;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.client.engine.metrics.MetricGroup;

/// The consumer's metrics, under Kafka's names. A poll only updates counters, and the windowed sensors are updated once
/// per request. Only the consumer's thread writes the counters in plain fields.
public final class ConsumerMetrics implements ConsumerObserver {
    private static final String FETCHING = "consumer-fetch-manager-metrics";
    private static final double NANOS_A_MS = 1e6;
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final long NEVER = Long.MIN_VALUE;

    private final ClientRegistry registry;
    private final Map<Timed, Timing> timings = new EnumMap<>(Timed.class);
    private final Map<String, Flow> topics = new HashMap<>();
    private final Map<TopicPartition, Standing> partitions = new HashMap<>();
    private final LongAdder failedRebalances = new LongAdder();
    private final Flow all;
    private final Sensor fetchLatency;
    private final Sensor throttle;
    private final Sensor lags;
    private final Sensor leads;
    private final Sensor longestPause;
    private volatile long fetches;
    private volatile int assigned;
    private volatile long polls;
    private volatile long polledNanos = NEVER;
    private volatile long betweenPollsNanos;
    private volatile long idleNanos;
    private volatile long commitSyncNanos;
    private volatile long committedNanos;
    private long longestPauseNanos;
    private long pauseNotedNanos;

    public ConsumerMetrics(ClientRegistry registry, boolean hasGroup) {
        this.registry = registry;
        MetricGroup fetching = registry.group(FETCHING).meter("fetch",
                "The number of completed fetch requests.", () -> fetches);
        all = new Flow(fetching, "all");
        fetchLatency = spread(fetching, "fetch-latency", "milliseconds that a fetch took");
        throttle = spread(fetching, "fetch-throttle-time", "milliseconds for which a quota held a fetch back");
        lags = sensor("lag", fetching, "records-lag-max", "The greatest lag of any partition.", new Max());
        leads = sensor("lead", fetching, "records-lead-min", "The smallest lead of any partition: the distance from"
                + " its log start offset to the position.", new Min());
        MetricGroup polling = registry.group("consumer-metrics")
                .gauge("last-poll-seconds-ago", "Seconds since a poll began; -1 before the first.",
                        () -> secondsSince(polledNanos))
                .average("time-between-poll-avg", "Mean milliseconds from one poll to the next.",
                        () -> betweenPollsNanos / NANOS_A_MS, () -> Math.max(0, polls - 1))
                .average("poll-idle-ratio-avg", "The fraction of time that the consumer spent waiting in poll().",
                        () -> idleNanos, () -> polls == 0 ? 0 : betweenPollsNanos + System.nanoTime() - polledNanos)
                .gauge("commit-sync-time-ns-total", "Nanoseconds spent in commitSync.", () -> commitSyncNanos)
                .gauge("committed-time-ns-total", "Nanoseconds spent in committed.", () -> committedNanos);
        longestPause = sensor("pause", polling, "time-between-poll-max",
                "The longest time between two polls, in milliseconds.", new Max());
        if (hasGroup) addGroup(registry.group("consumer-coordinator-metrics"));
    }

    private void addGroup(MetricGroup group) {
        group.gauge("assigned-partitions", "Partitions that the consumer reads.", () -> assigned);
        counted(group, Timed.COMMIT, "commit", spread(group, "commit-latency", "milliseconds that a commit took"));
        counted(group, Timed.JOIN, "join", spread(group, "join-time", "milliseconds that joining took"));
        counted(group, Timed.SYNC, "sync", spread(group, "sync-time", "milliseconds that syncing took"));
        Timing beats = counted(group, Timed.HEARTBEAT, "heartbeat", sensor("heartbeat", group,
                "heartbeat-response-time-max", "The longest heartbeat response time, in milliseconds.", new Max()));
        Timing rebalances = timed(Timed.REBALANCE,
                spread(group, "rebalance-latency", "milliseconds that a rebalance took"));
        group.gauge("last-heartbeat-seconds-ago", "Seconds since a heartbeat was answered; -1 before the first.",
                        () -> secondsSince(beats.lastNanos))
                .gauge("last-rebalance-seconds-ago", "Seconds since a rebalance ended; -1 before the first.",
                        () -> secondsSince(rebalances.lastNanos))
                .gauge("rebalance-total", "The number of completed rebalances.", rebalances.count::sum)
                .rate("rebalance-rate-per-hour", "Rebalances an hour.", () -> 3600.0 * rebalances.count.sum())
                .gauge("rebalance-latency-total", "Milliseconds that all rebalances took.", rebalances.ms::sum)
                .gauge("failed-rebalance-total", "Rebalances that failed.", failedRebalances::sum)
                .rate("failed-rebalance-rate-per-hour", "Failed rebalances per hour.",
                        () -> 3600.0 * failedRebalances.sum());
        String inListener = "milliseconds that the listener took";
        timed(Timed.PARTITIONS_REVOKED, spread(group, "partition-revoked-latency", inListener));
        timed(Timed.PARTITIONS_ASSIGNED, spread(group, "partition-assigned-latency", inListener));
        timed(Timed.PARTITIONS_LOST, spread(group, "partition-lost-latency", inListener));
    }

    private static double secondsSince(long nanos) {
        return nanos == NEVER ? -1 : (double) ((System.nanoTime() - nanos) / SECOND_NANOS);
    }

    private Sensor sensor(String key, MetricGroup group, String name, String description, MeasurableStat stat) {
        Sensor sensor = registry.metrics().sensor(key);
        sensor.add(group.name(name, description), stat);
        return sensor;
    }

    /// Creates a sensor with the metrics `NAME-avg` and `NAME-max`.
    private Sensor spread(MetricGroup group, String name, String what) {
        sensor(name, group, name + "-avg", "Mean " + what + ".", new Avg());
        return sensor(name, group, name + "-max", "Most " + what + ".", new Max());
    }

    private Timing timed(Timed what, Sensor sensor) {
        var timing = new Timing(sensor);
        timings.put(what, timing);
        return timing;
    }

    private Timing counted(MetricGroup group, Timed what, String name, Sensor sensor) {
        Timing timing = timed(what, sensor);
        group.meter(name, "Requests of the kind " + name + " that were answered.", timing.count::sum);
        return timing;
    }

    /// The count, total duration and latest time of one group operation. Any thread may update it.
    private static final class Timing {
        final Sensor sensor;
        final LongAdder count = new LongAdder();
        final LongAdder ms = new LongAdder();
        volatile long lastNanos = NEVER;

        Timing(Sensor sensor) {
            this.sensor = sensor;
        }
    }

    /// The fetch and consumption metrics of one topic, or of all topics.
    private final class Flow {
        final MetricGroup group;
        final Sensor sizes;
        final Sensor counts;
        volatile long records;
        volatile long bytes;

        Flow(MetricGroup group, String key) {
            this.group = group.meter("records-consumed", "Records handed out.", () -> records)
                    .meter("bytes-consumed", "Bytes of the records consumed.", () -> bytes);
            sensor("size " + key, group, "fetch-size-avg", "The average bytes per fetch.", new Avg());
            sizes = sensor("size " + key, group, "fetch-size-max", "The most bytes in one fetch.", new Max());
            counts = sensor("count " + key, group, "records-per-request-avg", "The average records per fetch.",
                    new Avg());
        }

        void fetched(long size, long count) {
            sizes.record(size);
            counts.record(count);
        }

        void consumed(int count, long size) {
            records += count;
            bytes += size;
        }

        void remove() {
            group.remove();
            registry.metrics().removeSensor(sizes.name());
            registry.metrics().removeSensor(counts.name());
        }
    }

    /// The lag and lead metrics of one partition. They are created once a fetch has reported its end offset.
    private final class Standing {
        final MetricGroup group;
        final Sensor lagSensor;
        final Sensor leadSensor;
        volatile long lag;
        volatile long lead;
        volatile int replica;
        long sampledAtFetch = -1;

        Standing(TopicPartition partition, long firstLag, long firstLead, int firstReplica) {
            lag = firstLag;
            lead = firstLead;
            replica = firstReplica;
            group = registry.group(FETCHING, "topic", partition.topic(), "partition", "" + partition.partition())
                    .gauge("records-lag",
                            "The consumer lag: records from the position to the end of the partition.", () -> lag)
                    .gauge("records-lead", "Records from the start of the log to the position.",
                            () -> lead < 0 ? Double.NaN : lead)
                    .value("preferred-read-replica", "The replica that is read from; -1 for the leader.",
                            () -> replica);
            sensor("lag " + partition, group, "records-lag-avg", "The mean lag.", new Avg());
            lagSensor = sensor("lag " + partition, group, "records-lag-max", "The greatest lag.", new Max());
            sensor("lead " + partition, group, "records-lead-avg", "The mean lead.", new Avg());
            leadSensor = sensor("lead " + partition, group, "records-lead-min", "The least lead.", new Min());
        }

        void remove() {
            group.remove();
            registry.metrics().removeSensor(lagSensor.name());
            registry.metrics().removeSensor(leadSensor.name());
        }
    }

    @Override
    public void took(Timed what, long ms) {
        Timing timing = timings.get(what);
        timing.sensor.record(ms);
        timing.count.increment();
        timing.ms.add(ms);
        timing.lastNanos = System.nanoTime();
    }

    @Override
    public void rebalanceFailed() {
        failedRebalances.increment();
    }

    /// Removes the metrics of partitions and topics that are no longer assigned.
    @Override
    public void assigned(Set<TopicPartition> now) {
        assigned = now.size();
        for (TopicPartition each : Set.copyOf(partitions.keySet())) {
            if (!now.contains(each)) partitions.remove(each).remove();
        }
        var unread = new HashSet<>(topics.keySet());
        for (TopicPartition each : now) unread.remove(each.topic());
        for (String each : unread) topics.remove(each).remove();
    }

    @Override
    public void fetched(long ms, int throttleMs, long bytes, long records) {
        fetches++;
        fetchLatency.record(ms);
        throttle.record(throttleMs);
        all.fetched(bytes, records);
    }

    @Override
    public void fetched(String topic, long bytes, long records) {
        flow(topic).fetched(bytes, records);
    }

    private Flow flow(String topic) {
        Flow flow = topics.get(topic);
        if (flow == null) {
            flow = new Flow(registry.group(FETCHING, "topic", topic), "of " + topic);
            topics.put(topic, flow);
        }
        return flow;
    }

    @Override
    public void consumed(TopicPartition partition, int records, long bytes) {
        all.consumed(records, bytes);
        flow(partition.topic()).consumed(records, bytes);
    }

    /// Updates lag and lead. The sensors get only the first value after each fetch, when lag is greatest and lead
    /// smallest.
    @Override
    public void stands(TopicPartition partition, long lag, long lead, int replica) {
        Standing standing = partitions.get(partition);
        if (standing == null) {
            standing = new Standing(partition, lag, lead, replica);
            partitions.put(partition, standing);
        }
        standing.lag = lag;
        standing.lead = lead;
        standing.replica = replica;
        if (standing.sampledAtFetch == fetches) return;
        standing.sampledAtFetch = fetches;
        standing.lagSensor.record(lag);
        lags.record(lag);
        if (lead < 0) return;
        standing.leadSensor.record(lead);
        leads.record(lead);
    }

    @Override
    public void idled(long nanos) {
        idleNanos += nanos;
    }

    /// Records the start of a poll. The time between polls goes to the sensor only if it is a new maximum, or a second
    /// has passed.
    public void polls(long nowNanos) {
        if (polls > 0) {
            long pauseNanos = nowNanos - polledNanos;
            betweenPollsNanos += pauseNanos;
            if (pauseNanos > longestPauseNanos || nowNanos - pauseNotedNanos > SECOND_NANOS) {
                longestPauseNanos = pauseNanos;
                pauseNotedNanos = nowNanos;
                longestPause.record(pauseNanos / NANOS_A_MS);
            }
        }
        polledNanos = nowNanos;
        polls++;
    }

    public void committedSync(long nanos) {
        commitSyncNanos += nanos;
    }

    public void recordCommittedLookup(long nanos) {
        committedNanos += nanos;
    }
}
