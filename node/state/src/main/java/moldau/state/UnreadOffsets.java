package moldau.state;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterResponse.UnreadOffset;

/// Collects, for each partition of some topics, the first offset that a group or a queue has yet to read.
public final class UnreadOffsets {
    private final Set<Uuid> topics;
    private final Map<Key, UnreadOffset> lowest = new LinkedHashMap<>();

    private record Key(Uuid topicId, int partition) {}

    public UnreadOffsets(Collection<Uuid> topics) {
        this.topics = Set.copyOf(topics);
    }

    public boolean wants(Uuid topicId) {
        return topics.contains(topicId);
    }

    public void add(Uuid topicId, int partition, long offset, String group) {
        add(new UnreadOffset(topicId, partition, offset, group));
    }

    public void add(UnreadOffset row) {
        lowest.merge(new Key(row.topicId(), row.partition()), row,
                (one, other) -> other.offset() < one.offset() ? other : one);
    }

    /// Returns null if nobody reads the partition.
    public UnreadOffset of(Uuid topicId, int partition) {
        return lowest.get(new Key(topicId, partition));
    }

    public List<UnreadOffset> rows() {
        return List.copyOf(lowest.values());
    }
}
