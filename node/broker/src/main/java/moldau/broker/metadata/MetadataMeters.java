package moldau.broker.metadata;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import moldau.base.Clock;
import moldau.base.metrics.Durations;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.metrics.RecentSum;

/// Measures how fast the metadata log grows, commits and finds a leader. On the controller's loop.
final class MetadataMeters {
    private static final Metric COMMIT_MEAN = raft("commit-latency-avg",
            "Average milliseconds to commit metadata in the last ten seconds; reported by the leader");
    private static final Metric COMMIT_MAX = raft("commit-latency-max",
            "Most milliseconds to commit metadata in the last ten seconds; reported by the leader");
    private static final Metric ELECTION_MEAN = raft("election-latency-avg",
            "Average milliseconds for which this node knew no quorum leader, since it started");
    private static final Metric ELECTION_MAX = raft("election-latency-max",
            "Most milliseconds for which this node knew no quorum leader, since it started");
    private static final Metric APPENDED = raft("append-records-rate",
            "Metadata records per second that this node appended as the leader");
    private static final Metric FETCHED = raft("fetch-records-rate",
            "Metadata records per second that this node fetched from the leader");
    private static final Metric LEADERS = Metric.gauge("kafka.controller", "KafkaController",
            "NewActiveControllersCount", "Elections of an active controller that this node has seen");
    private static final long NEVER = Long.MIN_VALUE;
    /// Appends beyond this many uncommitted ones are not timed.
    private static final int UNCOMMITTED_MAX = 1_000;

    private record Uncommitted(long end, long sinceNanos) {}

    private final Clock clock;
    private final ArrayDeque<Uncommitted> uncommitted = new ArrayDeque<>();
    private final RecentSum commitMs;
    private final RecentSum appended;
    private final RecentSum fetched;
    private Durations elections = Durations.NONE;
    private long leaderlessSinceMs;
    private int ledEpoch = -1;
    private long leaders;

    MetadataMeters(Clock clock) {
        this.clock = clock;
        this.commitMs = new RecentSum(clock.nowNanos());
        this.appended = new RecentSum(clock.nowNanos());
        this.fetched = new RecentSum(clock.nowNanos());
        this.leaderlessSinceMs = clock.nowMs();
    }

    private static Metric raft(String name, String help) {
        return Metric.attribute("kafka.server", "raft-metrics", name, help);
    }

    /// @param end of the log after these records
    void appended(int records, long end) {
        appended.add(records, clock.nowNanos());
        if (uncommitted.size() < UNCOMMITTED_MAX) uncommitted.add(new Uncommitted(end, clock.nowNanos()));
    }

    void fetched(long records) {
        fetched.add(records, clock.nowNanos());
    }

    void committed(long highWatermark) {
        while (!uncommitted.isEmpty() && uncommitted.peek().end <= highWatermark) {
            commitMs.add((clock.nowNanos() - uncommitted.poll().sinceNanos) / 1e6, clock.nowNanos());
        }
    }

    void resigned() {
        uncommitted.clear();
    }

    /// @param leaderId -1 if none is known
    void leaderChanged(int epoch, int leaderId) {
        if (leaderId < 0) {
            if (leaderlessSinceMs == NEVER) leaderlessSinceMs = clock.nowMs();
            return;
        }
        if (leaderlessSinceMs != NEVER) elections = elections.plus(clock.nowMs() - leaderlessSinceMs);
        leaderlessSinceMs = NEVER;
        if (epoch != ledEpoch) leaders++;
        ledEpoch = epoch;
    }

    /// Returns what reports the figures of this moment, on any thread.
    Consumer<Readings> figures() {
        long now = clock.nowNanos();
        double commitMean = commitMs.mean(now);
        double commitMax = commitMs.max(now);
        double appendRate = appended.perSecond(now);
        double fetchRate = fetched.perSecond(now);
        Durations electionTimes = elections;
        long leaderCount = leaders;
        return to -> {
            if (commitMax > 0) to.value(COMMIT_MEAN, commitMean);
            if (commitMax > 0) to.value(COMMIT_MAX, commitMax);
            electionTimes.tell(ELECTION_MEAN, ELECTION_MAX, to);
            to.value(APPENDED, appendRate);
            to.value(FETCHED, fetchRate);
            to.value(LEADERS, leaderCount);
        };
    }
}
