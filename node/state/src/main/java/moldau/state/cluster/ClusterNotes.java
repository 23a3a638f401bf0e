package moldau.state.cluster;

import java.util.List;
import moldau.wire.Uuid;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;

/// What the controller remembers of nodes and topics beyond Kafka's records. The notes are settings of a broker that
/// cannot exist, which Apache Kafka keeps and ignores. One that it has not kept up to date must do no harm.
///
/// ```text
///   topic/<topic id>/fitted               FittedTopics
///   topic/<topic id>/first-epoch          FirstEpochs
///   topic/<topic id>/writers              TopicWriters
///   topic/<topic id>/start/<partition>    DeletedRecords
///   topic/<topic id>/durability           PastDurability
///   durability                            PastDurability
///   node/<node id>/replicas               ClusterFactor
///   node/<node id>/minimum, minimum       ClusterMinimum
///   adopted                               FittedTopics
/// ```
public final class ClusterNotes {
    public static final ConfigResource RESOURCE = ConfigResource.broker(-9);

    private static final String TOPIC = "topic/";

    private ClusterNotes() {}

    static String ofTopic(Uuid id, String subject) {
        return TOPIC + id + "/" + subject;
    }

    static boolean isOfTopic(String key) {
        return key.startsWith(TOPIC);
    }

    static String ofNode(int id, String subject) {
        return "node/" + id + "/" + subject;
    }

    /// @return null if there is no such note
    static String get(ClusterImage image, String key) {
        return image.config(RESOURCE).get(key);
    }

    /// @param value null to remove the note
    static ConfigRecord record(String key, String value) {
        return new ConfigRecord(ConfigResource.BROKER, RESOURCE.name(), key, value);
    }

    /// Adds the removal of the notes about topics that no undelete can bring back.
    static void removeObsolete(ClusterImage image, List<MetadataRecord> to) {
        image.config(RESOURCE).each((key, _) -> {
            if (!isOfTopic(key)) return;
            Uuid id = Uuid.parse(key.substring(TOPIC.length(), key.indexOf('/', TOPIC.length())));
            if (image.topic(id) == null && !KeptTopics.has(image, id)) to.add(record(key, null));
        });
    }
}
