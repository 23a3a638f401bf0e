package moldau.broker.config;

import static moldau.base.settings.Setting.ofBoolean;
import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofList;
import static moldau.base.settings.Setting.ofLong;
import static moldau.base.settings.Setting.ofString;

import java.util.List;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;

/// Settings of one group. What a group does not set comes from the broker: [GroupBounds].
public final class GroupSettings {
    public static final SettingTable TABLE = new SettingTable();

    public static final Setting<Integer> CONSUMER_ASSIGNMENT_INTERVAL_MS =
            TABLE.add(ofInt("consumer.assignment.interval.ms", 1_000).atLeast(0)
                    .note("Shortest time between two assignments of the group."));
    public static final Setting<Boolean> CONSUMER_ASSIGNOR_OFFLOAD_ENABLE =
            TABLE.add(ofBoolean("consumer.assignor.offload.enable", true).internal()
                    .note("Whether assignments are computed on a background thread."));
    public static final Setting<Integer> CONSUMER_HEARTBEAT_INTERVAL_MS =
            TABLE.add(ofInt("consumer.heartbeat.interval.ms", 5_000).atLeast(1)
                    .note("How often members send heartbeats."));
    public static final Setting<Integer> CONSUMER_SESSION_TIMEOUT_MS =
            TABLE.add(ofInt("consumer.session.timeout.ms", 45_000).atLeast(1)
                    .note("A member that sends no heartbeat for this long is removed."));
    public static final Setting<Boolean> ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE =
            TABLE.add(ofBoolean("errors.deadletterqueue.copy.record.enable", true)
                    .note("Whether a dead letter has the record's key, value and headers. Unless it is set, it has"
                            + " them only if all who may read the dead letters may also read the record's topic."));
    public static final Setting<String> ERRORS_DEADLETTERQUEUE_TOPIC_NAME =
            TABLE.add(ofString("errors.deadletterqueue.topic.name", "")
                    .note("Where the share group puts what it could not process. Unless it is set, that is `dlq.` and"
                            + " the group's name. If it is set to the empty text, such records are discarded."));
    public static final Setting<Integer> SHARE_ASSIGNMENT_INTERVAL_MS =
            TABLE.add(ofInt("share.assignment.interval.ms", 1_000).atLeast(0)
                    .note("Shortest time between two assignments of the share group."));
    public static final Setting<Boolean> SHARE_ASSIGNOR_OFFLOAD_ENABLE =
            TABLE.add(ofBoolean("share.assignor.offload.enable", true).internal()
                    .note("Whether assignments are computed on a background thread."));
    public static final Setting<String> SHARE_AUTO_OFFSET_RESET =
            TABLE.add(ofString("share.auto.offset.reset", "earliest").limit(StartOffset.LIMIT)
                    .note("Where a share group begins: `latest`, `earliest`, or a duration back "
                            + "as `by_duration:PT1H`."));
    public static final Setting<Integer> SHARE_DELIVERY_COUNT_LIMIT =
            TABLE.add(ofInt("share.delivery.count.limit", 5).atLeast(2)
                    .note("How often a record is delivered before it becomes a dead letter."));
    public static final Setting<Integer> SHARE_HEARTBEAT_INTERVAL_MS =
            TABLE.add(ofInt("share.heartbeat.interval.ms", 5_000).atLeast(1)
                    .note("How often members of the share group send heartbeats."));
    public static final Setting<String> SHARE_ISOLATION_LEVEL =
            TABLE.add(ofString("share.isolation.level", "read_committed")
                    .oneOf("read_committed", "read_uncommitted")
                    .note("Whether a share group gets records of open and aborted transactions."));
    public static final Setting<Integer> SHARE_PARTITION_MAX_RECORD_LOCKS =
            TABLE.add(ofInt("share.partition.max.record.locks", 2_000).atLeast(100)
                    .note("Most records of a partition that are out for delivery at once."));
    public static final Setting<Integer> SHARE_RECORD_LOCK_DURATION_MS =
            TABLE.add(ofInt("share.record.lock.duration.ms", 30_000).atLeast(1_000)
                    .note("How long a delivered record belongs to its consumer."));
    public static final Setting<Boolean> SHARE_RENEW_ACKNOWLEDGE_ENABLE =
            TABLE.add(ofBoolean("share.renew.acknowledge.enable", true)
                    .note("Whether a consumer may prolong its hold on a record."));
    public static final Setting<Integer> SHARE_SESSION_TIMEOUT_MS =
            TABLE.add(ofInt("share.session.timeout.ms", 45_000).atLeast(1)
                    .note("A member of the share group that sends no heartbeat for this long is removed."));
    public static final Setting<Long> STREAMS_ACCEPTABLE_RECOVERY_LAG =
            TABLE.add(ofLong("streams.acceptable.recovery.lag", 10_000).atLeast(0).internal()
                    .note("Records that a standby replica may lag behind and still take over a task."));
    public static final Setting<Integer> STREAMS_ASSIGNMENT_INTERVAL_MS =
            TABLE.add(ofInt("streams.assignment.interval.ms", 1_000).atLeast(0)
                    .note("Shortest time between two assignments of the streams group."));
    public static final Setting<String> STREAMS_ASSIGNOR_NAME =
            TABLE.add(ofString("streams.assignor.name")
                    .note("The assignor of the streams group."));
    public static final Setting<Boolean> STREAMS_ASSIGNOR_OFFLOAD_ENABLE =
            TABLE.add(ofBoolean("streams.assignor.offload.enable", true).internal()
                    .note("Whether assignments are computed on a background thread."));
    public static final Setting<Integer> STREAMS_HEARTBEAT_INTERVAL_MS =
            TABLE.add(ofInt("streams.heartbeat.interval.ms", 5_000).atLeast(1)
                    .note("How often members of the streams group send heartbeats."));
    public static final Setting<Integer> STREAMS_INITIAL_REBALANCE_DELAY_MS =
            TABLE.add(ofInt("streams.initial.rebalance.delay.ms", 3_000).atLeast(0)
                    .note("How long a new streams group waits for more members before its first "
                            + "assignment."));
    public static final Setting<Integer> STREAMS_NUM_STANDBY_REPLICAS =
            TABLE.add(ofInt("streams.num.standby.replicas", 0).atLeast(0)
                    .note("Standby replicas of each stateful task."));
    public static final Setting<Integer> STREAMS_NUM_WARMUP_REPLICAS =
            TABLE.add(ofInt("streams.num.warmup.replicas", 2).atLeast(0).internal()
                    .note("Replicas that are brought up to date before tasks move to them."));
    public static final Setting<List<String>> STREAMS_RACK_AWARE_ASSIGNMENT_TAGS =
            TABLE.add(ofList("streams.rack.aware.assignment.tags").low()
                    .note("Client tags over which standby replicas are spread."));
    public static final Setting<Integer> STREAMS_SESSION_TIMEOUT_MS =
            TABLE.add(ofInt("streams.session.timeout.ms", 45_000).atLeast(1)
                    .note("A member of the streams group that sends no heartbeat for this long is removed."));
    public static final Setting<Integer> STREAMS_TASK_OFFSET_INTERVAL_MS =
            TABLE.add(ofInt("streams.task.offset.interval.ms", 60_000).atLeast(1).internal()
                    .note("How often members report the offsets of their tasks."));
    public static final Setting<String> MOLDAU_REMOVE_DISCONNECTED_MEMBERS =
            TABLE.add(ofString("moldau.remove.disconnected.members", "safe").oneOf("none", "safe", "all").internal()
                    .note("Which members are removed within seconds if their connection stays closed. `safe` means "
                            + "Moldau's own clients. With `all`, a busy or restarting client can lose its place."));
    public static final Setting<Integer> MOLDAU_SHARE_RETRY_BACKOFF_MS =
            TABLE.add(ofInt("moldau.share.retry.backoff.ms", 1_000).atLeast(0).internal()
                    .note("How long a released record waits for its second delivery; the wait doubles with each "
                            + "delivery."));
    public static final Setting<Integer> MOLDAU_SHARE_RETRY_BACKOFF_MAX_MS =
            TABLE.add(ofInt("moldau.share.retry.backoff.max.ms", 900_000).atLeast(0).internal()
                    .note("Longest wait between two deliveries of a record."));
    public static final Setting<String> MOLDAU_SHARE_NOT_BEFORE_HEADER =
            TABLE.add(ofString("moldau.share.not.before.header", "").internal()
                    .note("The header that names a time before which a record is not delivered."));
    public static final Setting<Boolean> MOLDAU_SHARE_ORDER_BY_KEY =
            TABLE.add(ofBoolean("moldau.share.order.by.key", false).internal()
                    .note("Whether a record waits until the earlier ones of its key are finished."));
    public static final Setting<Long> MOLDAU_SHARE_TTL_MS =
            TABLE.add(ofLong("moldau.share.ttl.ms", -1).atLeast(-1).internal()
                    .note("The age from which a record is no longer delivered; -1 means never. It is discarded, "
                            + "unless it has failed before or the group names a dead-letter topic."));

    private GroupSettings() {}
}
