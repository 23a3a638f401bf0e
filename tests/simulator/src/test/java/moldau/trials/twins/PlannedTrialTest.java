package moldau.trials.twins;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.replication.leader.LeaderTimes;
import moldau.state.cluster.PlannedChanges;
import moldau.trials.twins.TwinStory.Habit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PlannedTrialTest {
    private static final int SEEDS = 4;
    private static final String TOPIC = HabitWriter.topic(Habit.ACKS_1);
    private static final TwinStory STORY = new TwinStory(3, 1, 2, 1, false, false, false, 3, List.of(), List.of());

    private final Universe universe = new Universe(1, Weather.CALM);
    private TwinCluster cluster;
    private TwinAdmin admin;
    private HabitWriter writer;

    @Test
    void plannedChangesLoseNoAcknowledgedRecord() {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertEquals("", PlannedTrial.run(seed).what(), "./moldau simulate run " + seed + " --shape planned");
        }
    }

    @Test
    void aLeaderHandsOverEvenIfItsSuccessorCatchesUpWhileItCreatesOtherLogs() {
        assertEquals("", PlannedTrial.run(0x700001284L).what());
    }

    @Test
    void theOnlyReplicaLosesNothingIfItStopsDuringAFlush() {
        assertEquals("", PlannedTrial.run(0x9105ad287bc8L).what());
    }

    @Test
    void anElectionDoesNotWaitForTheNextHeartbeat() {
        start();

        assertTakes(0, () -> admin.electPreferred(1));
    }

    @Test
    void aPausedFollowerDelaysAnElectionOnlyUntilTheLeadersDeadline() {
        start();
        pause(3);

        assertTakes(LeaderTimes.PLANNED_DRAIN_MS_MAX, () -> admin.electPreferred(1));
    }

    @Test
    void aPausedLeaderDelaysAnElectionOnlyUntilTheControllersDeadline() {
        start();
        pause(2);

        assertTakes(PlannedChanges.WAIT_MS_MAX, () -> admin.electPreferred(1));
    }

    @Test
    void aPausedFollowerDelaysAShutdownOnlyUntilTheDeadline() {
        start();
        pause(3);

        assertTakes(LeaderTimes.PLANNED_DRAIN_MS_MAX, () -> cluster.stop(2));
    }

    @Test
    void aHangingEventLoopDelaysAShutdownOnlyUntilTheDeadline() {
        start();
        cluster.host(2).stallLoop(0, 8 * TwinAdmin.SECOND);

        assertTakes(LeaderTimes.SHUTDOWN_DRAIN_MS_MAX, () -> cluster.stop(2));
    }

    @Test
    void aDistantFollowerRejoinsWhileWritesNeverPause() {
        start();
        admin.await("node 3 has stopped", cluster.stop(3)::isDone);
        universe.fabric().lag(cluster.host(1), cluster.host(3), 50 * TwinAdmin.MILLISECOND);
        writer.writeEvery(10);
        universe.run(TwinAdmin.SECOND);
        cluster.start(3);

        admin.await("node 3 is in sync", () -> cluster.isReady() && cluster.replicasOutOfSync() == 0);
    }

    /// Broker 2 leads partition 1, whose preferred leader is broker 1. There is no fast failover.
    private void start() {
        cluster = new TwinCluster(universe, STORY, false);
        admin = new TwinAdmin(universe, cluster, STORY);
        admin.await("all nodes are ready", cluster::isReady);
        admin.create(TOPIC, 3);
        admin.reassign(1, TOPIC, each -> each.leader() == 2 ? List.of(1, 2, 3) : each.replicas().toList());
        writer = new HabitWriter(universe, cluster, Habit.ACKS_1, STORY.brokers());
        writer.start();
        universe.run(TwinAdmin.SECOND);
    }

    private void pause(int node) {
        cluster.host(node).pause(8 * TwinAdmin.SECOND);
        universe.run(TwinAdmin.SECOND);
    }

    /// The time is virtual.
    private void assertTakes(long expectedMs, Runnable change) {
        long startNanos = universe.nowNanos();
        change.run();
        admin.await("broker 1 leads", () -> cluster.image().topic(TOPIC).partition(1).leader() == 1);
        long tookMs = (universe.nowNanos() - startNanos) / TwinAdmin.MILLISECOND;
        assertTrue(tookMs >= expectedMs && tookMs <= expectedMs + 100, tookMs + " ms");
    }
}
