package moldau.test;

import java.util.HashMap;
import java.util.Map;
import moldau.base.settings.Setting;
import moldau.broker.config.BrokerLogSettings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.GroupCoordinatorSettings;
import moldau.broker.config.QuorumSettings;
import moldau.broker.config.ShareGroupSettings;
import moldau.broker.config.TransactionSettings;

/// The defaults in which an embedded node differs from Kafka: no rebalance delays, short intervals, and small internal
/// topics and buffers. A test can override them.
final class TestDefaults {
    private static final int REPLICAS_MAX = 3;
    private static final int MEMBER_HEARTBEAT_MS = 100;
    private static final int CHECK_INTERVAL_MS = 1_000;

    private final Map<String, String> settings = new HashMap<>();

    private TestDefaults() {}

    static Map<String, String> of(int nodes) {
        var defaults = new TestDefaults();
        defaults.topics(Math.min(nodes, REPLICAS_MAX));
        defaults.groups();
        defaults.quorum(nodes);
        return defaults.settings;
    }

    private void topics(int replicas) {
        put(replicas, BrokerSettings.DEFAULT_REPLICATION_FACTOR,
                GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR,
                TransactionSettings.TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
                ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR);
        put(1, GroupCoordinatorSettings.OFFSETS_TOPIC_NUM_PARTITIONS,
                TransactionSettings.TRANSACTION_STATE_LOG_NUM_PARTITIONS,
                TransactionSettings.TRANSACTION_STATE_LOG_MIN_ISR,
                ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS,
                ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR);
        // A short leap of the clock must not have to wait for the next of these checks.
        put(CHECK_INTERVAL_MS, GroupCoordinatorSettings.OFFSETS_RETENTION_CHECK_INTERVAL_MS,
                TransactionSettings.TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS);
        // A test that moves the clock expects the outcome at once, so these are Kafka's, and wait for nobody.
        put(BrokerLogSettings.LOG_RETENTION_HOURS.preset(), BrokerLogSettings.LOG_RETENTION_HOURS);
        put(GroupCoordinatorSettings.OFFSETS_RETENTION_MINUTES.preset(),
                GroupCoordinatorSettings.OFFSETS_RETENTION_MINUTES);
        put(2 << 20, BrokerLogSettings.LOG_CLEANER_DEDUPE_BUFFER_SIZE);
        put(0, BrokerSettings.MOLDAU_SCRUB_BYTES_PER_SECOND);
        // A test's records need not survive a power failure, so its writes to a folder should not wait for the disk.
        settings.put(BrokerSettings.MOLDAU_DURABILITY.key(), "replicated");
    }

    private void groups() {
        put(0, GroupCoordinatorSettings.GROUP_INITIAL_REBALANCE_DELAY_MS,
                GroupCoordinatorSettings.GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS,
                GroupCoordinatorSettings.GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS,
                GroupCoordinatorSettings.GROUP_STREAMS_ASSIGNMENT_INTERVAL_MS,
                ShareGroupSettings.GROUP_SHARE_ASSIGNMENT_INTERVAL_MS);
        // Members of these groups receive their assignments in heartbeat responses, so the interval is short.
        put(MEMBER_HEARTBEAT_MS, GroupCoordinatorSettings.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
                GroupCoordinatorSettings.GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
                GroupCoordinatorSettings.GROUP_STREAMS_HEARTBEAT_INTERVAL_MS,
                GroupCoordinatorSettings.GROUP_STREAMS_MIN_HEARTBEAT_INTERVAL_MS,
                ShareGroupSettings.GROUP_SHARE_HEARTBEAT_INTERVAL_MS,
                ShareGroupSettings.GROUP_SHARE_MIN_HEARTBEAT_INTERVAL_MS,
                GroupCoordinatorSettings.GROUP_MIN_SESSION_TIMEOUT_MS);
    }

    /// Sets the quorum's timeouts. A single node cannot fail over, so its session is long enough to survive a
    /// breakpoint. Its registration never times out, because its clock may jump during startup; the test's wait has a
    /// real timeout instead.
    private void quorum(int nodes) {
        if (nodes == 1) {
            put(600_000, QuorumSettings.BROKER_SESSION_TIMEOUT_MS);
            put(Integer.MAX_VALUE, QuorumSettings.INITIAL_BROKER_REGISTRATION_TIMEOUT_MS);
            return;
        }
        put(2_000, QuorumSettings.BROKER_SESSION_TIMEOUT_MS);
        put(200, QuorumSettings.BROKER_HEARTBEAT_INTERVAL_MS);
        put(1_000, QuorumSettings.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS,
                QuorumSettings.CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS);
        put(500, QuorumSettings.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS);
    }

    private void put(int value, Setting<?>... keys) {
        for (Setting<?> each : keys) settings.put(each.key(), Integer.toString(value));
    }
}
