package moldau.trials.wild;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import moldau.base.MemoryBudget;
import moldau.base.MemoryShare;
import moldau.base.MemoryShares;
import moldau.base.MemoryUse;
import moldau.base.sim.SimWorld;

/// A node stays within its memory (I86), and gets back what its clients held when they are gone (I87). What it forgets
/// to charge shows in no budget, so its heap is also measured from outside.
final class MemoryLedger {
    static final MemoryBudget LIMIT = new MemoryBudget(8 << 20, 8 << 20);
    private static final String CONNECTIONS = "connections";
    /// Of each kind of memory, what event loops keep and what brokers need for each other.
    private static final long OWN_BYTES = 64 << 10;
    /// A connection may have one small response and one small fetch without being charged for them.
    private static final long FREE_RESPONSE_BYTES = 20 << 10;
    private static final long FREE_FETCH_BYTES = 1 << 10;

    private final WildCluster cluster;
    private final List<String> nodeHosts;

    MemoryLedger(WildCluster cluster) {
        this.cluster = cluster;
        this.nodeHosts = IntStream.rangeClosed(1, cluster.brokers()).mapToObj(id -> "n" + id).toList();
    }

    /// Checks what the nodes have charged.
    void look() {
        for (WildCluster.Running each : cluster.running()) {
            for (MemoryUse use : each.world().memoryInUse()) {
                if (use.usedBytes() > use.limitBytes() / 4) cluster.reached("the share of " + use.share() + " filled");
                if (use.isWithinLimit()) continue;
                cluster.check(false, "I86", each.world().host() + " has charged too much: " + use);
            }
            checkRoomForRequests(each.world());
        }
    }

    /// Requests may fill the share of connections, but responses to clients get only a quarter of it. The bound is
    /// half, because a faulty client may pass for a broker, whose responses are not held to that quarter.
    private void checkRoomForRequests(SimWorld node) {
        long unread = node.unsentPooledBytes(host -> !nodeHosts.contains(host));
        if (unread <= LIMIT.connectionBytes() / 2) return;
        cluster.check(false, "I86", node.host() + " has " + unread + " bytes of pooled buffers waiting for readers, "
                + "which leaves too little for requests: " + node.memoryInUse());
    }

    /// Walks over the heap of each node, which takes some milliseconds.
    void measure() {
        for (WildCluster.Running each : cluster.running()) {
            List<List<ByteBuffer>> unsent = each.world().unsentBuffers();
            HeapEstimate heap = new HeapEstimate().add(each.node(), "node").add(unsent, "unsent");
            String what = ": " + each.world().host() + " has " + unsent.size() + " connections, holds " + heap.byOwner()
                    + ", and has charged " + each.world().memoryInUse();
            cluster.says("memory" + what);
            cluster.check(heap.bytes() <= LIMIT.heapBytes(), "I86", "the heap is full" + what);
            MemoryShares shares = each.world().loops().controller().memoryShares();
            long sending = unsent.stream().filter(buffers -> !buffers.isEmpty()).count();
            cluster.check(isCharged(heap, "unsent", shares.responses(), sending * FREE_RESPONSE_BYTES), "I86",
                    "responses are not charged" + what);
            cluster.check(isCharged(heap, "fetch", shares.sessions(), unsent.size() * FREE_FETCH_BYTES), "I86",
                    "fetches are not charged" + what);
        }
    }

    /// Charges are estimates, so twice as much may be held.
    private static boolean isCharged(HeapEstimate heap, String owner, MemoryShare share, long freeBytes) {
        return heap.byOwner().getOrDefault(owner, 0L) <= 2 * share.usedBytes() + freeBytes + OWN_BYTES;
    }

    /// Names a share that is still charged for clients; empty if there is none.
    String whatIsLeft() {
        for (WildCluster.Running each : cluster.running()) {
            for (MemoryUse use : each.world().memoryInUse()) {
                boolean isOfBuffers = use.share().equals(CONNECTIONS) || use.share().equals("replication");
                if (use.usedBytes() > (isOfBuffers ? OWN_BYTES : 0)) {
                    return "I87: " + each.world().host() + " still has charged " + use;
                }
            }
        }
        return "";
    }
}
