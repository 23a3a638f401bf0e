package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.client.TopicPartition;
import moldau.streams.StreamsConfig;
import moldau.streams.Topology;
import moldau.streams.TopologyDrafts;
import moldau.streams.engine.store.Changelog;
import moldau.streams.engine.topology.SubTopology.ChangelogTopic;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.TopologyException;
import moldau.streams.processor.TaskId;
import org.junit.jupiter.api.Test;

class TaskLayoutTest {
    /// clicks -> [by-user] -> out, and users beside it.
    private static Topology twoSteps(Integer partitions) {
        Topology topology = new Topology();
        topology.addSource("clicks", "clicks").addSink("again", "by-user", "clicks")
                .addSource("by-user", "by-user").addSource("users", "users")
                .addSink("out", "out", "by-user", "users");
        TopologyDrafts.draftOf(topology).repartitionTopic("by-user", partitions);
        return topology;
    }

    private static TaskLayout layout(Topology topology, Map<String, Integer> known) {
        StreamsConfig config = new StreamsConfig(
                Map.of("application.id", "app", "bootstrap.servers", "localhost:9092"));
        return new TaskLayout(TopologyDrafts.draftOf(topology).plan(config, known.keySet()), known);
    }

    @Test
    void aTopicBetweenGetsAsManyPartitionsAsItsWritersHaveTasks() {
        TaskLayout layout = layout(twoSteps(null), Map.of("clicks", 6, "users", 4));

        assertEquals(6, layout.partitions("app-by-user"));
        assertEquals(12, layout.inputs().size());
        assertEquals(Set.of(new TopicPartition("app-by-user", 3), new TopicPartition("users", 3)),
                layout.inputs().get(new TaskId(1, 3)));
        assertEquals(Set.of(new TopicPartition("app-by-user", 5)),
                layout.inputs().get(new TaskId(1, 5)));
        TaskLayout.Made made = layout.internalTopics(0).getFirst();
        assertEquals("app-by-user", made.name());
        assertEquals("-1", made.settings(Map.of()).get("retention.ms"));
        assertEquals("5", made.settings(Map.of("retention.ms", "5")).get("retention.ms"));
    }

    @Test
    void joinedTopicsGetTheSameNumber() {
        Topology topology = twoSteps(null);
        TopologyDrafts.draftOf(topology).copartition(List.of("by-user", "users"));

        assertEquals(4, layout(topology, Map.of("clicks", 6, "users", 4)).partitions("app-by-user"));
    }

    @Test
    void subTopologiesMayWriteToEachOther() {
        Topology topology = new Topology().addSource("left", "left").addSource("answers", "answers")
                .addSink("ask", "questions", "left", "answers")
                .addSource("right", "right").addSource("questions", "questions")
                .addSink("answer", "answers", "right", "questions");
        TopologyDrafts.draftOf(topology).repartitionTopic("questions", null).repartitionTopic("answers", null)
                .copartition(List.of("left", "answers")).copartition(List.of("right", "questions"));

        TaskLayout layout = layout(topology, Map.of("left", 2, "right", 5));

        assertEquals(2, layout.partitions("app-answers"));
        assertEquals(5, layout.partitions("app-questions"));
    }

    @Test
    void topicsThatAreJoinedByWayOfAThirdGetTheSameNumber() {
        Topology topology = twoSteps(null).addSink("too", "by-page", "clicks").addSource("by-page", "by-page")
                .addSink("more", "more", "by-page", "by-user");
        TopologyDrafts.draftOf(topology).repartitionTopic("by-page", null)
                .copartition(List.of("by-page", "by-user")).copartition(List.of("by-user", "users"));

        assertEquals(4, layout(topology, Map.of("clicks", 6, "users", 4)).partitions("app-by-page"));
    }

    @Test
    void aTopicThatTwoPatternsMatchIsRefused() {
        Topology topology = new Topology().addSource("one", Pattern.compile("c.*"))
                .addSource("two", Pattern.compile(".*s"));

        assertEquals(2, layout(topology, Map.of("cart", 1, "users", 1)).inputs().size());
        assertThrows(TopologyException.class, () -> layout(topology, Map.of("clicks", 1)));
    }

    @Test
    void whatCannotBeJoinedIsRefused() {
        Topology topology = twoSteps(3);
        TopologyDrafts.draftOf(topology).copartition(List.of("by-user", "users"));

        var refused = assertThrows(TopologyException.class,
                () -> layout(topology, Map.of("clicks", 6, "users", 4)));

        assertTrue(refused.getMessage().contains("{app-by-user=3, users=4}"), refused.getMessage());
    }

    @Test
    void missingTopicsAreNamed() {
        var refused = assertThrows(MissingSourceTopicException.class,
                () -> layout(twoSteps(null), Map.of("users", 4)));

        assertTrue(refused.getMessage().contains("clicks"), refused.getMessage());
    }

    @Test
    void settingsForAllTopicsDoNotShortenTheHistoryThatAStoreNeeds() {
        for (String name : List.of("retention.ms", "min.compaction.lag.ms")) {
            Map<String, String> needed = Map.of(name, "1000");
            TaskLayout.Made changelog = new TaskLayout.Made("changelog", 1, needed, Map.of());
            assertEquals(needed, changelog.settings(Map.of(name, "999")));
            assertEquals(Map.of(name, "1001"), changelog.settings(Map.of(name, "1001")));
            assertEquals(Map.of(name, "5"),
                    new TaskLayout.Made("changelog", 1, needed, Map.of(name, "5")).settings(Map.of(name, "999")));
        }
        Map<String, String> forEver = Map.of("retention.ms", "-1");
        assertEquals(forEver,
                new TaskLayout.Made("changelog", 1, Map.of("retention.ms", "1000"), Map.of()).settings(forEver));
    }

    @Test
    void aChangelogOfWindowsIsTrimmedUnlessItsRetentionIsSet() {
        assertEquals(ChangelogTrimmer.RETENTION_MS, retention(Map.of(), Map.of(), TaskLayout.NOT_SET));
        assertEquals("1005", retention(Map.of(), Map.of(), 5));
        assertEquals("7", retention(Map.of("retention.ms", "7"), Map.of(), TaskLayout.NOT_SET));
        assertEquals("-1", retention(Map.of(), Map.of("retention.ms", "-1"), TaskLayout.NOT_SET));
        assertEquals("99000000", retention(Map.of(), Map.of("retention.ms", "99000000"), TaskLayout.NOT_SET));
    }

    private static String retention(Map<String, String> given, Map<String, String> forAll, long additionalMs) {
        var topic = new ChangelogTopic("changelog", false, new Changelog(Changelog.Content.WINDOWS, 1_000), given);
        return TaskLayout.Made.changelog(topic, 1, additionalMs).settings(forAll).get("retention.ms");
    }
}
