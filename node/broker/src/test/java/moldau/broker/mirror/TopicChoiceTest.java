package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;
import org.junit.jupiter.api.Test;

class TopicChoiceTest {
    /// One topic, which the mirror `first` copies.
    private record Copied(String name, String sourceId) implements LocalTopics {
        @Override
        public Collection<String> names() {
            return List.of(name);
        }

        @Override
        public Outline outline(String topic) {
            return topic.equals(name) ? new Outline("here", 1, 1, 0) : null;
        }

        @Override
        public String setting(String topic, String key) {
            Map<String, String> settings = Map.of(TopicMirror.NAME, "first", TopicMirror.SOURCE_ID, sourceId);
            return topic.equals(name) ? settings.get(key) : null;
        }
    }

    private static boolean isLeftOutBySecondMirror(String topic, String firstId, String secondId) {
        var second = MirrorDefinition.parse(
                "second", Map.of("source", "other:9092", "state", "1 running", "topics", "orders"));
        var notes = new MirrorNotes();
        new TopicChoice(second, new Copied(topic, firstId))
                .note(new TopicChoice.Offer(topic, secondId, false, 1, 1), notes);
        return notes.hasLeftOut();
    }

    @Test
    void onlyATopicIdShowsThatAnotherMirrorCopiesTheSameTopic() {
        for (String topic : List.of("orders", "_schemas")) {
            assertFalse(isLeftOutBySecondMirror(topic, "a", "a"), topic);
            assertTrue(isLeftOutBySecondMirror(topic, "a", "b"), topic);
            assertTrue(isLeftOutBySecondMirror(topic, "", "b"), topic);
            assertTrue(isLeftOutBySecondMirror(topic, "", ""), topic);
        }
    }
}
