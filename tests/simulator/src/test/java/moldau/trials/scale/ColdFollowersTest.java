package moldau.trials.scale;

import static moldau.trials.scale.TwoDiskCluster.A;
import static moldau.trials.scale.TwoDiskCluster.B;
import static moldau.trials.scale.TwoDiskCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import moldau.base.Path;
import moldau.log.SmallFile;
import moldau.state.cluster.TopicImage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A follower loads the ends of quiet logs off the event loop before it appends to them. All times are virtual.
class ColdFollowersTest {
    private TwoDiskCluster cluster;

    @ParameterizedTest
    @CsvSource({"1, 40, 40", "16, 40, 40", "1, 5000, 100"})
    void theFirstWriteWaitsForTheDiskButNotForLong(int loops, long lagMs, long waitMs) {
        cluster = new TwoDiskCluster(2, loops);
        cluster.start();
        TopicImage topic = cluster.create("t", 16);
        produceMs(topic);
        cluster.universe.run(21 * SECOND);
        cluster.disk(2, A).ills().uncached(true);
        cluster.disk(2, B).ills().uncached(true);
        cluster.host(2).lagDisks(lagMs * SECOND / 1_000);

        long firstMs = produceMs(topic);
        long secondMs = produceMs(topic);

        assertTrue(firstMs >= waitMs && firstMs < waitMs + 50 && secondMs < 40, firstMs + " and " + secondMs);
        for (int each : cluster.ledBy(1, topic)) assertEquals(segment(1, each), segment(2, each));
    }

    private long produceMs(TopicImage topic) {
        long beganMs = cluster.host(1).clock().nowMs();
        cluster.produce(1, topic, cluster.ledBy(1, topic));
        return cluster.host(1).clock().nowMs() - beganMs;
    }

    private ByteBuffer segment(int broker, int partition) {
        var path = new Path("t-" + partition + "/00000000000000000000.log");
        return SmallFile.bytes(cluster.disk(broker, cluster.disk(broker, A).exists(path) ? A : B), path);
    }
}
