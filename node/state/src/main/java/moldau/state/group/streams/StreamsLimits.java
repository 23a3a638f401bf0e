package moldau.state.group.streams;

import java.util.List;

/// The settings that hold for one streams group, named as in Kafka: its own, else the broker's.
///
/// @param sessionTimeoutMs `streams.session.timeout.ms`
/// @param heartbeatIntervalMs `streams.heartbeat.interval.ms`
/// @param initialDelayMs `streams.initial.rebalance.delay.ms`
/// @param assignmentIntervalMs `streams.assignment.interval.ms`
/// @param standbys `streams.num.standby.replicas`
/// @param membersMax `group.streams.max.size`
/// @param tags `streams.rack.aware.assignment.tags`
/// @param taskOffsetIntervalMs `streams.task.offset.interval.ms`
/// @param acceptableLag `streams.acceptable.recovery.lag`
public record StreamsLimits(
        int sessionTimeoutMs, int heartbeatIntervalMs, int initialDelayMs, int assignmentIntervalMs, int standbys,
        int membersMax, List<String> tags, int taskOffsetIntervalMs, long acceptableLag) {
    public static final StreamsLimits DEFAULT =
            new StreamsLimits(45_000, 5_000, 3_000, 1_000, 0, Integer.MAX_VALUE, List.of(), 60_000, 10_000);

    /// The limits of a group; they may change at any time.
    @FunctionalInterface
    public interface OfGroup {
        StreamsLimits of(String group);
    }
}
