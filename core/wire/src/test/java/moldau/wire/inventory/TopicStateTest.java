package moldau.wire.inventory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.base.MoldauVersion;
import org.junit.jupiter.api.Test;

class TopicStateTest {
    @Test
    void onlyOurEarlierReleasesGetTheStateWhateverTheirClientId() {
        assertTrue(TopicState.isReadBy("moldau-java", "0.6.0"));
        assertTrue(TopicState.isReadBy("moldau-java", "0.7.9"));

        assertFalse(TopicState.isReadBy("moldau-java", MoldauVersion.NUMBER));
        assertFalse(TopicState.isReadBy("moldau-java", "0.8.0"));
        assertFalse(TopicState.isReadBy("moldau-java", "0.10.0"));
        assertFalse(TopicState.isReadBy("sarama", "0.6.0"));
    }
}
