package moldau.trials.node;

import static moldau.trials.node.ConsoleOfTwo.DAY_MS;
import static moldau.trials.node.ConsoleOfTwo.await;
import static org.apache.kafka.common.config.ConfigResource.Type.BROKER;
import static org.apache.kafka.common.config.ConfigResource.Type.GROUP;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the console's forms send, and what Apache's admin client finds afterwards.
@Tag("long")
@Tag("services")
class ConsoleChangesTest {
    @TempDir
    static Path home;
    private static ConsoleOfTwo two;

    @BeforeAll
    static void start() throws Exception {
        two = new ConsoleOfTwo(home);
    }

    @AfterAll
    static void stop() {
        two.close();
    }

    private static JsonNode cut(String path, String set) throws Exception {
        return two.post(200, path, "{'dry':true,'set':{" + set + "}}").path("cut");
    }

    @Test
    void aPreviewOfRetentionCountsWhatGoesAndChangesNothing() throws Exception {
        String path = "/api/topics/aging/settings";
        two.topic("aging", 10);
        two.apache.alterConsumerGroupOffsets("slow", Map.of(new TopicPartition("aging", 0), new OffsetAndMetadata(2)))
                .all().get();
        await(true, () -> two.get("/api/groups").toString().contains("aging"));

        JsonNode cut = cut(path, "'retention.ms':" + 3 * DAY_MS);

        assertEquals(List.of(7, 10, 5),
                List.of(cut.get("records").asInt(), cut.get("of").asInt(), cut.at("/unread/slow").asInt()));
        assertEquals(7_500, cut.get("bytes").asInt(), 300);
        assertEquals(3, cut(path, "'retention.ms':null").get("records").asInt(), "brokers keep 168 hours");
        assertEquals(10, cut(path, "'retention.ms':1").get("records").asInt());
        assertEquals(6, cut(path, "'retention.bytes':4500").get("records").asInt());
        assertTrue(cut(path, "'retention.ms':-1").isMissingNode());
        assertTrue(cut(path, "'retention.ms':1,'cleanup.policy':'compact'").isMissingNode());
        assertTrue(cut("/api/settings", "'log.retention.bytes':0").get("topics").toString().contains("aging"));
        assertFalse(cut("/api/settings", "'log.retention.ms':1").path("topics").toString().contains("aging"));
        two.post(409, path, "{'dry':true,'set':{'retention.ms':'soon'}}");
        assertEquals("" + 30 * DAY_MS, two.setting(TOPIC, "aging", "retention.ms"));
    }

    @Test
    void settingsAreSetAndTakenBack() throws Exception {
        two.topic("tuned", 0);
        two.post(200, "/api/topics/tuned/settings", "{'set':{'retention.ms':null,'max.message.bytes':2000}}");
        two.post(200, "/api/groups/a%20group/settings", "{'set':{'consumer.session.timeout.ms':50000}}");
        two.post(200, "/api/settings", "{'broker':'2','set':{'message.max.bytes':3000000}}");

        await("2000", () -> two.setting(TOPIC, "tuned", "max.message.bytes"));
        await("" + 7 * DAY_MS, () -> two.setting(TOPIC, "tuned", "retention.ms"));
        await("50000", () -> two.setting(GROUP, "a group", "consumer.session.timeout.ms"));
        await(true, () -> two.get("/api/groups/a%20group/settings").toString().contains("50000\",\"from\":\"group"));
        await("3000000", () -> two.setting(BROKER, "2", "message.max.bytes"));
        assertEquals("1048588", two.setting(BROKER, "1", "message.max.bytes"));
    }

    @Test
    void partitionsAreAddedAndNeverTakenAway() throws Exception {
        two.topic("growing", 0);
        two.post(200, "/api/topics/growing/partitions", "{'count':5,'dry':true}");
        two.post(200, "/api/topics/growing/partitions", "{'count':3}");
        two.post(409, "/api/topics/growing/partitions", "{'count':2}");
        two.post(400, "/api/topics/growing/partitions", "{'count':4294967300}");

        await(3, () -> two.replicas("growing").size());
    }

    @Test
    void onlyThePlanThatWasSeenIsDone() throws Exception {
        two.topic("moved", 3);
        String wish = "{'what':'partition','topic':'moved','partition':0,'to':[2],";
        JsonNode plan = two.post(200, "/api/moves", wish + "'dry':true}");
        assertEquals(1, plan.get("copies").asInt());
        assertEquals(3_200, plan.get("bytes").asInt(), 200);
        assertEquals(0, two.post(200, "/api/moves", "{'what':'drain','broker':1,'dry':true}").get("stays").asInt());
        String seen = "'seen':'" + plan.get("seen").asText() + "'}";
        two.post(409, "/api/moves", "{'what':'balance','replicas':2," + seen);
        two.post(409, "/api/moves", wish.replace("[2]", "[7]") + "'dry':true}");
        assertEquals(List.of(List.of(1)), two.replicas("moved"));

        two.post(200, "/api/moves", wish + seen);

        await(List.of(List.of(2)), () -> two.replicas("moved"));
    }

    @Test
    void aMoveShowsHowFarItIsAndCanBeCalledOff() throws Exception {
        two.topic("slow", 20);
        two.throttle("slow");
        String wish = "{'what':'partition','topic':'slow','partition':0,'to':[2],";
        two.post(200, "/api/moves", wish + "'seen':" + two.post(200, "/api/moves", wish + "'dry':true}").get("seen")
                + "}");

        // The console leaves the moves out of a response while a broker is slow to answer its roll call.
        var shown = new AtomicReference<JsonNode>();
        await("requested by an operator", () -> {
            shown.set(two.get("/api/moves").at("/moves/0"));
            return shown.get().path("reason").asText();
        });
        JsonNode move = shown.get();
        assertEquals("[1] [2]", move.get("from") + " " + move.get("to"));
        assertTrue(move.get("bytes").asInt() > 20_000 && move.get("copied").asInt() < 20_000, move.toString());
        two.post(200, "/api/moves/cancel", "{}");

        assertEquals(Map.of(), two.apache.listPartitionReassignments().reassignments().get());
        await(List.of(List.of(1)), () -> two.replicas("slow"));
        two.post(200, "/api/moves/elect", "{}");
    }

    @Test
    void usersAreKept() throws Exception {
        String ann = "{'name':'<ann> a/b','password':'secret'";
        two.post(200, "/api/users", ann + "}");
        await(true, () -> two.apache.describeUserScramCredentials().users().get().contains("<ann> a/b"));
        await(List.of("<ann> a/b"), () -> two.get("/api/access").get("users").findValuesAsText("name"));
        assertEquals(ScramMechanism.SCRAM_SHA_512, two.apache.describeUserScramCredentials().all().get()
                .get("<ann> a/b").credentialInfos().getFirst().mechanism());
        two.post(409, "/api/users", ann + "}");
        two.post(200, "/api/users", ann + ",'replace':true}");

        two.post(200, "/api/users/delete", ann + "}");

        await(List.of(), () -> two.apache.describeUserScramCredentials().users().get());
    }

    private static String rule(String permission, String operation, String resource, String name) {
        return "{'rules':[{'principal':'User:ANONYMOUS','permission':'" + permission + "','operation':'" + operation
                + "','resource':'" + resource + "','name':'" + name + "','pattern':'prefixed'}]}";
    }

    @Test
    void rulesAreKeptAndBindTheConsole() throws Exception {
        two.topic("ruled", 0);
        var binding = new AclBinding(new ResourcePattern(ResourceType.TOPIC, "rule", PatternType.PREFIXED),
                new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.READ, AclPermissionType.ALLOW));
        two.post(200, "/api/rules", rule("allow", "read", "topic", "rule"));
        await(Set.of(binding), () -> Set.copyOf(two.apache.describeAcls(binding.toFilter()).values().get()));
        await(true, () -> two.get("/api/access").get("rules").findValuesAsText("name").contains("rule"));

        two.post(403, "/api/topics/ruled/partitions", "{'count':2}");
        two.post(400, "/api/rules/delete", rule("allow", "any", "topic", "rule"));
        two.post(200, "/api/rules/delete", rule("allow", "read", "topic", "rule"));

        await(0, () -> two.apache.describeAcls(binding.toFilter()).values().get().size());
    }

    @Test
    void theNodeSaysWhichPrincipalATypedTextMeans() throws Exception {
        assertEquals("User:ann", two.get("/api/principal?typed=ann").get("principal").asText());
        assertEquals("User::ann", two.get("/api/principal?typed=:ann").get("principal").asText());
        assertEquals("Group:a b", two.get("/api/principal?typed=Group:a+b").get("principal").asText());
    }

    private static long stable(String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return two.apache.listOffsets(Map.of(partition, OffsetSpec.latest()),
                new ListOffsetsOptions(IsolationLevel.READ_COMMITTED)).partitionResult(partition).get().offset();
    }

    @Test
    void aTransactionIsFoundAndAborted() throws Exception {
        two.topic("held", 2);
        try (var producer = two.begin("payer", "held")) {
            await(List.of("payer"), () -> two.get("/api/transactions?olderMs=0").findValuesAsText("id"));
            two.post(409, "/api/transactions/abort", "{'topic':'held','partition':0,'offset':'1'}");
            assertEquals(2, stable("held"));

            two.post(200, "/api/transactions/abort", "{'topic':'held','partition':0,'offset':'2'}");

            await(4L, () -> stable("held"));
            assertThrows(KafkaException.class, producer::commitTransaction);
        }
    }

    @Test
    void soIsAnOldOneOfWhichNoCoordinatorTells() throws Exception {
        two.topic("hung", 0);
        try (var _ = two.begin("hidden", "hung")) {
            two.post(200, "/api/rules", rule("deny", "all", "transactional-id", "hidden"));
            await(true, () -> {
                JsonNode open = two.get("/api/transactions").at("/transactions/0");
                return open.path("topic").asText().equals("hung") && !open.has("id");
            });

            two.post(200, "/api/transactions/abort", "{'topic':'hung','partition':0,'offset':'0'}");

            await(2L, () -> stable("hung"));
        }
    }
}
