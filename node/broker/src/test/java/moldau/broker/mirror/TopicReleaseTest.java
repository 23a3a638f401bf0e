package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.broker.config.TopicSettings;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.Test;

class TopicReleaseTest {
    @Test
    void aTopicClosesHoweverHighItsEpochsAre() {
        assertEquals("1007:3", TopicRelease.closing(7, 3).get(TopicMirror.PROMOTED_AT));
        for (int epoch : new int[] {TopicMirror.EPOCH_MAX - 1, TopicMirror.EPOCH_MAX + 1, Integer.MAX_VALUE}) {
            TopicRelease.closing(epoch, 3).forEach((key, value) ->
                    assertTrue(TopicSettings.TABLE.get(key).accepts(value), key + '=' + value));
        }
    }
}
