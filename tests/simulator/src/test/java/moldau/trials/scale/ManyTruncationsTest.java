package moldau.trials.scale;

import static moldau.trials.scale.TwoDiskCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.state.cluster.TopicImage;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// After a failover, a follower truncates many logs, which become ready one by one. All times are virtual.
@Tag("long")
class ManyTruncationsTest {
    private static final long MS = SECOND / 1_000;
    /// No long poll ends by itself before the writes.
    private static final int LONG_POLL_MS = 10_000;

    private final TwoDiskCluster cluster = new TwoDiskCluster(3, 1);

    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void theLastPartitionWaitsForNoLongPollOfTheFirstOnes(int diskLagMs) {
        cluster.settings.put("replica.fetch.wait.max.ms", "" + LONG_POLL_MS);
        cluster.settings.put("num.io.threads", "1");
        cluster.start();
        TopicImage topic = cluster.create("t", 120, "min.insync.replicas=2");
        List<Integer> moving = cluster.ledBy(1, topic);
        cluster.produce(1, topic, moving);
        // Only broker 3 gets the second records, so it truncates wherever broker 2 becomes the leader.
        cluster.universe.fabric().cut(cluster.host(1), cluster.host(2));
        cluster.send(1, topic, moving, null, Head.DEFAULT);
        cluster.universe.run(20 * MS);

        cluster.host(3).lagDisks(diskLagMs * MS);
        cluster.host(1).kill();
        cluster.await(() -> cluster.ledBy(1, cluster.topic("t")).isEmpty());
        List<Integer> truncated = cluster.ledBy(2, cluster.topic("t")).stream().filter(moving::contains).toList();
        assertTrue(truncated.size() > 10, truncated::toString);
        cluster.universe.run(3 * SECOND);

        // A write to one of the first partitions would end their long poll, so the last comes first.
        for (int each : truncated.reversed()) {
            long beganNanos = cluster.universe.nowNanos();
            cluster.produce(2, topic, List.of(each));
            long waitedMs = (cluster.universe.nowNanos() - beganNanos) / MS;
            assertTrue(waitedMs < 100, "partition " + each + " waited " + waitedMs + " ms");
        }
    }
}
