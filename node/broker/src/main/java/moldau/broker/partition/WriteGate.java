package moldau.broker.partition;

import moldau.base.Task;
import moldau.replication.leader.WriteKind;
import moldau.replication.leader.WriteVerdict;

/// Decides what a shard's leaders do with writes while they could be replaced. The default methods are Kafka's
/// behavior. On the shard's loop.
public interface WriteGate {
    WriteGate OPEN = new WriteGate() {};

    /// A client is about to write to a partition that this broker leads.
    default WriteVerdict admit(Partition partition, WriteKind kind) {
        return WriteVerdict.APPEND;
    }

    /// Runs the rejection of a batch with the verdict [WriteVerdict#HOLD] when the handover is over.
    default void hold(Partition partition, Task rejection) {
        rejection.run();
    }

    /// Whether the leader's open ISR proposal may be sent now. One that ends its leadership waits for a handover.
    default boolean mayPropose(Partition partition) {
        return true;
    }

    /// Tells `waiter` when a write with `acks=1` that ends at `endOffset` may be acknowledged.
    default void whenSafe(Partition partition, long endOffset, Waiter waiter) {
        waiter.committed();
    }

    /// A share group has locked records.
    default void locksRecords(Partition partition) {}
}
