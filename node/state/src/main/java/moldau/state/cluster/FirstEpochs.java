package moldau.state.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import moldau.wire.Uuid;
import moldau.wire.inventory.TopicState;
import moldau.wire.mirror.TopicMirror;
import moldau.wire.record.MetadataRecord;

/// Begins the leader epochs of a recreated topic above those of the topic that had its name.
///
/// A running consumer keeps its position when its topic is replaced. If it sees a higher epoch, it asks the leader
/// where the epoch of its position has ended (KIP-320), and so goes to the start of the new log. With the same epoch it
/// would read on at the old offset, or jump to the end.
///
/// Consumers notice within seconds, so the controller's memory is enough for a topic that is deleted for good. A
/// controller that takes over knows the topics that can be undeleted.
public final class FirstEpochs {
    static final String ENABLED = "moldau.group.initial.offsets.enable";

    private static final String NOTE = "first-epoch";
    private static final int NAMES_MAX = KeptTopics.TOPICS_MAX;
    /// A topic must not inherit a lack of room for its elections.
    private static final int EPOCH_MAX = LeaderEpochs.LOG_EPOCH_MAX / 2;

    /// By the name of a deleted topic, an epoch that it has never had. The latest deletion comes last.
    private final SequencedMap<String, Integer> unused = new LinkedHashMap<>();

    FirstEpochs(ClusterImage from) {
        for (KeptTopic each : KeptTopics.all(from)) deleted(each.name(), each.nextLeaderEpoch());
    }

    /// The epoch in which the partitions of a topic begin.
    public static int of(ClusterImage image, Uuid topicId) {
        String note = ClusterNotes.get(image, ClusterNotes.ofTopic(topicId, NOTE));
        return note == null ? 0 : Integer.parseInt(note);
    }

    void deleted(String name, int nextLeaderEpoch) {
        unused.putLast(name, Math.max(nextLeaderEpoch, unused.getOrDefault(name, 0)));
        if (unused.size() > NAMES_MAX) unused.pollFirstEntry();
    }

    /// Returns the first epoch of a new topic. A restore and a mirror bring records at their former offsets, so there a
    /// consumer's position still holds.
    int choose(Scene scene, String name, Map<String, String> configs) {
        int epoch = unused.getOrDefault(name, 0);
        boolean isCopy = configs.containsKey(TopicState.RESTORE_FROM) || TopicMirror.of(configs::get) != null;
        return !isCopy && epoch <= EPOCH_MAX && Boolean.parseBoolean(scene.brokerConfig(ENABLED)) ? epoch : 0;
    }

    static void store(Uuid topicId, int epoch, List<MetadataRecord> to) {
        if (epoch > 0) to.add(ClusterNotes.record(ClusterNotes.ofTopic(topicId, NOTE), Integer.toString(epoch)));
    }
}
