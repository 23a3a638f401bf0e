package moldau.broker.partition;

import moldau.base.Clock;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// The rates of one broker: what followers read of throttled replicas here, what we copy of them, and
/// what is copied between log directories.
public record Throttles(Throttle leading, Throttle following, Throttle moving) {
    private static final Metric LEADING = rate("LeaderReplication", "sent to followers");
    private static final Metric FOLLOWING = rate("FollowerReplication", "fetched from leaders");
    private static final Metric MOVING = rate("AlterLogDirsReplication", "moved between log directories");

    private static Metric rate(String type, String what) {
        return Metric.attribute("kafka.server", type, "byte-rate", "Throttled bytes per second " + what);
    }

    /// @param samples `replication.quota.window.num`
    /// @param sampleSeconds `replication.quota.window.size.seconds`
    /// @param moving measured by `alter.log.dirs.replication.quota.window.*`
    public static Throttles of(Clock clock, int samples, int sampleSeconds, Throttle moving) {
        return new Throttles(
                new Throttle(clock, samples, sampleSeconds), Throttle.paced(clock, samples, sampleSeconds), moving);
    }

    /// On any thread.
    public void tell(Readings to) {
        to.value(LEADING, leading.measured());
        to.value(FOLLOWING, following.measured());
        to.value(MOVING, moving.measured());
    }
}
