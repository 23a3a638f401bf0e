package moldau.replication.leader;

import moldau.replication.AdaptiveTimeout;

/// The times by which a leader decides on its lease, its pins and its handovers, and the relations between them. The
/// length of the lease is not here, because it is the controller's `broker.session.timeout.ms`.
public final class LeaderTimes {
    /// How often a leader checks its doubts, pins and handovers, while it has any.
    public static final long CHECK_MS = 200;
    /// The longest interval of heartbeats in a cluster with fast failover, unless the user has set one.
    public static final int HEARTBEAT_MS = 500;
    /// How long the followers may be silent. It is about as long as the cluster needs to replace an unresponsive
    /// leader.
    static final long DESERTED_MS = 1_500;

    /// How long a write pins its topic. By default, brokers close the connection of a producer that has been idle for
    /// this long. Its next write then cannot wait in the socket of a paused leader.
    public static final long PIN_MS = 600_000;
    /// A pin does not end while a follower is further behind than this.
    static final long UNPIN_LAG_MS_MAX = PIN_MS / 2;

    /// How long the controller must keep asking for a pinned partition. A broker that wakes from a pause is still
    /// suspected briefly, and should keep its partitions.
    static final long ASKED_MS_MIN = 1_000;
    /// Followers that are further behind would keep producers waiting for too long.
    static final long DRAIN_LAG_MS_MAX = 3_000;
    /// How long the leader of a pinned partition waits for its followers, and then for the election.
    static final long STAGE_MS_MAX = 4_000;
    /// The controller stops asking as soon as it has elected another leader, and the metadata follows a little later.
    static final long METADATA_MS = 1_000;
    /// The pause after a handover that has failed.
    static final long REST_MS = 30_000;

    /// How often a leader checks whether its followers have caught up for a planned change. Writes wait meanwhile.
    public static final long PLANNED_CHECK_MS = 10;
    /// How long a planned change waits for the followers. It then goes ahead, as it does at once in Apache Kafka.
    public static final long PLANNED_DRAIN_MS_MAX = 2_000;
    /// How long a broker that shuts down waits for its event loops to drain their partitions.
    public static final long SHUTDOWN_DRAIN_MS_MAX = 2_500;
    /// How long a drained partition waits for its planned election before it accepts all writes again.
    public static final long PLANNED_ELECTION_MS_MAX = 3_000;

    private LeaderTimes() {}

    static void checkRelations() {
        assert CHECK_MS < HEARTBEAT_MS : "a leader sees each response of the controller";
        assert DESERTED_MS >= HEARTBEAT_MS + AdaptiveTimeout.TIMEOUT_MS_MIN
                : "no producer is sent away before its leader can have been suspected";
        assert UNPIN_LAG_MS_MAX < PIN_MS : "when a pin ends, the followers have the last write that renewed it";
        assert ASKED_MS_MIN >= 2 * HEARTBEAT_MS : "the controller has time to withdraw a request";
        assert DRAIN_LAG_MS_MAX + CHECK_MS < STAGE_MS_MAX : "followers that keep their pace catch up in time";
        assert METADATA_MS < STAGE_MS_MAX : "a release that is no longer wanted ends first";
        assert REST_MS >= 3 * 2 * STAGE_MS_MAX : "failing handovers reject writes for at most a quarter of the time";
        assert PLANNED_DRAIN_MS_MAX + PLANNED_CHECK_MS < SHUTDOWN_DRAIN_MS_MAX
                : "a shutdown gives up only on an event loop that hangs";
        assert PLANNED_ELECTION_MS_MAX > AdaptiveTimeout.TIMEOUT_MS_MIN + METADATA_MS
                : "a planned change outlasts a fast failover of the controller";
    }
}
