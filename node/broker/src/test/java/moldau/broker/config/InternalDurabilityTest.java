package moldau.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import moldau.replication.isr.Durability;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Problem;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.TopicRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The internal topics flush whatever is set.
class InternalDurabilityTest {
    private static final String KEY = "moldau.durability";
    private static final Map<String, String> REPLICATED = Map.of(KEY, "replicated");
    private static final ConfigResource OFFSETS = ConfigResource.topic("__consumer_offsets");

    private final NodeSettings node = Nodes.development(REPLICATED);

    @ParameterizedTest
    @CsvSource({"__consumer_offsets,FSYNC", "__transaction_state,FSYNC", "__share_group_state,FSYNC",
        "__remote_log_metadata,FSYNC", "orders,REPLICATED"})
    void neitherTheNodeNorAStoredValueWeakensOne(String topic, Durability expected) {
        var metadata = new ClusterFold(ClusterImage.EMPTY);
        metadata.apply(new TopicRecord(topic, new Uuid(3, 3)));
        assertEquals(expected, new Configs(node).of(topic, metadata.image()).durability());

        metadata.apply(new ConfigRecord(ConfigResource.TOPIC, topic, KEY, "replicated"));
        assertEquals(expected, new Configs(node).of(topic, metadata.image()).durability());
    }

    @Test
    void aDescriptionHasTheValueInEffect() {
        ConfigLayers layers = ConfigLayers.of(node);
        ConfigEntry inherited = ConfigDescriptions.internalTopic(layers, Map.of(), Set.of(KEY)).getFirst();
        ConfigEntry stored = ConfigDescriptions.internalTopic(layers, REPLICATED, Set.of(KEY)).getFirst();

        assertEquals("fsync DEFAULT", inherited.value() + " " + inherited.source());
        assertEquals("fsync TOPIC", stored.value() + " " + stored.source());
        Map<String, String> tombstones = Map.of("delete.retention.ms", "1000");
        assertEquals(ConfigDescriptions.topic(layers, tombstones, Set.of()),
                ConfigDescriptions.internalTopic(layers, tombstones, Set.of()));
    }

    @Test
    void replicatedIsRefused() {
        var refusal = new Problem(Errors.INVALID_CONFIG, "__consumer_offsets is an internal topic that is always"
                + " flushed, because other topics depend on it. Set moldau.durability=replicated on those topics, or"
                + " on the nodes.");

        assertEquals(refusal, change(Map.of(), REPLICATED));
        assertEquals(refusal, change(Map.of(KEY, "fsync"), REPLICATED));
    }

    @Test
    void aStoredValueBlocksNoChange() {
        assertEquals(Problem.NONE, change(REPLICATED, Map.of(KEY, "replicated", "segment.ms", "60000")));
        assertEquals(Problem.NONE, change(REPLICATED, Map.of(KEY, "fsync")));
        assertEquals(Problem.NONE, change(REPLICATED, Map.of()));
    }

    private Problem change(Map<String, String> before, Map<String, String> after) {
        return new NodeConfigRules(node).check(ClusterImage.EMPTY, OFFSETS, before, after);
    }
}
