package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import moldau.base.metrics.Reading;
import moldau.base.sim.Fabric;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.client.net.Links;
import moldau.state.cluster.LeaderPins;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.ProduceResponse;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What partition leaders do about slow followers, and when they are slow or cut off themselves. One controller and
/// three brokers have their default timeouts, and the time is virtual.
@Tag("long")
class SlowNodesTest {
    private static final long MILLISECOND = 1_000_000L;
    private static final long SECOND = 1000 * MILLISECOND;
    private static final int ALL = -1;
    private static final short BY_NAME = 12;
    private static final Disguise SLOW_FAILOVER = () -> Map.of("moldau.fast.failover", "false");

    private Universe universe = new Universe(3, Weather.CALM);
    private Fabric fabric = universe.fabric();
    private Stage stage;
    private Cluster cluster;
    private Links links;
    private Machine leader;
    private Machine follower;
    private long producers;

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    private void start(int partitions, int replicas, Disguise settings) {
        start(3, partitions, replicas, settings);
    }

    private void start(int brokers, int partitions, int replicas, Disguise settings) {
        var shape = new Profile.Shape(1, brokers, false, 1, false, false, false, false, Focus.FAILOVER);
        Profile like = Profile.drawn(1, shape);
        var storage = new Profile.Storage(1, partitions, replicas, 1, true, 1 << 20, 600_000);
        var profile = new Profile(shape, storage, like.load(), like.troubles(), Weather.CALM, 1);
        stage = Stage.of(universe, Plan.of(1, profile), Cluster.bootstrap(shape), Trace.NONE);
        cluster = new Cluster(stage);
        cluster.machines().forEach(each -> each.restartAs(settings, false));
        await(() -> cluster.machines().stream().allMatch(Machine::isReady));
        new Founder(stage).start();
        links = stage.links(universe.host("writer").boot(1));
        universe.run(FailoverProfile.WARM_NANOS);
        leader = cluster.machine(partition(0).leader());
        follower = cluster.machine(partition(0).replicas().get(replicas - 1));
        longestWaitMs(0, 6);
    }

    private void start() {
        start(1, 3, Disguise.NONE);
    }

    @Test
    void aFollowerThatItsLeaderCannotReachLeavesTheIsrAndComesBackLaterEachTime() {
        start();
        var outMs = new ArrayList<Long>();
        for (int i = 0; i < 2; i++) {
            fabric.cut(leader.host(), follower.host());
            assertTrue(longestWaitMs(0, 4) < 3_000);
            assertFalse(partition(0).isr().has(follower.id()));

            fabric.healAll();
            long healedNanos = universe.nowNanos();
            await(() -> partition(0).isr().has(follower.id()));
            outMs.add((universe.nowNanos() - healedNanos) / MILLISECOND);
        }

        assertTrue(outMs.get(0) > 4_500 && outMs.get(0) < 6_500, outMs::toString);
        assertTrue(outMs.get(1) > 9_500 && outMs.get(1) < 11_500, outMs::toString);
        assertEquals(leader.id(), partition(0).leader());
    }

    @Test
    void aFollowerWithoutFastFailoverKeepsKafkasTimeout() {
        start();
        follower.restartAs(SLOW_FAILOVER, true);
        universe.run(FailoverProfile.WARM_NANOS);
        assertEquals(3, partition(0).isr().size());

        follower.host().lagDisks(SECOND);
        longestWaitMs(0, 10);

        assertEquals(3, partition(0).isr().size());
    }

    @Test
    void aLagTimeThatTheUserHasSetIsWaitedFor() {
        start(1, 3, () -> Map.of("replica.lag.time.max.ms", "60000"));

        follower.host().lagDisks(SECOND);
        longestWaitMs(0, 10);
        follower.host().pause(5 * SECOND);
        universe.run(4 * SECOND);

        assertEquals(3, partition(0).isr().size());
    }

    @Test
    void aLeaderWithALimpingDiskHandsOver() {
        start();

        leader.host().lagDisks(SECOND);
        longestWaitMs(0, 4);

        assertNotEquals(leader.id(), partition(0).leader());
        assertTrue(longestWaitMs(0, 1) < 100);
    }

    @Test
    void aLeaderWhoseEventLoopsRunOnlyForMomentsHandsOver() {
        start();
        int loops = leader.host().life().loops().count();
        for (int second = 0; second < 6; second++) {
            universe.after(second * SECOND, () -> IntStream.range(0, loops)
                    .forEach(each -> leader.host().stallLoop(each, 850 * MILLISECOND)));
        }

        longestWaitMs(0, 6);

        assertNotEquals(leader.id(), partition(0).leader());
    }

    /// All disks are slow, as under a load that saturates them, and the first leader feels it sooner. The seed
    /// decides how the leaders' checks fall between the flushes.
    @ParameterizedTest
    @MethodSource("seeds")
    void aSlowLeaderStaysWhileTheOtherLeadersAreStrainedToo(long seed) {
        universe = new Universe(seed, Weather.CALM);
        fabric = universe.fabric();
        start(3, 3, Disguise.NONE);
        List<Integer> before = IntStream.range(0, 3).mapToObj(each -> partition(each).leader()).toList();

        leader.host().lagDisks(SECOND);
        others(cluster.brokers()).forEach(each -> universe.after(SECOND / 2, () -> each.lagDisks(SECOND)));
        longestWaitMs(0, 15);

        assertEquals(before, IntStream.range(0, 3).mapToObj(each -> partition(each).leader()).toList());
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 20);
    }

    @Test
    void aLeaderStaysWhenItsFollowersAreTheOnesThatAreSilent() {
        start();

        others(cluster.brokers()).forEach(each -> each.pause(7 * SECOND));
        produce(leader, 0, ALL);
        universe.run(6 * SECOND);

        assertEquals(leader.id(), partition(0).leader());
        assertEquals(3, partition(0).isr().size());
        assertEquals(Errors.NONE, answer(produce(leader, 0, ALL)));
        universe.run(10 * SECOND);
        assertEquals(leader.id(), partition(0).leader());
    }

    /// The leader's report lasts longest after several short delays that no timely write follows.
    @Test
    void aLeaderStaysWhenItsFollowersWereSilentTwice() {
        start();

        for (int i = 0; i < 2; i++) {
            others(cluster.brokers()).forEach(each -> each.pause(2_300 * MILLISECOND));
            assertEquals(Errors.NONE, answer(produce(leader, 0, ALL)));
            universe.run(SECOND / 10);
        }
        universe.run(10 * SECOND);

        assertEquals(leader.id(), partition(0).leader());
    }

    /// With combined nodes, the stall of two followers also takes the controllers' quorum.
    @Test
    void aLeaderStaysWhenItsSilentFollowersReturnToANewController() {
        start();

        others(cluster.brokers()).forEach(each -> each.pause(7 * SECOND));
        var written = produce(leader, 0, ALL);
        universe.run(6 * SECOND);
        cluster.president().restartAs(Disguise.NONE, false);
        answer(written);
        universe.run(10 * SECOND);

        assertEquals(leader.id(), partition(0).leader());
    }

    /// With combined nodes, one cut link does this. Without that follower, the ISR could not spare the leader.
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 200, 300, 400, 500, 600, 700, 800, 900})
    void aLeaderThatHearsNeitherTheControllerNorAFollowerDoesNotRemoveThatFollower(int phaseMs) {
        start();
        universe.run(phaseMs * MILLISECOND);

        fabric.cut(cluster.president().host(), leader.host());
        fabric.cut(follower.host(), leader.host());
        produce(leader, 0, ALL);
        universe.run(4 * SECOND);

        assertTrue(partition(0).isr().has(follower.id()), partition(0)::toString);
        assertFalse(partition(0).isr().has(leader.id()), partition(0)::toString);
    }

    @Test
    void anIsolatedLeaderSendsWaitingProducersAway() {
        start();

        isolateLeader();
        long isolatedNanos = universe.nowNanos();

        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, answer(produce(leader, 0, ALL)));
        assertTrue(universe.nowNanos() - isolatedNanos < 2 * SECOND);
    }

    @Test
    void anIsolatedLeaderAcknowledgesNothingAloneWithoutAPin() {
        start();

        isolateLeader();

        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, answer(produce(leader, 0, 1)));
    }

    @Test
    void anIsolatedLeaderWithAPinAcknowledgesUntilItsLeaseEndsAndIsReplacedNoSooner() {
        start();
        pin();

        isolateLeader();
        universe.run(8 * SECOND);
        assertEquals(Errors.NONE, answer(produce(leader, 0, 1)));
        assertEquals(leader.id(), partition(0).leader());

        await(() -> partition(0).leader() != leader.id());
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, answer(produce(leader, 0, 1)));
        fabric.healAll();
        await(() -> partition(0).isr().has(leader.id()));
        assertEquals(List.of(new Reading.Value(1)), leader.node().vitals().readings().all().entrySet().stream()
                .filter(each -> each.getKey().name().equals("truncated_records_total"))
                .map(each -> each.getValue().get(List.of())).toList());
    }

    @Test
    void aKilledLeaderIsReplacedAtOnceDespiteItsPin() {
        start();
        pin();

        leader.end();

        assertTrue(universe.runUntil(() -> partition(0).leader() != leader.id(), 100 * MILLISECOND));
    }

    @Test
    void aSlowLeaderWithAPinStays() {
        start();
        pin();

        leader.host().lagDisks(SECOND);
        longestWaitMs(0, 8);

        assertEquals(leader.id(), partition(0).leader());
    }

    @Test
    void theLastSurvivorGoesOnAcknowledging() {
        start();

        cluster.machines().stream().filter(each -> each != leader).forEach(Machine::end);
        universe.run(15 * SECOND);

        assertEquals(Errors.NONE, answer(produce(leader, 0, 1)));
    }

    @Test
    void aPinEndsTenMinutesAfterItsLastWrite() {
        start();
        pin();

        universe.run(595 * SECOND);
        assertTrue(isPinned());
        universe.run(10 * SECOND);
        assertFalse(isPinned());
    }

    @Test
    void aPinEndsAlthoughIdempotentWritesAlwaysKeepTheFollowersBehind() {
        start();
        pin();
        universe.run(595 * SECOND);
        others(cluster.brokers()).forEach(each -> each.lagDisks(100 * MILLISECOND));

        for (int i = 0; i < 160; i++) {
            produce(leader, 0, ALL);
            universe.run(SECOND / 20);
        }

        assertEquals(leader.id(), partition(0).leader());
        assertFalse(isPinned());
    }

    @Test
    void aPausedLeaderKeepsATopicThatOnlyAnotherLeaderHasPinned() {
        start(3, 3, Disguise.NONE);
        pin();
        Machine other = cluster.machine(partition(1).leader());
        assertNotEquals(leader, other);

        other.host().pause(6 * SECOND);
        var waiting = produce(other, 1, 1);
        universe.run(5 * SECOND);
        assertFalse(partition(0).isr().has(other.id()));

        assertEquals(Errors.NONE, answer(waiting));
        universe.run(5 * SECOND);
        assertEquals(other.id(), partition(1).leader());
    }

    @Test
    void thePinsOfADeadBrokerHoldNoOtherLeader() {
        start();
        pin();

        leader.end();
        universe.run(15 * SECOND);

        assertFalse(LeaderPins.ofAnyBroker(cluster.image()).test(cluster.image().topic(Stage.topic(0)).id()));
    }

    @Test
    void aLeaderWithAPinStaysWhileItsEventLoopsStandStillForOverAMinute() {
        start();
        pin();

        IntStream.range(0, leader.host().life().loops().count())
                .forEach(each -> leader.host().stallLoop(each, 70 * SECOND));
        universe.run(69 * SECOND);

        assertEquals(leader.id(), partition(0).leader());
    }

    @Test
    void withoutAControllerAPausedLeaderRejectsNoPlainWrite() {
        start();
        cluster.president().end();
        universe.run(15 * SECOND);

        // The first write finds the topic unpinned, and the second finds it pinned.
        for (int i = 0; i < 2; i++) {
            leader.host().pause(5 * SECOND);
            assertEquals(Errors.NONE, answer(produce(leader, 0, 1)));
            universe.run(2 * SECOND);
        }
    }

    @Test
    void theSurvivorOfTwoBrokersGoesOnAcknowledging() {
        start(2, 1, 2, Disguise.NONE);

        cluster.machines().stream().filter(each -> each != leader).forEach(Machine::end);
        universe.run(15 * SECOND);

        assertEquals(Errors.NONE, answer(produce(leader, 0, 1)));
    }

    private void pin() {
        assertFalse(isPinned());
        assertEquals(Errors.NONE, answer(produce(leader, 0, 1)));
        universe.run(SECOND);
        assertTrue(isPinned());
    }

    private boolean isPinned() {
        return LeaderPins.of(cluster.image(), leader.id()).has(cluster.image().topic(Stage.topic(0)).id());
    }

    @Test
    void aLeaderThatWasDeposedWhilePausedAcknowledgesNothingThatWaitedInItsSockets() {
        start();

        leader.host().pause(5 * SECOND);
        var waiting = produce(leader, 0, 1);
        universe.run(4 * SECOND);

        assertNotEquals(leader.id(), partition(0).leader());
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, answer(waiting));
    }

    @Test
    void aLeaderThatCannotReachTheControllerServesForItsSessionAndThenSendsProducersAwayAtOnce() {
        start();
        fabric.cutBothWays(leader.host(), cluster.president().host());
        servesUntilItsSessionEnds();
    }

    @Test
    void aLeaderWhoseControllerLoopHangsServesForItsSessionAndThenSendsProducersAwayAtOnce() {
        start();
        leader.host().stallLoop(leader.host().life().loops().count(), 20 * SECOND);
        servesUntilItsSessionEnds();
    }

    private void servesUntilItsSessionEnds() {
        assertTrue(longestWaitMs(0, 8) < 100);
        assertEquals(leader.id(), partition(0).leader());

        await(() -> partition(0).leader() != leader.id());
        universe.run(50 * MILLISECOND);

        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, answer(produce(leader, 0, 1)));
    }

    /// The isolated broker answers at once, but with metadata that still names it as the leader.
    @Test
    void aProducerFindsTheSuccessorOfAnIsolatedLeaderThatItAsksFirst() {
        start(3, 3, Disguise.NONE);
        leader = cluster.brokers().getFirst();
        int led = IntStream.range(0, 3).filter(each -> partition(each).leader() == leader.id()).findAny().orElseThrow();
        var writer = new TopicWriter(stage, Stage.topic(0), 1024);
        long lastNanos = universe.nowNanos() + 3 * SECOND;
        writer.start(() -> {
            writer.send(led, null, 0, List.of());
            return universe.nowNanos() < lastNanos;
        });
        universe.run(SECOND);

        isolateLeader();

        assertTrue(universe.runUntil(writer::isDone, 3 * SECOND));
    }

    @Test
    void anIsolatedLeaderGoesOnWhereNobodyCouldTakeOver() {
        start(1, 1, Disguise.NONE);

        isolateLeader();
        universe.run(15 * SECOND);

        assertEquals(Errors.NONE, answer(produce(leader, 0, ALL)));
    }

    @Test
    void anIsolatedLeaderGoesOnWithoutFastFailover() {
        start(1, 3, SLOW_FAILOVER);

        isolateLeader();
        universe.run(15 * SECOND);

        assertEquals(Errors.NONE, answer(produce(leader, 0, 1)));
    }

    @Test
    void aControllerThatIsAwayStopsNoWrites() {
        start();

        cluster.president().end();

        for (long quietMs = 0; quietMs < 2_500; quietMs += 130) {
            universe.run(quietMs * MILLISECOND);
            assertEquals(Errors.NONE, answer(produce(leader, 0, 1)));
            assertEquals(Errors.NONE, answer(produce(leader, 0, ALL)));
        }
    }

    /// Each write goes to another partition, so no partition could notice the slow broker by itself.
    @Test
    void writesToThousandsOfPartitionsAreQuickAgainWithinFiveSeconds() {
        int partitions = 3_000;
        start(partitions, 3, Disguise.NONE);
        Machine slow = follower;

        slow.host().lagDisks(SECOND);
        longestWaitMs(1, 5);

        assertTrue(IntStream.range(0, partitions).noneMatch(each -> partition(each).isr().has(slow.id())));
        long waitMs = longestWaitMs(1_000, 10);
        assertTrue(waitMs < 100, waitMs + " ms");
    }

    private void isolateLeader() {
        others(cluster.machines()).forEach(each -> fabric.cutBothWays(leader.host(), each));
    }

    private List<SimHost> others(List<Machine> machines) {
        return machines.stream().filter(each -> each != leader).map(Machine::host).toList();
    }

    private PartitionImage partition(int index) {
        return cluster.image().topic(Stage.topic(0)).partition(index);
    }

    /// Writes twenty times a second with `acks=all`, to one partition after the other, and waits for all responses.
    private long longestWaitMs(int firstPartition, int seconds) {
        int count = cluster.image().topic(Stage.topic(0)).partitionCount();
        var waits = new ArrayList<CompletableFuture<Long>>();
        for (int i = 0; i < 20 * seconds; i++) {
            int index = (firstPartition + i) % count;
            long sentNanos = universe.nowNanos();
            waits.add(produce(cluster.machine(partition(index).leader()), index, ALL)
                    .thenApply(_ -> universe.nowNanos() - sentNanos));
            universe.run(SECOND / 20);
        }
        await(() -> waits.stream().allMatch(CompletableFuture::isDone));
        return waits.stream().mapToLong(CompletableFuture::join).max().orElseThrow() / MILLISECOND;
    }

    private CompletableFuture<Short> produce(Machine broker, int partition, int acks) {
        var builder = new BatchBuilder();
        builder.begin();
        builder.append(-1, null, new byte[1]);
        ByteBuffer batch = builder.build(acks == ALL ? Head.DEFAULT.withProducer(producers++, (short) 0, 0)
                : Head.DEFAULT);
        var records = new ProduceRequest.Partition(partition, ByteBuffer.allocate(batch.remaining()).put(batch).flip());
        var request = ProduceRequest.DEFAULT.withAcks((short) acks).withTimeoutMs(25_000).withTopicData(List.of(
                ProduceRequest.Topic.DEFAULT.withName(Stage.topic(0)).withPartitionData(List.of(records))));
        return links.ask(cluster.endpoint(broker), request, BY_NAME).thenApply(response ->
                ((ProduceResponse) response).responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    private short answer(CompletableFuture<Short> error) {
        await(error::isDone);
        return error.join();
    }

    private void await(BooleanSupplier done) {
        assertTrue(universe.runUntil(done, 60 * SECOND));
    }
}
