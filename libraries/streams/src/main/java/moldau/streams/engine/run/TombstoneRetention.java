package moldau.streams.engine.run;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.config.TopicConfig;
import moldau.client.engine.admin.AdminConfigs;
import moldau.streams.StreamsConfig;
import moldau.wire.message.DescribeConfigsResponse;

/// How long changelogs keep their tombstones. State that is older would keep the keys that were deleted since.
final class TombstoneRetention {
    private static final String POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;
    private static final String RETENTION = TopicConfig.DELETE_RETENTION_MS_CONFIG;
    /// Apache Kafka's default, which is shorter than ours.
    private static final String ASSUMED_MS = "86400000";

    private final Application application;
    private final List<String> topics;
    /// The configurations of the topics, which are fetched on first use.
    private Map<String, List<DescribeConfigsResponse.Config>> configs;

    TombstoneRetention(Application application, Collection<TopicPartition> changelogs) {
        this.application = application;
        this.topics = changelogs.stream().map(TopicPartition::topic).distinct().toList();
    }

    /// Whether the brokers report the settings of the topic to this user.
    boolean isKnown(String topic) {
        return value(topic, POLICY) != null && value(topic, RETENTION) != null;
    }

    /// Whether compaction may have removed a tombstone that was written so long ago.
    boolean mayHaveLost(String topic, long ageMs) {
        if (!isKnown(topic)) return ageMs > assumedMs(topic);
        return value(topic, POLICY).contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                && ageMs > Long.parseLong(value(topic, RETENTION));
    }

    /// Without the permission DescribeConfigs, a topic is taken to be compacted, and to be as the application makes it.
    private long assumedMs(String topic) {
        Object forAll = application.config().originals().get(StreamsConfig.topicPrefix(RETENTION));
        return Long.parseLong(application.lastPlan().subTopologies().stream()
                .flatMap(each -> each.changelogs().values().stream())
                .filter(each -> each.name().equals(topic) && !each.isSource()).findAny()
                .map(each -> each.given().getOrDefault(RETENTION, forAll == null ? ASSUMED_MS : forAll.toString()))
                .orElse(ASSUMED_MS).strip());
    }

    private String value(String topic, String key) {
        if (configs == null) {
            configs = application.admin().configs().ofEach(AdminConfigs.TOPIC, topics, List.of(POLICY, RETENTION));
        }
        for (DescribeConfigsResponse.Config each : configs.getOrDefault(topic, List.of())) {
            if (each.name().equals(key)) return each.value();
        }
        return null;
    }
}
