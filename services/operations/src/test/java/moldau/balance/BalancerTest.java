package moldau.balance;

import static moldau.balance.BalancedModel.MINUTE_MS;
import static moldau.balance.ModelCluster.GB;
import static moldau.balance.ModelCluster.MB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.balance.BalanceStatus.State;
import moldau.balance.ModelCluster.Part;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;

/// When the balancer acts, and when it does not. [BalancedModel] checks the invariants of every move.
class BalancerTest {
    private final BalancedModel model = new BalancedModel();
    private final ModelCluster cluster = model.cluster;

    /// Brokers in racks of their own, and twelve partitions with three replicas that are spread evenly.
    private void found(int brokers, long bytes, long bytesPerSecond) {
        for (int i = 0; i < brokers; i++) cluster.addNode("r" + i, 1_000 * GB, 1);
        for (int i = 0; i < 12; i++) {
            cluster.addPart("t", i, bytes, bytesPerSecond,
                    List.of(1 + i % brokers, 1 + (i + 1) % brokers, 1 + (i + 2) % brokers));
        }
        model.run(2 * MINUTE_MS);
    }

    private void join() {
        cluster.addNode("new", 1_000 * GB, 1);
    }

    private long held(int node) {
        return cluster.parts.values().stream().filter(each -> each.replicas.contains(node)).count();
    }

    private State state() {
        return model.balancer.status().state();
    }

    private Part first() {
        return cluster.parts.get(new TopicPartition("t", 0));
    }

    @Test
    void aNewBrokerTakesItsShareAfterAMinuteAndTheStatusSaysHowLongThatTakes() {
        found(3, 10 * GB, 0);
        assertEquals(State.BALANCED, state());
        join();
        model.run(MINUTE_MS);
        assertEquals(List.of(), model.moves);

        model.run(MINUTE_MS / 2);
        assertEquals(State.MOVING, state());
        assertEquals(90 * GB / 52_428_800, model.balancer.status().work().secondsLeft(), 100);

        model.run(30 * MINUTE_MS);
        assertEquals(9, held(4));
        assertEquals(Map.of(), model.throttles());
    }

    @Test
    void adviceMovesNothing() {
        model.settings.remove(BalancePolicy.MODE);
        found(3, GB, 0);
        join();
        model.run(120 * MINUTE_MS);

        assertEquals(List.of(), model.moves);
        assertEquals(State.ADVISING, state());
        assertEquals(9 * GB, model.balancer.status().work().bytesLeft());
    }

    @Test
    void aBrokerThatRestartsIsNotLostButOneThatStaysAwayIs() {
        found(4, GB, 0);
        model.stop(2);
        model.run(14 * MINUTE_MS);
        assertEquals("Broker 2 is away. It counts as lost in 90 s.", model.balancer.status().summary());
        model.start(2);
        model.run(MINUTE_MS);
        model.stop(2);
        model.run(14 * MINUTE_MS);
        assertEquals(List.of(), model.moves);

        model.run(10 * MINUTE_MS);
        assertEquals(0, held(2));
    }

    @Test
    void nothingMovesWhileManyBrokersAreAwayNorWhileTheyComeBack() {
        found(6, GB, 0);
        List.of(1, 3, 5).forEach(model::stop);
        model.run(60 * MINUTE_MS);
        assertEquals(State.HOLDING, state());

        model.start(1);
        model.step();
        model.start(3);
        model.start(5);
        model.run(60 * MINUTE_MS);
        assertEquals(List.of(), model.moves);
    }

    @Test
    void aLostReplicaWithoutAnotherBrokerIsReported() {
        found(3, GB, 0);
        model.stop(3);
        model.run(16 * MINUTE_MS);

        assertEquals(State.STALLED, state());
        assertEquals(List.of("12 partitions, such as t-0, cannot move, because no other broker can take a replica"),
                model.balancer.status().problems());
    }

    @Test
    void aMoveEndsAlthoughProducersWriteFasterThanTheThrottle() {
        model.settings.put(BalancePolicy.BYTES_PER_SECOND, Long.toString(MB));
        found(3, GB, 0);
        Part busy = cluster.addPart("busy", 0, 100 * MB, 20 * MB, List.of(1, 2));
        busy.bytesMax = 500 * GB;
        model.run(2 * MINUTE_MS);
        model.stop(2);
        model.run(8 * 60 * MINUTE_MS);

        assertEquals(Set.of(1, 3), Set.copyOf(busy.replicas));
    }

    @Test
    void aSuccessorFinishesTheWorkAndRemovesOnlyItsOwnThrottles() {
        found(3, 10 * GB, 0);
        cluster.settingsOf("t").put(ThrottleSettings.FOLLOWER_REPLICAS, "99:1");
        join();
        model.run(3 * MINUTE_MS);
        assertEquals(State.MOVING, state());

        model.balancer = new Balancer();
        model.run(25 * MINUTE_MS);

        assertEquals(9, held(4));
        assertEquals(Map.of("t " + ThrottleSettings.FOLLOWER_REPLICAS, "99:1"), model.throttles());
    }

    @Test
    void theThrottlesOfACommandThatWasKilledAreRemovedEvenIfTheBalancerIsOff() {
        model.settings.put(BalancePolicy.MODE, "off");
        found(4, GB, 0);
        var command = new MoveRunner(true);
        command.queue(List.of(new PlannedMove(first().name, first().replicas, List.of(1, 2, 4), MoveReason.DRAIN, GB,
                null)));
        cluster.carryOut(command.step(cluster.layout(), BalancePolicy.DEFAULT, _ -> 0, 0), BalancedModel.ALL_STEPS);
        model.step();
        assertFalse(model.throttles().isEmpty());

        model.run(2 * MINUTE_MS);
        assertEquals(List.of(1, 2, 4), first().replicas);
        assertEquals(Map.of(), model.throttles());
    }

    @Test
    void anOperatorsRateStays() {
        found(3, GB, 0);
        cluster.settingsOf("").put(ThrottleSettings.LEADER_RATE, "70000000");
        join();
        model.run(10 * MINUTE_MS);

        assertEquals(9, held(4));
        assertEquals(Map.of(" " + ThrottleSettings.LEADER_RATE, "70000000"), model.throttles());
    }

    @Test
    void anOperatorsAssignmentStandsForHalfAnHourAndForGoodIfItIsPinned() {
        found(3, GB, 0);
        for (Part each : cluster.parts.values()) model.reassignByHand(each, List.of(1, 2, 3));
        model.run(29 * MINUTE_MS);
        assertEquals(List.of(), model.moves);
        assertEquals(State.WAITING, state());

        cluster.settingsOf("t").put(BalancePolicy.PINNED, "true");
        model.run(60 * MINUTE_MS);
        assertEquals(List.of(), model.moves);

        cluster.settingsOf("t").remove(BalancePolicy.PINNED);
        model.run(35 * MINUTE_MS);
        assertEquals(Map.of(1, 4L, 2, 4L, 3, 4L), cluster.parts.values().stream()
                .collect(Collectors.groupingBy(each -> each.replicas.getFirst(), Collectors.counting())));
    }

    @Test
    void cancellingItsMovesPausesTheEvening() {
        found(3, 10 * GB, 0);
        join();
        model.run(2 * MINUTE_MS);
        int started = model.moves.size();
        cluster.parts.values().forEach(cluster::cancel);
        model.run(25 * MINUTE_MS);

        assertEquals(started, model.moves.size());
        assertEquals(Map.of(), model.throttles());
    }

    @Test
    void aMoveToABrokerThatHasGoneIsCancelled() {
        found(3, 10 * GB, 0);
        join();
        model.run(2 * MINUTE_MS);
        model.stop(4);
        model.run(3 * MINUTE_MS);

        for (Part each : cluster.parts.values()) assertNull(each.target);
        assertEquals(Map.of(), model.throttles());
    }

    @Test
    void aMoveIsNotCancelledWhileOnlyANewReplicaIsInSync() {
        found(5, 50 * GB, 0);
        var command = new MoveRunner(true);
        command.queue(List.of(new PlannedMove(first().name, first().replicas, List.of(1, 4, 5), MoveReason.DRAIN,
                50 * GB, null)));
        cluster.carryOut(command.step(cluster.layout(), BalancePolicy.DEFAULT, _ -> 0, 0), BalancedModel.ALL_STEPS);
        model.stop(5);
        first().copies.forEach((id, copy) -> copy.isInSync = id == 4);
        first().leader = 4;
        command.step(cluster.layout(), BalancePolicy.DEFAULT, _ -> 0, MINUTE_MS);

        assertTrue(command.step(cluster.layout(), BalancePolicy.DEFAULT, _ -> 0, 9 * MINUTE_MS).cancel().isEmpty());

        first().copies.get(1).isInSync = true;
        assertTrue(command.step(cluster.layout(), BalancePolicy.DEFAULT, _ -> 0, 10 * MINUTE_MS).cancel()
                .contains(first().name));
    }

    @Test
    void aFullDiskLosesItsLeadersAtOnceAndThenEnoughReplicas() {
        found(4, 50 * GB, 0);
        cluster.nodes.get(1).otherBytes[0] = 550 * GB;
        model.step();
        assertTrue(cluster.parts.values().stream().noneMatch(each -> each.leader == 1));

        model.run(120 * MINUTE_MS);
        assertEquals(800 * GB, cluster.used(1, 0));
    }

    /// Starts to move partitions to a new broker, and returns one of them.
    private Part moving() {
        found(3, 50 * GB, 0);
        join();
        model.run(2 * MINUTE_MS);
        return cluster.parts.get(model.moves.getFirst().partition());
    }

    private void fill(int node) {
        cluster.nodes.get(node).otherBytes[0] = 1_000 * GB;
    }

    @Test
    void aLeaderWhoseDiskFillsDuringAMoveHandsOverAndTheCopyGoesOn() {
        Part part = moving();
        ModelCluster.Copy copy = part.copies.get(4);
        int full = part.leader;
        fill(full);
        model.step();
        assertNotEquals(full, part.leader);
        assertEquals(List.of(4), part.adding());

        model.run(120 * MINUTE_MS);
        assertSame(copy, part.copies.get(4));
        assertTrue(copy.isInSync);
    }

    @Test
    void aHandOverDuringAMoveIsRepeatedIfItsOrdersAreLost() {
        Part part = moving();
        int full = part.leader;
        fill(full);
        for (int steps : List.of(0, 4, BalancedModel.ALL_STEPS)) {
            assertEquals(full, part.leader);
            model.delivery = () -> steps;
            model.step();
            assertEquals(List.of(), model.balancer.ended().stream()
                    .filter(each -> each.move().partition().equals(part.name)).toList());
        }

        assertNotEquals(full, part.leader);
    }

    @Test
    void aLeaderOnAFullDiskHandsOverAlthoughAMoveOfItsPartitionHasJustFailed() {
        Part part = moving();
        model.stop(4);
        model.run(3 * MINUTE_MS);
        assertNull(part.target);

        int full = part.leader;
        fill(full);
        model.step();
        assertNotEquals(full, part.leader);
    }

    @Test
    void theMoveOfACommandIsThrottledAgainWhenItsTopicIsUndeleted() {
        found(4, 50 * GB, 0);
        Part part = first();
        var command = new MoveRunner(true);
        command.queue(List.of(new PlannedMove(part.name, part.replicas, List.of(1, 2, 4), MoveReason.DRAIN, 50 * GB,
                null)));
        cluster.carryOut(command.step(cluster.layout(), BalancePolicy.DEFAULT, _ -> 0, 0), BalancedModel.ALL_STEPS);
        var kept = new TreeMap<>(cluster.parts);
        Map<String, String> keptSettings = cluster.settings.remove("t");
        cluster.parts.clear();
        model.step();
        assertEquals(Map.of(), model.throttles());

        cluster.parts.putAll(kept);
        cluster.settings.put("t", keptSettings);
        model.step();
        assertTrue(cluster.isThrottled(part, ThrottleSettings.FOLLOWER_REPLICAS, 4));

        model.run(25 * MINUTE_MS);
        assertEquals(List.of(1, 2, 4), part.replicas);
        assertEquals(Map.of(), model.throttles());
    }

    @Test
    void theMoveOfAnInterruptedCommandIsCancelledWhenItsTargetIsLost() {
        model.settings.put(BalancePolicy.MODE, "advise");
        found(4, 50 * GB, 0);
        var command = new MoveRunner(true);
        command.queue(List.of(new PlannedMove(first().name, first().replicas, List.of(1, 2, 4), MoveReason.DRAIN,
                50 * GB, null)));
        cluster.carryOut(command.step(cluster.layout(), BalancePolicy.DEFAULT, _ -> 0, 0), BalancedModel.ALL_STEPS);
        model.stop(4);
        model.run(2 * MINUTE_MS);
        assertEquals(List.of(4), first().adding());

        model.run(2 * MINUTE_MS);
        assertNull(first().target);
        assertEquals(Map.of(), cluster.settingsOf(""));
        assertEquals(Map.of(), model.throttles());
    }

    @Test
    void aBrokerThatAnOperatorHasEmptiedStaysEmptyThroughRestartsAndTheArrivalOfAnother() {
        found(4, GB, 0);
        for (Part each : cluster.parts.values()) {
            if (each.replicas.contains(4)) model.reassignByHand(each, List.of(1, 2, 3));
        }
        model.run(2 * MINUTE_MS);
        model.stop(4);
        model.balancer = new Balancer();
        model.run(MINUTE_MS);
        model.start(4);
        model.run(5 * MINUTE_MS);
        join();
        model.run(20 * MINUTE_MS);
        assertEquals(List.of(), model.moves);

        model.run(30 * MINUTE_MS);
        assertNotEquals(0, held(4));
    }

    @Test
    void aRelievedDiskGetsItsReplicaBackOnlyAfterADayOrIfTheOtherIsNearlyFull() {
        for (int i = 0; i < 3; i++) cluster.addNode("r", 100 * GB, 1);
        Part part = cluster.addPart("t", 0, 10 * GB, 0, List.of(1, 3));
        useBeside(77, 60, 60);
        assertEquals(List.of(2, 3), part.replicas);

        model.balancer = new Balancer();
        useBeside(60, 77, 60);
        assertEquals(List.of(2, 3), part.replicas);
        useBeside(60, 83, 60);
        assertEquals(List.of(1, 3), part.replicas);

        useBeside(77, 60, 60);
        assertEquals(List.of(1, 3), part.replicas);
        model.run(24 * 60 * MINUTE_MS);
        assertEquals(List.of(2, 3), part.replicas);
    }

    /// Gives each broker so many gigabytes of other files, and lets an hour pass.
    private void useBeside(long... gigabytes) {
        for (int i = 0; i < gigabytes.length; i++) cluster.nodes.get(i + 1).otherBytes[0] = gigabytes[i] * GB;
        model.run(60 * MINUTE_MS);
    }

    @Test
    void theHistoryOutlivesTheBalancerAlsoIfOrdersAreLost() {
        found(3, GB, 0);
        model.delivery = () -> model.balancer.ended().isEmpty() ? BalancedModel.ALL_STEPS : 0;
        cluster.nodes.get(1).otherBytes[0] = 1_000 * GB;
        model.run(5 * MINUTE_MS);
        model.reassignByHand(first(), List.of(3, 2, 1));
        model.run(MINUTE_MS);

        model.balancer = new Balancer();
        model.step();
        List<PastMove> history = model.balancer.status().history();
        assertEquals(Map.of("balancer done FULL_LEADER", 4L, "operator done BY_HAND", 1L), history.stream().collect(
                Collectors.groupingBy(each -> each.who() + " " + each.outcome().word() + " " + each.move().reason(),
                        Collectors.counting())));
        assertEquals(List.of(3, 2, 1), history.getFirst().move().to());
    }

    @Test
    void aReturnedBrokerTakesItsShareWhenItsStrayLogsAreGone() {
        found(3, GB, 0);
        cluster.addNode("new", 1_000 * GB, 1).strayBytes = 790 * GB;
        model.run(5 * MINUTE_MS);
        assertEquals(List.of(new BalanceStatus.Strays(4, "0", 1, 790 * GB)), model.balancer.status().strays());
        assertEquals(0, held(4));

        cluster.nodes.get(4).strayBytes = 0;
        model.run(5 * MINUTE_MS);
        assertEquals(9, held(4));
    }

    @Test
    void aRemovedBrokerThatKeepsRunningIsReportedAndGetsItsShareWhenTheRemovalIsCalledOff() {
        found(4, GB, 0);
        cluster.settingsOf("").put(BalancePolicy.REMOVED, "4");
        for (Part each : cluster.parts.values()) {
            if (!each.replicas.contains(4)) continue;
            int other = 10 - each.replicas.stream().mapToInt(id -> id).sum();
            model.reassignByHand(each, each.replicas.stream().map(id -> id == 4 ? other : id).toList());
        }
        model.run(8 * MINUTE_MS);
        assertTrue(model.balancer.status().problems().getFirst().endsWith("moldau broker remove 4 --cancel"));

        cluster.settingsOf("").remove(BalancePolicy.REMOVED);
        model.run(5 * MINUTE_MS);
        assertEquals(9, held(4));
        assertEquals(State.BALANCED, state());
    }

    @Test
    void electionsArePaced() {
        for (int i = 0; i < 2; i++) cluster.addNode("r" + i, GB, 1);
        for (int i = 0; i < 150; i++) cluster.addPart("t", i, 0, 0, List.of(1, 2));
        cluster.nodes.get(1).otherBytes[0] = GB;

        model.step();

        assertEquals(100, model.moves.size());
    }

    @Test
    void aRemovedBrokerStaysEmptyAndIsUnregisteredWhenItHasStopped() {
        found(3, GB, 0);
        cluster.settingsOf("").put(BalancePolicy.REMOVED, "4");
        join();
        model.run(60 * MINUTE_MS);
        assertEquals(0, held(4));
        assertTrue(cluster.nodes.containsKey(4));

        model.stop(4);
        model.run(3 * MINUTE_MS);
        assertEquals(Set.of(1, 2, 3), cluster.nodes.keySet());
        assertEquals(Map.of(), cluster.settingsOf(""));
    }
}
