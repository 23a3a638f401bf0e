package moldau.streams.processor.assignment;

import java.util.List;
import java.util.OptionalInt;
import moldau.client.common.config.ConfigException;
import moldau.streams.StreamsConfig;

/// The settings that concern the assignment of tasks.
public class AssignmentConfigs {
    private final long acceptableRecoveryLag;
    private final int maxWarmupReplicas;
    private final int numStandbyReplicas;
    private final long probingRebalanceIntervalMs;
    private final List<String> rackAwareAssignmentTags;
    private final OptionalInt rackAwareTrafficCost;
    private final OptionalInt rackAwareNonOverlapCost;
    private final String rackAwareAssignmentStrategy;

    public AssignmentConfigs(long acceptableRecoveryLag, int maxWarmupReplicas, int numStandbyReplicas,
            long probingRebalanceIntervalMs, List<String> rackAwareAssignmentTags, OptionalInt rackAwareTrafficCost,
            OptionalInt rackAwareNonOverlapCost, String rackAwareAssignmentStrategy) {
        atLeast(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG, acceptableRecoveryLag, 0);
        atLeast(StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG, maxWarmupReplicas, 1);
        atLeast(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG, probingRebalanceIntervalMs, 60_000);
        this.acceptableRecoveryLag = acceptableRecoveryLag;
        this.maxWarmupReplicas = maxWarmupReplicas;
        this.numStandbyReplicas = numStandbyReplicas;
        this.probingRebalanceIntervalMs = probingRebalanceIntervalMs;
        this.rackAwareAssignmentTags = rackAwareAssignmentTags;
        this.rackAwareTrafficCost = rackAwareTrafficCost;
        this.rackAwareNonOverlapCost = rackAwareNonOverlapCost;
        this.rackAwareAssignmentStrategy = rackAwareAssignmentStrategy;
    }

    public AssignmentConfigs(long acceptableRecoveryLag, int maxWarmupReplicas, int numStandbyReplicas,
            long probingRebalanceIntervalMs, List<String> rackAwareAssignmentTags, int rackAwareTrafficCost,
            int rackAwareNonOverlapCost, String rackAwareAssignmentStrategy) {
        this(acceptableRecoveryLag, maxWarmupReplicas, numStandbyReplicas, probingRebalanceIntervalMs,
                rackAwareAssignmentTags, OptionalInt.of(rackAwareTrafficCost), OptionalInt.of(rackAwareNonOverlapCost),
                rackAwareAssignmentStrategy);
    }

    /// Creates settings without rack awareness.
    public AssignmentConfigs(Long acceptableRecoveryLag, Integer maxWarmupReplicas, Integer numStandbyReplicas,
            Long probingRebalanceIntervalMs, List<String> rackAwareAssignmentTags) {
        this(acceptableRecoveryLag, maxWarmupReplicas, numStandbyReplicas, probingRebalanceIntervalMs,
                rackAwareAssignmentTags, OptionalInt.empty(), OptionalInt.empty(),
                StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_NONE);
    }

    public static AssignmentConfigs of(StreamsConfig configs) {
        return new AssignmentConfigs(configs.getLong(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG),
                configs.getInt(StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG),
                configs.getInt(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG),
                configs.getLong(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG),
                configs.getList(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG),
                optional(configs.getInt(StreamsConfig.RACK_AWARE_ASSIGNMENT_TRAFFIC_COST_CONFIG)),
                optional(configs.getInt(StreamsConfig.RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST_CONFIG)),
                configs.getString(StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_CONFIG));
    }

    private static OptionalInt optional(Integer value) {
        return value == null ? OptionalInt.empty() : OptionalInt.of(value);
    }

    private static void atLeast(String key, long value, long least) {
        if (value < least) throw new ConfigException(key, value, "it has to be at least " + least);
    }

    public long acceptableRecoveryLag() {
        return acceptableRecoveryLag;
    }

    public int maxWarmupReplicas() {
        return maxWarmupReplicas;
    }

    public int numStandbyReplicas() {
        return numStandbyReplicas;
    }

    public long probingRebalanceIntervalMs() {
        return probingRebalanceIntervalMs;
    }

    public List<String> rackAwareAssignmentTags() {
        return rackAwareAssignmentTags;
    }

    public OptionalInt rackAwareTrafficCost() {
        return rackAwareTrafficCost;
    }

    public OptionalInt rackAwareNonOverlapCost() {
        return rackAwareNonOverlapCost;
    }

    public String rackAwareAssignmentStrategy() {
        return rackAwareAssignmentStrategy;
    }

    @Override
    public String toString() {
        return numStandbyReplicas + " standbys, " + maxWarmupReplicas + " warm-ups, a lag of " + acceptableRecoveryLag
                + ", probing each " + probingRebalanceIntervalMs + " ms, tags " + rackAwareAssignmentTags
                + ", racks by " + rackAwareAssignmentStrategy;
    }
}
