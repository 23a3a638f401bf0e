package moldau.trials.simulation;

import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Sorted;

/// Under which of a topic's settings its records may be gone.
///
/// @param retentionMs as `retention.ms`; -1 for ever
/// @param retentionBytes as `retention.bytes`; -1 for no limit
record Terms(boolean compacts, boolean deletes, long retentionMs, long retentionBytes) {
    /// Clocks jump by up to an hour, several times: what is to stay for longer is not yet old.
    private static final long SAFE_MS = 86_400_000;
    private static final long WEEK_MS = 7 * SAFE_MS;

    static Terms of(ClusterImage image, String topic) {
        Sorted<String, String> config = image.config(ConfigResource.topic(topic));
        String policy = config.has("cleanup.policy") ? config.get("cleanup.policy") : "delete";
        return new Terms(policy.contains("compact"), policy.contains("delete"),
                number(config, "retention.ms", WEEK_MS), number(config, "retention.bytes", -1));
    }

    private static long number(Sorted<String, String> config, String key, long preset) {
        return config.has(key) ? Long.parseLong(config.get(key)) : preset;
    }

    /// Whether any segment may be old enough to go.
    boolean expires() {
        return deletes && retentionMs >= 0 && retentionMs < SAFE_MS;
    }

    /// Whether segments go because there are others.
    boolean isBounded() {
        return deletes && retentionBytes >= 0;
    }
}
