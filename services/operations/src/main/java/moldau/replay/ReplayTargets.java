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
    private final Map<String, Known> topics = new HashMap<>();
    /// Null until it is needed.
    private Boolean mayHaveTransactions;

    /// Each fact about a topic is looked up when it is first needed.
    private static final class Known {
        private int partitions = -1;
        private int batchBytesMax = -1;
        private Compaction compaction;
        private Map<String, String> settings;
    }

    ReplayTargets(ClusterAdmin admin, String journal) {
        this.admin = admin;
        this.journal = journal;
    }

    private Known known(String topic) {
        if (topics.get(topic) instanceof Known known) return known;
        if (topics.size() >= TOPICS_MAX) {
            throw new ReplayFailure("The dead letters name more than " + TOPICS_MAX + " topics. Choose fewer offsets.");
        }
        var known = new Known();
        topics.put(topic, known);
        return known;
    }

    /// Returns 0 for a topic that does not exist, is internal, or is hidden from the caller.
    int partitions(String topic) {
        Known known = known(topic);
        if (known.partitions < 0) known.partitions = lookUpPartitions(topic);
        return known.partitions;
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
        Known known = known(topic);
        if (known.compaction == null) known.compaction = Compaction.of(admin, topic);
        return known.compaction;
    }

    /// Returns how long a topic keeps a tombstone at least, or Kafka's default if its settings are hidden.
    long tombstoneMs(String topic) {
        return Long.parseLong(settings(topic).getOrDefault(TOMBSTONE_MS, USUAL_TOMBSTONE_MS).strip());
    }

    /// Returns the size of the largest batch that a topic takes, or Kafka's default if its settings are hidden.
    int batchBytesMax(String topic) {
        Known known = known(topic);
        if (known.batchBytesMax < 0) {
            known.batchBytesMax = Integer.parseInt(settings(topic).getOrDefault(BYTES_MAX, USUAL_BYTES_MAX).strip());
        }
        return known.batchBytesMax;
    }

    private Map<String, String> settings(String topic) {
        Known known = known(topic);
        if (known.settings == null) {
            known.settings = CarriedSettings.values(admin.configs()
                    .ofEach(AdminConfigs.TOPIC, List.of(topic), List.of(TOMBSTONE_MS, BYTES_MAX))
                    .getOrDefault(topic, List.of()));
        }
        return known.settings;
    }
}
