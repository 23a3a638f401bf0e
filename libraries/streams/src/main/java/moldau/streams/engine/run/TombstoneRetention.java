package moldau.streams.engine.run;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.config.TopicConfig;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.DescribeConfigsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How long changelogs keep their tombstones. State that is older would keep the keys that were deleted since.
final class TombstoneRetention {
    private static final Logger LOG = LoggerFactory.getLogger(TombstoneRetention.class);
    private static final String POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;
    private static final String RETENTION = TopicConfig.DELETE_RETENTION_MS_CONFIG;

    private final ClusterAdmin admin;
    private final List<String> topics;
    /// The configurations of the topics, which are fetched on first use.
    private Map<String, List<DescribeConfigsResponse.Config>> configs;

    TombstoneRetention(ClusterAdmin admin, Collection<TopicPartition> changelogs) {
        this.admin = admin;
        this.topics = changelogs.stream().map(TopicPartition::topic).distinct().toList();
    }

    /// Whether the brokers report the settings of the topic to this user.
    boolean isKnown(String topic) {
        return value(topic, POLICY) != null && value(topic, RETENTION) != null;
    }

    /// Whether compaction may have removed a tombstone that was written so long ago; false if that is not known.
    boolean mayHaveLost(String topic, long ageMs) {
        if (!isKnown(topic)) {
            LOG.info("The age of local state is not compared with {} of {}. That needs the permission DescribeConfigs"
                    + " on the topic.", RETENTION, topic);
            return false;
        }
        return value(topic, POLICY).contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                && ageMs > Long.parseLong(value(topic, RETENTION));
    }

    private String value(String topic, String key) {
        if (configs == null) configs = admin.configs().ofEach(AdminConfigs.TOPIC, topics, List.of(POLICY, RETENTION));
        for (DescribeConfigsResponse.Config each : configs.getOrDefault(topic, List.of())) {
            if (each.name().equals(key)) return each.value();
        }
        return null;
    }
}
