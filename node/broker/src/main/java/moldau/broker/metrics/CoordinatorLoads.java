package moldau.broker.metrics;

import java.util.List;
import moldau.base.metrics.Durations;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// How long the coordinators of one event loop took to load their partitions.
public record CoordinatorLoads(Durations groups, Durations transactions) {
    private static final Metric GROUPS_MEAN = metric("group", "avg", "Average", "__consumer_offsets");
    private static final Metric GROUPS_MAX = metric("group", "max", "Most", "__consumer_offsets");
    private static final Metric TRANSACTIONS_MEAN = metric("transaction", "avg", "Average", "__transaction_state");
    private static final Metric TRANSACTIONS_MAX = metric("transaction", "max", "Most", "__transaction_state");

    private static Metric metric(String coordinator, String suffix, String word, String topic) {
        return Metric.attribute("kafka.server", coordinator + "-coordinator-metrics", "partition-load-time-" + suffix,
                word + " milliseconds to load a partition of " + topic + ", since the broker started");
    }

    /// Takes all event loops at once, because readings are added up and a maximum must not be.
    public static void tell(List<CoordinatorLoads> loops, Readings to) {
        loops.stream().map(CoordinatorLoads::groups).reduce(Durations.NONE, Durations::plus)
                .tell(GROUPS_MEAN, GROUPS_MAX, to);
        loops.stream().map(CoordinatorLoads::transactions).reduce(Durations.NONE, Durations::plus)
                .tell(TRANSACTIONS_MEAN, TRANSACTIONS_MAX, to);
    }
}
