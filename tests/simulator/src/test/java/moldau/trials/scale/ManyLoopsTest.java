package moldau.trials.scale;

import static moldau.trials.scale.TwoDiskCluster.A;
import static moldau.trials.scale.TwoDiskCluster.B;
import static moldau.trials.scale.TwoDiskCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import moldau.base.LogDir;
import moldau.base.Loops;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.batch.Head;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.EndTxnResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A node's own work does not grow with the number of its event loops. The same load runs on brokers with few and
/// with many, on disks that take 100 ms for each job.
@Tag("long")
class ManyLoopsTest {
    private static final int BROKERS = 3;
    private static final int MANY = 32;
    /// Each directory gets so many logs that a shutdown syncs them together.
    private static final int PARTITIONS = 540;
    private static final int TRANSACTIONS = 60;
    private static final String FETCHERS = "broker-#-fetcher-#";
    private static final int FETCHER_LANES = 3;

    /// What the first broker did.
    ///
    /// @param syncs of its log directories, in each phase of the load
    /// @param longestLanes the most jobs that waited in one lane, in each phase
    private record Effort(Map<String, Long> syncs, Map<String, Integer> longestLanes) {}

    @Test
    void fsyncsAndLanesDoNotGrow() {
        Effort one = effort(1);
        Effort many = effort(MANY);
        String both = "one loop: " + one + ", many: " + many;

        // Work that many loops ask for at once takes two writes: one for the first loop, and one for all others.
        one.syncs.forEach((phase, syncs) -> assertTrue(many.syncs.get(phase) <= 2 * syncs, phase + " with " + both));
        assertTrue(many.syncs.get("writing") <= one.syncs.get("writing"), both);
        one.longestLanes.forEach((phase, jobs) ->
                assertTrue(many.longestLanes.get(phase) <= Math.max(jobs, 4), phase + " with " + both));
    }

    private static Effort effort(int loops) {
        var cluster = new TwoDiskCluster(BROKERS, loops);
        cluster.start();
        TopicImage topic = cluster.create("t", PARTITIONS);
        cluster.host(1).lagDisks(SECOND / 10);
        var effort = new Effort(new TreeMap<>(), new TreeMap<>());
        measure(cluster, effort, "writing", () -> {
            // The checkpoints with the longest interval are due once in this time.
            for (int round = 0; round < 13; round++) {
                for (int id : cluster.brokers) cluster.produce(id, topic, cluster.ledBy(id, topic));
                cluster.universe.run(5 * SECOND);
            }
        });
        measure(cluster, effort, "deleting records", () -> assertFalse(
                cluster.await(cluster.deleteRecords(1, topic, cluster.ledBy(1, topic))).contains(-1L)));
        measure(cluster, effort, "shutting down", () -> cluster.stop(1));
        return effort;
    }

    private static void measure(TwoDiskCluster cluster, Effort effort, String phase, Runnable load) {
        long before = cluster.disk(1, A).syncs() + cluster.disk(1, B).syncs();
        cluster.host(1).life().takeLongestLane();
        // One loop renews these marks by the clock, so a short phase has them or not by chance.
        var marks = new AtomicLong();
        for (LogDir each : List.of(A, B)) {
            cluster.disk(1, each).ills().failsSync(file -> {
                if (file.name().equals("moldau-last-use")) marks.incrementAndGet();
                return false;
            });
        }
        load.run();
        effort.syncs.put(phase, cluster.disk(1, A).syncs() + cluster.disk(1, B).syncs() - before - marks.get());
        effort.longestLanes.put(phase, cluster.host(1).life().takeLongestLane());
    }

    /// Replication has a ceiling instead. Its connections grow up to [Loops#CONNECTED_MAX] loops, and a fetcher opens
    /// its second and third only when it needs them.
    @Test
    void connectionsDoNotGrow() {
        Map<String, Integer> few = connections(4);
        Map<String, Integer> many = connections(MANY);
        String both = "few loops: " + few + ", many: " + many;

        assertTrue(few.containsKey("broker-#-txn-#"), both);
        assertTrue(many.remove(FETCHERS) <= FETCHER_LANES * Loops.CONNECTED_MAX * BROKERS * (BROKERS - 1), both);
        many.forEach((kind, count) -> assertTrue(count <= few.getOrDefault(kind, 0), kind + " with " + both));
    }

    /// Returns how many connections were opened, by their client ids without the numbers.
    private static Map<String, Integer> connections(int loops) {
        var cluster = new TwoDiskCluster(BROKERS, loops);
        Map<String, Integer> opened = OpenedConnections.count(cluster.universe);
        cluster.start();
        TopicImage topic = cluster.create("t", PARTITIONS);
        IntStream.range(0, TRANSACTIONS).forEach(each -> transact(cluster, topic, each));
        return opened;
    }

    /// Commits one record on each broker.
    private static void transact(TwoDiskCluster cluster, TopicImage topic, int number) {
        String id = "transaction-" + number;
        int coordinator = -1;
        InitProducerIdResponse producer = null;
        for (int tries = 0; producer == null || producer.errorCode() != Errors.NONE; tries++) {
            assertTrue(tries < 50, "no coordinator");
            if (tries > 0) cluster.universe.run(SECOND / 10);
            coordinator = ((FindCoordinatorResponse) cluster.await(cluster.ask(1, FindCoordinatorRequest.DEFAULT
                    .withKeyType((byte) 1).withCoordinatorKeys(List.of(id))))).coordinators().getFirst().nodeId();
            if (coordinator < 0) continue;
            producer = (InitProducerIdResponse) cluster.await(cluster.ask(coordinator,
                    InitProducerIdRequest.DEFAULT.withTransactionalId(id).withTransactionTimeoutMs(60_000)));
        }
        Head head = Head.DEFAULT.withProducer(producer.producerId(), producer.producerEpoch(), 0)
                .withTransactional(true);
        for (int broker : cluster.brokers) {
            List<Integer> led = cluster.ledBy(broker, topic);
            TwoDiskCluster.assertWritten(
                    cluster.await(cluster.send(broker, topic, List.of(led.get(number % led.size())), id, head)));
        }
        var end = new EndTxnRequest(id, producer.producerId(), producer.producerEpoch(), true);
        assertEquals(Errors.NONE, ((EndTxnResponse) cluster.await(cluster.ask(coordinator, end))).errorCode());
    }
}
