package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;
import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.Test;

class MirrorCommitsTest {
    private final ClusterFold fold = new ClusterFold(ClusterImage.EMPTY);

    private void set(ConfigResource resource, String key, String value) {
        fold.apply(ConfigRecord.DEFAULT.withResourceType(resource.type()).withResourceName(resource.name())
                .withName(key).withValue(value));
    }

    private boolean takesCommitOf(String state) {
        return takesCommitOf(MirrorDefinition.parse("m", Map.of("source", "old:9092", "state", state)));
    }

    private boolean takesCommitOf(MirrorDefinition mirror) {
        return MirrorCommits.isCurrent(OffsetCommitRequest.DEFAULT.withMemberId(MirrorCommits.memberId(mirror))
                .withTopics(List.of(OffsetCommitRequest.Topic.DEFAULT.withName("t"))), fold.image());
    }

    @Test
    void aLateCommitIsRefused() {
        set(ConfigResource.ALL_BROKERS, "moldau.mirror.m.state", "3 promoting");
        set(ConfigResource.topic("t"), TopicMirror.NAME, "m");
        assertTrue(takesCommitOf("3 promoting"));
        assertFalse(takesCommitOf("2 promoting"));

        set(ConfigResource.topic("t"), TopicMirror.NAME, null);
        assertFalse(takesCommitOf("3 promoting"), "the topic is writable");
    }

    @Test
    void aStandInCommitsOnlyWhileTheTopicCloses() {
        set(ConfigResource.topic("t"), TopicMirror.NAME, "m");
        assertFalse(takesCommitOf(MirrorDefinition.standIn("m")));

        set(ConfigResource.topic("t"), TopicMirror.CLOSING, "true");
        assertTrue(takesCommitOf(MirrorDefinition.standIn("m")));
        assertFalse(takesCommitOf(MirrorDefinition.standIn("other")));
    }
}
