package moldau.broker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.Capability;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.Response;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.RegisterControllerRecord;
import moldau.wire.record.TopicRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// When a broker has `fsync` stored on the internal topics. Broker 1 runs 1.0.0, and the topic `payments` has `fsync`.
class InternalFlushUpgradeTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int CONTROLLER = 9;
    private static final String OFFSETS = "__consumer_offsets";
    private static final String TRANSACTIONS = "__transaction_state";

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimWorld world = universe.host("broker").boot(1);
    private final ClusterFold metadata = new ClusterFold(ClusterImage.EMPTY);
    private final List<String> asked = new ArrayList<>();
    private Consumer<Response> reply;
    private final InternalFlushUpgrade upgrade = new InternalFlushUpgrade((_, request, _, _, reply) -> {
        this.reply = reply;
        for (var topic : ((IncrementalAlterConfigsRequest) request).resources()) {
            topic.configs().forEach(each -> asked.add(topic.resourceName() + " " + each.name() + "=" + each.value()));
        }
    }, () -> CONTROLLER, world.loops().controller(), world.clock());

    @BeforeEach
    void describeCluster() {
        register(false, BrokerImage.MOLDAU_FEATURE);
        create("payments");
        create(OFFSETS);
        store("payments", "fsync");
    }

    @Test
    void itAsksOnceForEachInternalTopicAndIsDoneWhenTheMetadataHasTheSetting() {
        assertFalse(ensure());
        assertFalse(ensure());
        answer(Errors.NONE);
        store(OFFSETS, "fsync");
        assertTrue(ensure());

        create(TRANSACTIONS);
        store(TRANSACTIONS, "replicated");

        assertFalse(ensure());
        assertEquals(List.of(OFFSETS + " moldau.durability=fsync", TRANSACTIONS + " moldau.durability=fsync"), asked);
    }

    @Test
    void afterARefusalItAsksAgainLater() {
        ensure();
        answer(Errors.TOPIC_AUTHORIZATION_FAILED);

        assertFalse(ensure());
        assertEquals(1, asked.size());
        universe.run(6 * SECOND);
        assertFalse(ensure());
        assertEquals(2, asked.size());
    }

    @Test
    void onlyARunningBrokerOfTheEarlierReleaseNeedsIt() {
        register(true, BrokerImage.MOLDAU_FEATURE);
        assertNeedless();
        register(false, BrokerImage.MOLDAU_FEATURE, Capability.INTERNAL_FLUSH.feature());
        assertNeedless();
        register(false);
        assertNeedless();
    }

    @Test
    void aClusterWhoseTopicsAllFollowTheirNodesDoesNotNeedIt() {
        store("payments", null);

        assertNeedless();
    }

    @Test
    void apacheKafkasControllerIsNotAskedButItsSuccessorIs() {
        var controller = RegisterControllerRecord.DEFAULT.withControllerId(CONTROLLER);
        metadata.apply(controller);
        assertNeedless();

        metadata.apply(controller.withFeatures(
                List.of(new RegisterControllerRecord.Feature(BrokerImage.MOLDAU_FEATURE, (short) 0, (short) 2))));

        assertFalse(ensure());
    }

    private void assertNeedless() {
        assertTrue(ensure());
        assertEquals(List.of(), asked);
    }

    private boolean ensure() {
        return upgrade.ensure(metadata.image());
    }

    private void answer(short error) {
        reply.accept(IncrementalAlterConfigsResponse.DEFAULT.withResponses(
                List.of(new IncrementalAlterConfigsResponse.Resource(error, null, ConfigResource.TOPIC, OFFSETS))));
    }

    private void register(boolean isFenced, String... features) {
        metadata.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(1).withFenced(isFenced).withFeatures(Stream
                .of(features).map(each -> new RegisterBrokerRecord.Feature(each, (short) 0, (short) 1)).toList()));
    }

    private void create(String topic) {
        metadata.apply(new TopicRecord(topic, new Uuid(3, topic.hashCode())));
    }

    private void store(String topic, String durability) {
        metadata.apply(new ConfigRecord(ConfigResource.TOPIC, topic, "moldau.durability", durability));
    }
}
