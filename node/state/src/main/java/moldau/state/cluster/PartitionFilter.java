package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import moldau.wire.Uuid;

/// Chooses some of the cluster's partitions.
interface PartitionFilter {
    boolean has(TopicImage topic, int index);

    default PartitionFilter and(PartitionFilter other) {
        return (topic, index) -> has(topic, index) && other.has(topic, index);
    }

    default PartitionFilter without(PartitionFilter other) {
        return (topic, index) -> has(topic, index) && !other.has(topic, index);
    }

    /// @param row makes an element of the list from a topic's id and a partition's index
    default <T> List<T> list(ClusterImage image, BiFunction<Uuid, Integer, T> row) {
        var found = new ArrayList<T>();
        image.topicsById().each((id, topic) -> {
            for (int i = 0; i < topic.partitionCount(); i++) if (has(topic, i)) found.add(row.apply(id, i));
        });
        return found;
    }
}
