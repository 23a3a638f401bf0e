package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Apache Kafka's consumer jumps to the end where it has no usable offset, so the broker gives its group one. Each
/// topic here has a group of the same name.
@Tag("long")
class NoSkippedRecordsTest {
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SASL_ADDRESS = "127.0.0.1:" + FreePort.next();

    private static TestNode node;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path home) {
        node = TestNode.alone(home, Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://" + SASL_ADDRESS
                        + ",CONTROLLER://127.0.0.1:" + FreePort.next(),
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", LOGIN + "user_broker=\"tea\" user_ann=\"tea\";",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS", "group.initial.rebalance.delay.ms", "0"));
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap("PLAINTEXT")));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    private static Uuid create(String topic) throws Exception {
        var id = admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).topicId(topic).get();
        return Uuid.parse(id.toString());
    }

    private static void write(String topic, int partition, String... values) throws Exception {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", node.bootstrap("PLAINTEXT")),
                new StringSerializer(), new StringSerializer())) {
            for (String each : values) producer.send(new ProducerRecord<>(topic, partition, null, each)).get();
        }
    }

    /// Runs the topic's application until it has a position in each partition and is at their ends.
    private static Set<String> read(String topic, int partitions, Map<String, String> more) {
        var settings = new HashMap<String, Object>(more);
        settings.putAll(Map.of("bootstrap.servers", node.bootstrap("PLAINTEXT"), "group.id", topic));
        var got = new TreeSet<String>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            Await.until("the end of " + topic, () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(each -> got.add(each.value()));
                return consumer.assignment().size() == partitions && consumer.endOffsets(consumer.assignment())
                        .entrySet().stream().allMatch(end -> consumer.position(end.getKey()) == end.getValue());
            });
        }
        return got;
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aGroupGetsAllThatIsStoredWhateverHappensWhileItIsStopped(String protocol) throws Exception {
        String topic = "orders-" + protocol;
        Map<String, String> settings = Map.of("group.protocol", protocol);
        create(topic);
        write(topic, 0, "before the group");
        assertEquals(Set.of(), read(topic, 1, settings));

        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all().get();
        write(topic, 1, "added");
        assertEquals(Set.of("added"), read(topic, 2, settings));

        write(topic, 0, "deleted", "left");
        admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(2))).all().get();
        assertEquals(Set.of("left"), read(topic, 2, settings));

        admin.deleteTopics(List.of(topic)).all().get();
        create(topic);
        write(topic, 0, "anew");
        assertEquals(Set.of("anew"), read(topic, 1, settings));
    }

    /// The consumer does not poll between the two topics, so only their leader epochs tell it of the change.
    @ParameterizedTest
    @CsvSource({"classic, 1", "classic, 3", "consumer, 3"})
    void aRunningConsumerReadsARecreatedTopicFromItsStart(String protocol, int count) throws Exception {
        String topic = "running-" + protocol + count;
        String[] news = IntStream.range(0, count).mapToObj(each -> "new " + each).toArray(String[]::new);
        var got = new ArrayList<String>();
        create(topic);
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", node.bootstrap("PLAINTEXT"),
                "group.id", topic, "group.protocol", protocol), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            write(topic, 0, "before the group");
            Await.until("a position", () -> consumer.poll(Duration.ofMillis(50)).isEmpty()
                    && consumer.assignment().size() == 1 && consumer.position(new TopicPartition(topic, 0)) == 1);
            write(topic, 0, "old");
            Await.until("the old record", () -> !consumer.poll(Duration.ofMillis(50)).isEmpty());

            admin.deleteTopics(List.of(topic)).all().get();
            create(topic);
            write(topic, 0, news);

            Await.equal(List.of(news), () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(each -> got.add(each.value()));
                return got;
            });
        }
    }

    /// Like librdkafka, this consumer commits nothing in a partition from which it has got no record.
    @Test
    void aGroupThatHasFoundATopicEmptyGetsItsFirstRecords() throws Exception {
        Map<String, String> settings = Map.of("enable.auto.commit", "false");
        create("quiet");
        read("quiet", 1, settings);

        write("quiet", 0, "first");

        assertEquals(Set.of("first"), read("quiet", 1, settings));
    }

    @Test
    void brokersNeedOnlyClusterActionToAskEachOther() throws Exception {
        Uuid id = create("guarded");
        write("guarded", 0, "one");
        admin.createAcls(List.of(new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry("User:broker", "*", AclOperation.CLUSTER_ACTION, AclPermissionType.ALLOW))))
                .all().get();
        var unread = DescribeClusterRequest.DEFAULT.withUnreadOfTopics(List.of(id));

        try (ClusterAdmin broker = as("broker"); ClusterAdmin ann = as("ann")) {
            Await.equal(1L, () -> end(broker, List.of(id)).offset());
            assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, end(broker, List.of(new Uuid(7, 7))).errorCode());
            assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, end(broker, List.of()).errorCode());
            assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, end(ann, List.of(id)).errorCode());
            assertEquals(List.of(), broker.links().askAny(unread, DescribeClusterResponse.class).unread().offsets());
            assertEquals(Errors.CLUSTER_AUTHORIZATION_FAILED,
                    ann.links().askAny(unread, DescribeClusterResponse.class).errorCode());
        }
    }

    private static ClusterAdmin as(String user) {
        return ClusterAdmin.open(Map.of("bootstrap.servers", SASL_ADDRESS, "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "sasl.jaas.config", LOGIN + "username=\"" + user + "\" password=\"tea\";"));
    }

    private static ListOffsetsResponse.Partition end(ClusterAdmin asking, List<Uuid> ids) {
        var topic = new ListOffsetsRequest.Topic("guarded", List.of(new ListOffsetsRequest.Partition(0, -1, -1)));
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1).withTopics(List.of(topic)).withTopicIds(ids);
        return asking.links().askAny(request, ListOffsetsResponse.class).topics().getFirst().partitions().getFirst();
    }
}
