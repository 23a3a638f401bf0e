package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

    private static List<String> notesOn(String topic, String pattern) {
        var mirror = MirrorDefinition.parse("old", Map.of("source", "a:1", "state", "1 running", "topics", pattern));
        var choice = new TopicChoice(mirror, new Copied("other", ""));
        var offer = new TopicChoice.Offer(topic, "", false, 1, 1);
        var notes = new MirrorNotes();
        choice.note(offer, notes);
        assertEquals(notes.of("old").isEmpty(), choice.wants(offer), topic);
        return notes.of("old").stream().filter(each -> each.text().contains(topic))
                .map(each -> each.kind().toString()).toList();
    }

    @Test
    void everyTopicIsCopiedOrNamed() {
        assertEquals(List.of(), notesOn("_confluent-ksql-default__command_topic", ".*"));
        assertEquals(List.of(), notesOn("__debezium-heartbeat.shop", ".*"));
        assertEquals(List.of("not copied"), notesOn("_confluent-metrics", ".*"));
        assertEquals(List.of("not copied"), notesOn("_confluent-metrics", "orders|_confluent-.*"));
        assertEquals(List.of("not copied"), notesOn("payments", "orders"));
    }
}
