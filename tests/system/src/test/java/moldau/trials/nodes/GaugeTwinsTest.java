package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.tools.attach.VirtualMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import moldau.broker.metadata.Format;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A metric with Kafka's name has Kafka's value: two clusters go through the same incidents, and the gauges that public
/// alerts use are compared over JMX. `-Dgauges.home=DIRECTORY` keeps the logs of both, to read them side by side.
@Tag("long")
@Tag("slow")
@Tag("mixed")
@Timeout(900)
class GaugeTwinsTest {

    private static final TopicPartition MOVED = new TopicPartition("moved", 0);
    private static final String REPLICAS = "kafka.server:type=ReplicaManager,name=";
    private static final String GROUPS = "kafka.coordinator.group:type=GroupMetadataManager,name=";
    private static final List<String> GAUGES = Stream.of(
            each(REPLICAS, "UnderReplicatedPartitions UnderMinIsrPartitionCount AtMinIsrPartitionCount LeaderCount"
                    + " PartitionCount OfflineReplicaCount ReassigningPartitions PartitionsWithLateTransactionsCount"
                    + " ProducerIdCount"),
            each("kafka.controller:type=KafkaController,name=", "ActiveControllerCount OfflinePartitionsCount"
                    + " ActiveBrokerCount FencedBrokerCount ControlledShutdownBrokerCount GlobalTopicCount"
                    + " GlobalPartitionCount PreferredReplicaImbalanceCount BrokerRegistrationState,*"),
            each(GROUPS, "NumGroups NumGroupsEmpty NumGroupsStable NumGroupsPreparingRebalance NumOffsets"),
            each("kafka.server:type=KafkaServer,name=", "BrokerState ClusterId"),
            each("kafka.server:type=ReplicaFetcherManager,clientId=Replica,name=", "MaxLag FailedPartitionsCount"),
            each("kafka.log:type=", "LogManager,name=OfflineLogDirectoryCount Log,name=Log*Offset,topic=orders,*"),
            Stream.of("kafka.cluster:type=Partition,*")).flatMap(each -> each).toList();
    /// By how much our gauges differ while `moved` is reassigned. Apache Kafka counts the new replica for the minimum
    /// at once, and so rejects writes. We count it once it has been in sync, and so must not ring that alert.
    private static final Map<String, Integer> WHILE_MOVING = Map.of(
            "kafka.cluster:type=Partition,name=UnderMinIsr,topic=moved,partition=0", -1,
            "kafka.cluster:type=Partition,name=AtMinIsr,topic=moved,partition=0", 1,
            REPLICAS + "UnderMinIsrPartitionCount", -1,
            REPLICAS + "AtMinIsrPartitionCount", 1);

    @TempDir
    Path dir;

    private final List<String> differences = new ArrayList<>();
    private Twin ours;
    private Twin apaches;

    private interface Step {
        void take(Twin twin) throws Exception;
    }

    /// Node 1 is broker and controller, and is the one that is watched.
    private static final class Twin implements AutoCloseable {
        final NodeProcess first;
        final NodeProcess second;
        final List<AutoCloseable> clients = new ArrayList<>();
        Admin admin;
        MBeanServerConnection beans;
        KafkaConsumer<String, String> consumer;

        Twin(Make make, Path home) {
            int[] ports = {FreePort.next(), FreePort.next()};
            String voters = "1@127.0.0.1:" + ports[1];
            var settings = new HashMap<>(Map.of("controller.quorum.voters", voters, "replica.fetch.max.bytes", "100000",
                    "replica.fetch.response.max.bytes", "100000", "broker.session.timeout.ms", "60000"));
            for (String each : List.of("offsets.topic.", "transaction.state.log.")) {
                settings.putAll(Map.of(each + "num.partitions", "1", each + "replication.factor", "1"));
            }
            settings.putAll(Map.of("transaction.state.log.min.isr", "1", "moldau.http.listeners", ""));
            first = NodeProcess.both(make, 1, ports, home.resolve(make + "-1"), Format.Quorum.None.FIXED, settings);
            second = NodeProcess.broker(make, 2, voters, home.resolve(make + "-2"), settings);
        }

        void start() throws Exception {
            first.start();
            admin = kept(Admin.create(Map.of("bootstrap.servers", first.bootstrap())));
            // The internal topics are created while node 1 is alone, so that both clusters have them there.
            admin.listConsumerGroupOffsets("billing").all().get();
            admin.fenceProducers(List.of("payer")).all().get();
            second.start();
            while (admin.describeCluster().nodes().get().size() < 2) Await.pause();
            VirtualMachine machine = VirtualMachine.attach(Long.toString(first.pid()));
            beans = kept(JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent())))
                    .getMBeanServerConnection();
            machine.detach();
        }

        <T extends AutoCloseable> T kept(T client) {
            clients.addFirst(client);
            return client;
        }

        KafkaProducer<String, String> producer(Map<String, String> more) {
            var settings = new HashMap<String, Object>(more);
            settings.put("bootstrap.servers", first.bootstrap());
            return kept(new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()));
        }

        KafkaConsumer<String, String> member(String clientId) {
            var member = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", first.bootstrap(),
                    "group.id", "billing", "client.id", clientId, "enable.auto.commit", "false",
                    "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer());
            kept(() -> member.close(CloseOptions.timeout(Duration.ZERO)));
            member.subscribe(List.of("orders"));
            return member;
        }

        void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name),
                    List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
        }

        Map<ObjectName, String> gauges() throws Exception {
            var values = new HashMap<ObjectName, String>();
            for (String pattern : GAUGES) {
                for (ObjectName each : beans.queryNames(new ObjectName(pattern), null)) {
                    values.put(each, String.valueOf(beans.getAttribute(each, "Value")));
                }
            }
            return values;
        }

        @Override
        public void close() throws Exception {
            try (first; second) {
                for (AutoCloseable each : clients) each.close();
            }
        }
    }

    private static Stream<String> each(String prefix, String names) {
        return Stream.of(names.split(" ")).map(name -> prefix + name);
    }

    @Test
    void theGaugesAgreeThroughFourIncidents() throws Exception {
        Path home = Path.of(System.getProperty("gauges.home", dir.toString()));
        try (var _ = ours = new Twin(Make.MOLDAU, home); var _ = apaches = new Twin(Make.APACHE, home)) {
            compareAfter(GaugeTwinsTest::begin, REPLICAS + "PartitionCount", 7);
            compareAfter(GaugeTwinsTest::moveSlowly, REPLICAS + "ReassigningPartitions", 1);
            compareAfter(GaugeTwinsTest::rebalance, GROUPS + "NumGroupsPreparingRebalance", 1);
            compareAfter(twin -> twin.consumer.close(), GROUPS + "NumGroupsPreparingRebalance", 0);
            compareAfter(GaugeTwinsTest::hang, REPLICAS + "PartitionsWithLateTransactionsCount", 1);
            compareAfter(twin -> twin.second.stop(), REPLICAS + "UnderReplicatedPartitions", 3);
            assertEquals("", String.join("\n", differences));

            String other = apaches.first.bootstrap();
            assertTrue(CommandOutput.of(other, "clients").err().contains("it runs Apache Kafka"));
            apaches.admin.alterConsumerGroupOffsets("idle", Map.of(MOVED, new OffsetAndMetadata(1),
                    new TopicPartition("lone", 0), new OffsetAndMetadata(0))).all().get();
            var explained = CommandOutput.of(other, "group", "explain", "idle", "-o", "json");
            assertEquals(Set.of("no-members", "no-leader"), explained.causes());
            assertTrue(explained.out().contains("were not checked"), explained.out());

            var info = new ObjectName("kafka.server:type=app-info,id=1");
            assertEquals(apaches.beans.getAttribute(info, "Version"), ours.beans.getAttribute(info, "Version"));
            String log = Files.readString(ours.first.log());
            for (String each : List.of("(client first at 127.0.0.1) joined", "rebalanced (generation 1 with 1 member)",
                    "(client first at 127.0.0.1) left; its reason: the consumer is being closed",
                    "Topic orders was created", "Settings of topic moved changed: follower.replication.throttled",
                    "A reassignment adds [2] and removes [1] for moved-0", "Broker 2 is fenced",
                    "The leader changed from 2 to 1 for orders-1", "The leader changed from 2 to none for lone-0",
                    "Node 1 is the active controller")) {
                assertTrue(log.contains(each), each + " is not in\n" + log);
            }
        }
    }

    private static void begin(Twin twin) throws Exception {
        twin.start();
        var strict = Map.of("min.insync.replicas", "2");
        twin.admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2), 1, List.of(2, 1))),
                new NewTopic("strict", Map.of(0, List.of(1, 2))).configs(strict),
                new NewTopic("lone", Map.of(0, List.of(2))),
                new NewTopic("moved", Map.of(0, List.of(1))).configs(strict),
                new NewTopic("short", Map.of(0, List.of(1))).configs(strict))).all().get();
        var producer = twin.producer(Map.of());
        producer.send(new ProducerRecord<>("orders", 0, null, "first")).get();
        for (int i = 0; i < 50; i++) producer.send(new ProducerRecord<>("moved", "x".repeat(100_000))).get();
    }

    private static void moveSlowly(Twin twin) throws Exception {
        twin.set(ConfigResource.Type.TOPIC, "moved", "follower.replication.throttled.replicas", "*");
        twin.set(ConfigResource.Type.BROKER, "2", "follower.replication.throttled.rate", "1000");
        twin.admin.alterPartitionReassignments(Map.of(MOVED, Optional.of(new NewPartitionReassignment(List.of(2)))))
                .all().get();
    }

    /// The first member does not poll, so the rebalance waits for it.
    private static void rebalance(Twin twin) throws Exception {
        twin.consumer = twin.member("first");
        while (twin.consumer.poll(Duration.ofMillis(100)).isEmpty()) Await.pause();
        twin.consumer.position(new TopicPartition("orders", 1));
        twin.consumer.commitSync();
        var second = twin.member("second");
        while (twin.admin.describeConsumerGroups(List.of("billing")).all().get().get("billing").members().size() < 2) {
            second.poll(Duration.ofMillis(100));
        }
    }

    /// Brokers judge a transaction's age by the timestamp of its last record.
    private static void hang(Twin twin) throws Exception {
        var producer = twin.producer(Map.of("transactional.id", "payer", "transaction.timeout.ms", "900000"));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", 0, System.currentTimeMillis() - 3_600_000, null, "late")).get();
    }

    /// @param sign a gauge that has this value once the incident has reached Apache Kafka's metrics
    private void compareAfter(Step step, String sign, int value) throws Exception {
        step.take(ours);
        step.take(apaches);
        while (!String.valueOf(value).equals(apaches.gauges().get(new ObjectName(sign)))) Thread.sleep(250);
        List<String> found = differing();
        for (int tries = 0; tries < 160 && !found.isEmpty(); tries++) {
            Thread.sleep(500);
            found = differing();
        }
        found.forEach(each -> differences.add("at " + sign + " = " + value + ": " + each));
    }

    private List<String> differing() throws Exception {
        Map<ObjectName, String> own = ours.gauges();
        return expected().entrySet().stream().filter(each -> !each.getValue().equals(own.get(each.getKey())))
                .map(each -> each.getKey() + " is " + own.get(each.getKey()) + " instead of " + each.getValue())
                .sorted().toList();
    }

    private Map<ObjectName, String> expected() throws Exception {
        Map<ObjectName, String> values = apaches.gauges();
        if ("1".equals(values.get(new ObjectName(REPLICAS + "ReassigningPartitions")))) {
            for (var each : WHILE_MOVING.entrySet()) {
                values.compute(new ObjectName(each.getKey()),
                        (_, kafkas) -> String.valueOf(Integer.parseInt(kafkas) + each.getValue()));
            }
        }
        return values;
    }
}
