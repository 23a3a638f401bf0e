package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import moldau.base.metrics.Reading;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Consumers with default settings whose connections end without a word to their group, as when they are killed.
/// `DisconnectedMembersTest` checks the times, on a simulated clock.
@Tag("long")
@Tag("libraries")
class KilledConsumerTest {
    /// Enough for the coordinator to learn how often Apache's classic consumer sends heartbeats.
    private static final long SETTLE_MS = 12_000;
    /// No session can end this soon after a kill.
    private static final long BEFORE_SESSION_MS = 39_000;

    private String address;

    /// @param poll returns the number of assigned partitions
    private record Member(IntSupplier poll, Runnable kill) {}

    private Map<String, String> settings(String group, String protocol) {
        return Map.of("bootstrap.servers", address, "group.id", group, "group.protocol", protocol,
                "enable.auto.commit", "false");
    }

    /// With the consumer protocol, Apache's client cannot be made to close without leaving.
    private Member apaches(String group) {
        var consumer = new KafkaConsumer<>(Map.<String, Object>copyOf(settings(group, "classic")),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of("t"));
        return new Member(() -> {
            consumer.poll(Duration.ofMillis(20));
            return consumer.assignment().size();
        }, () -> consumer.close(
                CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP)));
    }

    private Member ours(String group, String protocol, boolean saysThatItStays) {
        PlainConsumer consumer = PlainConsumer.open(settings(group, protocol));
        consumer.subscribe(List.of("t"));
        return new Member(() -> {
            consumer.poll(Duration.ofMillis(20));
            return consumer.assignment().size();
        }, saysThatItStays ? consumer::closeInGroup : consumer.admin().links()::close);
    }

    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /// Kills one of two members.
    ///
    /// @return after how long the other had all partitions; -1 if it did not get them within `waitMs`
    private static long takeOverMs(Supplier<Member> members, long waitMs) {
        Member victim = members.get();
        Member survivor = members.get();
        try {
            long deadlineMs = nowMs() + 120_000;
            for (long unsettledMs = nowMs(); nowMs() - unsettledMs < SETTLE_MS; ) {
                if (victim.poll.getAsInt() * survivor.poll.getAsInt() != 1) unsettledMs = nowMs();
                assertTrue(nowMs() < deadlineMs, "the group does not settle");
            }
            victim.kill.run();
            for (long killedMs = nowMs(); nowMs() - killedMs < waitMs; ) {
                if (survivor.poll.getAsInt() == 2) return nowMs() - killedMs;
            }
            return -1;
        } finally {
            survivor.kill.run();
        }
    }

    @Test
    void theirPartitionsMoveBeforeTheirSessionEnds(@TempDir Path dir) throws Exception {
        try (var node = TestNode.alone(dir, Map.of("group.initial.rebalance.delay.ms", "0"));
                var admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
                var threads = Executors.newCachedThreadPool()) {
            address = node.bootstrap();
            admin.topics().create(new TopicSpec("t", 2, (short) 1, Map.of()), false);
            var killed = new ArrayList<Callable<Long>>();
            var staying = new ArrayList<Future<Long>>();
            admin.configs().alter(AdminConfigs.GROUP, "apache-removed",
                    List.of(new ConfigOp("moldau.remove.disconnected.members", ConfigOp.SET, "all")));
            killed.add(() -> takeOverMs(() -> apaches("apache-removed"), BEFORE_SESSION_MS));
            staying.add(threads.submit(() -> takeOverMs(() -> apaches("apache-stays"), 10_000)));
            for (String each : List.of("classic", "consumer")) {
                killed.add(() -> takeOverMs(() -> ours("ours-" + each, each, false), BEFORE_SESSION_MS));
                staying.add(threads.submit(() -> takeOverMs(() -> ours("stays-" + each, each, true), 7_000)));
            }

            var timesMs = new ArrayList<Long>();
            for (Future<Long> each : threads.invokeAll(killed)) timesMs.add(each.get());

            System.out.println("ms for Apache's classic, our classic and our consumer protocol: " + timesMs);
            assertTrue(timesMs.stream().allMatch(each -> each >= 0), timesMs::toString);
            for (Future<Long> each : staying) assertEquals(-1, each.get());
            assertEquals(List.of(new Reading.Value(killed.size())), node.vitals().readings().all().entrySet().stream()
                    .filter(each -> each.getKey().name().equals("DisconnectedMembersRemoved"))
                    .map(each -> each.getValue().get(List.of())).toList());
        }
    }
}
