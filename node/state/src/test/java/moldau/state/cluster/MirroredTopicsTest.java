package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.AlterConfigsRequest;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.UnregisterBrokerRequest;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What the controller lets brokers, tools and undeletes do to a mirrored topic.
final class MirroredTopicsTest {
    private static final ConfigResource ORDERS = ConfigResource.topic("orders");
    private static final ConfigResource CLUSTER = ConfigResource.ALL_BROKERS;
    private static final String SOURCE = "moldau.mirror.m.source";
    private static final String STATE = "moldau.mirror.m.state";
    private static final String TOPICS = "moldau.mirror.m.topics";

    private final Stage stage = new Stage();

    @BeforeEach
    void mirrorATopic() {
        for (int id : new int[] {1, 2, 3}) {
            if (stage.image().broker(id) == null) continue;
            stage.ask(it -> it.unregisterBroker(UnregisterBrokerRequest.DEFAULT.withBrokerId(id)));
        }
        assertEquals(Errors.NONE, register(1, true));
        stage.heartbeat(stage.beat(1));
        assertTrue(alters(CLUSTER, TopicKeeping.HOURS, "1", SOURCE, "old:9092", STATE, "1 running"));
        assertEquals(Errors.NONE, createMirrored("orders"));
    }

    private short createMirrored(String name) {
        return stage.create(Stage.topic(name, new int[] {1}).withConfigs(List.of(
                new CreateTopicsRequest.Config(TopicMirror.NAME, "m"),
                new CreateTopicsRequest.Config(TopicMirror.SOURCE_ID, "id")))).errorCode();
    }

    private short register(int broker, boolean isMoldau) {
        BrokerRegistrationRequest request = Stage.registration(broker, 100 + broker);
        var features = new ArrayList<>(request.features());
        var own = new BrokerRegistrationRequest.Feature(BrokerImage.MOLDAU_FEATURE, (short) 0, (short) 1);
        if (isMoldau) features.add(own);
        return stage.register(request.withFeatures(features)).errorCode();
    }

    /// @param pairs keys and values. A null value removes the setting.
    private boolean alters(ConfigResource resource, String... pairs) {
        var changes = new ArrayList<IncrementalAlterConfigsRequest.Config>();
        for (int i = 0; i < pairs.length; i += 2) {
            byte operation = (byte) (pairs[i + 1] == null ? 1 : 0);
            changes.add(new IncrementalAlterConfigsRequest.Config(pairs[i], operation, pairs[i + 1]));
        }
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(resource.type(), resource.name(), changes)));
        return stage.ask(it -> it.incrementalAlterConfigs(request)).responses().getFirst().errorCode() == Errors.NONE;
    }

    private void close() {
        assertTrue(alters(CLUSTER, STATE, "2 closing"));
        assertTrue(alters(ORDERS, TopicMirror.CLOSING, "true", TopicMirror.PROMOTED_AT, "1000:1"));
    }

    private Uuid delete() {
        Uuid id = stage.image().topic("orders").id();
        stage.ask(it -> it.deleteTopics(DeleteTopicsRequest.DEFAULT.withTopicNames(List.of("orders"))));
        stage.heartbeat(stage.beat(1));
        return id;
    }

    private TopicMirror undelete(Uuid id) {
        assertEquals(Errors.NONE,
                stage.create(CreateTopicsRequest.Topic.DEFAULT.withName("orders").withUndeleteId(id)).errorCode());
        return TopicMirror.of(stage.image().config(ORDERS)::get);
    }

    @Test
    void apacheKafkaJoinsOnlyAfterThePromotion() {
        assertEquals(Errors.UNSUPPORTED_VERSION, register(8, false));
        assertEquals(Errors.NONE, register(9, true));
        close();
        assertTrue(alters(CLUSTER, STATE, "3 promoted"));
        assertEquals(Errors.UNSUPPORTED_VERSION, register(8, false), "a topic is still closing");

        assertTrue(alters(ORDERS, TopicMirror.NAME, null, TopicMirror.CLOSING, null));

        assertEquals(Errors.NONE, register(8, false));
        assertEquals(Errors.INVALID_CONFIG, createMirrored("late"));
    }

    @Test
    void aMirrorWithoutTopicsKeepsApacheKafkaOutToo() {
        delete();
        assertEquals(Errors.UNSUPPORTED_VERSION, register(8, false));
    }

    @Test
    void aToolThatRemovesSettingsDoesNotMakeAClosingTopicWritable() {
        close();

        assertFalse(alters(ORDERS, TopicMirror.NAME, null));
        assertFalse(alters(ORDERS, TopicMirror.NAME, null, TopicMirror.CLOSING, null, TopicMirror.SOURCE_ID, null,
                TopicMirror.PROMOTED_AT, null));
    }

    @Test
    void replacingAllSettingsKeepsThoseOfMirrors() {
        close();
        for (ConfigResource each : List.of(ORDERS, CLUSTER)) {
            var wanted = new TreeMap<>(stage.image().config(each).toMap());
            wanted.remove(TopicKeeping.HOURS);

            stage.ask(it -> it.alterConfigs(AlterConfigsRequest.DEFAULT.withResources(
                    List.of(new AlterConfigsRequest.Resource(each.type(), each.name(), List.of())))));

            assertEquals(wanted, stage.image().config(each).toMap());
        }
    }

    @Test
    void replacingAllSettingsOfAPromotedTopicKeepsWhatAFailbackNeeds() {
        close();
        assertTrue(alters(ORDERS, TopicMirror.NAME, null, TopicMirror.CLOSING, null));

        stage.ask(it -> it.alterConfigs(AlterConfigsRequest.DEFAULT.withResources(
                List.of(new AlterConfigsRequest.Resource(ORDERS.type(), ORDERS.name(), List.of())))));

        assertTrue(stage.image().config(ORDERS).toMap().keySet().containsAll(TopicMirror.LASTING));
    }

    @Test
    void replacingAllSettingsDoesNotEndARestore() {
        ConfigResource restored = ConfigResource.topic("restored");
        stage.create(Stage.topic(restored.name(), new int[] {1}));
        assertTrue(alters(restored, TopicState.RESTORE_FROM, "a backup"));

        stage.ask(it -> it.alterConfigs(AlterConfigsRequest.DEFAULT.withResources(
                List.of(new AlterConfigsRequest.Resource(restored.type(), restored.name(), List.of())))));

        assertEquals("a backup", stage.image().config(restored).get(TopicState.RESTORE_FROM));
    }

    @Test
    void aMirrorIsDeletedOnlyWithoutTopics() {
        assertFalse(alters(CLUSTER, SOURCE, null, STATE, null));
        delete();
        assertTrue(alters(CLUSTER, SOURCE, null, STATE, null));
    }

    @Test
    void aMirroredTopicCannotBeRestoredInto() {
        assertFalse(alters(ORDERS, TopicState.RESTORE_FROM, "a backup"));
    }

    @Test
    void anUndeletedTopicIsCopiedAgainOnlyByAMirrorThatSelectsIt() {
        assertFalse(undelete(delete()).isClosing());

        Uuid id = delete();
        assertTrue(alters(CLUSTER, TOPICS, "others"));
        assertTrue(undelete(id).isClosing());
    }

    @Test
    void aTopicThatIsUndeletedWithoutItsMirrorCanBeReleased() {
        Uuid id = delete();
        assertTrue(alters(CLUSTER, SOURCE, null, STATE, null));

        assertTrue(undelete(id).isClosing());
        assertTrue(alters(ORDERS, TopicMirror.NAME, null, TopicMirror.CLOSING, null));
    }
}
