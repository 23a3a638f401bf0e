package moldau.broker.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Settings;
import moldau.log.RetentionAge;
import moldau.log.LogSettings;
import moldau.log.Tiering;
import moldau.state.cluster.ConfigResource;

/// What holds for a topic: what it sets itself, over what its broker gives to all topics.
public final class TopicConfigs {
    private TopicConfigs() {}

    /// All settings of a topic, by typed handle of [TopicSettings]. A value that is wrong, which
    /// only another version of the software can have let in, is passed over.
    ///
    /// @param overrides what the topic sets itself
    public static Settings effective(ConfigLayers layers, Map<String, String> overrides) {
        Map<String, String> texts = new HashMap<>(TopicDefaults.inherited(layers.effective()));
        texts.putAll(StoredValues.usable(ConfigResource.TOPIC, overrides));
        return Settings.parse(TopicSettings.TABLE, texts).orThrow();
    }

    /// What a log needs of a topic's settings.
    public static LogSettings log(Settings topic) {
        List<String> policy = topic.get(TopicSettings.CLEANUP_POLICY);
        return LogSettings.DEFAULT
                .withSegmentBytes(topic.find(TopicSettings.INTERNAL_SEGMENT_BYTES)
                        .orElseGet(() -> topic.get(TopicSettings.SEGMENT_BYTES)))
                .withSegmentMs(topic.get(TopicSettings.SEGMENT_MS),
                        topic.get(TopicSettings.SEGMENT_JITTER_MS))
                .withIndex(topic.get(TopicSettings.SEGMENT_INDEX_BYTES),
                        topic.get(TopicSettings.INDEX_INTERVAL_BYTES))
                .withMaxMessageBytes(topic.get(TopicSettings.MAX_MESSAGE_BYTES))
                .withRetention(topic.get(TopicSettings.RETENTION_MS),
                        topic.get(TopicSettings.RETENTION_BYTES))
                .withFileDeleteDelayMs(topic.get(TopicSettings.FILE_DELETE_DELAY_MS))
                .withTiering(tiering(topic))
                .withPreallocation(topic.get(TopicSettings.PREALLOCATE))
                .withCleanup(policy.contains("delete"), policy.contains("compact"))
                .withTimestamps(
                        topic.get(TopicSettings.MESSAGE_TIMESTAMP_TYPE).equals("LogAppendTime"),
                        topic.get(TopicSettings.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
                        topic.get(TopicSettings.MESSAGE_TIMESTAMP_AFTER_MAX_MS))
                .withFlush(topic.get(TopicSettings.FLUSH_MESSAGES),
                        topic.get(TopicSettings.FLUSH_MS), durability(topic))
                .withCompaction(new LogSettings.Compaction(
                        topic.get(TopicSettings.MIN_CLEANABLE_DIRTY_RATIO),
                        topic.get(TopicSettings.MIN_COMPACTION_LAG_MS),
                        topic.get(TopicSettings.MAX_COMPACTION_LAG_MS),
                        topic.get(TopicSettings.DELETE_RETENTION_MS)));
    }

    /// Nothing expires in a topic that a restore is filling.
    ///
    /// @param topic what [#effective] makes of the other two
    static RetentionAge retentionAge(ConfigLayers layers, Map<String, String> overrides, Settings topic) {
        long fromMs = overrides.containsKey(TopicSettings.MOLDAU_RESTORE_FROM.key()) ? Long.MAX_VALUE
                : topic.find(TopicSettings.MOLDAU_RETENTION_FROM_MS).orElse(Long.MIN_VALUE);
        return new RetentionAge(hasDefaultRetention(layers, overrides), fromMs);
    }

    static boolean hasDefaultRetention(ConfigLayers layers, Map<String, String> overrides) {
        return !overrides.containsKey(TopicSettings.RETENTION_MS.key())
                && !TopicDefaults.hasRetention(layers.effective());
    }

    /// Whether one of the [InternalTopics] goes by [InternalTopics#DELETE_RETENTION_MS].
    static boolean hasDefaultDeleteRetention(ConfigLayers layers, Map<String, String> overrides) {
        return isUnset(TopicSettings.DELETE_RETENTION_MS.key(), layers, overrides);
    }

    /// Whether neither the topic nor the node has a value for a topic's setting.
    static boolean isUnset(String key, ConfigLayers layers, Map<String, String> overrides) {
        return !overrides.containsKey(key) && !layers.effective().isGiven(TopicSettings.INHERITANCE.ofNode(key));
    }

    private static Tiering tiering(Settings topic) {
        if (!topic.get(TopicSettings.REMOTE_STORAGE_ENABLE) && !topic.get(TopicSettings.REMOTE_LOG_DELETE_ON_DISABLE)) {
            return Tiering.OFF;
        }
        long localMs = TieredTopicChecks.local(topic, TopicSettings.RETENTION_MS, TopicSettings.LOCAL_RETENTION_MS);
        long localBytes =
                TieredTopicChecks.local(topic, TopicSettings.RETENTION_BYTES, TopicSettings.LOCAL_RETENTION_BYTES);
        return new Tiering(topic.get(TopicSettings.REMOTE_STORAGE_ENABLE),
                !topic.get(TopicSettings.REMOTE_LOG_COPY_DISABLE),
                        topic.get(TopicSettings.REMOTE_LOG_DELETE_ON_DISABLE),
                localMs, localBytes, lag(topic.get(TopicSettings.REMOTE_COPY_LAG_MS), localMs),
                lag(topic.get(TopicSettings.REMOTE_COPY_LAG_BYTES), localBytes));
    }

    /// A lag of -1 is as long as the segment stays on the disk (KIP-1241).
    private static long lag(long given, long local) {
        return given < 0 ? local : given;
    }

    private static LogSettings.Durability durability(Settings topic) {
        return topic.get(TopicSettings.MOLDAU_DURABILITY).equals("fsync")
                ? LogSettings.Durability.FSYNC : LogSettings.Durability.REPLICATED;
    }
}
