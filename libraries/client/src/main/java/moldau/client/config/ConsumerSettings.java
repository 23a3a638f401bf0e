package moldau.client.config;

import static moldau.base.settings.Setting.ofBoolean;
import static moldau.base.settings.Setting.ofClass;
import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofList;
import static moldau.base.settings.Setting.ofString;

import java.util.List;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;

/// Settings of a consumer.
public final class ConsumerSettings {
    public static final SettingTable TABLE = new SettingTable()
            .include(ConnectionSettings.TABLE)
            .include(SecuritySettings.TABLE);

    public static final Setting<Boolean> ALLOW_AUTO_CREATE_TOPICS =
            TABLE.add(ofBoolean(ClientKeys.ALLOW_AUTO_CREATE_TOPICS, ClientDefaults.ALLOW_AUTO_CREATE_TOPICS)
                    .note("Whether subscribing to a topic may create it."));
    public static final Setting<Integer> AUTO_COMMIT_INTERVAL_MS =
            TABLE.add(ofInt(ClientKeys.AUTO_COMMIT_INTERVAL_MS, 5_000).atLeast(0).low()
                    .note("How often offsets are committed automatically."));
    public static final Setting<String> AUTO_OFFSET_RESET =
            TABLE.add(ofString(ClientKeys.AUTO_OFFSET_RESET, "latest").limit(StartOffset.LIMIT)
                    .note("Where to begin without a committed offset: `latest`, `earliest`, "
                            + "`none`, or a duration back as `by_duration:PT1H`. Unless it is set, "
                            + "`latest` applies only to a topic that the group begins to read."));
    public static final Setting<Boolean> CHECK_CRCS =
            TABLE.add(ofBoolean(ClientKeys.CHECK_CRCS, true).low()
                    .note("Whether checksums of batches are verified."));
    public static final Setting<String> CLIENT_RACK =
            TABLE.add(ofString(ClientKeys.CLIENT_RACK, "").low()
                    .note("The rack of this client, for reading from nearby replicas."));
    public static final Setting<Integer> DEFAULT_API_TIMEOUT_MS =
            TABLE.add(ofInt(ClientKeys.DEFAULT_API_TIMEOUT_MS, 60_000).atLeast(0)
                    .note("How long a call may take that names no timeout."));
    public static final Setting<Boolean> ENABLE_AUTO_COMMIT =
            TABLE.add(ofBoolean(ClientKeys.ENABLE_AUTO_COMMIT, true)
                    .note("Whether offsets are committed automatically."));
    public static final Setting<Boolean> EXCLUDE_INTERNAL_TOPICS =
            TABLE.add(ofBoolean(ClientKeys.EXCLUDE_INTERNAL_TOPICS, ClientDefaults.EXCLUDE_INTERNAL_TOPICS)
                    .note("Whether subscribed patterns skip internal topics."));
    public static final Setting<Integer> FETCH_MAX_BYTES =
            TABLE.add(ofInt(ClientKeys.FETCH_MAX_BYTES, ClientDefaults.FETCH_MAX_BYTES).atLeast(0)
                    .note("Most bytes of fetched records that the consumer holds, for all brokers together."));
    public static final Setting<Integer> FETCH_MAX_WAIT_MS =
            TABLE.add(ofInt(ClientKeys.FETCH_MAX_WAIT_MS, ClientDefaults.FETCH_MAX_WAIT_MS).atLeast(0).low()
                    .note("How long a fetch may wait for enough bytes."));
    public static final Setting<Integer> FETCH_MIN_BYTES =
            TABLE.add(ofInt(ClientKeys.FETCH_MIN_BYTES, ClientDefaults.FETCH_MIN_BYTES).atLeast(0).high()
                    .note("Bytes a fetch waits for."));
    public static final Setting<String> GROUP_ID =
            TABLE.add(ofString(ClientKeys.GROUP_ID).high()
                    .note("The group with which the consumer shares partitions and committed offsets."));
    public static final Setting<String> GROUP_INSTANCE_ID =
            TABLE.add(ofString(ClientKeys.GROUP_INSTANCE_ID).nonEmpty()
                    .note("The name under which a member keeps its place over a restart."));
    public static final Setting<String> GROUP_PROTOCOL =
            TABLE.add(ofString(ClientKeys.GROUP_PROTOCOL, ClientDefaults.GROUP_PROTOCOL).oneOfIgnoringCase("CONSUMER",
                    "CLASSIC")
                    .high()
                    .note("Protocol of the group: classic or consumer."));
    public static final Setting<String> GROUP_REMOTE_ASSIGNOR =
            TABLE.add(ofString(ClientKeys.GROUP_REMOTE_ASSIGNOR)
                    .note("Server-side assignor asked for."));
    public static final Setting<Integer> HEARTBEAT_INTERVAL_MS =
            TABLE.add(ofInt(ClientKeys.HEARTBEAT_INTERVAL_MS, 3_000).high()
                    .note("How often a member of a classic group sends heartbeats. Unless this is set, it sends one"
                            + " every 750 ms."));
    public static final Setting<List<String>> INTERCEPTOR_CLASSES =
            TABLE.add(ofList(ClientKeys.INTERCEPTOR_CLASSES).low()
                    .note("Plug-ins that see each record."));
    public static final Setting<Boolean> INTERNAL_THROW_ON_FETCH_STABLE_OFFSET_UNSUPPORTED =
            TABLE.add(ofBoolean(ClientKeys.INTERNAL_THROW_ON_FETCH_STABLE_OFFSET_UNSUPPORTED, false).low()
                    .internal()
                    .note("Whether reading committed records of an old broker fails, for tests."));
    public static final Setting<String> ISOLATION_LEVEL =
            TABLE.add(ofString(ClientKeys.ISOLATION_LEVEL, ClientDefaults.ISOLATION_LEVEL)
                    .oneOf("read_committed", "read_uncommitted")
                    .note("Whether records of open and aborted transactions are returned."));
    public static final Setting<String> KEY_DESERIALIZER =
            TABLE.add(ofClass(ClientKeys.KEY_DESERIALIZER).high()
                    .note("Class that turns bytes into keys."));
    public static final Setting<Integer> MAX_PARTITION_FETCH_BYTES =
            TABLE.add(ofInt(ClientKeys.MAX_PARTITION_FETCH_BYTES,
                    ClientDefaults.MAX_PARTITION_FETCH_BYTES).atLeast(0).high()
                    .note("Most bytes of one partition asked for in one fetch."));
    public static final Setting<Integer> MAX_POLL_INTERVAL_MS =
            TABLE.add(ofInt(ClientKeys.MAX_POLL_INTERVAL_MS, 300_000).atLeast(1)
                    .note("A consumer that did not poll for this long leaves its group."));
    public static final Setting<Integer> MAX_POLL_RECORDS =
            TABLE.add(ofInt(ClientKeys.MAX_POLL_RECORDS, ClientDefaults.MAX_POLL_RECORDS).atLeast(1)
                    .note("Most records one poll returns."));
    public static final Setting<List<String>> PARTITION_ASSIGNMENT_STRATEGY =
            TABLE.add(ofList(ClientKeys.PARTITION_ASSIGNMENT_STRATEGY,
                    "org.apache.kafka.clients.consumer.RangeAssignor",
                    "org.apache.kafka.clients.consumer.CooperativeStickyAssignor")
                    .note("Assignors of partitions in a classic group, the preferred one first."));
    public static final Setting<Integer> SESSION_TIMEOUT_MS =
            TABLE.add(ofInt(ClientKeys.SESSION_TIMEOUT_MS, 45_000).high()
                    .note("A member that sends no heartbeat for this long is removed."));
    public static final Setting<String> SHARE_ACKNOWLEDGEMENT_MODE =
            TABLE.add(ofString(ClientKeys.SHARE_ACKNOWLEDGEMENT_MODE, "implicit")
                    .oneOf("implicit", "explicit")
                    .note("Whether a share consumer acknowledges each record itself."));
    public static final Setting<String> SHARE_ACQUIRE_MODE =
            TABLE.add(ofString(ClientKeys.SHARE_ACQUIRE_MODE, ClientDefaults.SHARE_ACQUIRE_MODE)
                    .oneOfIgnoringCase("batch_optimized", "record_limit")
                    .note("Whether a share consumer takes whole batches or a number of records."));
    public static final Setting<String> VALUE_DESERIALIZER =
            TABLE.add(ofClass(ClientKeys.VALUE_DESERIALIZER).high()
                    .note("Class that turns bytes into values."));

    static {
        TABLE.override(ConnectionSettings.BOOTSTRAP_SERVERS.required());
    }

    private ConsumerSettings() {}
}
