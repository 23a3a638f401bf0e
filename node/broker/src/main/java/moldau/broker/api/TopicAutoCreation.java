package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.Loop;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.GroupCoordinatorSettings;
import moldau.broker.config.ReplicationFit;
import moldau.broker.config.ShareGroupSettings;
import moldau.broker.config.TopicSettings;
import moldau.broker.config.TransactionSettings;
import moldau.broker.connection.Asker;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.wire.message.CreateTopicsRequest;

/// Creates missing topics through the controller: ordinary ones with the controller's defaults if
/// `auto.create.topics.enable` says so, internal ones always, with settings of their own (behaviours
/// 22, 23). A name is asked for once at a time. On one loop.
public final class TopicAutoCreation implements AutoCreation {
    private static final int VERSION = 7;
    private static final int TIMEOUT_MS = 30_000;

    private final ControllerChannel controller;
    private final Settings settings;
    private final Loop loop;
    private final TreeSet<String> underWay = new TreeSet<>();

    public TopicAutoCreation(ControllerChannel controller, Settings settings, Loop loop) {
        this.controller = controller;
        this.settings = settings;
        this.loop = loop;
    }

    @Override
    public void create(Set<String> names, Asker asker) {
        ask(names.stream().filter(CoordinatorTopics::has).toList(), Asker.SELF);
        ask(names.stream().filter(name -> !CoordinatorTopics.has(name)).toList(), asker);
    }

    private void ask(List<String> names, Asker asker) {
        var topics = new ArrayList<CreateTopicsRequest.Topic>(names.size());
        var mine = new TreeSet<String>();
        for (String name : names) {
            boolean wanted = CoordinatorTopics.has(name) || settings.get(BrokerSettings.AUTO_CREATE_TOPICS_ENABLE);
            if (wanted && underWay.add(name)) {
                topics.add(topic(name));
                mine.add(name);
            }
        }
        if (topics.isEmpty()) return;
        var question = CreateTopicsRequest.DEFAULT.withTopics(topics).withTimeoutMs(TIMEOUT_MS);
        controller.ask(asker, question, VERSION, loop, _ -> underWay.removeAll(mine));
    }

    private CreateTopicsRequest.Topic topic(String name) {
        return switch (name) {
            case CoordinatorTopics.OFFSETS -> internal(name,
                    settings.get(GroupCoordinatorSettings.OFFSETS_TOPIC_NUM_PARTITIONS),
                    GroupCoordinatorSettings.OFFSETS_TOPIC_REPLICATION_FACTOR,
                    List.of(config(TopicSettings.CLEANUP_POLICY.key(), "compact"),
                            config(TopicSettings.COMPRESSION_TYPE.key(), "producer"),
                            config(TopicSettings.SEGMENT_BYTES.key(),
                                    settings.get(GroupCoordinatorSettings.OFFSETS_TOPIC_SEGMENT_BYTES))));
            case CoordinatorTopics.TRANSACTIONS -> internal(name,
                    settings.get(TransactionSettings.TRANSACTION_STATE_LOG_NUM_PARTITIONS),
                    TransactionSettings.TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
                    List.of(config(TopicSettings.CLEANUP_POLICY.key(), "compact"),
                            config(TopicSettings.COMPRESSION_TYPE.key(), "uncompressed"),
                            minimum(TransactionSettings.TRANSACTION_STATE_LOG_MIN_ISR),
                            config(TopicSettings.SEGMENT_BYTES.key(),
                                    settings.get(TransactionSettings.TRANSACTION_STATE_LOG_SEGMENT_BYTES)),
                            config(TopicSettings.UNCLEAN_LEADER_ELECTION_ENABLE.key(), false)));
            case CoordinatorTopics.SHARES -> internal(name,
                    settings.get(ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS),
                    shareStateReplication(),
                    List.of(config(TopicSettings.CLEANUP_POLICY.key(), "delete"),
                            config(TopicSettings.COMPRESSION_TYPE.key(), "producer"),
                            config(TopicSettings.RETENTION_MS.key(), -1),
                            config(TopicSettings.RETENTION_BYTES.key(), -1),
                            minimum(ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR),
                            config(TopicSettings.SEGMENT_BYTES.key(),
                                    settings.get(ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_SEGMENT_BYTES))));
            default -> CreateTopicsRequest.Topic.DEFAULT
                    .withName(name)
                    .withNumPartitions(given(BrokerSettings.NUM_PARTITIONS))
                    .withReplicationFactor((short) given(BrokerSettings.DEFAULT_REPLICATION_FACTOR));
        };
    }

    /// Without a persister Kafka makes no such topic, so its queues run on fewer brokers than that would need. Here
    /// the state is kept all the same, as any topic is.
    private Setting<? extends Number> shareStateReplication() {
        return settings.get(ShareGroupSettings.GROUP_SHARE_PERSISTER_CLASS_NAME).isEmpty()
                ? BrokerSettings.DEFAULT_REPLICATION_FACTOR
                : ShareGroupSettings.SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR;
    }

    /// What this broker was told; -1, the controller's default, if it was told nothing.
    private int given(Setting<Integer> setting) {
        return settings.isGiven(setting) ? settings.get(setting) : -1;
    }

    private CreateTopicsRequest.Topic internal(String name, int partitions, Setting<? extends Number> replication,
            List<CreateTopicsRequest.Config> configs) {
        return CreateTopicsRequest.Topic.DEFAULT
                .withName(name)
                .withNumPartitions(partitions)
                .withReplicationFactor(settings.get(replication).shortValue())
                .withIsFitted(!settings.isGiven(replication))
                .withConfigs(configs);
    }

    private CreateTopicsRequest.Config minimum(Setting<?> setting) {
        return config(TopicSettings.MIN_INSYNC_REPLICAS.key(), ReplicationFit.minimum(settings, setting));
    }

    private static CreateTopicsRequest.Config config(String name, Object value) {
        return new CreateTopicsRequest.Config(name, value.toString());
    }
}
