package moldau.streams.engine.store;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.TopicPartition;
import moldau.streams.processor.RecordContext;

/// For each input partition, the lowest offset whose changes one cache may still hold back. A cache passes changes on
/// out of order, so the stores after it can have a later record and lack this one.
///
/// The task's thread writes, and queries read.
public final class HeldOffsets {
    private final Map<TopicPartition, Long> lowest = new ConcurrentHashMap<>();
    private final Set<HeldOffsets> downstream = new HashSet<>();
    /// The entry that was noted last, which saves nearly every change a lookup; null while nothing is held.
    private TopicPartition recent;
    private long recentLowest;

    /// Tells that what leaves this cache can reach `next`.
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

    /// A change carries only the offset of its key's last record, so the caches that hold it now inherit these.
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
