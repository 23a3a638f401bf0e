package moldau.streams.engine.store;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.TopicPartition;
import moldau.streams.processor.RecordContext;

/// For each input partition, the lowest offset whose updates may still be unflushed in one store's cache. A cache
/// forwards updates out of order, so downstream stores can reflect a later input record but not this one.
///
/// The stream thread writes the offsets, and interactive queries read them.
public final class HeldOffsets {
    private final Map<TopicPartition, Long> lowest = new ConcurrentHashMap<>();
    private final Set<HeldOffsets> downstream = new HashSet<>();
    /// The input partition that was added last, which saves a map lookup for most updates; null while no offset is
    /// held.
    private TopicPartition recent;
    private long recentLowest;

    /// Registers `next` as a downstream cache, which can receive the updates that this cache flushes.
    public void feeds(HeldOffsets next) {
        downstream.add(next);
    }

    void add(RecordContext origin) {
        if (origin.topic() == null) return;
        boolean isCovered = recent != null && origin.offset() >= recentLowest
                && origin.partition() == recent.partition() && origin.topic().equals(recent.topic());
        if (isCovered) return;
        recent = new TopicPartition(origin.topic(), origin.partition());
        recentLowest = lowest.merge(recent, origin.offset(), Math::min);
    }

    /// Passes the offsets on to the downstream caches that have unflushed updates, and clears them here. This is needed
    /// because a flushed update carries only the offset of the last record for its key.
    void flushed() {
        for (HeldOffsets next : downstream) {
            if (next.recent != null) lowest.forEach((input, offset) -> next.lowest.merge(input, offset, Math::min));
        }
        clear();
    }

    void clear() {
        lowest.clear();
        recent = null;
    }

    public boolean hasAnyUpTo(TopicPartition input, long offset) {
        Long first = lowest.get(input);
        return first != null && first <= offset;
    }
}
