package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.wire.Errors;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import moldau.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import moldau.wire.message.StreamsGroupHeartbeatResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member of a streams group does no more through its broker than it may itself, and is told what keeps it waiting.
@Tag("long")
@Tag("libraries")
class StreamsGroupRightsTest {
    @TempDir
    static Path home;
    private static Lab lab;

    @BeforeAll
    static void start() {
        var settings = new HashMap<>(StreamsProtocolTest.PROMPT);
        settings.putAll(Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true"));
        lab = Lab.ours(home, settings);
        lab.create("in", 2);
        acl("allow", "All --cluster");
        acl("deny", "Create --cluster");
    }

    @AfterAll
    static void stop() throws Exception {
        lab.close();
    }

    private static void acl(String permission, String what) {
        StreamsProtocolTest.say(lab, "kafka-acls @ --add --" + permission + "-principal User:ANONYMOUS --operation "
                + what);
    }

    private static StreamsGroupHeartbeatResponse join(String group, String changelog, int replicas) {
        return join(lab.admin(), group, changelog, replicas);
    }

    private static StreamsGroupHeartbeatResponse join(ClusterAdmin member, String group, String changelog,
            int replicas) {
        var topology = new StreamsGroupHeartbeatRequest.Topology(0, List.of(Subtopology.DEFAULT.withSubtopologyId("0")
                .withSourceTopics(List.of("in"))
                .withStateChangelogTopics(List.of(new TopicInfo(changelog, 0, (short) replicas, List.of())))));
        var request = StreamsGroupHeartbeatRequest.DEFAULT.withGroupId(group).withMemberId("m").withTopology(topology)
                .withRebalanceTimeoutMs(1_000).withActiveTasks(List.of()).withStandbyTasks(List.of())
                .withWarmupTasks(List.of());
        var links = member.links();
        while (true) {
            var answer = (StreamsGroupHeartbeatResponse) links.await(
                    links.ask(links.broker(new ClusterAdmin(links).groups().coordinator(group).id()), request));
            if (!Errors.retriable(answer.errorCode())) return answer;
            links.pause();
        }
    }

    @Test
    void joiningTakesTheGroupAndSightOfEveryTopic() {
        acl("allow", "Describe --group watched");
        assertEquals(Errors.GROUP_AUTHORIZATION_FAILED, join("watched", "watched-changelog", 0).errorCode());
        assertEquals(Errors.NONE, join("blind", "hidden", 0).errorCode());
        acl("deny", "All --topic hidden");
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED, join("blind", "hidden", 0).errorCode());
        assertEquals(Errors.TOPIC_AUTHORIZATION_FAILED,
                assertThrows(Refused.class, () -> lab.admin().groups().running("blind")).code());
        assertEquals(Errors.STREAMS_INVALID_TOPOLOGY, join("bold", "__consumer_offsets", 0).errorCode());
    }

    @Test
    void internalTopicsAreMadeOnlyWithTheRightToCreateThem() throws InterruptedException {
        acl("allow", "Describe --topic made");
        assertTrue(join("maker", "made",
                0).status().getFirst().statusDetail().contains("is not authorized to create made"));
        assertNull(lab.admin().topics().find("made"));
        acl("allow", "Create --topic made");
        Lab.until("made", () -> join("maker", "made", 0).status().isEmpty());
        assertEquals(2, lab.admin().topics().partitions("made").size());
    }

    @Test
    void internalTopicsCountForTheQuotaOfTheMember() throws InterruptedException {
        assertEquals(List.of("Completed updating config for client thrifty."), StreamsProtocolTest.say(lab,
                "kafka-configs @ --alter --client thrifty --add-config controller_mutation_rate=0.0001"));
        try (var member = ClusterAdmin.open(Map.of("bootstrap.servers", lab.address(), "client.id", "thrifty"))) {
            Lab.until("made", () -> join(member, "early", "afforded", 0).status().isEmpty());
            Lab.until("told", () -> join(member, "late", "dear", 0).status().toString()
                    .contains("controller_mutation_rate"));
        }
        assertNull(lab.admin().topics().find("dear"));
    }

    @Test
    void whyTheClusterRefusesATopicIsTold() throws InterruptedException {
        Lab.until("told", () -> join("greedy", "thrice", 3).status().getFirst().statusDetail()
                .contains("refused to create thrice ("));
    }
}
