package moldau.broker.config;

import java.util.Map;
import java.util.TreeMap;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;

/// What a topic inherits from its broker, where most settings have another name and some come in
/// hours, minutes and milliseconds, of which the finest given counts.
public final class TopicDefaults {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    /// Broker's key by topic's key; a topic's setting without one has only its own default.
    private static final Map<String, String> SYNONYMS = Map.ofEntries(
            inherits(TopicSettings.CLEANUP_POLICY, BrokerLogSettings.LOG_CLEANUP_POLICY),
            inherits(TopicSettings.COMPRESSION_GZIP_LEVEL, BrokerLogSettings.COMPRESSION_GZIP_LEVEL),
            inherits(TopicSettings.COMPRESSION_LZ4_LEVEL, BrokerLogSettings.COMPRESSION_LZ4_LEVEL),
            inherits(TopicSettings.COMPRESSION_TYPE, BrokerLogSettings.COMPRESSION_TYPE),
            inherits(TopicSettings.COMPRESSION_ZSTD_LEVEL, BrokerLogSettings.COMPRESSION_ZSTD_LEVEL),
            inherits(TopicSettings.DELETE_RETENTION_MS, BrokerLogSettings.LOG_CLEANER_DELETE_RETENTION_MS),
            inherits(TopicSettings.FILE_DELETE_DELAY_MS, BrokerLogSettings.LOG_SEGMENT_DELETE_DELAY_MS),
            inherits(TopicSettings.FLUSH_MESSAGES, BrokerLogSettings.LOG_FLUSH_INTERVAL_MESSAGES),
            inherits(TopicSettings.FLUSH_MS, BrokerLogSettings.LOG_FLUSH_INTERVAL_MS),
            inherits(TopicSettings.INDEX_INTERVAL_BYTES, BrokerLogSettings.LOG_INDEX_INTERVAL_BYTES),
            inherits(TopicSettings.LOCAL_RETENTION_BYTES, BrokerLogSettings.LOG_LOCAL_RETENTION_BYTES),
            inherits(TopicSettings.LOCAL_RETENTION_MS, BrokerLogSettings.LOG_LOCAL_RETENTION_MS),
            inherits(TopicSettings.MAX_COMPACTION_LAG_MS, BrokerLogSettings.LOG_CLEANER_MAX_COMPACTION_LAG_MS),
            inherits(TopicSettings.MAX_DECOMPRESSED_MESSAGE_BYTES, BrokerLogSettings.MAX_DECOMPRESSED_MESSAGE_BYTES),
            inherits(TopicSettings.MAX_MESSAGE_BYTES, BrokerLogSettings.MESSAGE_MAX_BYTES),
            inherits(TopicSettings.MESSAGE_TIMESTAMP_AFTER_MAX_MS,
                    BrokerLogSettings.LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS),
            inherits(TopicSettings.MESSAGE_TIMESTAMP_BEFORE_MAX_MS,
                    BrokerLogSettings.LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
            inherits(TopicSettings.MESSAGE_TIMESTAMP_TYPE, BrokerLogSettings.LOG_MESSAGE_TIMESTAMP_TYPE),
            inherits(TopicSettings.MIN_CLEANABLE_DIRTY_RATIO, BrokerLogSettings.LOG_CLEANER_MIN_CLEANABLE_RATIO),
            inherits(TopicSettings.MIN_COMPACTION_LAG_MS, BrokerLogSettings.LOG_CLEANER_MIN_COMPACTION_LAG_MS),
            inherits(TopicSettings.MIN_INSYNC_REPLICAS, BrokerLogSettings.MIN_INSYNC_REPLICAS),
            inherits(TopicSettings.MOLDAU_DURABILITY, BrokerSettings.MOLDAU_DURABILITY),
            inherits(TopicSettings.PREALLOCATE, BrokerLogSettings.LOG_PREALLOCATE),
            inherits(TopicSettings.REMOTE_COPY_LAG_BYTES, TieringSettings.LOG_REMOTE_COPY_LAG_BYTES),
            inherits(TopicSettings.REMOTE_COPY_LAG_MS, TieringSettings.LOG_REMOTE_COPY_LAG_MS),
            inherits(TopicSettings.RETENTION_BYTES, BrokerLogSettings.LOG_RETENTION_BYTES),
            inherits(TopicSettings.RETENTION_MS, BrokerLogSettings.LOG_RETENTION_MS),
            inherits(TopicSettings.SEGMENT_BYTES, BrokerLogSettings.LOG_SEGMENT_BYTES),
            inherits(TopicSettings.SEGMENT_INDEX_BYTES, BrokerLogSettings.LOG_INDEX_SIZE_MAX_BYTES),
            inherits(TopicSettings.SEGMENT_JITTER_MS, BrokerLogSettings.LOG_ROLL_JITTER_MS),
            inherits(TopicSettings.SEGMENT_MS, BrokerLogSettings.LOG_ROLL_MS),
            inherits(TopicSettings.UNCLEAN_LEADER_ELECTION_ENABLE, BrokerLogSettings.UNCLEAN_LEADER_ELECTION_ENABLE));

    private TopicDefaults() {}

    private static Map.Entry<String, String> inherits(Setting<?> ofTopic, Setting<?> ofBroker) {
        return Map.entry(ofTopic.key(), ofBroker.key());
    }

    /// The broker's key a topic's `key` is inherited from; empty if there is none.
    public static String synonym(String key) {
        return SYNONYMS.getOrDefault(key, "");
    }

    /// What a topic that sets nothing has, as far as it is inherited.
    ///
    /// @param broker of [BrokerSettings], as they hold now
    static Map<String, String> inherited(Settings broker) {
        Map<String, String> texts = new TreeMap<>();
        for (Map.Entry<String, String> synonym : SYNONYMS.entrySet()) {
            Setting<?> setting = BrokerSettings.TABLE.get(synonym.getValue());
            broker.text(setting).ifPresent(text -> texts.put(synonym.getKey(), text));
        }
        texts.put(TopicSettings.RETENTION_MS.key(), Long.toString(retentionMs(broker)));
        texts.put(TopicSettings.SEGMENT_MS.key(), Long.toString(segmentMs(broker)));
        texts.put(TopicSettings.SEGMENT_JITTER_MS.key(), Long.toString(segmentJitterMs(broker)));
        texts.put(TopicSettings.FLUSH_MS.key(), Long.toString(flushMs(broker)));
        return texts;
    }

    /// How long segments are kept; -1 for ever.
    static long retentionMs(Settings broker) {
        long ms = broker.find(BrokerLogSettings.LOG_RETENTION_MS)
                .or(() -> broker.find(BrokerLogSettings.LOG_RETENTION_MINUTES)
                        .map(minutes -> minutes * MINUTE_MS))
                .orElseGet(() -> broker.get(BrokerLogSettings.LOG_RETENTION_HOURS) * HOUR_MS);
        return Math.max(ms, -1);
    }

    static long segmentMs(Settings broker) {
        return broker.find(BrokerLogSettings.LOG_ROLL_MS)
                .orElseGet(() -> broker.get(BrokerLogSettings.LOG_ROLL_HOURS) * HOUR_MS);
    }

    static long segmentJitterMs(Settings broker) {
        return broker.find(BrokerLogSettings.LOG_ROLL_JITTER_MS)
                .orElseGet(() -> broker.get(BrokerLogSettings.LOG_ROLL_JITTER_HOURS) * HOUR_MS);
    }

    static long flushMs(Settings broker) {
        return broker.find(BrokerLogSettings.LOG_FLUSH_INTERVAL_MS)
                .orElseGet(() -> broker.get(BrokerLogSettings.LOG_FLUSH_SCHEDULER_INTERVAL_MS));
    }
}
