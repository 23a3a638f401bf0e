package moldau.trials.nodes;

import static moldau.trials.nodes.GrowingCluster.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.balance.CommandedMoves;
import moldau.balance.plan.BalancePolicy;
import moldau.base.failure.Exit;
import moldau.broker.config.BalanceSettings;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.KeptTopics;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// `moldau broker drain`, `moldau balance` and `moldau broker remove` on real nodes.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.controller")
class BrokerRemovalTest {
    @TempDir
    Path dir;

    /// Returns what the command has printed.
    static String moldau(int exit, String bootstrap, String... words) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("-b", bootstrap));
        int found = Main.run(new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false, false, false), all);
        assertEquals(exit, found, said.toString(StandardCharsets.UTF_8));
        return said.toString(StandardCharsets.UTF_8);
    }

    private TestNode broker(int id, String rack, int controllerPort) {
        return broker(id, rack, controllerPort, dir.resolve("broker" + id).toString());
    }

    private static TestNode broker(int id, String rack, int controllerPort, String directories) {
        return TestNode.of(Map.of("node.id", "" + id, "process.roles", "broker", "broker.rack", rack,
                "listeners", "PLAINTEXT://127.0.0.1:0", "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "100@127.0.0.1:" + controllerPort, "broker.heartbeat.interval.ms", "100",
                "log.dirs", directories));
    }

    private static Set<Integer> holders(Admin admin) throws Exception {
        return admin.describeTopics(List.of("t")).allTopicNames().get().get("t").partitions().stream()
                .flatMap(each -> each.replicas().stream()).map(Node::id).collect(Collectors.toSet());
    }

    @Test
    void aBrokerIsDrainedRefilledRemovedAndComesBack() throws Exception {
        int port = FreePort.next();
        // This checks where replicas are placed. A busy machine may stall a broker while it is empty, and fast failover
        // would then fence it, so that it gets none.
        Map<String, String> fixedBrokers = Map.of("moldau.fast.failover", "false");
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), fixedBrokers);
                var first = broker(1, "a", port); var _ = broker(2, "b", port); var third = broker(3, "a", port);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            String at = first.bootstrap();
            admin.createTopics(List.of(new NewTopic("t", 4, (short) 2), new NewTopic("all", 1, (short) 3))).all().get();
            NewLeaders.await(admin, "t", 4);
            NewLeaders.await(admin, "all", 1);

            assertTrue(moldau(Exit.FAILED, at, "broker", "remove", "3", "--yes").contains("no other broker can take"));
            admin.deleteTopics(List.of("all")).all().get();
            await(() -> !admin.listTopics().names().get().contains("all"));
            assertTrue(moldau(Exit.FAILED, at, "broker", "drain", "2", "--yes").contains("M-2038 TOO_FEW_RACKS"));
            moldau(Exit.OK, at, "broker", "drain", "2", "--dry-run", "--allow-fewer-racks");
            assertTrue(moldau(Exit.FAILED, at, "broker", "remove", "2", "--yes").contains("M-2038 TOO_FEW_RACKS"));
            moldau(Exit.USAGE, at, "broker", "drain", "3", "--throttle", "0");
            assertEquals(Set.of(1, 2, 3), holders(admin));

            moldau(Exit.OK, at, "broker", "drain", "3", "--yes");
            await(() -> holders(admin).equals(Set.of(1, 2))
                    && GrowingCluster.throttles(admin, "t").equals(List.of(BalancePolicy.DRAINED)));
            assertTrue(moldau(Exit.OK, at, "balance", "--apply", "--yes").contains("even out replicas"));
            await(() -> holders(admin).equals(Set.of(1, 2, 3)) && GrowingCluster.throttles(admin, "t").isEmpty());

            assertTrue(moldau(Exit.OK, at, "broker", "remove", "3", "--yes").contains("stop it now"));
            await(() -> isCordoned(admin, 3));
            assertTrue(moldau(Exit.OK, at, "broker", "remove", "2", "--cancel").contains("is not being removed"));
            await(() -> moldau(Exit.OK, at, "broker", "remove", "3", "--cancel", "--dry-run").contains("its cordon"));
            assertTrue(moldau(Exit.OK, at, "broker", "remove", "3", "--cancel").contains("is called off"));
            await(() -> GrowingCluster.throttles(admin, "t").isEmpty() && !isCordoned(admin, 3)
                    && moldau(Exit.OK, at, "broker", "remove", "3", "--cancel", "--dry-run").contains("is not being"));

            moldau(Exit.OK, at, "broker", "remove", "3", "--yes");
            third.stop();
            await(() -> admin.describeCluster().nodes().get().size() == 2);
            assertTrue(moldau(Exit.OK, at, "broker", "remove", "3", "--yes").contains("broker 3 is unregistered"));
            await(() -> GrowingCluster.registered(admin).equals(Set.of(1, 2))
                    && GrowingCluster.throttles(admin, "t").isEmpty());
            moldau(Exit.NOT_FOUND, at, "broker", "remove", "3", "--yes");

            third.start();
            await(() -> admin.describeCluster().nodes().get().size() == 3);
            moldau(Exit.OK, at, "balance", "--apply", "--yes");
            await(() -> holders(admin).equals(Set.of(1, 2, 3)));
        }
    }

    @Test
    void aRemovalRespectsDeletedTopicsAndAFailedOneLeavesTheOperatorsCordon() throws Exception {
        int port = FreePort.next();
        String cordoned = dir.resolve("cordoned").toString();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), Map.of());
                var first = broker(1, "a", port, dir.resolve("one") + "," + dir.resolve("other"));
                var _ = broker(2, "a", port, dir.resolve("open") + "," + cordoned);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            String at = first.bootstrap();
            set(admin, "", "moldau.topic.undelete.hours", "1");
            set(admin, "2", "cordoned.log.dirs", cordoned);
            admin.createTopics(List.of(new NewTopic("t", Map.of(0, List.of(2), 1, List.of(2))),
                    new NewTopic("only", Map.of(0, List.of(2))), new NewTopic("both", Map.of(0, List.of(1, 2)))))
                    .all().get();
            NewLeaders.await(admin, "t", 2);
            NewLeaders.await(admin, "both", 1);
            try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", at), new StringSerializer(),
                    new StringSerializer())) {
                producer.send(new ProducerRecord<>("both", "x".repeat(5_000))).get();
            }
            admin.deleteTopics(List.of("only", "both")).all().get();
            await(() -> admin.listTopics().names().get().equals(Set.of("t")));
            try (var own = ClusterAdmin.open(Map.of("bootstrap.servers", at))) {
                await(() -> own.logDirs().describe(1).stream().anyMatch(each -> each.keptBytes() > 5_000));
            }

            assertTrue(moldau(Exit.FAILED, at, "broker", "remove", "2", "--yes").contains("deleted topic only,"));
            moldau(Exit.OK, at, "topic", "delete", "only", "--purge", "--yes");
            // The broker learns of the purge a moment after the controller has answered.
            try (var own = ClusterAdmin.open(Map.of("bootstrap.servers", at))) {
                await(() -> own.trash().list().stream().noneMatch(each -> each.name().equals("only")));
            }

            // The removal fails after it has begun, because a topic that cannot leave appears during the question.
            String text = afterQuestion(Exit.FAILED, at, "remove", 2, () -> {
                admin.createTopics(List.of(new NewTopic("late", Map.of(0, List.of(1, 2))))).all().get();
                NewLeaders.await(admin, "late", 1);
            });

            assertTrue(text.contains("replicas of the deleted topic both") && text.contains("late-0"), text);
            await(() -> admin.describeLogDirs(List.of(2)).allDescriptions().get().get(2).entrySet().stream()
                    .allMatch(each -> each.getValue().isCordoned() == each.getKey().equals(cordoned)));
        }
    }

    /// The Helm chart empties all brokers of a scale-down before it stops any of them.
    @Test
    void aReplicaOnABrokerThatIsBeingRemovedDoesNotSaveADeletedTopic() throws Exception {
        int port = FreePort.next();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), Map.of());
                var first = broker(1, "a", port); var second = broker(2, "a", port); var third = broker(3, "a", port);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            String at = first.bootstrap();
            List<TestNode> all = List.of(first, second, third);
            set(admin, "", "moldau.topic.undelete.hours", "1");
            admin.createTopics(List.of(new NewTopic("t", Map.of(0, List.of(2, 3))))).all().get();
            NewLeaders.await(admin, "t", 1);
            try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", at), new StringSerializer(),
                    new StringSerializer())) {
                producer.send(new ProducerRecord<>("t", "on both brokers")).get();
            }
            admin.deleteTopics(List.of("t")).all().get();
            await(() -> all.stream().allMatch(each -> KeptTopics.all(each.vitals().image()).size() == 1));

            assertTrue(moldau(Exit.OK, at, "broker", "remove", "3", "--yes").contains("of the deleted topic t;"));
            await(() -> all.stream().allMatch(each -> each.vitals().image()
                    .config(moldau.state.cluster.ConfigResource.ALL_BROKERS).has(BalancePolicy.REMOVED)));

            assertTrue(moldau(Exit.FAILED, at, "broker", "remove", "2", "--yes").contains("deleted topic t,"));
            moldau(Exit.OK, at, "broker", "remove", "3", "--yes");
        }
    }

    @Test
    void aRemovalThatFailsWhileItsBrokerIsStoppedLeavesNoCordon() throws Exception {
        int port = FreePort.next();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), Map.of());
                var first = broker(1, "a", port); var second = broker(2, "a", port);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()));
                var own = ClusterAdmin.open(Map.of("bootstrap.servers", first.bootstrap()))) {
            await(() -> first.vitals().image().isActive(2));
            var warnings = new ArrayList<String>();
            Runnable callOff = new CommandedMoves(own, warnings::add).beginRemoval(2);
            await(() -> isCordoned(admin, 2));
            second.stop();
            await(() -> first.vitals().image().broker(2) instanceof BrokerImage it && it.fenced());

            callOff.run();

            assertEquals(List.of(), warnings);
            second.start();
            await(() -> admin.describeCluster().nodes().get().size() == 2 && !isCordoned(admin, 2));
        }
    }

    @Test
    void aBrokerThatStartsAndGetsAReplicaDuringTheQuestionIsCordonedAndEmptied() throws Exception {
        int port = FreePort.next();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), Map.of());
                var first = broker(1, "a", port); var second = broker(2, "a", port);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            await(() -> first.vitals().image().isActive(2));
            second.stop();
            await(() -> first.vitals().image().broker(2) instanceof BrokerImage it && it.fenced());

            String text = afterQuestion(Exit.OK, first.bootstrap(), "remove", 2, () -> {
                second.start();
                await(() -> admin.describeCluster().nodes().get().size() == 2);
                admin.createTopics(List.of(new NewTopic("t", Map.of(0, List.of(2))))).all().get();
                await(() -> first.vitals().image().topic("t") != null);
                NewLeaders.await(admin, "t", 1);
            });

            assertTrue(text.contains("stop it now"), text);
            await(() -> holders(admin).equals(Set.of(1)) && isCordoned(admin, 2));
        }
    }

    @Test
    void aBrokerIsNotEmptyWhileItsReplicaMovesToABrokerThatHasStopped() throws Exception {
        int port = FreePort.next();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), Map.of());
                var first = broker(1, "a", port); var second = broker(2, "a", port); var third = broker(3, "a", port);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            String at = first.bootstrap();
            admin.createTopics(List.of(new NewTopic("t", Map.of(0, List.of(2))))).all().get();
            third.stop();
            await(() -> Stream.of(first, second).map(each -> each.vitals().image()).allMatch(each -> each.isActive(2)
                    && each.topic("t") != null && each.broker(3) instanceof BrokerImage it && it.fenced()));
            admin.alterPartitionReassignments(Map.of(new TopicPartition("t", 0),
                    Optional.of(new NewPartitionReassignment(List.of(3))))).all().get();

            assertAll(Stream.of("drain", "remove").map(verb -> () -> assertTrue(
                    moldau(Exit.FAILED, at, "broker", verb, "2", "--yes").contains("t-0, cannot leave broker 2"))));
        }
    }

    @Test
    void aDrainFailsWhenItsOnlyTargetStops() throws Exception {
        int port = FreePort.next();
        try (var _ = TestNode.controller(100, port, dir.resolve("controller"), Map.of());
                var first = broker(1, "a", port); var second = broker(2, "a", port);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("t", Map.of(0, List.of(1))))).all().get();
            await(() -> Stream.of(first, second).map(each -> each.vitals().image())
                    .allMatch(each -> each.isActive(2) && each.topic("t") != null));

            String text = afterQuestion(Exit.FAILED, first.bootstrap(), "drain", 1, () -> {
                second.stop();
                await(() -> first.vitals().image().broker(2) instanceof BrokerImage it && it.fenced());
            });

            assertTrue(text.contains("t-0, cannot leave broker 1"), text);
        }
    }

    private static boolean isCordoned(Admin admin, int broker) throws Exception {
        return admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker).values().iterator().next()
                .isCordoned();
    }

    /// Empties a broker as a person who answers the question only after `meanwhile`. Returns what was printed.
    private static String afterQuestion(int exit, String bootstrap, String verb, int broker, Executable meanwhile) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        var yes = new ByteArrayInputStream("y\n".getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int read(byte[] into, int from, int length) {
                if (pos == 0) assertDoesNotThrow(meanwhile);
                return super.read(into, from, length);
            }
        };
        int found = Main.run(new Terminal(yes, out, out, Map.of(), true, false, false),
                List.of("broker", verb, "" + broker, "-b", bootstrap));
        assertEquals(exit, found, said.toString(StandardCharsets.UTF_8));
        return said.toString(StandardCharsets.UTF_8);
    }

    /// Changes a setting of one broker, or of all brokers if `broker` is empty.
    private static void set(Admin admin, String broker, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, broker),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    @Test
    void thePlannerHasTheBrokersDefaults() {
        assertEquals(BalancePolicy.DEFAULT, BalancePolicy.of(key -> {
            Object preset = BalanceSettings.TABLE.get(key).preset();
            return preset instanceof List ? "" : preset.toString();
        }));
    }
}
