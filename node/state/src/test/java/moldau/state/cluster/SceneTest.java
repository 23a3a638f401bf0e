package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.Test;

/// The controller reads stored settings as brokers do.
final class SceneTest {
    private static final ConfigResource TOPIC = ConfigResource.topic("t");

    private final ClusterFold fold = new ClusterFold(ClusterImage.EMPTY);

    @Test
    void aValueThatCannotBeUsedIsPassedOver() {
        store(ConfigResource.ALL_BROKERS, Scene.MIN_ISR, "2");
        store(ConfigResource.broker(1), Scene.MIN_ISR, "bad");
        store(TOPIC, Scene.MIN_ISR, "bad");

        assertEquals(2, scene().minIsr("t"));
    }

    @Test
    void spacesAndControlCharactersAroundAValueDoNotCount() {
        store(TOPIC, Scene.MIN_ISR, (char) 1 + "3 ");
        store(TOPIC, "unclean.leader.election.enable", " true");

        assertEquals(3, scene().minIsr("t"));
        assertTrue(scene().isUncleanElectionEnabled("t"));
    }

    private void store(ConfigResource resource, String key, String value) {
        fold.apply(new ConfigRecord(resource.type(), resource.name(), key, value));
    }

    private Scene scene() {
        return new Scene(fold.image(), new TestRules(), Stage.random(1), 1);
    }
}
