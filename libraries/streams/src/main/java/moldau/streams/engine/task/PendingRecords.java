package moldau.streams.engine.task;

import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import moldau.client.TopicPartition;
import moldau.streams.engine.store.HeldOffsets;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyNode;

/// Tracks the input records whose updates have not all reached a store, because they are being processed or wait in an
/// upstream cache. A store's position advances with a record's first update, so a query with a `PositionBound` must
/// check here too.
///
/// The stream thread writes this state, and interactive queries read it.
final class PendingRecords {
    static final long NONE = -1;

    private final Map<TopicPartition, AtomicLong> inProcess = new ConcurrentHashMap<>();
    /// The unflushed offsets of each store's cache, by store name.
    private final Map<String, HeldOffsets> caches = new ConcurrentHashMap<>();
    /// The upstream caches of each store, in topology order. A query that checks them in that order cannot miss an
    /// update that is being flushed from one cache to the next.
    private final Map<String, Set<HeldOffsets>> upstream = new ConcurrentHashMap<>();
    private volatile boolean isFlushAwaited;

    /// Returns the holder of the offset that is being processed from an input partition. It holds [#NONE] between
    /// records.
    AtomicLong inProcess(TopicPartition input) {
        return inProcess.computeIfAbsent(input, _ -> new AtomicLong(NONE));
    }

    HeldOffsets cache(String store) {
        return caches.computeIfAbsent(store, _ -> new HeldOffsets());
    }

    /// Registers the cache of `store`, which buffers the output of `processor`, with all downstream stores. Must be
    /// called for parent processors before their children.
    void forwardsThroughCache(SubTopology sub, String processor, String store) {
        Set<String> reached = new HashSet<>(Set.of(processor));
        for (TopologyNode node : sub.nodes()) {
            if (!(node instanceof TopologyNode.Worker) || Collections.disjoint(node.parents(), reached)) continue;
            reached.add(node.name());
            for (String later : sub.storesOf(node.name())) {
                if (later.equals(store) || !node.name().equals(writerOf(sub, later))) continue;
                upstream.computeIfAbsent(later, _ -> new CopyOnWriteArraySet<>()).add(cache(store));
                cache(store).feeds(cache(later));
            }
        }
    }

    /// Returns the first processor that is connected to a store, which is its writer. Later processors, such as joins,
    /// only read the store.
    private static String writerOf(SubTopology sub, String store) {
        return sub.nodes().stream().map(TopologyNode::name).filter(sub.users().get(store)::contains)
                .findFirst().orElseThrow();
    }

    /// Whether a query has been rejected since the last flush because an upstream cache held an unflushed update.
    boolean isFlushAwaited() {
        return isFlushAwaited;
    }

    void flushed() {
        isFlushAwaited = false;
    }

    /// Whether updates from input records up to `offset` may not have reached the store yet. See
    /// [TaskStores#hasPending].
    boolean hasAnyUpTo(String store, boolean skipsCache, TopicPartition input, long offset) {
        long current = inProcess.containsKey(input) ? inProcess.get(input).get() : NONE;
        if (current != NONE && current <= offset) return true;
        if (upstream.getOrDefault(store, Set.of()).stream().anyMatch(each -> each.hasAnyUpTo(input, offset))) {
            isFlushAwaited = true;
            return true;
        }
        return skipsCache && cache(store).hasAnyUpTo(input, offset);
    }
}
