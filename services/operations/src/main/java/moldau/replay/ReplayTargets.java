package moldau.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.Compaction;
import moldau.wire.Errors;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.MetadataResponse;

/// What a replay has looked up about the topics that it writes to, or that dead letters name.
final class ReplayTargets {
    /// The limit on distinct topics to look up. Their names come from headers, so a producer of dead letters could
    /// invent any number.
    private static final int TOPICS_MAX = 1_000;
    private static final String TRANSACTIONS = "__transaction_state";
    private static final String TOMBSTONE_MS = "delete.retention.ms";
    private static final String USUAL_TOMBSTONE_MS = "86400000";
    private static final String BYTES_MAX = "max.message.bytes";
    private static final String USUAL_BYTES_MAX = "1048588";

    private final ClusterAdmin admin;
    private final String journal;
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final Map<String, Map<String, String>> settings = new HashMap<>();
    private final Map<String, Compaction> compactions = new HashMap<>();
    /// Null until it is needed.
    private Boolean mayHaveTransactions;

    ReplayTargets(ClusterAdmin admin, String journal) {
        this.admin = admin;
        this.journal = journal;
    }

    /// Returns 0 for a topic that does not exist, is internal, or is hidden from the caller.
    int partitions(String topic) {
        if (partitionCounts.size() > TOPICS_MAX) {
            throw new ReplayFailure("The dead letters name more than " + TOPICS_MAX + " topics. Choose fewer offsets.");
        }
        return partitionCounts.computeIfAbsent(topic, this::lookUpPartitions);
    }

    private int lookUpPartitions(String name) {
        if (!name.matches("[\\w.-]{1,249}") || name.equals(journal)) return 0;
        try {
            MetadataResponse.Topic topic = admin.topics().find(name);
            return topic == null || topic.isInternal() ? 0 : topic.partitions().size();
        } catch (Refused e) {
            if (e.code() == Errors.TOPIC_AUTHORIZATION_FAILED || e.code() == Errors.INVALID_TOPIC_EXCEPTION) return 0;
            throw e;
        }
    }

    boolean exists(TopicPartition partition) {
        return partition != null && partition.partition() < partitions(partition.topic());
    }

    /// Brokers create the topic of transactions for the first one, so without it nothing was ever aborted.
    boolean mayHaveTransactions() {
        try {
            if (mayHaveTransactions == null) mayHaveTransactions = admin.topics().find(TRANSACTIONS) != null;
        } catch (Refused _) {
            mayHaveTransactions = true;
        }
        return mayHaveTransactions;
    }

    Compaction compaction(String topic) {
        return compactions.computeIfAbsent(topic, _ -> Compaction.of(admin, topic));
    }

    /// Returns how long a topic keeps a tombstone at least, or Kafka's default if its settings are hidden.
    long tombstoneMs(String topic) {
        return Long.parseLong(settings(topic).getOrDefault(TOMBSTONE_MS, USUAL_TOMBSTONE_MS).strip());
    }

    /// Returns the size of the largest batch that a topic takes, or Kafka's default if its settings are hidden.
    int batchBytesMax(String topic) {
        return Integer.parseInt(settings(topic).getOrDefault(BYTES_MAX, USUAL_BYTES_MAX).strip());
    }

    private Map<String, String> settings(String topic) {
        return settings.computeIfAbsent(topic, _ -> CarriedSettings.values(admin
                .configs().ofEach(AdminConfigs.TOPIC, List.of(topic), List.of(TOMBSTONE_MS, BYTES_MAX))
                .getOrDefault(topic, List.of())));
    }
}
