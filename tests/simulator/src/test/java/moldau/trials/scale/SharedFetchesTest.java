package moldau.trials.scale;

import static moldau.trials.scale.TwoDiskCluster.A;
import static moldau.trials.scale.TwoDiskCluster.B;
import static moldau.trials.scale.TwoDiskCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.broker.partition.Shards;
import moldau.state.cluster.TopicImage;
import moldau.wire.batch.Head;
import moldau.wire.message.Api;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Event loops that share their connections to a leader do not wait for each other. All times are virtual.
@Tag("long")
class SharedFetchesTest {
    private static final int LOOPS = 4;
    private static final int PARTITIONS = 32;
    private static final long MS = SECOND / 1_000;
    private static final String FETCHERS = "broker-#-fetcher-#";

    private final TwoDiskCluster cluster = new TwoDiskCluster(2, LOOPS);
    private final Map<String, Integer> opened = OpenedConnections.count(cluster.universe);
    private TopicImage topic;

    private void start(String durability) {
        for (int id : cluster.brokers) cluster.host(id).limitConnectedLoops(1);
        cluster.start();
        topic = cluster.create("t", PARTITIONS, "moldau.durability=" + durability, "min.insync.replicas=2");
        cluster.produce(1, topic, cluster.ledBy(1, topic));
    }

    /// Writes to one partition after the other, at all points of the others' long polls, and returns the longest wait.
    private long longestWaitMs(List<Integer> partitions) {
        long longest = 0;
        for (int i = 0; i < 60; i++) {
            long began = cluster.universe.nowNanos();
            cluster.produce(1, topic, List.of(partitions.get(i % partitions.size())));
            longest = Math.max(longest, cluster.universe.nowNanos() - began);
            cluster.universe.run(i % 7 * 13 * MS);
        }
        return longest / MS;
    }

    private static void assertBelow(long limitMs, long ms) {
        assertTrue(ms < limitMs, ms + " ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicated", "fsync"})
    void noWriteWaitsForTheLongPollOfAnotherLoop(String durability) {
        start(durability);

        assertBelow(40, longestWaitMs(cluster.ledBy(1, topic)));
        assertTrue(opened.get(FETCHERS) <= 2 * 3, opened::toString);
    }

    @Test
    void aDeletionWaitsForNoLongPoll() {
        start("replicated");
        List<Integer> one = cluster.ledBy(1, topic).subList(0, 1);
        long began = cluster.universe.nowNanos();

        assertEquals(List.of(1L), cluster.await(cluster.deleteRecords(1, topic, one)));

        assertBelow(100, (cluster.universe.nowNanos() - began) / MS);
    }

    @Test
    void aStalledDiskOfTheFollowerHoldsUpOnlyItsPartitions() {
        cluster.settings.put("moldau.fast.failover", "false");
        start("fsync");
        var healthy = new ArrayList<>(cluster.ledBy(1, topic));
        healthy.retainAll(cluster.storedIn(cluster.disk(2, B), topic));
        cluster.disk(2, A).ills().stalled(true);
        cluster.send(1, topic, cluster.ledBy(1, topic), null, Head.DEFAULT);
        cluster.reconnect();

        assertBelow(100, longestWaitMs(healthy));
    }

    /// One of the loops carries the connections.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void theOthersGoAroundAStalledLoopOfTheFollower(int stalled) {
        cluster.settings.put("moldau.fast.failover", "false");
        start("replicated");

        cluster.host(2).stallLoop(stalled, 8 * SECOND);

        List<Integer> others = cluster.ledBy(1, topic).stream()
                .filter(each -> Shards.indexOf(topic.id(), each, LOOPS) != stalled).toList();
        assertBelow(1_100, longestWaitMs(others));
        assertBelow(40, longestWaitMs(others));

        cluster.universe.run(70 * SECOND);
        assertBelow(40, longestWaitMs(cluster.ledBy(1, topic)));
    }

    /// A leader that wakes takes a second fetch for proof that the follower has read its response to the first.
    @Test
    void noFetchIsRepeatedIntoTheSocketsOfAPausedLeader() {
        var fetches = new AtomicInteger();
        cluster.universe.fabric().tap(() -> bytes -> {
            boolean isOfFollower = new String(bytes, StandardCharsets.ISO_8859_1).contains("broker-2-fetcher");
            if (isOfFollower && ByteBuffer.wrap(bytes).getShort(Integer.BYTES) == Api.FETCH.key()) {
                fetches.incrementAndGet();
            }
        });
        cluster.settings.put("moldau.fast.failover", "false");
        start("replicated");

        // The second pause comes soon after the end of the detour that the first has caused.
        for (int pause = 1; pause <= 2; pause++) {
            assertTrue(fetches.getAndSet(0) > 0);
            cluster.host(1).pause(3 * SECOND);
            cluster.universe.run(3 * SECOND + 1_000);
            assertEquals(0, fetches.get(), "in pause " + pause);
            cluster.universe.run(35 * SECOND);
        }
    }

    @Test
    void moreFetchersGiveEachLoopItsOwnConnections() {
        cluster.settings.put("num.replica.fetchers", "" + LOOPS);
        start("replicated");

        assertTrue(opened.get(FETCHERS) >= 2 * LOOPS, opened::toString);
    }
}
