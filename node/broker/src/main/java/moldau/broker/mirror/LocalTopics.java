package moldau.broker.mirror;

import java.util.Collection;
import moldau.wire.mirror.TopicMirror;

/// The topics of the cluster that a mirror copies into. A manager reads them from its image, and `moldau mirror` asks
/// for them as a client, so that a dry run decides by the very rules of the real one.
public interface LocalTopics {
    /// @param highestEpoch among the leader epochs of the topic's partitions
    record Outline(String id, int partitions, int replicas, int highestEpoch) {}

    Collection<String> names();

    /// @return null if there is no such topic
    Outline outline(String topic);

    /// @return null unless the topic itself sets it
    String setting(String topic, String key);

    /// @return null if the topic is not mirrored
    default TopicMirror mirrorOf(String topic) {
        return TopicMirror.of(key -> setting(topic, key));
    }
}
