package moldau.broker.partition;

/// The hooks through which fast failover observes and controls a shard's partitions. The default methods are Kafka's
/// behavior. On the shard's loop.
public interface Oversight {
    /// Kafka's timeouts alone decide.
    Oversight NONE = new Oversight() {};

    /// A client waits until all before `endOffset` is committed.
    default void awaited(Partition partition, long endOffset) {}

    /// A client is about to write to a partition that this broker leads.
    default void writes(Partition partition, WriteKind kind) {}

    /// A share group has locked records. Only this leader knows, so another one would deliver them again.
    default void locksRecords(Partition partition) {}

    /// Whether such a write should be rejected because another broker may lead the partition by now, although the
    /// metadata here does not say so.
    default boolean isCutOff(Partition partition, WriteKind kind) {
        return false;
    }

    /// Whether the leader accepts no writes, because it lets its followers catch up before it gives up the partition.
    default boolean isHandingOver(Partition partition) {
        return false;
    }

    /// Tells `waiter` when a write with `acks=1` that ends at `endOffset` may be acknowledged.
    default void whenSafe(Partition partition, long endOffset, Waiter waiter) {
        waiter.committed();
    }

    /// A response with so many bytes of records is leaving for a follower.
    default void sends(int follower, long bytes) {}

    /// Whether a replica is outside the ISR although Kafka's timeouts would have left it there.
    ///
    /// @param caughtUpMs when it last had all that its leader had
    default boolean hasLeftEarly(Partition partition, int replica, long caughtUpMs) {
        return false;
    }
}
