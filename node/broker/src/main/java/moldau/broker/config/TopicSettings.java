package moldau.broker.config;

import static moldau.base.settings.Setting.ofBoolean;
import static moldau.base.settings.Setting.ofDouble;
import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofList;
import static moldau.base.settings.Setting.ofLong;
import static moldau.base.settings.Setting.ofString;

import java.util.List;
import java.util.function.UnaryOperator;
import moldau.base.settings.Limit;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.wire.inventory.TopicState;
import moldau.wire.mirror.TopicMirror;

/// Settings of one topic, in the order in which their mistakes are looked for.
/// An `inherited` one also declares the node's setting that gives its default. [TopicDefaults] applies that.
public final class TopicSettings {
    public static final SettingTable TABLE = new SettingTable();
    static final TopicInheritance INHERITANCE = new TopicInheritance();

    public static final Setting<Integer> SEGMENT_BYTES =
            inherited("log.segment.bytes", ofInt("segment.bytes", 1_073_741_824).atLeast(1_048_576)
                    .note("Largest size of a segment."), Setting::high);
    public static final Setting<Long> SEGMENT_MS =
            inherited("log.roll.ms", ofLong("segment.ms", 604_800_000).atLeast(1)
                    .note("Milliseconds after which a new segment is started."),
                    node -> node.preset(null).limit(Limit.NONE).high());
    public static final Setting<Long> SEGMENT_JITTER_MS =
            inherited("log.roll.jitter.ms", ofLong("segment.jitter.ms", 0).atLeast(0)
                    .note("Milliseconds by which a roll may come earlier."),
                    node -> node.preset(null).limit(Limit.NONE).high());
    public static final Setting<Integer> SEGMENT_INDEX_BYTES =
            inherited("log.index.size.max.bytes", ofInt("segment.index.bytes", 10_485_760).atLeast(4)
                    .note("Largest size of an index file."));
    public static final Setting<Long> FLUSH_MESSAGES =
            inherited("log.flush.interval.messages", ofLong("flush.messages", Long.MAX_VALUE).atLeast(1)
                    .note("Records after which a log is flushed to disk."), Setting::high);
    public static final Setting<Long> FLUSH_MS =
            inherited("log.flush.interval.ms", ofLong("flush.ms", Long.MAX_VALUE).atLeast(0)
                    .note("Time after which a log is flushed to disk."),
                    node -> node.preset(null).limit(Limit.NONE).high()
                            .note("Time after which a log is flushed to disk; by default"
                                    + " `log.flush.scheduler.interval.ms`."));
    public static final Setting<Long> RETENTION_BYTES =
            inherited("log.retention.bytes", ofLong("retention.bytes", -1)
                    .note("Bytes a partition keeps before old segments are deleted; -1 means no limit."),
                    Setting::high);
    public static final Setting<Long> RETENTION_MS =
            inherited("log.retention.ms", ofLong("retention.ms", 604_800_000).atLeast(-1)
                    .note("Milliseconds a segment is kept; -1 means forever. Unless it is set for the topic or the "
                            + "node, it counts from a record's arrival too, and waits for running groups."),
                    node -> node.preset(null).limit(Limit.NONE).high());
    public static final Setting<Integer> MAX_MESSAGE_BYTES =
            inherited("message.max.bytes", ofInt("max.message.bytes", 1_048_588).atLeast(0)
                    .note("Largest batch that is accepted, as compressed."), Setting::high);
    public static final Setting<Integer> INDEX_INTERVAL_BYTES =
            inherited("log.index.interval.bytes", ofInt("index.interval.bytes", 4_096).atLeast(0)
                    .note("Bytes of log between two entries of its index."));
    public static final Setting<Long> DELETE_RETENTION_MS =
            inherited("log.cleaner.delete.retention.ms", ofLong("delete.retention.ms", 604_800_000).atLeast(0)
                    .note("How long a tombstone stays in a compacted log. Unless it is set, the brokers' internal "
                            + "topics keep theirs for a day."));
    public static final Setting<Long> MIN_COMPACTION_LAG_MS =
            inherited("log.cleaner.min.compaction.lag.ms", ofLong("min.compaction.lag.ms", 0).atLeast(0)
                    .note("A record stays as it is for at least this time."));
    public static final Setting<Long> MAX_COMPACTION_LAG_MS =
            inherited("log.cleaner.max.compaction.lag.ms", ofLong("max.compaction.lag.ms", Long.MAX_VALUE).atLeast(1)
                    .note("A record is compacted at the latest after this time. Unless it is set, a segment is "
                            + "compacted 14 days after its last write."));
    public static final Setting<Long> FILE_DELETE_DELAY_MS =
            inherited("log.segment.delete.delay.ms", ofLong("file.delete.delay.ms", 60_000).atLeast(0)
                    .note("How long a deleted file stays on disk under another name."), Setting::high);
    public static final Setting<Double> MIN_CLEANABLE_DIRTY_RATIO =
            inherited("log.cleaner.min.cleanable.ratio",
                    ofDouble("min.cleanable.dirty.ratio", 0.5).between(0.0, 1.0).notNaN()
                            .note("Share of not yet compacted bytes at which a log is compacted."));
    public static final Setting<List<String>> CLEANUP_POLICY =
            inherited("log.cleanup.policy", ofList("cleanup.policy", "delete").items("compact", "delete")
                    .note("What happens to old segments: `delete`, `compact`, both, or nothing."));
    public static final Setting<Boolean> UNCLEAN_LEADER_ELECTION_ENABLE =
            inherited("unclean.leader.election.enable", ofBoolean("unclean.leader.election.enable", false)
                    .note("Whether a replica that may miss records can become leader when no "
                            + "other is left."), Setting::high);
    public static final Setting<Integer> MIN_INSYNC_REPLICAS =
            inherited("min.insync.replicas", ofInt("min.insync.replicas", 1).atLeast(1)
                    .note("In-sync replicas needed for a write that asks for all. Unless it is set, a topic with three "
                            + "or more replicas needs 2."), Setting::high);
    public static final Setting<String> COMPRESSION_TYPE =
            inherited("compression.type", ofString("compression.type", "producer")
                    .oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer")
                    .note("How batches are compressed on disk; `producer` keeps what the "
                            + "producer chose."), Setting::high);
    public static final Setting<Integer> COMPRESSION_GZIP_LEVEL =
            inherited("compression.gzip.level", ofInt("compression.gzip.level", -1).limit(new Limit.RangeOr(1, 9, -1))
                    .note("Compression level of gzip if the topic is compressed with it."),
                    node -> node.note("Compression level of gzip where this broker compresses; -1 is gzip's own"
                            + " default."));
    public static final Setting<Integer> COMPRESSION_LZ4_LEVEL =
            inherited("compression.lz4.level", ofInt("compression.lz4.level", 9).between(1, 17)
                    .note("Compression level of lz4 if the topic is compressed with it."),
                    node -> node.note("Compression level of lz4 where this broker compresses."));
    public static final Setting<Integer> COMPRESSION_ZSTD_LEVEL =
            inherited("compression.zstd.level", ofInt("compression.zstd.level", 3).between(-131_072, 22)
                    .note("Compression level of zstd if the topic is compressed with it."),
                    node -> node.note("Compression level of zstd where this broker compresses."));
    public static final Setting<Boolean> PREALLOCATE =
            inherited("log.preallocate", ofBoolean("preallocate", false)
                    .note("Whether a new segment takes its full size on disk at once."));
    public static final Setting<String> MESSAGE_TIMESTAMP_TYPE =
            inherited("log.message.timestamp.type", ofString("message.timestamp.type", "CreateTime")
                    .oneOf("CreateTime", "LogAppendTime")
                    .note("Whether a record's time is set by the producer or at the append."));
    public static final Setting<Long> MESSAGE_TIMESTAMP_BEFORE_MAX_MS =
            inherited("log.message.timestamp.before.max.ms",
                    ofLong("message.timestamp.before.max.ms", Long.MAX_VALUE).atLeast(0)
                            .note("How far behind the broker's clock a record's time may be."));
    public static final Setting<Long> MESSAGE_TIMESTAMP_AFTER_MAX_MS =
            inherited("log.message.timestamp.after.max.ms",
                    ofLong("message.timestamp.after.max.ms", 3_600_000).atLeast(0)
                            .note("How far ahead of the broker's clock a record's time may be."));
    public static final Setting<List<String>> LEADER_REPLICATION_THROTTLED_REPLICAS =
            TABLE.add(ofList(ThrottledReplicas.LEADER.key)
                    .limit(ThrottledReplicas.LEADER)
                    .note("Replicas that are throttled as leaders, as `partition:broker`, or `*`."));
    public static final Setting<List<String>> FOLLOWER_REPLICATION_THROTTLED_REPLICAS =
            TABLE.add(ofList(ThrottledReplicas.FOLLOWER.key)
                    .limit(ThrottledReplicas.FOLLOWER)
                    .note("Replicas that are throttled as followers, as `partition:broker`, or `*`."));
    public static final Setting<Boolean> REMOTE_STORAGE_ENABLE =
            TABLE.add(ofBoolean("remote.storage.enable", false)
                    .note("Whether the topic is tiered."));
    public static final Setting<Long> LOCAL_RETENTION_MS =
            inherited("log.local.retention.ms", ofLong("local.retention.ms", -2).atLeast(-2)
                    .note("How long segments of a tiered partition stay on local disk; -2 means "
                            + "as `retention.ms`."),
                    node -> node.note("How long segments of a tiered partition stay on local disk; -2 means as"
                            + " `log.retention.ms`."));
    public static final Setting<Long> LOCAL_RETENTION_BYTES =
            inherited("log.local.retention.bytes", ofLong("local.retention.bytes", -2).atLeast(-2)
                    .note("Bytes of a tiered partition kept on local disk; -2 means as "
                            + "`retention.bytes`."),
                    node -> node.note("Bytes of a tiered partition kept on local disk; -2 means as"
                            + " `log.retention.bytes`."));
    public static final Setting<Boolean> REMOTE_LOG_COPY_DISABLE =
            TABLE.add(ofBoolean("remote.log.copy.disable", false)
                    .note("Whether a tiered topic stops copying to remote storage."));
    public static final Setting<Integer> INTERNAL_SEGMENT_BYTES =
            TABLE.add(ofInt("internal.segment.bytes").atLeast(1).internal()
                    .note("A segment size that may be below 1 MiB, for tests."));
    public static final Setting<Boolean> ERRORS_DEADLETTERQUEUE_GROUP_ENABLE =
            TABLE.add(ofBoolean("errors.deadletterqueue.group.enable", false)
                    .note("Whether groups may use the topic for what they could not process."));
    public static final Setting<Integer> MAX_DECOMPRESSED_MESSAGE_BYTES =
            inherited("max.decompressed.message.bytes", ofInt("max.decompressed.message.bytes", 2_147_483_639)
                    .between(1, 2_147_483_639)
                    .note("Largest record that is accepted, after decompression."));
    public static final Setting<Long> REMOTE_COPY_LAG_BYTES =
            inherited("log.remote.copy.lag.bytes", ofLong("remote.copy.lag.bytes", -1).atLeast(-1)
                    .note("A closed segment that waits for its age is copied earlier once this many bytes follow it;"
                            + " -1 means as `local.retention.bytes`."),
                    node -> node.note("A closed segment that waits for its age is copied earlier once this many"
                            + " bytes follow it; -1 means as `log.local.retention.bytes`."));
    public static final Setting<Boolean> REMOTE_LOG_DELETE_ON_DISABLE =
            TABLE.add(ofBoolean("remote.log.delete.on.disable", false)
                    .note("Whether remote data is deleted when tiering is turned off."));
    public static final Setting<Long> REMOTE_COPY_LAG_MS =
            inherited("log.remote.copy.lag.ms", ofLong("remote.copy.lag.ms", 0).atLeast(-1)
                    .note("How old a closed segment is when it is copied to remote storage;"
                            + " -1 means as `local.retention.ms`."),
                    node -> node.note("How old a closed segment is when it is copied to remote storage; -1 means as"
                            + " `log.local.retention.ms`."));

    /// Ours: when a batch counts as written. Hidden from listings unless set or asked for.
    public static final Setting<String> MOLDAU_DURABILITY =
            inherited("moldau.durability", ofString("moldau.durability", "fsync")
                    .oneOf("replicated", "fsync").internal()
                    .note("Whether `acks=all` waits until the in-sync replicas have flushed a batch to disk (`fsync`), "
                            + "or only have it in memory (`replicated`). The brokers' internal topics always flush."));

    /// Ours: Apache Kafka refuses to tier a compacted topic, and so do we unless it is asked for.
    public static final Setting<Boolean> MOLDAU_REMOTE_COMPACT =
            TABLE.add(ofBoolean("moldau.remote.compact", false).internal()
                    .note("Whether the topic may be both compacted and tiered."));

    /// Ours: see `moldau.broker.api.SchemaGate`.
    public static final Setting<List<String>> MOLDAU_SCHEMA_REQUIRED =
            TABLE.add(ofList("moldau.schema.required").items("key", "value").internal()
                    .note("Which parts of a record must carry the id of a registered schema: key, value, or both."));

    public static final Setting<String> MOLDAU_MIRROR =
            TABLE.add(ofString(TopicMirror.NAME, "").internal()
                    .note("The mirror that copies the topic from another cluster. The mirror sets it."));
    public static final Setting<String> MOLDAU_MIRROR_SOURCE_ID =
            TABLE.add(ofString(TopicMirror.SOURCE_ID, "").internal()
                    .note("The id of the topic at the mirror's source. The mirror sets it."));
    public static final Setting<Long> MOLDAU_MIRROR_SINCE_MS =
            TABLE.add(ofLong(TopicMirror.SINCE_MS, 0).internal()
                    .note("When the mirror began to copy the topic. The mirror sets it."));
    public static final Setting<String> MOLDAU_MIRROR_STARTS =
            TABLE.add(ofString(TopicMirror.STARTS, "").internal()
                    .note("The source's start and end offsets when the mirror began. The mirror sets it."));
    public static final Setting<Boolean> MOLDAU_MIRROR_CLOSING =
            TABLE.add(ofBoolean(TopicMirror.CLOSING, false).internal()
                    .note("Whether the mirrored topic is being made writable. The mirror sets it."));
    public static final Setting<String> MOLDAU_MIRROR_ACCEPTED =
            TABLE.add(ofString(TopicMirror.ACCEPTED, "").internal()
                    .note("The losses and truncations that an operator accepted with `moldau mirror resume`."));
    public static final Setting<String> MOLDAU_MIRROR_MOVED_TO =
            TABLE.add(ofString(TopicMirror.MOVED_TO, "").internal()
                    .note("The cluster that the topic has moved to. While it is set, producers are refused."));
    public static final Setting<String> MOLDAU_MIRROR_PROMOTED_AT =
            TABLE.add(ofString(TopicMirror.PROMOTED_AT, "").internal()
                    .note("The leader epoch and the partition count at the topic's promotion, for a failback."));
    public static final Setting<Integer> MOLDAU_LEADER_EPOCH_MIN =
            TABLE.add(ofInt(TopicMirror.EPOCH_MIN, 0).between(0, TopicMirror.EPOCH_MAX).internal()
                    .note("Setting it raises the leader epochs of an existing topic to at least this value."));

    /// Read by the planner, which is a client of the broker.
    public static final Setting<Boolean> MOLDAU_BALANCE_PINNED =
            TABLE.add(ofBoolean("moldau.balance.pinned", false).internal()
                    .note("Whether balancing leaves the topic's replicas and leaders where they are. Lost replicas "
                            + "are still replaced."));
    public static final Setting<String> MOLDAU_RESTORE_FROM =
            TABLE.add(ofString(TopicState.RESTORE_FROM, "").internal()
                    .note("Set by `moldau restore` while it fills the topic, which takes no other records meanwhile."));
    public static final Setting<List<String>> MOLDAU_DEAD_LETTER_SOURCES =
            TABLE.add(ofList(TopicState.LETTER_SOURCES).internal()
                    .note("The topics whose jobs this dead-letter topic has copies of. Its readers need `Read` on "
                            + "them too. Brokers add to it."));
    public static final Setting<Long> MOLDAU_RETENTION_FROM_MS =
            TABLE.add(ofLong(TopicState.RETENTION_FROM).atLeast(0).internal()
                    .note("A time in milliseconds since 1970. Retention takes older records to be of this time. "
                            + "`moldau restore` sets it, so that old records stay for one period of retention."));

    private TopicSettings() {}

    private static <T> Setting<T> inherited(String nodeKey, Setting<T> setting) {
        return inherited(nodeKey, setting, UnaryOperator.identity());
    }

    /// @param onNode says how the node's setting differs from the topic's
    private static <T> Setting<T> inherited(String nodeKey, Setting<T> setting, UnaryOperator<Setting<T>> onNode) {
        INHERITANCE.add(nodeKey, setting, onNode);
        return TABLE.add(setting);
    }
}
