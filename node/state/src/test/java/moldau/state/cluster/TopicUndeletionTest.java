package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsRequest.KeptReport;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.UnregisterBrokerRequest;
import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the controller keeps of a deleted topic, and whom it trusts when the topic comes back.
final class TopicUndeletionTest {
    private static final long HOUR_MS = 3_600_000;

    private final Stage stage = new Stage();
    private TopicImage orders;
    private long lives = 100;
    private boolean reportsLogs;

    @BeforeEach
    void createTopic() {
        stage.controller.wallClock(() -> stage.nowMs);
        for (int broker = 1; broker <= 3; broker++) restart(broker, true);
        keepFor("2");
        stage.create(Stage.topic("orders", new int[] {1, 2, 3})
                .withConfigs(List.of(new CreateTopicsRequest.Config("retention.ms", "5"))));
        orders = stage.image().topic("orders");
    }

    private void keepFor(String hours) {
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(List.of(
                new IncrementalAlterConfigsRequest.Resource(ConfigResource.BROKER, "", List.of(
                        new IncrementalAlterConfigsRequest.Config(TopicKeeping.HOURS, (byte) 0, hours)))));
        assertEquals(Errors.NONE,
                stage.ask(it -> it.incrementalAlterConfigs(request)).responses().getFirst().errorCode());
    }

    private void stop(int broker) {
        stage.heartbeat(stage.beat(broker).withWantFence(true));
    }

    private void restart(int broker, boolean isMoldau) {
        if (stage.image().broker(broker) != null) stage.ask(it -> it.unregisterBroker(
                UnregisterBrokerRequest.DEFAULT.withBrokerId(broker)));
        BrokerRegistrationRequest request = Stage.registration(broker, ++lives);
        var features = new ArrayList<>(request.features());
        var own = new BrokerRegistrationRequest.Feature(BrokerImage.MOLDAU_FEATURE, (short) 0, (short) 1);
        if (isMoldau) features.add(own);
        if (reportsLogs) features.add(own.withName(Capability.LOG_REPORTS.feature()));
        assertEquals(Errors.NONE, stage.register(request.withFeatures(features)).errorCode());
        stage.heartbeat(stage.beat(broker));
    }

    private void delete(boolean purge) {
        deleteUnconfirmed(purge);
        confirm(1, 2, 3);
    }

    private void confirm(int... brokers) {
        for (int broker : brokers) stage.heartbeat(stage.beat(broker));
    }

    private void deleteUnconfirmed(boolean purge) {
        var request = DeleteTopicsRequest.DEFAULT.withPurge(purge)
                .withTopics(List.of(new DeleteTopicsRequest.Topic(null, orders.id())));
        assertEquals(Errors.NONE, stage.ask(it -> it.deleteTopics(request)).responses().getFirst().errorCode());
    }

    private CreateTopicsResponse.Topic undelete() {
        return stage.create(CreateTopicsRequest.Topic.DEFAULT.withName("orders").withUndeleteId(orders.id()));
    }

    private void report(int broker, KeptReport report) {
        KeptTopic kept = KeptTopics.get(stage.image(), orders.id());
        var request = AssignReplicasToDirsRequest.DEFAULT.withBrokerId(broker)
                .withBrokerEpoch(stage.image().broker(broker).epoch()).withKeptReports(
                        List.of(report.withTopicId(kept.id()).withNextLeaderEpoch(kept.nextLeaderEpoch())));
        assertTrue(stage.ask(it -> it.assignReplicasToDirs(request)).knowsKeptTopics());
    }

    @Test
    void theNameOfATopicCountsUntilItIsPurged() {
        assertTrue(KeptTopics.liveOrKeptNames(stage.image()).test("orders"));
        delete(false);
        assertTrue(KeptTopics.liveOrKeptNames(stage.image()).test("orders"));
        assertFalse(KeptTopics.liveOrKeptNames(stage.image()).test("other"));
        delete(true);
        assertFalse(KeptTopics.liveOrKeptNames(stage.image()).test("orders"));
    }

    @Test
    void aTopicComesBackWithItsIdSettingsAndReplicasInANewEpoch() {
        delete(false);
        assertNull(stage.image().topic("orders"));

        assertEquals(Errors.NONE, undelete().errorCode());
        assertEquals(Errors.NONE, undelete().errorCode(), "a request that is sent again");

        assertEquals(orders.id(), stage.image().topic("orders").id());
        assertEquals("5", stage.image().config(ConfigResource.topic("orders")).get("retention.ms"));
        assertEquals(Ids.of(1, 2, 3), stage.partition("orders", 0).isr());
        assertEquals(1, stage.partition("orders", 0).leaderEpoch());
        assertTrue(stage.image().config(KeptTopics.RESOURCE).isEmpty());
    }

    @Test
    void aBrokerThatRestartedBeforeItHadFlushedIsNotInSync() {
        delete(false);
        report(2, KeptReport.DEFAULT.withIsFlushed(true));
        restart(1, true);
        report(1, KeptReport.DEFAULT.withIsFlushed(true));
        restart(2, true);
        assertEquals(Errors.REPLICA_NOT_AVAILABLE, undelete().errorCode());
        report(2, KeptReport.DEFAULT.withIsFound(true));

        undelete();

        assertEquals(Ids.of(2, 3), stage.partition("orders", 0).isr());
    }

    @Test
    void theLongestLogLeadsIfAllBrokersRestartedBeforeTheyHadFlushed() {
        delete(false);
        reportsLogs = true;
        for (int broker = 1; broker <= 3; broker++) restart(broker, true);
        report(1, KeptReport.DEFAULT.withIsFound(true));
        assertEquals(Errors.NONE, undelete().errorCode());
        // A second deletion before the election must not end the doubt.
        delete(false);
        assertEquals(Errors.NONE, undelete().errorCode());

        reportLog(1, 26);
        reportLog(2, 34);
        reportLog(3, 30);

        assertEquals(2, stage.partition("orders", 0).leader());
    }

    /// The comparison takes the last leader's records as confirmed, so no other replica may stand in for it.
    @Test
    void aLastLeaderThatHasLostItsReplicaStillCountsAsTheLastLeader() {
        delete(true);
        stage.create(Stage.topic("orders", new int[] {1, 2, 3})
                .withConfigs(List.of(new CreateTopicsRequest.Config(Scene.MIN_ISR, "2"))));
        orders = stage.image().topic("orders");
        delete(false);
        reportsLogs = true;
        for (int broker = 1; broker <= 3; broker++) restart(broker, true);
        report(1, KeptReport.DEFAULT.withIsLost(true));
        report(2, KeptReport.DEFAULT.withIsFound(true));

        assertEquals(Errors.NONE, undelete().errorCode());

        assertEquals(Ids.of(1), stage.partition("orders", 0).lastKnownElr());
        reportLog(1, 0);
        reportLog(2, 12);
        reportLog(3, 50);
        assertEquals(3, stage.partition("orders", 0).leader());
    }

    private void reportLog(int broker, long endOffset) {
        var log = AssignReplicasToDirsRequest.LogReport.DEFAULT.withTopicId(orders.id())
                .withLeaderEpoch(stage.partition("orders", 0).leaderEpoch()).withEndOffset(endOffset);
        var request = AssignReplicasToDirsRequest.DEFAULT.withBrokerId(broker)
                .withBrokerEpoch(stage.image().broker(broker).epoch()).withLogReports(List.of(log));
        stage.ask(it -> it.reportLogs(request, stage.nowMs, new LogComparison.Listener() {}));
    }

    @Test
    void anUndeleteWaitsForACompleteReplica() {
        delete(false);
        restart(1, true);
        report(2, KeptReport.DEFAULT.withIsLost(true));
        stop(3);
        assertTrue(undelete().errorMessage().contains("not running"));

        stage.heartbeat(stage.beat(3));
        undelete();

        assertEquals(Ids.of(3), stage.partition("orders", 0).isr());
    }

    @Test
    void anUndeleteWaitsUntilAllReplicasHaveAppliedEachDeletion() {
        restart(4, true);
        for (int deletion = 0; deletion < 2; deletion++) {
            var behind = stage.beat(1);
            deleteUnconfirmed(false);
            stage.heartbeat(behind);
            confirm(2, 3);
            assertEquals(Errors.REPLICA_NOT_AVAILABLE, undelete().errorCode());

            confirm(1);

            assertEquals(Errors.NONE, undelete().errorCode(), "broker 4 has no replica");
        }
    }

    @Test
    void anOutcomeWaitsUntilAllReplicasHaveAppliedTheDeletionOrAreFenced() {
        KeptReport outcome = KeptReport.DEFAULT.withProducerId(7).withIsCommitted(true);
        var behind = stage.beat(1);
        deleteUnconfirmed(false);
        confirm(2, 3);
        report(2, outcome);
        assertFalse(KeptTopics.hasOutcomes(stage.image(), orders.id()));

        stage.heartbeat(behind.withWantFence(true));
        report(2, outcome);

        assertTrue(KeptTopics.hasOutcomes(stage.image(), orders.id()));
    }

    @Test
    void anOutcomeWaitsForTheSessionOfABrokerThatWasFencedEarly() {
        var features = new ArrayList<>(Stage.registration(1, 1).features());
        for (String each : List.of(BrokerImage.MOLDAU_FEATURE, Capability.FAST_FAILOVER.feature())) {
            features.add(new BrokerRegistrationRequest.Feature(each, (short) 0, (short) 1));
        }
        stage.register(Stage.registration(1, 1).withIncarnationId(stage.image().broker(1).incarnation())
                .withFeatures(features));
        KeptReport outcome = KeptReport.DEFAULT.withProducerId(7).withIsCommitted(true);
        stop(1);
        deleteUnconfirmed(false);
        stage.pass(8_000);
        confirm(2, 3);
        report(2, outcome);
        assertFalse(KeptTopics.hasOutcomes(stage.image(), orders.id()));

        stage.pass(1_000);
        report(2, outcome);

        assertTrue(KeptTopics.hasOutcomes(stage.image(), orders.id()));
    }

    @Test
    void aNewControllerWaitsUntilTheReplicasHaveReachedItsFirstImage() {
        delete(false);
        var leases = new Leases(9000, 1);
        leases.begin(stage.image(), -1, 0);
        var deletions = new DeletionProgress(leases);
        deletions.beginAt(100);

        leases.renew(1, stage.image().broker(1).epoch(), 99, 0);
        leases.renew(2, stage.image().broker(2).epoch(), 98, 0);

        assertEquals(List.of(2, 3), deletions.lagging(stage.image(), KeptTopics.get(stage.image(), orders.id())));
    }

    @Test
    void aReassignmentWhoseNewBrokerIsGoneRemovesNoReplica() {
        restart(4, true);
        var move = new AlterPartitionReassignmentsRequest.Partition(0, List.of(2, 3, 4));
        stage.ask(it -> it.alterPartitionReassignments(AlterPartitionReassignmentsRequest.DEFAULT
                .withTopics(List.of(new AlterPartitionReassignmentsRequest.Topic("orders", List.of(move))))));
        assertEquals(Ids.of(1), stage.partition("orders", 0).removing());
        delete(false);
        stage.ask(it -> it.unregisterBroker(UnregisterBrokerRequest.DEFAULT.withBrokerId(4)));

        undelete();

        assertEquals(Ids.of(1, 2, 3), stage.partition("orders", 0).replicas().sorted());
        assertEquals(Ids.NONE, stage.partition("orders", 0).removing());
    }

    @Test
    void aBrokerThatIsDownDoesNotStandInForTheLastRunningReplica() {
        delete(false);
        KeptTopic kept = KeptTopics.get(stage.image(), orders.id());
        stop(3);
        assertEquals(List.of(), KeptHolders.of(stage.image(), kept).sole());

        stop(2);

        assertEquals(new KeptHolders(List.of(1, 2, 3), List.of(1)), KeptHolders.of(stage.image(), kept));
    }

    @Test
    void aTakenNameIsRefused() {
        delete(false);
        stage.create("orders", 1, 1);

        assertEquals(Errors.TOPIC_ALREADY_EXISTS, undelete().errorCode());
    }

    @Test
    void nothingIsLeftAfterTheTime() {
        delete(false);
        report(1, KeptReport.DEFAULT.withProducerId(7).withIsCommitted(true));
        stage.pass(2 * HOUR_MS - 1);
        assertTrue(KeptTopics.has(stage.image(), orders.id()));

        stage.pass(30_000);

        assertTrue(stage.image().config(KeptTopics.RESOURCE).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10_000})
    void theOldestGoBeyondTheLimits(int partitions) {
        int fitting = Math.min(KeptTopics.TOPICS_MAX, KeptTopics.PARTITIONS_MAX / partitions);
        var fold = new ClusterFold(ClusterImage.EMPTY);
        for (int i = 0; i < fitting + 2; i++) {
            var topic = new KeptTopic(new Uuid(7, 100_000 - i), "t" + i, i, HOUR_MS, partitions, 1, 1);
            fold.apply(ConfigRecord.DEFAULT.withResourceType(ConfigResource.BROKER)
                    .withResourceName(KeptTopics.RESOURCE.name()).withName("topic/" + topic.id())
                    .withValue(topic.encode()));
        }

        KeptTopics.expired(fold.image(), 0).forEach(fold::apply);

        List<KeptTopic> kept = KeptTopics.all(fold.image());
        assertEquals(fitting, kept.size());
        assertEquals("t2", kept.getFirst().name());
    }

    @Test
    void aFillingDiskPurges() {
        delete(false);
        report(3, KeptReport.DEFAULT.withNeedsSpace(true));

        assertEquals(Errors.UNKNOWN_TOPIC_ID, undelete().errorCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"purge", "off", "Apache Kafka"})
    void nothingIsKept(String why) {
        if (why.equals("off")) keepFor("0");
        if (why.equals("Apache Kafka")) restart(4, false);

        delete(why.equals("purge"));

        assertTrue(stage.image().config(KeptTopics.RESOURCE).isEmpty());
    }

    @Test
    void noTopicIsUndeletedBesideApacheKafka() {
        delete(false);
        restart(3, false);

        assertTrue(undelete().errorMessage().startsWith("Broker 3 runs Apache Kafka"));
    }

    @Test
    void aTransactionHasTheFirstOutcomeAfterTheNextDeletion() {
        for (boolean isCommitted : List.of(true, false)) {
            delete(false);
            report(1, KeptReport.DEFAULT.withProducerId(7).withIsCommitted(isCommitted));
            report(1, KeptReport.DEFAULT.withProducerId(7).withIsCommitted(!isCommitted));
            undelete();
        }

        assertTrue(KeptTopics.outcome(stage.image(), orders.id(), 7, 0).isCommitted());
        assertFalse(KeptTopics.outcome(stage.image(), orders.id(), 7, 1).isCommitted());
        assertNull(KeptTopics.outcome(stage.image(), orders.id(), 7, 2));
    }
}
