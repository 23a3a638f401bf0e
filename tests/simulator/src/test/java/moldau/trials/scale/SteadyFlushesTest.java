package moldau.trials.scale;

import static moldau.trials.scale.TwoDiskCluster.A;
import static moldau.trials.scale.TwoDiskCluster.B;
import static moldau.trials.scale.TwoDiskCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;
import moldau.log.Log;
import moldau.log.LogSettings;
import moldau.log.Logs;
import moldau.log.OpeningHints;
import moldau.log.TopicPartition;
import moldau.state.cluster.TopicImage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A broker flushes its logs in the background, at a pace that depends on the disk alone.
class SteadyFlushesTest {
    /// In such a topic, two records are worth a flush.
    private static final String SMALL_SEGMENTS = "internal.segment.bytes=8192";

    private TwoDiskCluster cluster;
    private TopicImage topic;

    @Test
    void aMinuteAfterTheLastWriteARecoveryReadsNothing() {
        fill(2, 20);

        cluster.universe.run(60 * SECOND);

        SimDisk killed = cluster.disk(1, A).copy();
        SimDisk withoutPower = killed.copy();
        withoutPower.cutPower(new Chance(1, "power", 0));
        assertEquals(10, cluster.storedIn(killed, topic).size());
        for (int partition : cluster.storedIn(killed, topic)) {
            assertEquals(0, recover(killed, partition).recovered().scannedBytes());
            assertEquals(2, recover(withoutPower, partition).endOffset());
        }
    }

    @Test
    void aFewBytesThatWentThroughTheJournalMoveTheRecoveryPointInTheEnd() {
        cluster = new TwoDiskCluster(1, 1);
        cluster.start();
        topic = cluster.create("quiet", 2, "moldau.durability=fsync");
        for (int i = 0; i < 5; i++) {
            cluster.produce(1, topic, cluster.ledBy(1, topic));
            cluster.universe.run(SECOND);
        }
        SimDisk disk = cluster.disk(1, A);
        var quiet = new TopicPartition("quiet", cluster.storedIn(disk, topic).getFirst());

        cluster.universe.run(120 * SECOND);
        assertTrue(new Logs(disk).read(Logs.Checkpoint.RECOVERY_POINT).get(quiet) < 5);
        cluster.universe.run(300 * SECOND);
        assertEquals(5, new Logs(disk).read(Logs.Checkpoint.RECOVERY_POINT).get(quiet));
    }

    @Test
    @Tag("long")
    void moreEventLoopsFlushNoMore() {
        long ofOne = syncsOfTenSeconds(1);
        long ofMany = syncsOfTenSeconds(16);

        assertTrue(ofOne > 100 && ofMany <= ofOne * 1.1, ofOne + " and " + ofMany);
    }

    @Test
    @Tag("long")
    void aWriteThatNeedsAnFsyncDoesNotWaitForThousandsOfLogsOnASlowDisk() {
        fill(8, 3_000);
        TopicImage urgent = cluster.create("urgent", 1, "moldau.durability=fsync", SMALL_SEGMENTS);
        cluster.produce(1, urgent, List.of(0));
        cluster.host(1).lagDisks(SECOND / 10);

        for (int i = 0; i < 60; i++) {
            long beganMs = cluster.host(1).clock().nowMs();
            cluster.produce(1, urgent, List.of(0));
            long tookMs = cluster.host(1).clock().nowMs() - beganMs;
            assertTrue(tookMs < 250, "write " + i + " took " + tookMs + " ms of virtual time");
            cluster.universe.run(SECOND);
        }
    }

    /// One at a time, only 750 would be flushed in the second half of that minute.
    @Test
    @Tag("long")
    void aDirectoryWithManyLogsFlushesSeveralTogether() {
        fill(2, 3_000);

        cluster.universe.run(60 * SECOND);

        SimDisk killed = cluster.disk(1, A).copy();
        long flushed = cluster.storedIn(killed, topic).stream()
                .filter(each -> recover(killed, each).recovered().scannedBytes() == 0).count();
        assertTrue(flushed > 1_200, flushed + " of 1500");
    }

    private long syncsOfTenSeconds(int loops) {
        fill(loops, 800);
        cluster.host(1).lagDisks(SECOND / 10);
        cluster.universe.run(31 * SECOND);
        long before = cluster.disk(1, A).syncs() + cluster.disk(1, B).syncs();
        cluster.universe.run(10 * SECOND);
        return cluster.disk(1, A).syncs() + cluster.disk(1, B).syncs() - before;
    }

    private void fill(int loops, int partitions) {
        cluster = new TwoDiskCluster(1, loops);
        cluster.start();
        topic = cluster.create("t", partitions, SMALL_SEGMENTS);
        for (int i = 0; i < 2; i++) cluster.produce(1, topic, cluster.ledBy(1, topic));
    }

    private static Log recover(SimDisk disk, int partition) {
        return Log.open(disk, new TopicPartition("t", partition), LogSettings.DEFAULT, OpeningHints.unclean(0));
    }
}
