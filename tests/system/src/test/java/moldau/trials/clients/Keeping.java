package moldau.trials.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// What a program does that keeps topics and groups in order with Apache Kafka's admin client, and all that it sees
/// of it. Its twin has other imports and has to see the same.
public final class Keeping implements BiFunction<String, String, List<String>> {
    private final List<String> seen = new ArrayList<>();
    private String topic;
    private Admin admin;

    /// @param address of a broker
    /// @param topic that is not there
    @Override
    public List<String> apply(String address, String topic) {
        this.topic = topic;
        var settings = new Properties();
        settings.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        try (Admin opened = Admin.create(settings)) {
            admin = opened;
            topics();
            configs();
            write(address);
            records();
            groups(address);
            deletions();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return seen;
    }

    private void say(Object... parts) {
        var line = new StringBuilder();
        for (Object each : parts) line.append(line.isEmpty() ? "" : " ").append(each);
        seen.add(line.toString().replace(topic, "TOPIC"));
    }

    private void attempt(KafkaFuture<?> future) throws InterruptedException {
        try {
            say("came to", future.get());
        } catch (ExecutionException e) {
            say("refused", e.getCause().getClass().getSimpleName());
        }
    }

    private void topics() throws InterruptedException, ExecutionException {
        var wanted = new NewTopic(topic, 2, (short) 1).configs(Map.of(TopicConfig.RETENTION_MS_CONFIG, "60000"));
        attempt(admin.createTopics(List.of(wanted), new CreateTopicsOptions().validateOnly(true)).all());
        var made = admin.createTopics(List.of(wanted, new NewTopic(topic + "!", 1, (short) 1)));
        attempt(made.values().get(topic));
        attempt(made.values().get(topic + "!"));
        say(made.numPartitions(topic).get(), made.replicationFactor(topic).get(),
                made.config(topic).get().get(TopicConfig.RETENTION_MS_CONFIG).value());
        attempt(admin.createTopics(List.of(wanted)).all());
        attempt(admin.createTopics(List.of(new NewTopic(topic + "-many", 1, (short) 7))).all());
        var plain = new NewTopic(topic + "-default", Optional.empty(), Optional.empty());
        attempt(admin.createTopics(List.of(plain)).all());
        attempt(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(3))).all());
        attempt(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(1))).all());
        var names = new TreeSet<>(admin.listTopics().names().get());
        names.removeIf(each -> !each.startsWith(topic));
        say("topics", names);
        say("internal", admin.listTopics(new ListTopicsOptions().listInternal(true)).namesToListings().get()
                .get(topic).isInternal());
        TopicDescription described = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
        say(described.name(), described.isInternal(), described.topicId().equals(made.topicId(topic).get()));
        for (var each : described.partitions()) {
            say(each.partition(), each.leader().id(), each.replicas().size(), each.isr().size());
        }
        attempt(admin.describeTopics(List.of(topic + "-none")).topicNameValues().get(topic + "-none"));
        var cluster = admin.describeCluster();
        say(cluster.nodes().get().size(), cluster.controller().get().id(), cluster.clusterId().get().length());
        attempt(admin.electLeaders(ElectionType.PREFERRED, Set.of(new TopicPartition(topic + "-none", 0))).all());
        var partition = new TopicPartition(topic, 0);
        attempt(admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).all());
        int broker = cluster.controller().get().id();
        attempt(admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all());
        attempt(admin.alterPartitionReassignments(
                Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(broker))))).all());
        say("moving", admin.listPartitionReassignments().reassignments().get());
        var directories = admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker).values();
        for (var each : directories) say(each.error(), each.replicaInfos().containsKey(partition), each.isCordoned());
    }

    private void configs() throws InterruptedException, ExecutionException {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        attempt(admin.incrementalAlterConfigs(Map.of(resource, List.of(
                new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.APPEND),
                new AlterConfigOp(new ConfigEntry("retention.ms", null), AlterConfigOp.OpType.DELETE)))).all());
        attempt(admin.incrementalAlterConfigs(Map.of(resource, List.of(
                new AlterConfigOp(new ConfigEntry("retention.ms", "soon"), AlterConfigOp.OpType.SET)))).all());
        var configs = admin.describeConfigs(List.of(resource), new DescribeConfigsOptions().includeSynonyms(true))
                .all().get().get(resource);
        for (String each : List.of("cleanup.policy", "retention.ms", "segment.bytes")) {
            ConfigEntry entry = configs.get(each);
            say(each, entry.value(), entry.source(), entry.isDefault(), entry.isReadOnly(), entry.isSensitive(),
                    entry.type(), entry.synonyms().size());
        }
        attempt(admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic + "-none"))).all());
    }

    private void write(String address) {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", address), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>(topic, i % 3, 1_000L * (i + 1), "key", "value"));
            }
        }
    }

    private void records() throws InterruptedException, ExecutionException {
        var partition = new TopicPartition(topic, 1);
        for (var each : Arrays.asList(OffsetSpec.earliest(), OffsetSpec.latest(), OffsetSpec.maxTimestamp(),
                OffsetSpec.forTimestamp(10_000), OffsetSpec.forTimestamp(1_000_000))) {
            var found = admin.listOffsets(Map.of(partition, each)).partitionResult(partition).get();
            say("offset", found.offset(), found.timestamp());
        }
        say("begins", admin.deleteRecords(Map.of(new TopicPartition(topic + "-default", 0),
                RecordsToDelete.beforeOffset(0))).lowWatermarks().values().iterator().next().get().lowWatermark());
        attempt(admin.deleteRecords(Map.of(new TopicPartition(topic + "-default", 0),
                RecordsToDelete.beforeOffset(99))).all());
    }

    private void groups(String address) throws InterruptedException, ExecutionException {
        String group = topic + "-group";
        var partition = new TopicPartition(topic, 0);
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "group.id", group, "client.id", "reader",
                "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) continue;
            ConsumerGroupDescription described = admin.describeConsumerGroups(List.of(group)).all().get().get(group);
            say(described.groupId(), described.groupState(), described.type(), described.partitionAssignor(),
                    described.isSimpleConsumerGroup(), described.coordinator().id());
            for (MemberDescription each : described.members()) {
                say(each.clientId(), each.groupInstanceId(), each.assignment().topicPartitions().size());
            }
            attempt(admin.deleteConsumerGroups(List.of(group)).all());
        }
        for (var each : admin.listGroups(ListGroupsOptions.forConsumerGroups()).all().get()) {
            if (each.groupId().equals(group)) say(each.groupId(), each.type(), each.protocol(), each.groupState());
        }
        attempt(admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(4, "by hand"))).all());
        OffsetAndMetadata offset = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()
                .get(partition);
        say(offset.offset(), offset.metadata());
        attempt(admin.deleteConsumerGroupOffsets(group, Set.of(partition)).partitionResult(partition));
        say(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().containsKey(partition));
        attempt(admin.deleteConsumerGroups(List.of(group)).all());
        attempt(admin.describeConsumerGroups(List.of(group)).all());
    }

    private void deletions() throws InterruptedException {
        attempt(admin.deleteTopics(List.of(topic, topic + "-default")).all());
        attempt(admin.deleteTopics(List.of(topic)).all());
    }
}
