package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AllocateProducerIdsRequest;
import moldau.wire.message.ControllerRegistrationRequest;
import moldau.wire.message.UnregisterBrokerRequest;
import moldau.wire.message.UnregisterControllerRequest;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.NoOpRecord;
import moldau.wire.record.PartitionChangeRecord;
import org.junit.jupiter.api.Test;

class BrokerLifeTest {
    /// The id of a controller that is no broker.
    private static final int APART = 100;

    private final Stage stage = new Stage();

    @Test
    void aBrokerStartsFencedAndServesWhenItHasReadItsRegistration() {
        long end = stage.runtime.appliedEnd();
        var registered = stage.register(Stage.registration(1, 1));

        assertEquals(end, registered.brokerEpoch());
        assertTrue(stage.image().broker(1).fenced());
        var behind = stage.heartbeat(stage.beat(1).withCurrentMetadataOffset(end - 1));
        assertTrue(behind.isFenced());
        assertFalse(behind.isCaughtUp());

        var caughtUp = stage.heartbeat(stage.beat(1).withCurrentMetadataOffset(end));

        assertFalse(caughtUp.isFenced());
        assertTrue(caughtUp.isCaughtUp());
        assertTrue(stage.image().isActive(1));
    }

    @Test
    void registrationsThatCannotBeAreRefused() {
        stage.start(1);
        var good = Stage.registration(2, 1);

        assertEquals(Errors.INCONSISTENT_CLUSTER_ID,
                stage.register(good.withClusterId("other")).errorCode());
        assertEquals(Errors.INVALID_REGISTRATION,
                stage.register(good.withLogDirs(List.of())).errorCode());
        assertEquals(Errors.INVALID_REGISTRATION,
                stage.register(good.withLogDirs(List.of(Directories.LOST))).errorCode());
        assertEquals(Errors.INVALID_REGISTRATION,
                stage.register(good.withLogDirs(List.of(Stage.directory(1)))).errorCode());
        assertEquals(Errors.UNSUPPORTED_VERSION,
                stage.register(good.withFeatures(List.of())).errorCode());
        assertNull(stage.image().broker(2));
    }

    @Test
    void aSecondLifeMustWaitForTheLeaseOfTheFirst() {
        stage.start(1);

        assertEquals(Errors.DUPLICATE_BROKER_REGISTRATION,
                stage.register(Stage.registration(1, 2)).errorCode());
        stage.pass(9_000);
        assertEquals(Errors.NONE, stage.register(Stage.registration(1, 2)).errorCode());
    }

    @Test
    void theSameLifeMayRegisterAgainAndKeepsItsEpoch() {
        stage.start(1);
        long epoch = stage.image().broker(1).epoch();

        var again = stage.register(Stage.registration(1, 1));

        assertEquals(epoch, again.brokerEpoch());
        assertFalse(stage.image().broker(1).fenced());
    }

    @Test
    void aStaleEpochAndAnUnknownBrokerAreTold() {
        stage.start(1);
        var beat = stage.beat(1);

        assertEquals(Errors.STALE_BROKER_EPOCH,
                stage.heartbeat(beat.withBrokerEpoch(3)).errorCode());
        assertEquals(Errors.STALE_BROKER_EPOCH,
                stage.heartbeat(beat.withBrokerId(8)).errorCode());
    }

    @Test
    void aBrokerNotHeardIsFencedAndOthersLead() {
        stage.start(1, 2);
        stage.create(Stage.topic("a", new int[] {1, 2}));
        stage.pass(5_000);
        stage.heartbeat(stage.beat(2));

        stage.pass(4_000);

        assertTrue(stage.image().broker(1).fenced());
        assertFalse(stage.image().broker(2).fenced());
        PartitionImage partition = stage.partition("a", 0);
        assertEquals(2, partition.leader());
        assertEquals(Ids.of(2), partition.isr());
        assertEquals(1, partition.leaderEpoch());
    }

    @Test
    void aNewControllerWaitsHalfAsLongForTheNodeThatLedBefore() {
        stage.start(1, 2);
        var leases = new Leases(1_000, 2);

        leases.begin(stage.image(), 1, 0);

        assertEquals(500, leases.nextLapseMs(stage.image()));
        assertEquals(List.of(1), leases.lapsed(stage.image(), 500));
        leases.renew(1, stage.image().broker(1).epoch(), 0, 400);
        assertEquals(List.of(2), leases.lapsed(stage.image(), 1_000));
    }

    @Test
    void theLastOneGoesAndComesBackByTwoLeaderEpochs() {
        var apart = new Stage(ControllerLimits.of(APART, Stage.CLUSTER).withIdleMs(0), 1);
        apart.start(1);
        apart.create("a", 1, 1);

        apart.pass(9_000);
        PartitionImage alone = apart.partition("a", 0);
        assertEquals(PartitionImage.NO_LEADER, alone.leader());
        assertEquals(Ids.NONE, alone.isr());
        assertEquals(Ids.of(1), alone.elr());
        assertEquals(Ids.of(1), alone.lastKnownElr());

        apart.heartbeat(apart.beat(1));
        PartitionImage back = apart.partition("a", 0);
        assertEquals(1, back.leader());
        assertEquals(Ids.of(1), back.isr());
        assertEquals(Ids.NONE, back.elr());
        assertEquals(Ids.NONE, back.lastKnownElr());
        assertEquals(2, back.leaderEpoch());
        assertEquals(PartitionImage.RECOVERED, back.leaderRecoveryState());
    }

    @Test
    void theBrokerBesideTheControllerIsNotFencedWhileThereIsNoOther() {
        stage.start(1);
        stage.pass(60_000);
        assertFalse(stage.image().broker(1).fenced());

        stage.start(2);
        stage.pass(1_000);
        assertTrue(stage.image().broker(1).fenced());
    }

    @Test
    void aStopGivesLeadershipAwayAndWaitsUntilAllOthersKnow() {
        stage.start(1, 2);
        stage.create(Stage.topic("a", new int[] {1, 2}));
        stage.heartbeat(stage.beat(2));

        var first = stage.heartbeat(stage.beat(1).withWantShutDown(true));
        assertFalse(first.shouldShutDown());
        assertFalse(first.isFenced());
        assertTrue(stage.image().broker(1).stopping());
        assertEquals(2, stage.partition("a", 0).leader());

        assertFalse(stage.heartbeat(stage.beat(1).withWantShutDown(true)).shouldShutDown());
        stage.heartbeat(stage.beat(2));
        assertTrue(stage.heartbeat(stage.beat(1).withWantShutDown(true)).shouldShutDown());
        assertTrue(stage.image().broker(1).fenced());
    }

    @Test
    void aBrokerThatLeadsNothingOrIsFencedStartsAgainAtOnceAfterItWasLetGo() {
        stage.start(1, 2);
        stage.heartbeat(stage.beat(2).withWantFence(true));

        for (int broker : new int[] {1, 2}) {
            assertTrue(stage.heartbeat(stage.beat(broker).withWantShutDown(true)).shouldShutDown());
            assertEquals(Errors.NONE, stage.register(Stage.registration(broker, 2)).errorCode());
        }
    }

    @Test
    void aBrokerThatStoppedCleanlyWithoutTellingTheControllerStartsAgainAtOnce() {
        stage.start(1, 2);
        stage.create(Stage.topic("a", new int[] {1, 2}));
        long epoch = stage.image().broker(1).epoch();

        assertEquals(Errors.NONE, stage.register(Stage.registration(1, 2).withPreviousBrokerEpoch(epoch)).errorCode());
        assertEquals(2, stage.partition("a", 0).leader());

        stage.heartbeat(stage.beat(1));
        assertEquals(Errors.DUPLICATE_BROKER_REGISTRATION,
                stage.register(Stage.registration(1, 3).withPreviousBrokerEpoch(epoch)).errorCode(),
                "a copy of the stopped directory does not displace the broker that runs now");
    }

    @Test
    void aLoneBrokerStopsAtTheSecondHeartbeat() {
        stage.start(1);
        stage.create("a", 3, 1);

        assertFalse(stage.heartbeat(stage.beat(1).withWantShutDown(true)).shouldShutDown());
        assertTrue(stage.heartbeat(stage.beat(1).withWantShutDown(true)).shouldShutDown());
    }

    @Test
    void afterACleanStopTheNextLifeLeadsAgainWithoutDoubt() {
        stage.start(1);
        stage.create("a", 1, 1);
        long epoch = stage.image().broker(1).epoch();
        stage.heartbeat(stage.beat(1).withWantShutDown(true));
        stage.heartbeat(stage.beat(1).withWantShutDown(true));

        stage.register(Stage.registration(1, 2).withPreviousBrokerEpoch(epoch));
        stage.heartbeat(stage.beat(1));

        PartitionImage partition = stage.partition("a", 0);
        assertEquals(1, partition.leader());
        assertEquals(2, partition.leaderEpoch());
        assertEquals(PartitionImage.RECOVERED, partition.leaderRecoveryState());
    }

    @Test
    void afterACrashTheOnlyReplicaLeadsAgainButIsMarkedAsRecovering() {
        stage.start(1);
        stage.create("a", 1, 1);
        stage.pass(9_000);

        stage.register(Stage.registration(1, 2));
        assertEquals(Ids.NONE, stage.partition("a", 0).elr());
        stage.heartbeat(stage.beat(1));

        PartitionImage partition = stage.partition("a", 0);
        assertEquals(1, partition.leader());
        assertEquals(PartitionImage.RECOVERING, partition.leaderRecoveryState());
    }

    /// Without eligible replicas the last one stays in sync while it is away. They are kept from then on, and
    /// it comes back from a crash: somebody must remember that it was the last.
    @Test
    void afterAnUpgradeTheLastOneInSyncLeadsAgain() {
        var old = new Stage(ControllerLimits.of(APART, Stage.CLUSTER)
                .withBootstrap(Bootstrap.atFormat((short) 25)), 1);
        old.start(1);
        old.create("a", 1, 1);
        old.pass(9_000);
        assertEquals(Ids.of(1), old.partition("a", 0).isr());
        assertEquals(PartitionImage.NO_LEADER, old.partition("a", 0).leader());

        old.ask(it -> it.updateFeatures(Requests.feature(Features.ELR, 1, (byte) 1), (short) 1));
        old.register(Stage.registration(1, 2));
        assertEquals(Ids.NONE, old.partition("a", 0).isr());
        assertEquals(Ids.of(1), old.partition("a", 0).lastKnownElr());
        old.heartbeat(old.beat(1));

        assertEquals(1, old.partition("a", 0).leader());
    }

    @Test
    void aNodeThatCrashedAndIsItsOwnControllerIsBackAtOnce() {
        stage.start(1);
        stage.create("a", 1, 1);
        stage.controller.activate(stage.nowMs);

        assertEquals(Errors.NONE, stage.register(Stage.registration(1, 2)).errorCode());
        assertEquals(PartitionImage.NO_LEADER, stage.partition("a", 0).leader());
        stage.heartbeat(stage.beat(1));

        assertEquals(1, stage.partition("a", 0).leader());
        assertEquals(2, stage.partition("a", 0).leaderEpoch());
        assertEquals(Ids.NONE, stage.partition("a", 0).lastKnownElr());
    }

    @Test
    void aReplicaThatStoppedUncleanlyIsNoLongerEligible() {
        var two = new Stage();
        two.start(1, 2);
        two.ask(it -> it.incrementalAlterConfigs(Requests.set(
                ConfigResource.ALL_BROKERS, Scene.MIN_ISR, "2")));
        two.create(Stage.topic("a", new int[] {1, 2}));
        two.pass(5_000);
        two.heartbeat(two.beat(2));
        two.pass(4_000);
        assertEquals(Ids.of(1), two.partition("a", 0).elr());

        two.register(Stage.registration(1, 2));

        assertEquals(Ids.NONE, two.partition("a", 0).elr());
        assertEquals(Ids.of(2), two.partition("a", 0).isr());
    }

    @Test
    void aFailedDirectoryTakesItsReplicasOutOfSync() {
        Uuid other = new Uuid(77, 5000);
        stage.start(2);
        stage.register(Stage.registration(1, 1).withLogDirs(List.of(Stage.directory(1), other)));
        stage.heartbeat(stage.beat(1));
        stage.create(Stage.topic("a", new int[] {1, 2}));
        assertEquals(Directories.UNASSIGNED, stage.partition("a", 0).directory(1));
        stage.ask(it -> it.assignReplicasToDirs(
                Requests.assign(stage.image(), 1, other, "a", 0)));
        assertEquals(other, stage.partition("a", 0).directory(1));

        stage.heartbeat(stage.beat(1).withOfflineLogDirs(List.of(other)));

        assertEquals(List.of(Stage.directory(1)), stage.image().broker(1).directories());
        assertEquals(2, stage.partition("a", 0).leader());
        assertEquals(Ids.of(2), stage.partition("a", 0).isr());
    }

    @Test
    void anOnlyReplicaLeadsAgainFromANewDiskThatIsReportedLate() {
        Uuid fresh = new Uuid(77, 5000);
        stage.start(1, 2);
        stage.create(Stage.topic("alone", new int[] {1}));
        stage.create(Stage.topic("two", new int[] {1, 2}));
        stage.heartbeat(stage.beat(2).withWantFence(true));
        stage.pass(60_000);
        stage.register(Stage.registration(1, 2).withLogDirs(List.of(fresh)));
        stage.heartbeat(stage.beat(1));
        assertEquals(PartitionImage.NO_LEADER, stage.partition("alone", 0).leader());

        for (String topic : List.of("alone", "two")) {
            stage.ask(it -> it.assignReplicasToDirs(Requests.assign(stage.image(), 1, fresh, topic, 0)));
        }

        assertEquals(1, stage.partition("alone", 0).leader());
        assertEquals(PartitionImage.NO_LEADER, stage.partition("two", 0).leader(), "broker 2 has its records");
    }

    @Test
    void aReplicaIsNotElectedByTheReportThatItIsLost() {
        Uuid fresh = new Uuid(77, 5000);
        stage.start(1, 2);
        stage.ask(it -> it.updateFeatures(Requests.eligibleLeaders(false), (short) 0));
        stage.create(Stage.topic("a", new int[] {1, 2}));
        stage.heartbeat(stage.beat(2).withWantFence(true));
        stage.pass(60_000);
        stage.register(Stage.registration(1, 2).withLogDirs(List.of(fresh)));
        stage.heartbeat(stage.beat(1));
        stage.ask(it -> it.assignReplicasToDirs(Requests.assign(stage.image(), 1, fresh, "a", 0)));
        assertFalse(stage.partition("a", 0).hasLeader());

        stage.ask(it -> it.assignReplicasToDirs(Requests.assign(stage.image(), 1, Directories.LOST, "a", 0)));

        assertEquals(Directories.LOST, stage.partition("a", 0).directory(1));
        assertFalse(stage.partition("a", 0).hasLeader());
    }

    @Test
    void aReplicaOnANewDiskIsInSyncOnlyOnceItCouldBeElected() {
        Uuid fresh = new Uuid(77, 5000);
        stage.start(1, 2);
        stage.create(Stage.topic("a", new int[] {1, 2}));
        stage.pass(5_000);
        stage.heartbeat(stage.beat(1));
        stage.pass(5_000);
        stage.register(Stage.registration(2, 2).withLogDirs(List.of(fresh)));
        stage.heartbeat(stage.beat(2));

        assertEquals(Errors.INELIGIBLE_REPLICA, propose(1, 2));
        assertEquals(Ids.of(1), stage.partition("a", 0).isr());

        stage.ask(it -> it.assignReplicasToDirs(Requests.assign(stage.image(), 2, fresh, "a", 0)));
        assertEquals(Errors.NONE, propose(1, 2));
        stage.heartbeat(stage.beat(1).withWantFence(true));

        assertEquals(2, stage.partition("a", 0).leader());
    }

    private short propose(int... isr) {
        return stage.ask(it -> it.alterPartition(Requests.isr(stage.image(), "a", 0, isr)))
                .topics().getFirst().partitions().getFirst().errorCode();
    }

    @Test
    void aReplicaThatIsMadeAnewAfterACleanStopIsNoLongerEligible() {
        Uuid other = new Uuid(77, 5000);
        stage.start(1, 2);
        stage.ask(it -> it.incrementalAlterConfigs(Requests.set(ConfigResource.ALL_BROKERS, Scene.MIN_ISR, "2")));
        stage.create(Stage.topic("a", new int[] {1, 2}));
        stage.heartbeat(stage.beat(1).withWantFence(true));
        stage.heartbeat(stage.beat(2).withWantFence(true));
        stage.pass(60_000);
        stage.register(Stage.registration(1, 2).withLogDirs(List.of(other))
                .withPreviousBrokerEpoch(stage.image().broker(1).epoch()));
        assertEquals(Ids.of(1, 2), stage.partition("a", 0).elr());

        stage.ask(it -> it.assignReplicasToDirs(Requests.assign(stage.image(), 1, other, "a", 0)));
        stage.heartbeat(stage.beat(1));
        assertEquals(PartitionImage.NO_LEADER, stage.partition("a", 0).leader(), "its log is empty");

        stage.heartbeat(stage.beat(2));
        assertEquals(2, stage.partition("a", 0).leader());
    }

    @Test
    void cordonedDirectoriesTakeNoNewReplicas() {
        stage.start(1);

        stage.heartbeat(stage.beat(1).withCordonedLogDirs(List.of(Stage.directory(1))));

        assertEquals(Errors.INVALID_REPLICATION_FACTOR,
                stage.create(Stage.topic("a", 1, 1)).errorCode());
        stage.heartbeat(stage.beat(1).withCordonedLogDirs(List.of()));
        assertEquals(Errors.NONE, stage.create(Stage.topic("a", 1, 1)).errorCode());
    }

    @Test
    void anUnregisteredBrokerIsForgotten() {
        stage.start(1, 2);
        stage.create(Stage.topic("a", new int[] {1, 2}));

        var gone = stage.ask(it -> it.unregisterBroker(
                UnregisterBrokerRequest.DEFAULT.withBrokerId(1)));
        var unknown = stage.ask(it -> it.unregisterBroker(
                UnregisterBrokerRequest.DEFAULT.withBrokerId(9)));

        assertEquals(Errors.NONE, gone.errorCode());
        assertEquals(Errors.BROKER_ID_NOT_REGISTERED, unknown.errorCode());
        assertNull(stage.image().broker(1));
        assertEquals(2, stage.partition("a", 0).leader());
    }

    @Test
    void aVoterCannotBeUnregistered() {
        stage.ask(it -> it.registerController(ControllerRegistrationRequest.DEFAULT.withControllerId(7)));

        var refused = stage.ask(it -> it.unregisterController(new UnregisterControllerRequest(7), id -> id == 7));

        assertEquals(Errors.INVALID_REQUEST, refused.errorCode());
        assertTrue(stage.image().controllers().has(7));
    }

    @Test
    void aControllerThatIsGoneCanBeForgotten() {
        stage.ask(it -> it.registerController(ControllerRegistrationRequest.DEFAULT.withControllerId(7)));
        assertTrue(stage.image().controllers().has(7));

        var gone = stage.ask(it -> it.unregisterController(new UnregisterControllerRequest(7), _ -> false));
        var unknown = stage.ask(it -> it.unregisterController(new UnregisterControllerRequest(7), _ -> false));

        assertEquals(Errors.NONE, gone.errorCode());
        assertEquals(Errors.CONTROLLER_ID_NOT_REGISTERED, unknown.errorCode());
        assertFalse(stage.image().controllers().has(7));
    }

    @Test
    void producerIdsComeInBlocksAndNeverTwice() {
        stage.start(1);
        var request = AllocateProducerIdsRequest.DEFAULT.withBrokerId(1)
                .withBrokerEpoch(stage.image().broker(1).epoch());

        var first = stage.ask(it -> it.allocateProducerIds(request));
        var second = stage.ask(it -> it.allocateProducerIds(request));
        var stale = stage.ask(it -> it.allocateProducerIds(request.withBrokerEpoch(1)));

        assertEquals(0, first.producerIdStart());
        assertEquals(1000, first.producerIdLen());
        assertEquals(1000, second.producerIdStart());
        assertEquals(Errors.STALE_BROKER_EPOCH, stale.errorCode());
    }

    @Test
    void anIdleLogGrowsAndABusyOneIsLeftAlone() {
        var idle = new Stage(ControllerLimits.of(1, Stage.CLUSTER), 1);
        idle.pass(500);
        int from = idle.log.size();

        idle.pass(5_000);

        assertEquals(10, idle.log.size() - from);
        assertTrue(idle.log.stream().skip(from).allMatch(NoOpRecord.class::isInstance));
        idle.start(1);
        int busy = idle.log.size();
        idle.pass(500);
        assertEquals(busy, idle.log.size());
    }

    /// Drawn shapes, seeds 0x1312d66 and 0x131330c: with Apache Kafka's rule nobody could ever lead `alone-0`
    /// again, and one alone who had been in sync with another led without what they both had acknowledged.
    @Test
    void whoIsEligibleStaysSoUnderAnotherMinimumWhereTooFewAreInSync() {
        stage.start(1, 2, 3);
        stage.ask(it -> it.incrementalAlterConfigs(Requests.set(
                ConfigResource.ALL_BROKERS, Scene.MIN_ISR, "2")));
        stage.create(Stage.topic("alone", new int[] {1}));
        stage.create(Stage.topic("a", new int[] {1, 2}));
        stage.pass(5_000);
        stage.heartbeat(stage.beat(2));
        stage.pass(4_000);
        stage.ask(it -> it.incrementalAlterConfigs(Requests.set(ConfigResource.topic("a"), Scene.MIN_ISR, "3")));
        assertEquals(Ids.of(2), stage.partition("a", 0).isr());
        assertEquals(Ids.of(1), stage.partition("a", 0).elr());

        stage.ask(it -> it.incrementalAlterConfigs(Requests.set(ConfigResource.topic("a"), Scene.MIN_ISR, "1")));
        assertEquals(Ids.NONE, stage.partition("a", 0).elr());
        stage.ask(it -> it.incrementalAlterConfigs(Requests.set(
                ConfigResource.ALL_BROKERS, Scene.MIN_ISR, "1")));

        assertEquals(Ids.of(1), stage.partition("alone", 0).elr());
        assertEquals(Ids.of(1), stage.partition("alone", 0).lastKnownElr());
        stage.heartbeat(stage.beat(1));
        assertEquals(1, stage.partition("alone", 0).leader());
    }

    @Test
    void aBrokerThatWasForgottenComesBackUncleanly() {
        var two = new Stage();
        two.start(1, 2);
        two.ask(it -> it.incrementalAlterConfigs(Requests.set(
                ConfigResource.ALL_BROKERS, Scene.MIN_ISR, "2")));
        two.create(Stage.topic("a", new int[] {1, 2}));
        two.pass(5_000);
        two.heartbeat(two.beat(2));
        two.pass(4_000);
        two.ask(it -> it.unregisterBroker(UnregisterBrokerRequest.DEFAULT.withBrokerId(1)));
        // Release 0.7.0 leaves an unregistered broker eligible.
        MetadataRecord eligible = PartitionChangeRecord.DEFAULT.withTopicId(two.image().topic("a").id())
                .withPartitionId(0).withEligibleLeaderReplicas(List.of(1));
        two.ask(_ -> Decision.of(List.of(eligible), true));
        assertEquals(Ids.of(1), two.partition("a", 0).elr());

        two.register(Stage.registration(1, 2).withPreviousBrokerEpoch(7));

        assertEquals(Ids.NONE, two.partition("a", 0).elr());
    }

    @Test
    void whatIsAllowedUncleanlyIsElectedAtOnce() {
        var two = new Stage();
        two.start(1, 2);
        two.create(Stage.topic("a", new int[] {1, 2}));
        two.pass(5_000);
        two.heartbeat(two.beat(1));
        two.pass(5_000);
        two.pass(9_000);
        two.heartbeat(two.beat(2));
        assertEquals(PartitionImage.NO_LEADER, two.partition("a", 0).leader());

        two.ask(it -> it.incrementalAlterConfigs(Requests.set(
                ConfigResource.topic("a"), "unclean.leader.election.enable", "true")));
        two.pass(100);

        assertEquals(2, two.partition("a", 0).leader());
        assertEquals(PartitionImage.RECOVERING, two.partition("a", 0).leaderRecoveryState());
    }

    @Test
    void aBrokerOfManyPartitionsIsFencedInSeveralBatches() {
        stage.start(1, 2);
        int count = Batches.RECORDS_MAX - 1;
        stage.create("a", count, 2);
        stage.create("b", count, 2);
        stage.pass(5_000);
        stage.heartbeat(stage.beat(2));
        int batches = stage.batches;

        stage.pass(4_500);

        assertTrue(stage.image().broker(1).fenced());
        assertFalse(stage.image().isLeading(1));
        assertEquals(2, stage.batches - batches);
    }
}
