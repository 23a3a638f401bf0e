package moldau.state.group.share;

/// The settings of one share group's membership, named as in Kafka: its own, else the broker's.
///
/// @param sessionTimeoutMs `share.session.timeout.ms`
/// @param heartbeatIntervalMs `share.heartbeat.interval.ms`
/// @param assignmentIntervalMs `share.assignment.interval.ms`
/// @param membersMax `group.share.max.size`
/// @param retryMs `group.share.initialize.retry.interval.ms`: how long share coordinators are waited for
public record ShareLimits(
        int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs, int membersMax, int retryMs) {
    public static final ShareLimits DEFAULT = new ShareLimits(45_000, 5_000, 1_000, 200, 30_000);

    /// The limits of a group; they may change at any time.
    @FunctionalInterface
    public interface OfGroup {
        ShareLimits of(String group);
    }
}
