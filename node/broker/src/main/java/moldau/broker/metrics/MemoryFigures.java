package moldau.broker.metrics;

import moldau.base.Loop;
import moldau.base.MemoryBudget;
import moldau.base.MemoryUse;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;

/// The shares of a node's memory, as metrics and as a line for the log.
///
/// @param loop any loop of the node, since all charge their buffers to the same budgets
public record MemoryFigures(MemoryBudget budget, Loop loop) {
    private static final Metric LIMIT = Metric.gauge("moldau.memory", "Budget", "LimitBytes",
            "Bytes of memory that a share of the node's budget may use");
    private static final Metric USED = Metric.gauge("moldau.memory", "Budget", "UsedBytes",
            "Bytes of memory that are charged to a share of the node's budget now");
    private static final String SHARE = "share";

    /// The services are no part of the broker, and count their own share.
    public static void reportServices(Readings to, long usedBytes) {
        to.value(USED, usedBytes, SHARE, "services");
    }

    public void tell(Readings to) {
        to.value(LIMIT, budget.remoteStorageBytes(), SHARE, "remote-storage");
        to.value(LIMIT, budget.compactionBytes(), SHARE, "compaction");
        to.value(LIMIT, budget.queueBytes(), SHARE, "queues");
        to.value(LIMIT, budget.serviceBytes(), SHARE, "services");
        for (MemoryUse each : loop.memoryShares().use(loop)) {
            to.value(LIMIT, each.limitBytes(), SHARE, each.share());
            to.value(USED, each.usedBytes(), SHARE, each.share());
        }
    }

    /// @param requestBytesMax `socket.request.max.bytes`
    public String describe(int requestBytesMax) {
        String text = "Memory: " + mb(budget.heapBytes()) + " of heap (remote storage "
                + mb(budget.remoteStorageBytes()) + ", compaction " + mb(budget.compactionBytes()) + ", queues "
                + mb(budget.queueBytes()) + ", responses " + mb(budget.responseBytes()) + ", sessions "
                + mb(budget.sessionBytes()) + ", services " + mb(budget.serviceBytes()) + ") and "
                + mb(budget.directBytes()) + " of direct memory (connections "
                + mb(budget.connectionBytes()) + ", replication " + mb(budget.replicationBytes()) + ").";
        return budget.requestBytesMax() >= requestBytesMax ? text : text + " Requests over "
                + mb(budget.requestBytesMax()) + " are refused; raise -XX:MaxDirectMemorySize to allow larger ones.";
    }

    private static String mb(long bytes) {
        return (bytes >> 20) + " MB";
    }
}
