package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Path;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Ids;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.UnregisterBrokerRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// I19, I21: histories that the explorer covers in the deciding classes, here with whole brokers and their files.
@Tag("long")
class CommittedRecordsTest extends ReplicasFixture {
    @ParameterizedTest
    @ValueSource(strings = {"replicated", "fsync"})
    void aRecordThatALaterLeaderCommittedBeatsADeadBranchAfterThatLeaderHasLostItsDisk(String durability) {
        settings.put("replica.high.watermark.checkpoint.interval.ms", "600000");
        settings.put("moldau.fast.failover", "false");
        create("min.insync.replicas=2", "moldau.durability=" + durability);
        var all = new ArrayList<>(write(0, 1));
        universe.fabric().cutBothWays(host(1), host(2));
        universe.fabric().cutBothWays(host(2), host(3));
        send("paid", "yes");
        kill(1);
        await(() -> partition().leader() == 2);
        universe.run(SECOND);
        send("never", "acknowledged");
        kill(2);
        universe.fabric().healAll();
        start(1);
        await(() -> partition().leader() == 3 && partition().isr().has(1));
        universe.run(SECOND);
        all.add("paid=yes");
        assertEquals(all, read(3));

        kill(1);
        await(() -> partition().isr().equals(Ids.of(3)));
        if (durability.equals("fsync")) host(1).cutPower();
        kill(3);
        replaceDisk(3);
        start(1, 2, 3);

        assertAllServe(all);
    }

    /// Without its checkpoints, broker 1 cannot tell that it has lost anything, and is elected as an eligible replica.
    private List<String> electAnEmptiedLogCleanly() {
        create("min.insync.replicas=2");
        List<String> all = write(0, 10);
        universe.run(SECOND);
        stop(3, 2, 1);
        disk(1).list(LOG).stream().filter(each -> !each.name().equals("partition.metadata")).forEach(disk(1)::delete);
        disk(1).delete(new Path("recovery-point-offset-checkpoint"));
        disk(1).delete(new Path("replication-offset-checkpoint"));
        start(1);
        await(() -> partition().leader() == 1);
        start(2, 3);
        universe.run(10 * SECOND);
        return all;
    }

    @Test
    void followersKeepWhatACleanlyElectedLeaderLacksUntilAnOperatorElectsOneOfThem() {
        List<String> all = electAnEmptiedLogCleanly();
        stop(2, 3);
        start(2, 3);
        universe.run(10 * SECOND);
        assertEquals(Ids.of(1), partition().isr());

        stop(1);
        universe.run(2 * SECOND);
        askController(ElectLeadersRequest.DEFAULT.withElectionType((byte) 1).withTopicPartitions(null));
        start(1);

        assertAllServe(all);
    }

    @Test
    void theyGiveItUpWhenTheTopicAllowsUncleanElections() {
        electAnEmptiedLogCleanly();
        assertEquals(Ids.of(1), partition().isr());

        var allow = new IncrementalAlterConfigsRequest.Config("unclean.leader.election.enable", (byte) 0, "true");
        askController(IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.TOPIC, TOPIC, List.of(allow)))));

        assertAllServe(List.of());
    }

    /// Broker 2 copies a log in which no record of broker 1's last epoch is left, so it does not know that epoch.
    @Test
    void aFollowerWhoseLastEpochWasCompactedAwayTakesThatForNoLoss() {
        create("min.insync.replicas=1", "cleanup.policy=compact", "min.cleanable.dirty.ratio=0");
        write("kept", "v");
        stop(1);
        start(1);
        await(() -> partition().isr().size() == 3);
        write("replaced", "old");
        universe.run(SECOND);
        stop(1, 2);
        write("replaced", "new");
        write(0, 40);
        universe.run(10 * SECOND);
        List<String> all = read(3);
        assertFalse(all.contains("replaced=old"));
        replaceDisk(2);
        start(2);
        await(() -> partition().isr().has(2));
        stop(3);

        start(1, 3);

        assertAllServe(all);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anUnregisteredLastLeaderIsAwaitedOnlyIfItMayHaveTheOnlyCopy(int minIsr) {
        create("min.insync.replicas=" + minIsr);
        List<String> all = write(0, 10);
        kill(2, 3);
        await(() -> partition().isr().equals(Ids.of(1)));
        kill(1);
        await(() -> !partition().hasLeader());
        start(2, 3);

        askController(UnregisterBrokerRequest.DEFAULT.withBrokerId(1));

        if (minIsr == 1) {
            assertFalse(universe.runUntil(() -> partition().hasLeader(), 20 * SECOND));
            start(1);
        }
        assertTrue(universe.runUntil(() -> partition().isr().size() > 1, 20 * SECOND));
        assertEquals(all, read(partition().leader()));
    }
}
