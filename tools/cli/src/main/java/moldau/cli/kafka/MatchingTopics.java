package moldau.cli.kafka;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.base.settings.Settings;
import moldau.cli.session.ClusterClients;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ConnectionSettings;
import moldau.wire.message.MetadataResponse;

/// Assigns the topics that match `--include` to a consumer without a group, also those that are created later.
final class MatchingTopics {
    private final Consumer consumer;
    private final ClusterClients cluster;
    private final Pattern wanted;
    private final boolean withInternal;
    private final long everyMs;
    private final Set<String> known = new HashSet<>();
    private long lastMs;

    MatchingTopics(Consumer consumer, ClusterClients cluster, Pattern wanted) {
        this.consumer = consumer;
        this.cluster = cluster;
        this.wanted = wanted;
        withInternal = cluster.settings().getOrDefault("exclude.internal.topics", "").strip().equalsIgnoreCase("false");
        everyMs = Settings.parse(ConnectionSettings.TABLE, cluster.settings()).orThrow()
                .get(ConnectionSettings.METADATA_MAX_AGE_MS);
    }

    /// Adds the matching topics that the consumer does not read yet, and returns their partitions.
    List<TopicPartition> assignNew() {
        lastMs = nowMs();
        var added = new ArrayList<TopicPartition>();
        for (MetadataResponse.Topic each : cluster.admin().topics().list()) {
            boolean isWanted = wanted.matcher(each.name()).matches() && (withInternal || !each.isInternal());
            if (!isWanted || !known.add(each.name())) continue;
            for (int i = 0; i < each.partitions().size(); i++) added.add(new TopicPartition(each.name(), i));
            consumer.assignAdded(each.name(), each.partitions().size());
        }
        var all = new HashSet<>(consumer.assignment());
        if (all.addAll(added)) consumer.assign(all);
        return added;
    }

    /// Looks for new topics every `metadata.max.age.ms`. All their records were written while the consumer was running,
    /// so it reads them from the first.
    void assignLater() {
        if (nowMs() - lastMs < everyMs) return;
        try {
            consumer.seekToBeginning(assignNew());
        } catch (Unreachable _) {
            // The consumer outlasts an outage, and the next look finds what this one has missed.
        }
    }

    private long nowMs() {
        return cluster.admin().nowMs();
    }
}
