package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionRequest;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster in whose files nothing is set.
class FittedTopicsTest {
    private static final String FITTED = "02";

    private final Stage stage = new Stage();

    @BeforeEach
    void setNothing() {
        stage.rules.isReplicationGiven = false;
        stage.rules.isMinInSyncGiven = false;
    }

    private String minimum(String topic) {
        stage.pass(100);
        return stage.image().config(ConfigResource.topic(topic)).get(Scene.MIN_ISR);
    }

    private String ofCluster() {
        return stage.image().config(ConfigResource.ALL_BROKERS).get(Scene.MIN_ISR);
    }

    /// @param value null to delete it
    private void setMinimum(ConfigResource of, String value) {
        var change = new IncrementalAlterConfigsRequest.Config(Scene.MIN_ISR, (byte) (value == null ? 1 : 0), value);
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(of.type(), of.name(), List.of(change))));
        var response = stage.ask(it -> it.incrementalAlterConfigs(request));
        assertEquals(Errors.NONE, response.responses().getFirst().errorCode());
    }

    private void reassign(String topic, int index, Integer... brokers) {
        var request = AlterPartitionReassignmentsRequest.DEFAULT.withTopics(List.of(
                new AlterPartitionReassignmentsRequest.Topic(topic,
                        List.of(new AlterPartitionReassignmentsRequest.Partition(index, List.of(brokers))))));
        stage.ask(it -> it.alterPartitionReassignments(request));
    }

    private void catchUp(String topic, int index) {
        PartitionImage now = stage.partition(topic, index);
        var row = AlterPartitionRequest.Partition.DEFAULT.withPartitionIndex(index).withLeaderEpoch(now.leaderEpoch())
                .withPartitionEpoch(now.partitionEpoch()).withNewIsr(now.replicas().toList());
        stage.ask(it -> it.alterPartition(AlterPartitionRequest.DEFAULT.withBrokerId(now.leader())
                .withBrokerEpoch(stage.image().broker(now.leader()).epoch())
                .withTopics(List.of(new AlterPartitionRequest.Topic(stage.image().topic(topic).id(), List.of(row))))));
    }

    private void restartWith(int broker, int minInSync) {
        long epoch = stage.image().broker(broker).epoch();
        var request = Stage.registration(broker, epoch + 2).withPreviousBrokerEpoch(epoch).withMinInSync(minInSync);
        var features = new ArrayList<>(request.features());
        features.add(new BrokerRegistrationRequest.Feature(BrokerImage.MOLDAU_FEATURE, (short) 0, (short) 1));
        stage.register(request.withFeatures(features));
        stage.heartbeat(stage.beat(broker));
    }

    @ParameterizedTest
    @CsvSource({"1, 1,", "2, 2,", "3, 3, 02", "5, 3, 02"})
    void aTopicHasAReplicaForEachBrokerUpToThreeAndThenAMinimumOfTwo(int brokers, int replicas, String minimum) {
        for (int id = 1; id <= brokers; id++) stage.start(id);

        assertEquals(replicas, stage.create("orders", 1, -1).partition(0).replicas().size());
        assertEquals(minimum, minimum("orders"));
    }

    @Test
    void aBrokerThatIsDownCounts() {
        stage.start(1, 2);
        stage.register(Stage.registration(3, 1));

        assertEquals(3, stage.create("orders", 1, -1).partition(0).replicas().size());
    }

    @Test
    void theMinimumRisesOnlyWhenEveryPartitionHasItsReplicas() {
        stage.start(1);
        stage.create("orders", 2, -1);
        stage.create("chosen", 1, 1);
        assertEquals(Set.of(), FittedTopics.growing(stage.image()));
        stage.start(2, 3);
        assertEquals(Set.of("orders"), FittedTopics.growing(stage.image()));

        reassign("orders", 0, 1, 2, 3);
        reassign("orders", 1, 1, 2, 3);
        catchUp("orders", 0);
        assertNull(minimum("orders"));
        catchUp("orders", 1);

        assertEquals(FITTED, minimum("orders"));
        assertTrue(stage.image().config(ClusterNotes.RESOURCE).isEmpty());
    }

    @Test
    void aTopicFromWhichAnOperatorTakesAReplicaGrowsNoMore() {
        stage.start(1, 2);
        stage.create("orders", 1, -1);
        reassign("orders", 0, stage.partition("orders", 0).leader());
        stage.start(3);

        assertEquals(Set.of(), FittedTopics.growing(stage.image()));
    }

    @Test
    void theMinimumFollowsAnOperatorsReassignments() {
        stage.start(1, 2, 3);
        stage.create(Stage.topic("orders", new int[] {1}));

        reassign("orders", 0, 1, 2, 3);
        catchUp("orders", 0);
        assertEquals(FITTED, minimum("orders"));

        reassign("orders", 0, 1, 2);
        assertNull(minimum("orders"));
    }

    @Test
    void aTopicOfApacheKafkaStaysAsItIs() {
        stage.start(1, 2, 3, 4);
        stage.rules.isMinInSyncGiven = true;
        stage.create(Stage.topic("migrated", new int[] {1, 2, 3}));
        stage.rules.isMinInSyncGiven = false;

        reassign("migrated", 0, 1, 2, 4);
        catchUp("migrated", 0);

        assertNull(minimum("migrated"));
    }

    @Test
    void aTopicsOwnMinimumIsObeyedUntilItIsDeleted() {
        stage.start(1, 2, 3);
        stage.create("orders", 1, 3);

        setMinimum(ConfigResource.topic("orders"), "1");
        assertEquals("1", minimum("orders"));
        setMinimum(ConfigResource.topic("orders"), null);
        assertEquals(FITTED, minimum("orders"));
        setMinimum(ConfigResource.topic("orders"), null);
        assertEquals(FITTED, minimum("orders"));
    }

    @Test
    void aMinimumOfTheClusterIsObeyedAlsoIfItIsOne() {
        stage.start(1, 2, 3);
        stage.create("before", 1, 3);
        stage.create("__transaction_state", 1, 3);

        setMinimum(ConfigResource.ALL_BROKERS, "1");
        stage.create("after", 1, 3);

        assertNull(minimum("before"));
        assertNull(minimum("after"));
        assertEquals(FITTED, minimum("__transaction_state"));
    }

    @Test
    void aLineThatIsAddedToAFileOrChangedApplies() {
        stage.start(1, 2, 3);
        stage.create("orders", 1, 3);

        restartWith(1, 3);
        assertEquals("3", ofCluster());
        assertNull(minimum("orders"));
        restartWith(1, 1);
        assertEquals("1", ofCluster());
    }

    @Test
    void aMinimumOfOneCountsWhileTheFilesOfAllBrokersHaveIt() {
        stage.start(1, 2, 3);
        stage.create("orders", 1, 3);

        restartWith(3, 0);
        restartWith(1, 1);
        restartWith(2, 1);
        assertEquals(FITTED, minimum("orders"));
        restartWith(3, 1);
        assertNull(minimum("orders"));
        restartWith(3, 0);

        assertEquals(FITTED, minimum("orders"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOnlyReplicaLeadsAgainAfterARestartWithANewLine(boolean hasCrashed) {
        stage.start(1);
        stage.create("orders", 1, -1);
        long epoch = stage.image().broker(1).epoch();

        stage.controller.activate(stage.nowMs);
        stage.register(Stage.registration(1, 2).withPreviousBrokerEpoch(hasCrashed ? -1 : epoch).withMinInSync(2));
        stage.heartbeat(stage.beat(1));

        assertEquals("2", ofCluster());
        assertEquals(1, stage.partition("orders", 0).leader());
    }

    @Test
    void aFileThatHasNotChangedUndoesNoLaterRequest() {
        stage.start(1);
        restartWith(1, 2);
        setMinimum(ConfigResource.ALL_BROKERS, "1");

        restartWith(1, 2);
        stage.register(Stage.registration(2, 1).withMinInSync(2));

        assertEquals("1", ofCluster());
    }

    @Test
    void theFactorInABrokersFileIsObeyedByAControllerWithoutOne() {
        stage.start(1, 2);
        stage.register(Stage.registration(3, 1).withDefaultReplicas(1));

        assertEquals(1, stage.create("orders", 1, -1).partition(0).replicas().size());
        assertEquals(Set.of(), FittedTopics.growing(stage.image()));
    }

    @Test
    void aBrokersOwnTopicIsFittedWhateverNumberItNames() {
        stage.start(1);
        var minimum = new CreateTopicsRequest.Config(Scene.MIN_ISR, FITTED);

        stage.create(Stage.topic("__transaction_state", 1, 3).withIsFitted(true).withConfigs(List.of(minimum)));
        stage.start(2);

        assertNull(minimum("__transaction_state"));
        assertEquals(Set.of("__transaction_state"), FittedTopics.growing(stage.image()));
    }

    @Test
    void theTopicsOfAClusterThatTheLastReleaseMadeAreAdoptedOnce() {
        stage.start(1);
        stage.create("orders", 1, 1);
        stage.create(Stage.topic("_schemas", 1, 1)
                .withConfigs(List.of(new CreateTopicsRequest.Config(Scene.MIN_ISR, "1"))));
        stage.rules.adoptsTopics = true;
        stage.controller.activate(stage.nowMs);
        assertNull(minimum("_schemas"));

        stage.create("later", 1, 1);
        stage.controller.activate(stage.nowMs);
        stage.pass(100);
        stage.start(2);

        assertEquals(Set.of("_schemas", "orders"), FittedTopics.growing(stage.image()));
    }

    @Test
    void theMarkGoesWithItsTopic() {
        stage.start(1);
        stage.create("orders", 1, -1);

        stage.ask(it -> it.deleteTopics(DeleteTopicsRequest.DEFAULT.withTopicNames(List.of("orders"))));
        stage.pass(100);

        assertTrue(stage.image().config(ClusterNotes.RESOURCE).isEmpty());
    }
}
