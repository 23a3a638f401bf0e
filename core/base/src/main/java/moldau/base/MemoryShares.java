package moldau.base;

import java.util.List;

/// The shares of a node's memory that its clients are charged to.
///
/// @param responses see [MemoryBudget#responseBytes]
/// @param sessions see [MemoryBudget#sessionBytes]
/// @param standbys see [MemoryBudget#standbyBytes]
/// @param sockets see [MemoryBudget#socketBytes]
public record MemoryShares(
        MemoryShare responses, MemoryShare sessions, MemoryShare standbys, MemoryShare sockets, UnpackLock unpackLock) {
    public static MemoryShares of(MemoryBudget budget) {
        return new MemoryShares(new MemoryShare("responses", budget.responseBytes()),
                new MemoryShare("sessions", budget.sessionBytes()), new MemoryShare("standbys", budget.standbyBytes()),
                new MemoryShare("sockets", budget.socketBytes()), new UnpackLock());
    }

    /// Returns the current use of the pooled buffers and of the shares that clients are charged to.
    ///
    /// @param loop any loop of the node, since all charge their buffers to the same budgets
    public List<MemoryUse> use(Loop loop) {
        return List.of(loop.buffers().budget().use("connections"),
                loop.replicationBuffers().budget().use("replication"), responses.use(), sessions.use(), sockets.use());
    }
}
