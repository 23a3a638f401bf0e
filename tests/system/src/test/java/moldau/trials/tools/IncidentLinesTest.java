package moldau.trials.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import moldau.client.net.Wait;
import moldau.test.Moldau;
import moldau.test.MoldauCluster;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// During incidents, Kafka's scripts print what Apache's print. Both look at the same cluster, one after the other.
@Tag("long")
@Tag("slow")
@Tag("services")
class IncidentLinesTest {
    private static final List<String> FILTERS = List.of("--under-replicated-partitions", "--unavailable-partitions",
            "--under-min-isr-partitions", "--at-min-isr-partitions");

    private final MoldauCluster nodes = Moldau.builder().setting("group.initial.rebalance.delay.ms", 0)
            .setting("offsets.topic.num.partitions", 1).startCluster(3);
    private final String address = nodes.node(1).bootstrapServers();
    private final List<String> differences = new ArrayList<>();

    @TempDir
    Path home;

    @AfterEach
    void end() {
        nodes.close();
        assertEquals("", String.join("\n", differences));
    }

    @Test
    void aMoveIsShownAndIsNoUnderReplication() throws Exception {
        ours("topics --create --topic orders --replica-assignment 1:2");
        nodes.node(3).stop();
        Path plan = Files.writeString(home.resolve("plan.json"), """
                {"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [1, 3]}]}""");
        // The scripts refuse a target that is down, but only such a move stays as it is while both look at it.
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            admin.alterPartitionReassignments(Map.of(new TopicPartition("orders", 0),
                    Optional.of(new NewPartitionReassignment(List.of(1, 3))))).all().get();
        }
        await(() -> ours("topics --describe --topic orders").contains("Adding Replicas: 3\tRemoving Replicas: 2"));

        assertTrue(both("topics --describe --topic orders").contains("ReplicationFactor: 2"));
        for (String each : FILTERS) both("topics --describe --topic orders " + each);
        assertEquals("", ours("topics --describe --topic orders --under-replicated-partitions"));
        both("reassign-partitions --list");
        both("reassign-partitions --verify --preserve-throttles --reassignment-json-file " + plan);
    }

    @Test
    void aStoppedBrokerIsShownAlike() throws Exception {
        ours("topics --create --topic orders --replica-assignment 1:2:3,1:3:2 --config min.insync.replicas=2");
        ours("topics --create --topic pair --replica-assignment 1:3 --config min.insync.replicas=2");
        ours("topics --create --topic single --replica-assignment 1,3 --config min.insync.replicas=1");
        produce("single", "a\nb\n");
        commit("billing", Map.of(new TopicPartition("single", 0), 0L, new TopicPartition("single", 1), 0L));
        nodes.node(3).stop();
        await(() -> ours("topics --describe --topic single").contains("Leader: none")
                && !ours("topics --describe --topic orders|pair").matches("(?s).*Isr: [0-9,]*3.*"));

        for (String topic : List.of("orders", "pair", "single")) {
            both("topics --describe --topic " + topic);
            for (String each : FILTERS) both("topics --describe --topic " + topic + " " + each);
        }
        assertFalse(ours("topics --describe --topic single --unavailable-partitions").isEmpty());
        both("consumer-groups --describe --group billing");
        both("get-offsets --topic orders");
        both("leader-election --election-type preferred --topic orders --partition 0");
    }

    @Test
    void stuckGroupsAndOffsetsOutsideTheLogAreShownAlike() throws Exception {
        ours("topics --create --topic orders --partitions 1");
        produce("orders", "a\nb\nc\nd\n");
        commit("beyond", Map.of(new TopicPartition("orders", 0), 1_000L));
        commit("before", Map.of(new TopicPartition("orders", 0), 1L));
        commit("stuck", Map.of(new TopicPartition("orders", 0), 3L));
        ours("delete-records --offset-json-file " + Files.writeString(home.resolve("offsets.json"), """
                {"version": 1, "partitions": [{"topic": "orders", "partition": 0, "offset": 3}]}"""));

        try (var members = new LiveMembers(address)) {
            members.change("+ one stuck orders");
            members.change("+ two uncommitted orders");
            for (String group : List.of("beyond", "before", "stuck", "uncommitted")) {
                for (String view : List.of("--offsets", "--offsets --verbose", "--members", "--state")) {
                    both("consumer-groups --describe --group " + group + " " + view);
                }
            }
            both("consumer-groups --reset-offsets --group stuck --topic orders --to-latest --execute");
            both("consumer-groups --reset-offsets --group beyond --topic orders --shift-by 1 --dry-run");
            both("consumer-groups --reset-offsets --group before --topic orders --to-current --dry-run");
        }
        for (String offset : List.of("1", "1000")) {
            both("console-consumer --topic orders --partition 0 --offset " + offset
                    + " --command-property auto.offset.reset=earliest --max-messages 1");
        }
    }

    /// Apache's consumer reads them too, after the rebalance of its temporary group.
    @Test
    void theConsoleConsumerReadsTopicsThatComeLater() {
        var read = CompletableFuture.supplyAsync(() -> ours("console-consumer --include shop\\..* --from-beginning"
                + " --max-messages 2 --command-property metadata.max.age.ms=200"), Thread::startVirtualThread);
        for (String each : List.of("shop.orders", "other", "shop.refunds")) {
            ours("topics --create --topic " + each);
            produce(each, each + "\n");
        }

        assertEquals(List.of("shop.orders", "shop.refunds"), read.join().lines().sorted().toList());
    }

    /// Notes a difference in the exit status or the standard output, and returns our output.
    private String both(String line) {
        Said ours = OurTool.run(script(line), words(line), "");
        Said apaches = ApacheTool.run(script(line), words(line), "");
        if (ours.exit() != apaches.exit() || !ours.out().equals(apaches.out())) {
            differences.add(line + "\n  Apache's: " + apaches + "\n  ours: " + ours);
        }
        return ours.out();
    }

    private String ours(String line) {
        Said said = OurTool.run(script(line), words(line), "");
        assertEquals(0, said.exit(), line + ": " + said);
        return said.out();
    }

    private void produce(String topic, String lines) {
        assertEquals(0, OurTool.run(script("console-producer"), words("- --topic " + topic), lines).exit());
    }

    private void commit(String group, Map<TopicPartition, Long> offsets) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
            for (var each : offsets.entrySet()) {
                admin.alterConsumerGroupOffsets(group, Map.of(each.getKey(), new OffsetAndMetadata(each.getValue())))
                        .all().get();
            }
        }
    }

    private static void await(BooleanSupplier condition) {
        assertTrue(Wait.inRealTime().upTo(60_000).until(condition::getAsBoolean));
    }

    private static String script(String line) {
        return "kafka-" + line.split(" ")[0] + ".sh";
    }

    private List<String> words(String line) {
        var words = new ArrayList<>(List.of(line.split(" ")));
        words.removeFirst();
        words.addAll(List.of("--bootstrap-server", address));
        return words;
    }
}
