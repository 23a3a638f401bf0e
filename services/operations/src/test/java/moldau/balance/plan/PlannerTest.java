package moldau.balance.plan;

import static moldau.balance.plan.Layouts.GB;
import static moldau.balance.plan.Layouts.disk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import moldau.balance.plan.BalancePlan.Share;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final TopicPartition FIRST = new TopicPartition("t", 0);

    private static <T> List<T> then(BalancePlan plan, Function<Share, T> measure) {
        return plan.loads().stream().map(each -> measure.apply(each.then())).toList();
    }

    private static List<List<Integer>> targets(BalancePlan plan) {
        return plan.moves().stream().map(PlannedMove::to).toList();
    }

    private static void assertWithinATenthOfTheMean(List<Long> loads) {
        double mean = loads.stream().mapToLong(each -> each).average().orElseThrow();
        for (long each : loads) assertEquals(mean, each, mean / 10, loads.toString());
    }

    @Test
    void replicasOnTwoBrokersAreEvenedOutOverThree() {
        BalancePlan plan = Layouts.ofBrokers(3).add("t", 6, 0, 1, 2).command().balance().plan();

        assertEquals(List.of(4, 4, 4), then(plan, Share::replicas));
        assertEquals(List.of(2, 2, 2), then(plan, Share::leads));
        assertEquals(4, plan.copies());
    }

    @Test
    void anEvenClusterStaysAsItIs() {
        Layouts even = Layouts.ofBrokers(3).add("t", 1, GB, 1, 2, 3).add("t", 1, GB, 2, 3, 1).add("t", 1, GB, 3, 1, 2);

        assertEquals(List.of(), even.command().balance().plan().moves());
    }

    @Test
    void onlyLeadersMoveWhereEveryBrokerHoldsEverything() {
        BalancePlan plan = Layouts.ofBrokers(3).add("t", 6, GB, 1, 2, 3).command().balance().plan();

        assertEquals(List.of(2, 2, 2), then(plan, Share::leads));
        assertEquals(0, plan.copies());
    }

    @Test
    void additionalReplicasGoToTheEmptiestBrokers() {
        BalancePlan plan = Layouts.ofBrokers(4).add("t", 4, 0, 1).command().raiseTo(3).balance().plan();

        assertEquals(List.of(3, 3, 3, 3), then(plan, Share::replicas));
        assertEquals(List.of(1, 1, 1, 1), then(plan, Share::leads));
        assertEquals(List.of(List.of(2, 1)),
                targets(Layouts.ofBrokers(2).add("t", 1, 0, 2).command().raiseTo(3).plan()));
    }

    @Test
    void aDrainedBrokerKeepsOnlyWhatNobodyElseCanHoldAndDoesNotLeadIt() {
        BalancePlan plan = Layouts.ofBrokers(3).add("t", 1, 0, 3, 1, 2).add("t", 1, 0, 3, 1).command().drain(3).plan();

        assertEquals(List.of(List.of(1, 2, 3), List.of(2, 1)), targets(plan));
        assertEquals(Map.of(Obstacle.NO_BROKER, List.of(FIRST)), plan.obstacles());
    }

    @Test
    void aDrainNamesAReplicaThatIsStillLeaving() {
        Layouts cluster = Layouts.ofBrokers(3).add("t", 1, 0, 1).reassigning(FIRST, 2);

        assertEquals(Map.of(Obstacle.REASSIGNING, List.of(FIRST)), cluster.command().drain(1).plan().obstacles());
    }

    @Test
    void aLostBrokerIsDrainedOfWhatCanBeCopied() {
        BalancePlan plan = Layouts.ofBrokers(3).fenced(3).add("t", 1, 0, 3).add("t", 1, 0, 3, 1)
                .command().drain(3).plan();

        assertEquals(List.of(List.of(2, 1)), targets(plan));
        assertEquals(Map.of(Obstacle.NO_LEADER, List.of(FIRST)), plan.obstacles());
    }

    @Test
    void aBrokerWithANewDiskKeepsRoomForTheReplicasThatItHasYetToCopy() {
        Layouts cluster = Layouts.ofBrokers(3).add("t", 1, 50 * GB, 1, 3).add("u", 1, 60 * GB, 1, 2).withNewDisk(2);

        assertEquals(Map.of(Obstacle.NO_ROOM, List.of(FIRST)), cluster.command().drain(3).plan().obstacles());
        assertEquals(List.of(), cluster.disks(3, disk("/data", 95)).balancer().relieveDisks().plan().moves());
    }

    @Test
    void aNewBrokerInAnExistingRackSharesOnlyThatRacksReplicas() {
        for (long bytes : new long[] {0, GB}) {
            BalancePlan plan = Layouts.ofRacks("a", "b", "c", "c").add("t", 12, bytes, 1, 2, 3)
                    .command().balance().plan();

            assertEquals(List.of(12, 12, 6, 6), then(plan, Share::replicas));
            assertEquals(List.of(3, 3, 3, 3), then(plan, Share::leads));
        }
    }

    /// A rack holds at most one replica of a partition, so the two brokers of rack c get at most half of each.
    @Test
    void aNewBrokerInAnExistingRackGetsAsCloseToTheMeanAsTheRacksAllow() {
        for (int seed = 0; seed < 60; seed++) {
            var random = new Random(seed);
            Layouts cluster = Layouts.ofRacks("a", "b", "c", "c");
            int withThreeReplicas = 6 * (seed % 5);
            double rackMost = 0;
            for (int i = 0; i < 24; i++) {
                long bytes = GB + random.nextLong(GB);
                if (i < withThreeReplicas) cluster.add("three", 1, bytes, 1 + i % 3, 1 + (i + 1) % 3, 1 + (i + 2) % 3);
                else cluster.add("two", 1, bytes, 1 + i % 3, 1 + (i + 1) % 3);
                rackMost += bytes;
            }

            BalancePlan plan = cluster.balancer().even().plan();

            List<Long> bytes = then(plan, Share::bytes);
            double total = bytes.stream().mapToLong(each -> each).sum();
            for (int i = 0; i < 4; i++) {
                double best = (i < 2 ? total - rackMost : rackMost) / 2;
                assertEquals(best, bytes.get(i), best / 10, "seed " + seed + ": " + bytes);
            }
            if (withThreeReplicas == 0) assertWithinATenthOfTheMean(bytes);
            assertEquals(List.of(), plan.fewerRacks());
        }
    }

    @Test
    void aDrainStaysInTheRackOrSaysThatItCannot() {
        Layouts cluster = Layouts.ofRacks("a", "b", "a", "b").add("t", 12, 0, 1, 2).add("u", 20, 0, 4);
        assertEquals(Set.of(List.of(1, 4)), Set.copyOf(targets(cluster.command().drain(2).plan())));

        BalancePlan last = Layouts.ofRacks("a", "b", "a").add("t", 1, 0, 1, 2).command().drain(2).plan();
        assertEquals(List.of(FIRST), last.fewerRacks());
    }

    @Test
    void aBrokerThatWasDrainedEarlierTakesOnlyWhatNoOtherCan() {
        ClusterLayout layout = Layouts.ofBrokers(3).add("t", 1, GB, 2, 3).add("u", 1, GB, 2).layout();
        BalancePolicy drained = BalancePolicy.of(Map.of(BalancePolicy.DRAINED, "1,2")::get);
        BalancePlan plan = Planner.forCommand(layout, drained, _ -> 0).drainAtAllCosts(2).plan();

        assertEquals(List.of(List.of(3, 1), List.of(3)), targets(plan));
        assertEquals(Map.of(), plan.obstacles());
        assertTrue(plan.moves().stream().allMatch(Planner.forCommand(layout, drained, _ -> 0)::admit));

        BalancePolicy removed = BalancePolicy.of(Map.of(BalancePolicy.DRAINED, "1", BalancePolicy.REMOVED, "1")::get);
        assertEquals(Map.of(Obstacle.NO_BROKER, List.of(FIRST)),
                Planner.forCommand(layout, removed, _ -> 0).drainAtAllCosts(2).plan().obstacles());
    }

    @Test
    void replicasComeBeforeRacksAndTheSpreadIsRepairedWhenTheRackIsBack() {
        Layouts lost = Layouts.ofRacks("a", "b", "c", "a").fenced(3).add("t", 1, GB, 1, 2, 3);
        BalancePlan healing = lost.balancer().restore(Set.of(3), Set.of()).plan();
        assertEquals(List.of(List.of(1, 2, 4)), targets(healing));
        assertEquals(List.of(), healing.fewerRacks());

        BalancePlan repair = lost.disks(3, disk("/data", 0)).after(healing).balancer().spreadOverRacks().plan();
        assertEquals(List.of(List.of(1, 2, 3)), targets(repair));
        assertEquals(MoveReason.RACKS, repair.moves().getFirst().reason());
    }

    @Test
    void racksAreNotRepairedWhileOnlySomeBrokersHaveOne() {
        assertEquals(List.of(),
                Layouts.ofRacks("a", null, null).add("t", 1, 0, 2, 3).balancer().spreadOverRacks().plan().moves());
    }

    @Test
    void anInternalTopicDoesNotStandInForTheOneThatHasTheRecords() {
        for (long bytes : new long[] {50_000, GB}) {
            BalancePlan plan = Layouts.ofBrokers(2).add("__consumer_offsets", 50, 0, 1).add("orders", 12, bytes, 1)
                    .command().balance().plan();

            assertEquals(6, plan.moves().stream().filter(each -> each.partition().topic().equals("orders")).count());
        }
    }

    @Test
    void aFourthRackGetsItsShareOfUnequalPartitionsAndASecondPlanIsNotWorthIt() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new Random(seed);
            Layouts cluster = Layouts.ofRacks("a", "b", "c", "d");
            for (int i = 0; i < 30; i++) {
                cluster.add("t" + i % 3, 1, (long) (GB * Math.exp(0.7 * random.nextGaussian())), 1, 2, 3);
            }
            // One broker lacks the largest partition, and cannot make up for more than a quarter of all bytes.
            var sizes = cluster.layout().partitions().stream().mapToLong(ClusterLayout.Partition::bytes)
                    .summaryStatistics();
            if (4 * sizes.getMax() > sizes.getSum()) continue;

            BalancePlan plan = cluster.balancer().even().plan();

            assertWithinATenthOfTheMean(then(plan, Share::bytes));
            assertTrue(plan.bytes() < 1.5 * plan.loads().getLast().then().bytes(), "little is copied elsewhere");
            assertTrue(plan.isSignificant());
            assertFalse(cluster.after(plan).balancer().even().plan().isSignificant());
        }
    }

    @Test
    void trafficIsEvenedOutWithoutUnbalancingBytes() {
        BalancePlan plan = Layouts.ofBrokers(2).addBusy("hot", 8, GB, 5_000_000, 1).add("cold", 8, GB, 2)
                .balancer().even().plan();

        assertWithinATenthOfTheMean(then(plan, Share::traffic));
        assertWithinATenthOfTheMean(then(plan, Share::bytes));
    }

    @Test
    void aFillingDiskIsRelievedOnlyAsFarAsNeededAndFillsNoOther() {
        BalancePlan plan = Layouts.ofBrokers(3).disks(1, disk("/data", 95)).disks(2, disk("/data", 78))
                .disks(3, disk("/data", 40)).add("t", 9, 10 * GB, 1).balancer().relieveDisks().plan();

        assertEquals(List.of(List.of(3), List.of(3)), targets(plan));
    }

    @Test
    void aFillingDiskIsRelievedInsideItsBrokerIfPossible() {
        BalancePlan plan = Layouts.ofBrokers(2).disks(1, disk("/one", 85), disk("/two", 10)).add("t", 8, 10 * GB, 1)
                .balancer().relieveDisks().plan();

        assertEquals(List.of(new PlannedMove.Inside(1, "/two")),
                plan.moves().stream().map(PlannedMove::inside).toList());
    }

    @Test
    void aNewReplicaGoesToTheDirectoryWithRoomAndNotToTheOneWithTheFewestReplicas() {
        Layouts cluster = Layouts.ofBrokers(2).disks(2, disk("/many", 10), disk("/full", 89))
                .add("t", 1, GB, 1).add("u", 3, GB, 2);
        PlannedMove move = cluster.command().drain(1).plan().moves().getFirst();
        Planner check = cluster.command();

        assertTrue(check.admit(move));
        assertEquals(Map.of(2, "/many"), check.directories(move));
    }

    @Test
    void deletedTopicsMakeWayForAMoveThatIsNeededButNotForEvening() {
        Layouts cluster = Layouts.ofBrokers(2).disks(1, disk("/data", 40)).disks(2, disk("/data", 85, 70))
                .add("t", 4, 10 * GB, 1).add("u", 1, 10 * GB, 2);

        assertEquals(List.of(), cluster.balancer().relieveDisks().even().plan().moves());
        assertEquals(4, cluster.command().drain(1).plan().copies());
    }

    @Test
    void onlyALostReplicaMayFillADiskAboveItsLimit() {
        Layouts cluster = Layouts.ofBrokers(3).disks(3, disk("/data", 78)).add("t", 1, 5 * GB, 1, 2);
        assertEquals(Map.of(Obstacle.NO_ROOM, List.of(FIRST)), cluster.command().drain(2).plan().obstacles());

        cluster = Layouts.ofBrokers(3).fenced(2).disks(3, disk("/data", 78)).add("t", 3, 5 * GB, 1, 2);
        BalancePlan plan = cluster.balancer().restore(Set.of(2), Set.of()).plan();
        assertEquals(2, plan.moves().size());
        assertEquals(1, plan.blockedBy(Obstacle.NO_ROOM).size());
    }

    @Test
    void aLeaderOnAFullDiskHandsOverBeforeAnythingIsCopied() {
        BalancePlan plan = Layouts.ofBrokers(4).disks(1, disk("/data", 100)).disks(2, disk("/data", 99.9))
                .add("a", 1, GB, 3, 1).add("t", 1, GB, 1, 2, 3).balancer().handOver().relieveDisks().plan();

        assertEquals(new PlannedMove(FIRST, List.of(1, 2, 3), List.of(3, 1, 2), MoveReason.FULL_LEADER, GB, null),
                plan.moves().getFirst());
        assertEquals(MoveReason.DISK, plan.moves().getLast().reason());
    }

    @Test
    void aPinnedTopicMovesOnlyToReplaceALostReplica() {
        Layouts cluster = Layouts.ofRacks("a", "a", "b").topic("t", true, false, 1).disks(1, disk("/data", 90))
                .add("t", 6, GB, 1, 2);

        assertEquals(List.of(), cluster.command().balance().plan().moves());
        assertEquals(6, cluster.fenced(2).balancer().restore(Set.of(2), Set.of()).plan().copies());
    }

    @Test
    void aReassignmentInProgressIsLeftAloneAndCountsAsDone() {
        BalancePlan plan = Layouts.ofBrokers(2).add("t", 2, GB, 1).reassigning(FIRST, 2).command().balance().plan();

        assertEquals(List.of(), plan.moves());
        assertEquals(List.of(FIRST), plan.blockedBy(Obstacle.REASSIGNING));
    }

    @Test
    void aTieredPartitionGoesOnlyToABrokerWithRemoteStorage() {
        Layouts cluster = Layouts.ofBrokers(2).withoutRemoteStorage(2).topic("t", false, true, 1).add("t", 4, GB, 1);

        assertEquals(List.of(), cluster.command().balance().plan().moves());
        assertEquals(4, cluster.command().drain(1).plan().blockedBy(Obstacle.NO_REMOTE_STORAGE).size());
    }

    @Test
    void aBrokerWithoutRemoteStorageLeadsATieredPartitionOnlyAsTheLastResort() {
        Layouts uneven = Layouts.ofBrokers(2).withoutRemoteStorage(2).topic("t", false, true, 1).add("t", 4, GB, 1, 2);
        assertEquals(List.of(), uneven.command().balance().plan().moves());

        Layouts full = Layouts.ofBrokers(3).disks(1, disk("/data", 100)).withoutRemoteStorage(2)
                .topic("t", false, true, 1).add("t", 1, GB, 1, 2, 3).add("t", 1, GB, 1, 2);
        assertEquals(List.of(List.of(3, 1, 2), List.of(2, 1)),
                full.balancer().handOver().plan().moves().stream().map(PlannedMove::to).toList());
    }

    @Test
    void aTopicThatNeedsMoldauIsNeitherMovedToApacheKafkaNorLedByIt() {
        Layouts cluster = Layouts.ofBrokers(2).apache(2).needingMoldau("t").add("t", 4, GB, 1);
        assertEquals(List.of(), cluster.command().balance().plan().moves());
        assertEquals(4, cluster.command().drain(1).plan().blockedBy(Obstacle.ONLY_APACHE).size());

        Layouts full = Layouts.ofBrokers(2).disks(1, disk("/data", 100)).apache(2).needingMoldau("t")
                .add("t", 1, GB, 1, 2);
        assertEquals(List.of(), full.balancer().handOver().plan().moves());
    }

    @Test
    void directoriesOnOneFileSystemShareItsFreeSpace() {
        Layouts cluster = Layouts.ofBrokers(2).disks(2, disk("/a", 0), disk("/b", 0), disk("/c", 0))
                .add("t", 6, 30 * GB, 1);

        assertEquals(2, cluster.command().balance().plan().copies());
    }

    @Test
    void brokersOnOneFileSystemShareItsFreeSpace() {
        assertEquals(1, copiesOnto(emptyDisk("one", "pod2"), emptyDisk("one", "pod3")));
        assertEquals(2, copiesOnto(emptyDisk("one", "host"), emptyDisk("other", "host")));
        assertEquals(1, copiesOnto(emptyDisk("", "host"), emptyDisk("", "host")), "Apache Kafka names none");
        assertEquals(2, copiesOnto(emptyDisk("", "host2"), emptyDisk("", "host3")));
    }

    private static ClusterLayout.Disk emptyDisk(String fileSystem, String host) {
        return new ClusterLayout.Disk("/data", 100 * GB, 100 * GB, 0, false, false, 0, 0, fileSystem, host);
    }

    private static long copiesOnto(ClusterLayout.Disk second, ClusterLayout.Disk third) {
        return Layouts.ofBrokers(3).disks(2, second).disks(3, third).add("t", 3, 55 * GB, 1).command().balance().plan()
                .copies();
    }

    @Test
    void directoriesOnOneFileSystemTakeTurnsHoweverFullItIs() {
        for (int usedPercent : List.of(10, 76)) {
            Layouts cluster = Layouts.ofBrokers(2).disks(2, disk("/a", usedPercent), disk("/b", usedPercent))
                    .add("t", 4, GB, 1);
            Planner check = cluster.command();

            assertEquals(List.of("/a", "/b"), cluster.command().balance().plan().moves().stream()
                    .filter(check::admit).map(each -> check.directories(each).get(2)).toList());
        }
    }

    @Test
    void aDiskJustAboveItsLimitDoesNotPushAnotherToIt() {
        Layouts cluster = Layouts.ofBrokers(2).disks(1, disk("/data", 83)).disks(2, disk("/data", 68))
                .add("t", 1, 10 * GB, 1);
        assertEquals(List.of(), cluster.balancer().relieveDisks().plan().moves());

        assertEquals(1, cluster.disks(1, disk("/data", 90)).balancer().relieveDisks().plan().copies());
    }

    @Test
    void aCordonedLeaderWhoseDiskIsFullHandsOver() {
        Layouts cluster = Layouts.ofBrokers(2).disks(1, new ClusterLayout.Disk("/data", 100 * GB, 0, 0, true, false))
                .add("t", 1, GB, 1, 2);

        assertEquals(List.of(List.of(2, 1)), targets(cluster.balancer().handOver().plan()));
    }

    @Test
    void aCordonedBrokerIsNamedInNoReassignment() {
        var cordoned = new ClusterLayout.Disk("/data", 100 * GB, 100 * GB, 0, true, false);
        Layouts cluster = Layouts.ofBrokers(5).disks(2, cordoned).add("t", 4, GB, 1, 2, 3);

        assertEquals(List.of(), cluster.command().balance().plan().moves());
        for (List<Integer> each : targets(cluster.command().drain(3).plan())) {
            assertEquals(Set.of(1, 4, 5), Set.copyOf(each));
        }
    }

    @Test
    void theBalancerDoesNotMoveWhatWouldRefuseWritesMeanwhile() {
        Layouts cluster = Layouts.ofBrokers(2).topic("t", false, false, 2).disks(1, disk("/data", 90))
                .add("t", 4, GB, 1);
        assertFalse(cluster.balancer().relieveDisks().even().plan().moves().isEmpty());

        cluster.apache(1);

        assertEquals(List.of(), cluster.balancer().relieveDisks().even().plan().moves());
        assertFalse(cluster.command().balance().plan().moves().isEmpty());
    }

    @Test
    void aDrainedBrokerGetsNothingFromTheBalancer() {
        BalancePolicy policy = BalancePolicy.of(Map.of(BalancePolicy.DRAINED, "2")::get);
        ClusterLayout layout = Layouts.ofBrokers(2).add("t", 4, GB, 1).layout();

        assertEquals(List.of(), Planner.forBalancer(layout, policy, _ -> 0).even().plan().moves());
    }
}
