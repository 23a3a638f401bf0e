package moldau.state.cluster;

import static moldau.state.cluster.Symptom.DEAD;
import static moldau.state.cluster.Symptom.LATE;
import static moldau.state.cluster.Symptom.SILENT;
import static moldau.state.cluster.Symptom.STALLED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatRequest.Observation;
import moldau.wire.message.BrokerHeartbeatRequest.Released;
import moldau.wire.message.BrokerHeartbeatResponse;
import moldau.wire.message.BrokerHeartbeatResponse.Wanted;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;
import org.junit.jupiter.api.Test;

class SuspectsTest {
    private static final int BEAT_MS = 500;

    private final Stage stage = new Stage(
            ControllerLimits.of(100, Stage.CLUSTER).withIdleMs(0).withRebalanceMs(BEAT_MS), 1);
    /// The brokers that send heartbeats, and what they observe.
    private final Map<Integer, List<Observation>> heard = new TreeMap<>();
    private final List<BrokerHeartbeatResponse.Failover> failovers = new ArrayList<>();

    @Test
    void twoWitnessesGetADeadBrokerFenced() {
        three();
        heard.remove(1);

        observes(2, 1, DEAD);
        assertEquals(Set.of(), fenced());
        observes(3, 1, DEAD);

        assertEquals(Set.of(1), fenced());
        assertEquals(2, stage.partition("t", 0).leader());
        assertEquals(Ids.of(2, 3), stage.partition("t", 0).isr());
        assertEquals(List.of("it refused the connections of brokers 2 and 3"),
                failovers.stream().map(BrokerHeartbeatResponse.Failover::evidence).toList());
    }

    @Test
    void aDeadBrokerMayRegisterAtOnceButOnlyWithItsDisksAndItsAddress() {
        accuseFirstOfThree(DEAD);
        BrokerRegistrationRequest restart = registration(1, 2, null);

        assertIsDuplicate(restart.withListeners(List.of(restart.listeners().getFirst().withHost("clone"))));
        assertIsDuplicate(restart.withLogDirs(List.of(Stage.directory(8))));
        assertEquals(Errors.NONE, stage.register(restart).errorCode());
        stage.heartbeat(stage.beat(1));
        beat(2);
        assertIsDuplicate(registration(1, 3, null));
    }

    @Test
    void aSilentBrokerKeepsItsSession() {
        accuseFirstOfThree(SILENT);

        assertIsDuplicate(registration(1, 2, null));
    }

    @Test
    void aBrokerThatRefusesItsPeersKeepsItsSessionWhileItIsConnectedToTheController() {
        stage.controller.connections(_ -> true);
        accuseFirstOfThree(DEAD);

        assertIsDuplicate(registration(1, 2, null));
    }

    @Test
    void aHeartbeatDisprovesADeath() {
        accuseFirstOfThree(DEAD);
        stage.heartbeat(stage.beat(1));

        assertIsDuplicate(registration(1, 2, null));
    }

    private void accuseFirstOfThree(Symptom symptom) {
        three();
        heard.remove(1);
        observes(2, 1, symptom);
        observes(3, 1, symptom);
        assertEquals(Set.of(1), fenced());
    }

    /// Creates a topic of which the controller has heard that it takes idempotent writes.
    private void createIdempotent(String name, int[]... replicas) {
        Uuid id = stage.create(Stage.topic(name, replicas)).topicId();
        var records = new ArrayList<MetadataRecord>();
        TopicWriters.heard(stage.image(), BrokerHeartbeatRequest.DEFAULT.withIdempotentTopics(List.of(id)), records);
        stage.ask(_ -> Decision.of(records, ""));
    }

    private void assertIsDuplicate(BrokerRegistrationRequest request) {
        assertEquals(Errors.DUPLICATE_BROKER_REGISTRATION, stage.register(request).errorCode());
    }

    @Test
    void anObservationCountsOnlyWhenItIsRepeated() {
        three();
        var about = List.of(observation(1, SILENT));
        for (int witness : new int[] {2, 3}) {
            var once = stage.beat(witness).withNextWithinMs(1_500).withObservations(about);
            assertTrue(stage.heartbeat(once).wantsConfirmation());
        }
        pass(1_000);
        assertEquals(Set.of(), fenced());
    }

    @Test
    void oneWitnessIsEnoughOnlyIfTheControllerMissesTheBrokerToo() {
        three();
        observes(2, 1, SILENT);
        pass(5_000);
        assertEquals(Set.of(), fenced());

        heard.remove(1);
        pass(2_000);
        assertEquals(Set.of(1), fenced());
    }

    @Test
    void aBrokerThatReachesNobodyIsTheOneThatGoes() {
        three();
        observes(1, 2, SILENT);
        observes(1, 3, SILENT);
        observes(2, 1, SILENT);
        observes(3, 1, SILENT);
        pass(20_000);

        assertEquals(Set.of(1), fenced());
        assertEquals(1, failovers.size());
    }

    @Test
    void aSuspectStaysWherePartitionsCannotSpareIt() {
        three();
        createIdempotent("one", new int[] {1});
        createIdempotent("two", new int[] {1, 2});
        createIdempotent("strict", new int[] {1, 2, 3});
        stage.ask(it -> it.incrementalAlterConfigs(Requests.set(ConfigResource.topic("strict"), Scene.MIN_ISR, "3")));

        observes(1, 1, STALLED);

        assertEquals(Set.of(), fenced());
        assertEquals(Ids.of(2, 3), stage.partition("t", 0).isr());
        assertEquals(1, stage.partition("one", 0).leader());
        assertEquals(Ids.of(1, 2), stage.partition("two", 0).isr());
        assertEquals(Ids.of(1, 2, 3), stage.partition("strict", 0).isr());
        assertEquals(Errors.INELIGIBLE_REPLICA, join(1, 2, 3));
    }

    @Test
    void aSuspectIsLetInAsSoonAsAPartitionNeedsIt() {
        three();
        observes(1, 1, STALLED);
        assertEquals(Set.of(1), fenced());

        heard.remove(3);
        pass(10_000);

        assertEquals(Set.of(3), fenced());
        assertEquals(Errors.NONE, join(1, 2));
    }

    @Test
    void theControllerHoldsStillWhileOthersAreLateToo() {
        three();
        observes(3, 3, LATE);
        observes(2, 1, SILENT);
        observes(3, 1, SILENT);
        pass(3_000);
        assertEquals(Set.of(), fenced());

        heard.put(3, List.of(observation(1, SILENT)));
        pass(BEAT_MS);
        assertEquals(Set.of(1), fenced());
    }

    @Test
    void aStallCountsOnlyWhenItClearlyOutlastsTheRecentOnesOfOthers() {
        three();
        reportsOfItself(3, LATE, 3_000);
        heard.put(3, List.of());
        pass(60_000);

        reportsOfItself(1, STALLED, 5_900);
        assertEquals(Set.of(), fenced());
        reportsOfItself(1, STALLED, 6_000);
        assertEquals(Set.of(1), fenced());
    }

    @Test
    void theStallsOfOthersExcuseNoMoreThanTenSeconds() {
        three();
        reportsOfItself(3, LATE, 60_000);
        heard.put(3, List.of());
        pass(BEAT_MS);

        reportsOfItself(1, STALLED, 10_000);

        assertEquals(Set.of(1), fenced());
    }

    @Test
    void aBrokersOwnStallsAndOldOnesExcuseNothing() {
        three();
        reportsOfItself(3, LATE, 5_000);
        heard.put(3, List.of());
        pass(120_000);
        reportsOfItself(1, LATE, 5_000);

        reportsOfItself(1, STALLED, 2_000);

        assertEquals(Set.of(1), fenced());
    }

    private void reportsOfItself(int broker, Symptom symptom, long forMs) {
        heard.put(broker, List.of(observation(broker, symptom).withForMs(forMs)));
        beat(broker);
    }

    @Test
    void aBrokerThatSaysItIsBusyIsLeftToItsOwnWatch() {
        three();
        observes(1, 1, LATE);
        observes(2, 1, SILENT);
        observes(3, 1, SILENT);
        assertEquals(Set.of(), fenced());

        heard.remove(1);
        pass(2_000);
        assertEquals(Set.of(1), fenced());
    }

    @Test
    void brokersThatComplainInTurnStartNoWaveButADeathStillCounts() {
        three();
        // The report must not be older than the controller.
        pass(1_000);
        observes(1, 1, Symptom.SLOW_LEADER);
        heard.put(1, List.of());
        pass(15_000);
        assertEquals(Errors.NONE, join(1, 2, 3));

        observes(2, 2, Symptom.SLOW_LEADER);
        pass(60_000);
        assertEquals(Set.of(), fenced());

        heard.remove(2);
        pass(2_000);
        observes(1, 2, DEAD);
        observes(3, 2, DEAD);
        assertEquals(Set.of(2), fenced());
    }

    @Test
    void aLeaderWhoseFollowersHaveDiedKeepsItsPartition() {
        start(null, 1, 2, 3);
        stage.start(4);
        stage.start(5);
        createIdempotent("t", new int[] {1, 4, 5});
        pass(2_500);

        observes(1, 1, Symptom.SLOW_LEADER);
        pass(10_000);

        assertEquals(Set.of(4, 5), fenced());
        assertEquals(1, stage.partition("t", 0).leader());
    }

    @Test
    void aSlowLeaderHandsOverWhenTheOthersHaveBeenHeard() {
        start(null, 1, 2, 3);
        stage.start(4);
        createIdempotent("t", new int[] {1, 4, 2});
        pass(2_500);
        observes(1, 1, Symptom.SLOW_LEADER);
        assertEquals(1, stage.partition("t", 0).leader());

        stage.heartbeat(stage.beat(4));
        pass(BEAT_MS);

        assertEquals(4, stage.partition("t", 0).leader());
    }

    @Test
    void returningBrokersExcuseASlowLeaderOnlyUntilItLagsAsAFollowerToo() {
        start(null, 1, 2, 3);
        createIdempotent("t", new int[] {2, 3, 1}, new int[] {1, 2, 3});
        stage.pass(2_000);
        heard.keySet().forEach(this::beat);
        observes(1, 1, Symptom.SLOW_LEADER);
        pass(2_000);
        assertEquals(1, stage.partition("t", 1).leader());

        assertEquals(Errors.NONE, join(2, 3));
        pass(BEAT_MS);

        assertEquals(2, stage.partition("t", 1).leader());
    }

    @Test
    void oneRackMayGoAtOnceButNotBrokersOfTwo() {
        start("a", 1, 2);
        start("b", 3, 4);
        start("c", 5);
        heard.put(1, List.of(observation(1, STALLED)));
        heard.put(2, List.of(observation(2, STALLED)));
        pass(BEAT_MS);
        assertEquals(Set.of(1, 2), fenced());

        observes(3, 3, STALLED);
        pass(3_000);
        assertEquals(Set.of(1, 2), fenced());
    }

    @Test
    void eachRelapseDoublesTheTimeOutsideAndLeadershipReturnsLater() {
        three();
        for (long outMs = 1_000; outMs <= 8_000; outMs *= 2) {
            observes(1, 1, STALLED);
            heard.put(1, List.of());
            pass(outMs);
            assertEquals(Set.of(1), fenced());
            pass(BEAT_MS);
            assertEquals(Set.of(), fenced());
            assertEquals(Errors.NONE, join(1, 2, 3));

            pass(4 * outMs - BEAT_MS);
            var elect = ElectLeadersRequest.DEFAULT.withTopicPartitions(null);
            assertEquals(Errors.PREFERRED_LEADER_NOT_AVAILABLE, stage.ask(it -> it.electLeaders(elect))
                    .replicaElectionResults().getFirst().partitionResult().getFirst().errorCode());
            assertEquals(2, stage.partition("t", 0).leader());
            pass(2 * BEAT_MS);
            assertEquals(1, stage.partition("t", 0).leader());
        }
        pass(31 * 60_000);
        observes(1, 1, STALLED);
        heard.put(1, List.of());
        pass(1_000 + BEAT_MS);
        assertEquals(Set.of(), fenced());
    }

    @Test
    void aRestartedBrokerIsNotKeptOut() {
        three();
        observes(1, 1, STALLED);
        heard.remove(1);
        pass(9_000);

        stage.register(registration(1, 2, null));

        assertFalse(stage.heartbeat(stage.beat(1)).isFenced());
    }

    @Test
    void aBrokerThatHasNotRegisteredForItKeepsItsSession() {
        start(null, 1, 2, 3);
        stage.start(4);
        observes(1, 4, DEAD);
        observes(2, 4, DEAD);
        assertEquals(Set.of(), fenced());
    }

    @Test
    void aControllerWithoutFastFailoverIgnoresObservations() {
        three();
        stage.controller.failsOverFast(false);
        observes(2, 1, DEAD);
        observes(3, 1, DEAD);
        assertEquals(Set.of(), fenced());
    }

    @Test
    void aSilentLeaderKeepsItsPinnedPartitionsForItsSessionAndLeavesTheOthers() {
        three();
        createIdempotent("other", new int[] {1, 2, 3});
        pins(1, 1, false);
        heard.remove(1);

        observes(2, 1, SILENT);
        observes(3, 1, SILENT);
        pass(8_500);
        assertEquals(1, stage.partition("t", 0).leader());
        assertEquals(Ids.of(2, 3), stage.partition("other", 0).isr());
        assertEquals(Set.of(), fenced());

        pass(1_000);
        assertEquals(2, stage.partition("t", 0).leader());
    }

    @Test
    void pinsEndWithTheProcessButNotWithAProxyBeforeIt() {
        three();
        pins(1, 1, false);
        stage.controller.connections(_ -> true);
        observes(2, 1, DEAD);
        observes(3, 1, DEAD);
        assertEquals(1, stage.partition("t", 0).leader());

        stage.controller.connections(broker -> broker != 1);
        beat(2);
        assertEquals(2, stage.partition("t", 0).leader());
    }

    @Test
    void aLivingLeaderKeepsItsPinnedPartitionsHoweverSlowItIs() {
        three();
        pins(1, 2, false);
        observes(1, 1, STALLED);

        assertEquals(List.of(), pins(1, 2, true).handOver());
        assertEquals(1, stage.partition("t", 0).leader());
    }

    @Test
    void aTopicThatHasTakenNoWriteStaysWithASilentLeader() {
        three();
        stage.create(Stage.topic("unwritten", new int[] {1, 2, 3}));
        heard.remove(1);

        observes(2, 1, SILENT);
        observes(3, 1, SILENT);

        assertEquals(2, stage.partition("t", 0).leader());
        assertEquals(1, stage.partition("unwritten", 0).leader());
    }

    @Test
    void aTopicThatWasOncePinnedStaysWithASilentLeaderWhateverItTakesLater() {
        three();
        pins(1, 1, false);
        stage.heartbeat(stage.beat(1).withPinsVersion(2).withIdempotentTopics(List.of(topicId())));
        assertEquals(LeaderPins.NONE, LeaderPins.of(stage.image(), 1));
        heard.remove(1);

        observes(2, 1, SILENT);
        observes(3, 1, SILENT);

        assertEquals(1, stage.partition("t", 0).leader());
    }

    @Test
    void aPinnedPartitionReturnsToAFormerSuspectOnlyByAHandover() {
        three();
        observes(1, 1, STALLED);
        heard.put(1, List.of());
        pins(2, 1, false);
        pass(2_000);
        assertEquals(Errors.NONE, join(1, 2, 3));

        pass(30_000);
        assertEquals(List.of(new Wanted(topicId(), 0)), pins(2, 1, false).handOver());
        pins(2, 0, true);
        assertEquals(2, stage.partition("t", 0).leader(), "a release that was taken back has counted");
        pins(2, 1, true);
        assertEquals(1, stage.partition("t", 0).leader());
    }

    @Test
    void aPinDelaysTheReturnOfAnyOtherPreferredLeaderOnlyBriefly() {
        three();
        stage.heartbeat(stage.beat(1).withWantFence(true));
        pins(2, 1, false);
        pass(BEAT_MS);
        assertEquals(Errors.NONE, join(1, 2, 3));

        pass(5_000);
        assertEquals(2, stage.partition("t", 0).leader());
        pass(7_000);
        assertEquals(1, stage.partition("t", 0).leader());
    }

    @Test
    void leadershipReturnsToAMovedBrokerOnlyWhenClientsCanFindIt() {
        three();
        stage.heartbeat(stage.beat(1).withWantFence(true));
        stage.controller.movedBrokers(broker -> broker == 1);
        pass(BEAT_MS);
        assertEquals(Errors.NONE, join(1, 2, 3));

        pass(20_000);
        assertEquals(2, stage.partition("t", 0).leader());
        stage.controller.movedBrokers(_ -> false);
        pass(5_000);
        assertEquals(1, stage.partition("t", 0).leader());
    }

    @Test
    void tooManyPinsPinEverythingAndARestartRemovesThem() {
        three();
        var many = IntStream.rangeClosed(0, LeaderPins.TOPICS_MAX).mapToObj(each -> new Uuid(7, each)).toList();
        stage.heartbeat(stage.beat(1).withPinsVersion(9).withPinnedTopics(many));
        assertTrue(LeaderPins.of(stage.image(), 1).has(topicId()));

        heard.remove(1);
        pass(9_500);
        stage.register(registration(1, 2, null));
        stage.heartbeat(stage.beat(1));
        assertTrue(stage.image().config(LeaderPins.RESOURCE).isEmpty());
    }

    @Test
    void unreadablePinsPinEverythingAndConfirmNothingUntilTheNextHeartbeat() {
        three();
        long epoch = stage.image().broker(1).epoch();
        for (String value : List.of("", " ", "v2 1 *", epoch + " 9", epoch + " x *", epoch + " 9 ?", epoch + " 9 ,")) {
            ClusterImage image = withPinSetting("pins/1", value);

            assertEquals(new LeaderPins(0, null), LeaderPins.of(image, 1), value);
            assertEquals(List.of(pinSetting("pins/1", null)), LeaderPins.changes(image, stage.beat(1)), value);
        }
    }

    @Test
    void fieldsAndKeysThatALaterReleaseAddsToPinsAreIgnored() {
        three();
        String value = stage.image().broker(1).epoch() + " 9 " + topicId() + " more";

        assertEquals(new LeaderPins(9, Set.of(topicId())), LeaderPins.of(withPinSetting("pins/1", value), 1));
        assertEquals(List.of(), LeaderPins.changes(withPinSetting("pins/1/more", "x"), stage.beat(1)));
    }

    private ClusterImage withPinSetting(String key, String value) {
        var fold = new ClusterFold(stage.image());
        fold.apply(pinSetting(key, value));
        return fold.image();
    }

    private static ConfigRecord pinSetting(String key, String value) {
        return new ConfigRecord(ConfigResource.BROKER, LeaderPins.RESOURCE.name(), key, value);
    }

    @Test
    void aSilentFollowerStaysWithALeaderThatKeepsKafkasTimeouts() {
        three();
        stage.start(4);
        createIdempotent("theirs", new int[] {4, 1, 2});

        observes(2, 1, SILENT);
        observes(3, 1, SILENT);

        assertEquals(Ids.of(2, 3), stage.partition("t", 0).isr());
        assertEquals(Ids.of(4, 1, 2), stage.partition("theirs", 0).isr());
    }

    private Uuid topicId() {
        return stage.image().topic("t").id();
    }

    /// The other heartbeats of this test have version 0, and so leave the pin alone.
    private BrokerHeartbeatResponse pins(int broker, long version, boolean releases) {
        return stage.heartbeat(stage.beat(broker).withNextWithinMs(1_500).withObservations(heard.get(broker))
                .withPinsVersion(version).withPinnedTopics(List.of(topicId()))
                .withReleased(releases ? List.of(new Released(topicId(), 0)) : List.of()));
    }

    private void three() {
        start(null, 1, 2, 3);
        createIdempotent("t", new int[] {1, 2, 3});
    }

    private void start(String rack, int... brokers) {
        stage.controller.failsOverFast(true);
        for (int broker : brokers) {
            stage.register(registration(broker, 1, rack));
            heard.put(broker, List.of());
            beat(broker);
        }
    }

    private static BrokerRegistrationRequest registration(int broker, long incarnation, String rack) {
        BrokerRegistrationRequest plain = Stage.registration(broker, incarnation);
        var features = new ArrayList<>(plain.features());
        for (String each : List.of(BrokerImage.MOLDAU_FEATURE, Capability.FAST_FAILOVER.feature())) {
            features.add(new BrokerRegistrationRequest.Feature(each, (short) 0, (short) 1));
        }
        return plain.withFeatures(features).withRack(rack);
    }

    private Observation observation(int of, Symptom symptom) {
        return new Observation(of, stage.image().broker(of).epoch(), symptom.code(), 1_000, "it hangs");
    }

    private void observes(int witness, int of, Symptom symptom) {
        var all = new ArrayList<>(heard.get(witness));
        all.add(observation(of, symptom));
        heard.put(witness, all);
        beat(witness);
    }

    private void beat(int broker) {
        BrokerHeartbeatResponse answer;
        do {
            answer = stage.heartbeat(stage.beat(broker).withNextWithinMs(1_500).withObservations(heard.get(broker)));
            failovers.addAll(answer.failovers());
        } while (answer.wantsConfirmation());
    }

    private void pass(long ms) {
        for (long passed = 0; passed < ms; passed += BEAT_MS) {
            stage.pass(BEAT_MS);
            heard.keySet().forEach(this::beat);
        }
    }

    private short join(int... isr) {
        return stage.ask(it -> it.alterPartition(Requests.isr(stage.image(), "t", 0, isr)))
                .topics().getFirst().partitions().getFirst().errorCode();
    }

    private Set<Integer> fenced() {
        var fenced = new TreeSet<Integer>();
        stage.image().brokers().each((id, each) -> {
            if (each.fenced()) fenced.add(id);
        });
        return fenced;
    }
}
