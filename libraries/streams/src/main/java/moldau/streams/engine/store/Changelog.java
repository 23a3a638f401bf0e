package moldau.streams.engine.store;

import java.util.HashMap;
import java.util.Map;
import moldau.streams.state.StoreBuilder;

/// What the topic that a store is written to needs of the brokers.
///
/// @param cleaning the topic's `cleanup.policy`
/// @param retentionMs how long the store keeps entries; negative if they do not age
public record Changelog(String cleaning, long retentionMs) {
    /// The last value of each key counts.
    public static final Changelog COMPACTED = new Changelog("compact", -1);

    /// Windows leave by age, and their last value counts.
    static Changelog windows(long retentionMs) {
        return new Changelog("compact,delete", retentionMs);
    }

    /// Entries are never overwritten, so that compaction finds nothing.
    static Changelog duplicates(long retentionMs) {
        return new Changelog("delete", retentionMs);
    }

    /// Compaction must leave alone what belongs to the history.
    static Changelog versions(long historyMs) {
        return new Changelog("compact", historyMs);
    }

    /// Longer than the history, so that only versions nobody can ask for go.
    private static final long HISTORY_EXTRA_MS = 86_400_000;

    /// What a store of this builder needs; builders of programs make key-value stores.
    public static Changelog of(StoreBuilder<?> store) {
        return store instanceof StoreBuild<?> own ? own.changelog() : COMPACTED;
    }

    /// Topic settings.
    ///
    /// @param windowRetentionMs kept longer than windows, for clocks that differ
    public Map<String, String> settings(long windowRetentionMs) {
        Map<String, String> settings = new HashMap<>();
        settings.put("cleanup.policy", cleaning);
        settings.put("message.timestamp.type", "CreateTime");
        if (retentionMs < 0) return settings;
        if (cleaning.contains("delete")) {
            settings.put("retention.ms", String.valueOf(Times.sum(retentionMs, windowRetentionMs)));
        } else {
            settings.put("min.compaction.lag.ms", String.valueOf(Times.sum(retentionMs, HISTORY_EXTRA_MS)));
        }
        return settings;
    }
}
