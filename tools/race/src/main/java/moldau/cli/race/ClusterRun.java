package moldau.cli.race;

import java.util.EnumMap;
import java.util.Map;
import moldau.cli.race.generator.Latencies;

/// The figures of one run on one cluster. A figure is NaN if the run was too short for it. Figures of CPU are absent
/// for a cluster of the user's.
record ClusterRun(ClusterUsage usage, Map<ClusterMeasure, Double> figures) {
    static ClusterRun ofHighestRate(ClusterUsage usage) {
        return new ClusterRun(usage).with(ClusterMeasure.RATE, usage.megabytesPerSecond()).withCpu(0);
    }

    static ClusterRun ofFixedRate(ClusterUsage usage) {
        return new ClusterRun(usage).withLatencies().withCpu(0);
    }

    static ClusterRun ofSingleRecords(ClusterUsage usage) {
        return new ClusterRun(usage)
                .with(ClusterMeasure.CPU_PER_RECORD, usage.brokerNanos() / 1e3 / usage.delivered().records());
    }

    static ClusterRun ofColdBrokers(ClusterUsage usage) {
        return new ClusterRun(usage).withLatencies().with(ClusterMeasure.CPU_WITH_COMPILERS,
                (double) (usage.brokerNanos() + usage.compilerNanos()) / usage.delivered().bytes());
    }

    /// @param undisturbed the same producers while no backlog is read
    static ClusterRun ofBacklog(ClusterUsage usage, ClusterUsage undisturbed, long drainedBytes, long drainNanos) {
        double p99 = usage.delivered().toAcknowledgement().percentileMs(990);
        return new ClusterRun(usage).withCpu(drainedBytes)
                .with(ClusterMeasure.DRAIN_RATE, 1e3 * drainedBytes / drainNanos).with(ClusterMeasure.PRODUCER_P99, p99)
                .with(ClusterMeasure.PRODUCER_SLOWDOWN,
                        p99 / undisturbed.delivered().toAcknowledgement().percentileMs(990));
    }

    private ClusterRun(ClusterUsage usage) {
        this(usage, new EnumMap<>(ClusterMeasure.class));
    }

    private ClusterRun with(ClusterMeasure measure, double figure) {
        figures.put(measure, figure);
        return this;
    }

    /// Adds the brokers' CPU cost. Nanoseconds per byte equal seconds per gigabyte.
    private ClusterRun withCpu(long drainedBytes) {
        if (usage.brokerNanos() == 0) return this;
        return with(ClusterMeasure.CPU, (double) usage.brokerNanos() / (usage.delivered().bytes() + drainedBytes));
    }

    private ClusterRun withLatencies() {
        Latencies latencies = usage.delivered().toConsumer();
        return with(ClusterMeasure.MEDIAN, latencies.percentileMs(500))
                .with(ClusterMeasure.P99, latencies.percentileMs(990))
                .with(ClusterMeasure.P999, latencies.percentileMs(999));
    }
}
