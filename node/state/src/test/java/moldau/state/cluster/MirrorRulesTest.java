package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;
import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.Test;

class MirrorRulesTest {
    private static final Map<String, String> MIRRORED = Map.of(TopicMirror.NAME, "m");
    private static final Map<String, String> CLOSING = Map.of(TopicMirror.NAME, "m", TopicMirror.CLOSING, "true");

    private static Map<String, String> mirror(String state, String... more) {
        var all = new TreeMap<>(Map.of("moldau.mirror.m.source", "old:9092", "moldau.mirror.m.state", state));
        for (int i = 0; i < more.length; i += 2) all.put(MirrorDefinition.key("m", more[i]), more[i + 1]);
        return all;
    }

    private static boolean allows(Map<String, String> before, Map<String, String> after) {
        return MirrorRules.check(ClusterImage.EMPTY, ConfigResource.ALL_BROKERS, before, after).isNone();
    }

    private static boolean allowsTopic(String state, Map<String, String> before, Map<String, String> after) {
        return MirrorRules.check(image(mirror(state, "failback", "true")), ConfigResource.topic("t"), before, after)
                .isNone();
    }

    private static ClusterImage image(Map<String, String> settings) {
        var fold = new ClusterFold(ClusterImage.EMPTY);
        settings.forEach((key, value) -> fold.apply(ConfigRecord.DEFAULT.withResourceType(ConfigResource.BROKER)
                .withResourceName("").withName(key).withValue(value)));
        return fold.image();
    }

    @Test
    void aMirrorMovesOneVersionAtATimeAndNeverBackFromClosing() {
        assertTrue(allows(Map.of(), mirror("1 running")));
        assertTrue(allows(mirror("1 running"), mirror("2 promoting")));
        assertTrue(allows(mirror("3 closing"), mirror("4 promoted")));
        assertTrue(allows(mirror("4 promoted"), Map.of()));

        assertFalse(allows(mirror("3 running"), mirror("3 closing")), "the promotion was cancelled meanwhile");
        assertFalse(allows(mirror("3 closing"), mirror("4 running")));
        assertFalse(allows(mirror("1 running"), mirror("2 promoted")));
        assertFalse(allows(Map.of(), Map.of("moldau.mirror.m.state", "3 closing")), "the mirror was deleted");
    }

    @Test
    void anInvalidMirrorIsRefused() {
        assertFalse(allows(Map.of(), mirror("1 running", "topics", "(")));
        assertFalse(allows(Map.of(), mirror("1 running", "source", "old:99999")));
        assertFalse(allows(Map.of(), mirror("1 running", "throttle", "-1")));
        assertFalse(allows(Map.of(), mirror("1 running", "copies", "users")));
        assertFalse(allows(Map.of(), mirror("1 running", "topic", "misspelt")));
    }

    @Test
    void aMirrorCannotNameTheKeystoresOfBrokers() {
        assertTrue(allows(Map.of(), mirror("1 running", "client.ssl.keystore.key", "PEM text")));
        assertFalse(allows(Map.of(), mirror("1 running", "client.ssl.keystore.location", "broker.pem")));
        assertFalse(allows(Map.of(), mirror("1 running", "client.ssl.truststore.location", "ca.pem")));
    }

    @Test
    void aNewTopicJoinsOnlyAMirrorThatSelectsIt() {
        ClusterImage some = image(mirror("1 running", "topics", "orders.*"));
        assertTrue(MirrorRules.checkNewTopic(some, "orders-eu", MIRRORED).isNone());
        assertTrue(MirrorRules.checkNewTopic(some, "salaries", Map.of()).isNone());

        assertFalse(MirrorRules.checkNewTopic(some, "salaries", MIRRORED).isNone());
        assertFalse(MirrorRules.checkNewTopic(some, "old-orders", MIRRORED).isNone());
        assertFalse(MirrorRules.checkNewTopic(image(mirror("1 running")), "_confluent-secrets", MIRRORED).isNone());
    }

    @Test
    void aTopicCannotBeCreatedForAMirrorThatMayComeLater() {
        var wish = CreateTopicsRequest.Topic.DEFAULT.withName("salaries")
                .withConfigs(List.of(new CreateTopicsRequest.Config(TopicMirror.NAME, "m")));
        assertEquals("There is no mirror m.", new Stage().create(wish).errorMessage());
    }

    @Test
    void anExistingTopicJoinsOnlyAFailbackThatSelectsIt() {
        ClusterImage back = image(mirror("1 running", "topics", "orders", "failback", "true"));
        assertTrue(MirrorRules.check(back, ConfigResource.topic("orders"), Map.of(), MIRRORED).isNone());

        assertFalse(MirrorRules.check(back, ConfigResource.topic("salaries"), Map.of(), MIRRORED).isNone());
        assertFalse(MirrorRules.check(image(mirror("1 running")), ConfigResource.topic("orders"), Map.of(), MIRRORED)
                .isNone(), "the source's records would follow those that were written here");
    }

    @Test
    void aTopicBecomesWritableOnlyByClosingOnce() {
        assertTrue(allowsTopic("2 closing", MIRRORED, CLOSING));
        assertTrue(allowsTopic("2 closing", CLOSING, Map.of()));
        assertTrue(allowsTopic("1 running", Map.of(), MIRRORED));

        assertFalse(allowsTopic("2 closing", MIRRORED, Map.of()), "its producers were not reset");
        assertFalse(allowsTopic("1 running", MIRRORED, CLOSING));
        assertFalse(allowsTopic("2 closing", CLOSING, MIRRORED));
        assertFalse(allowsTopic("3 promoted", Map.of(), MIRRORED), "the request is from before the promotion");
    }
}
