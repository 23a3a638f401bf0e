package moldau.broker.storage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.LogDir;
import moldau.log.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Uuid;

/// The logs of one shard that may lack committed records, while the controller cannot be told, because their topic is
/// deleted or the broker is stopping. On the shard's loop.
///
/// Such a log resigns when it is opened again ([FoundLosses]). The next process knows nothing of the doubt, so until
/// then the log is not reported as flushed, and its directory gets no clean shutdown marker.
final class DoubtfulLogs {
    private final int nodeId;
    private final Map<Key, LogDir> directories = new LinkedHashMap<>();

    private record Key(Uuid topicId, TopicPartition name) {}

    DoubtfulLogs(int nodeId) {
        this.nodeId = nodeId;
    }

    void add(Uuid topicId, TopicPartition name, LogDir directory, ClusterImage image) {
        directories.keySet().removeIf(each -> !mayServeAgain(each, image));
        directories.put(new Key(topicId, name), directory);
    }

    boolean has(Uuid topicId, TopicPartition name) {
        return !directories.isEmpty() && directories.containsKey(new Key(topicId, name));
    }

    /// @return whether the log was doubtful
    boolean remove(Uuid topicId, TopicPartition name) {
        return !directories.isEmpty() && directories.remove(new Key(topicId, name)) != null;
    }

    /// Returns those that make a shutdown unclean.
    List<LogCloser.Closed> unclean(ClusterImage image) {
        return directories.entrySet().stream().filter(each -> mayServeAgain(each.getKey(), image))
                .map(each -> LogCloser.Closed.unclean(each.getKey().name, each.getValue())).toList();
    }

    private boolean mayServeAgain(Key log, ClusterImage image) {
        return KeptTopics.has(image, log.topicId)
                || image.partition(log.topicId, log.name.partition()) instanceof PartitionImage now
                        && now.replicas().has(nodeId);
    }
}
