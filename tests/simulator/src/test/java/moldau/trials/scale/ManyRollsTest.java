package moldau.trials.scale;

import static moldau.trials.scale.TwoDiskCluster.A;
import static moldau.trials.scale.TwoDiskCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.base.sim.SimDisk;
import moldau.log.LogName;
import moldau.log.TopicPartition;
import moldau.state.cluster.TopicImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Segments that come of age together roll at one pace in each log directory, whatever the number of event loops.
class ManyRollsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void theyRollOneAfterTheOtherWithoutAFurtherWrite(int loops) {
        var cluster = new TwoDiskCluster(1, loops);
        cluster.start();
        TopicImage topic = cluster.create("t", 300, "segment.ms=2000");
        cluster.produce(1, topic, cluster.ledBy(1, topic));
        cluster.universe.run(3 * SECOND);

        cluster.produce(1, topic, cluster.ledBy(1, topic));
        cluster.universe.run(SECOND);

        long early = rolled(cluster, topic);
        assertTrue(early >= 32 && early < 90, early + " have rolled after a second");
        cluster.universe.run(5 * SECOND);
        assertEquals(150, rolled(cluster, topic));
    }

    @Test
    void retentionKeepsToThePaceToo() {
        var cluster = new TwoDiskCluster(1, 1);
        cluster.start();
        TopicImage topic = cluster.create("t", 300, "retention.ms=1000");
        cluster.produce(1, topic, cluster.ledBy(1, topic));
        for (int i = 0; i < 200 && expired(cluster, topic) == 0; i++) cluster.universe.run(SECOND / 4);

        long early = expired(cluster, topic);
        assertTrue(early > 0 && early < 90, early + " have rolled at once");
        cluster.universe.run(5 * SECOND);
        assertEquals(150, expired(cluster, topic));
    }

    private static long expired(TwoDiskCluster cluster, TopicImage topic) {
        SimDisk disk = cluster.disk(1, A);
        return cluster.storedIn(disk, topic).stream().map(each -> LogName.live(new TopicPartition(topic.name(), each)))
                .filter(log -> disk.exists(log.child("00000000000000000001.log"))).count();
    }

    private static long rolled(TwoDiskCluster cluster, TopicImage topic) {
        SimDisk disk = cluster.disk(1, A);
        return cluster.storedIn(disk, topic).stream()
                .map(each -> disk.list(LogName.live(new TopicPartition(topic.name(), each))))
                .filter(files -> files.stream().filter(each -> each.name().endsWith(".log")).count() == 2).count();
    }
}
