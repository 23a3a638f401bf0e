package moldau.streams.engine.store;

import java.util.HashMap;
import java.util.Map;
import moldau.streams.state.StoreBuilder;

/// What the topic that a store is written to needs of the brokers.
///
/// @param retentionMs how long the store keeps entries; negative if they do not age
public record Changelog(Content content, long retentionMs) {
    /// The last value of each key counts.
    public static final Changelog COMPACTED = new Changelog(Content.VALUES, -1);
    /// How much longer than its store a changelog keeps windows and versions, so that a copy of the store which is
    /// behind can still catch up.
    public static final long MARGIN_MS = 86_400_000;

    /// What the records of a changelog are.
    public enum Content {
        VALUES("compact"),
        /// Windows leave by age, and their last value counts.
        WINDOWS("compact,delete"),
        SESSIONS("compact,delete"),
        /// Entries of windows that are never overwritten, so that compaction finds nothing.
        DUPLICATES("delete"),
        /// Compaction must leave alone what belongs to the history.
        VERSIONS("compact");

        private final String cleanupPolicy;

        Content(String cleanupPolicy) {
            this.cleanupPolicy = cleanupPolicy;
        }
    }

    /// What a store of this builder needs; builders of programs make key-value stores.
    public static Changelog of(StoreBuilder<?> store) {
        return store instanceof StoreBuild<?> own ? own.changelog() : COMPACTED;
    }

    /// Whether a record is needless once the time in its key has expired.
    public boolean expires() {
        return content.cleanupPolicy.contains("delete");
    }

    /// Returns the time by which the store expires the entry of this key.
    public long timeOf(byte[] key) {
        assert expires() : content;
        return content == Content.SESSIONS ? SessionKey.end(key) : WindowKey.start(key);
    }

    /// The topic settings that Kafka Streams gives it.
    ///
    /// @param additionalMs kept longer than windows
    public Map<String, String> settings(long additionalMs) {
        Map<String, String> settings = new HashMap<>();
        settings.put("cleanup.policy", content.cleanupPolicy);
        settings.put("message.timestamp.type", "CreateTime");
        if (expires()) settings.put("retention.ms", String.valueOf(Times.sum(retentionMs, additionalMs)));
        if (content == Content.VERSIONS) {
            settings.put("min.compaction.lag.ms", String.valueOf(Times.sum(retentionMs, MARGIN_MS)));
        }
        return settings;
    }
}
