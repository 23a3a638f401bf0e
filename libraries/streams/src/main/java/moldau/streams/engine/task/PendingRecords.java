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

/// Knows the input records whose changes have not all reached a store, because they are being processed or wait in a
/// cache before it. A store's position moves with a record's first change, so a bounded query has to ask here too.
///
/// The task's thread writes, and queries read.
final class PendingRecords {
    static final long NONE = -1;

    private final Map<TopicPartition, AtomicLong> inProcess = new ConcurrentHashMap<>();
    /// By store.
    private final Map<String, HeldOffsets> caches = new ConcurrentHashMap<>();
    /// The caches before each store, in the order in which changes pass them. A query that reads them in that order
    /// cannot miss a change that moves on meanwhile.
    private final Map<String, Set<HeldOffsets>> upstream = new ConcurrentHashMap<>();
    private volatile boolean isFlushAwaited;

    /// Returns where an input shows the offset that is being processed, or [#NONE].
    AtomicLong inProcess(TopicPartition input) {
        return inProcess.computeIfAbsent(input, _ -> new AtomicLong(NONE));
    }

    HeldOffsets cache(String store) {
        return caches.computeIfAbsent(store, _ -> new HeldOffsets());
    }

    /// Tells that the results of `processor` wait in the cache of `store`. Parents must be told of before children.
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

    /// The first processor of a store fills it. Later ones, such as joins, only read it.
    private static String writerOf(SubTopology sub, String store) {
        return sub.nodes().stream().map(TopologyNode::name).filter(sub.users().get(store)::contains)
                .findFirst().orElseThrow();
    }

    /// Whether a query has been refused since the last flush, because a cache before its store held a record back.
    boolean isFlushAwaited() {
        return isFlushAwaited;
    }

    void flushed() {
        isFlushAwaited = false;
    }

    /// As [TaskStores#hasPending].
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
