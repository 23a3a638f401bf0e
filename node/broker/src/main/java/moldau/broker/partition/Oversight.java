package moldau.broker.partition;

/// The hooks through which fast failover observes a shard's followers. The default methods are Kafka's behavior. On the
/// shard's loop.
public interface Oversight {
    /// Kafka's timeouts alone decide.
    Oversight NONE = new Oversight() {};

    /// A client waits until all before `endOffset` is committed.
    default void awaited(Partition partition, long endOffset) {}

    /// A write that would have waited for the followers was rejected, because its leader seems to be cut off.
    default void rejectedAsCutOff(Partition partition) {}

    /// A response with so many bytes of records is leaving for a follower.
    default void sends(int follower, long bytes) {}

    /// Whether a replica is outside the ISR although Kafka's timeouts would have left it there.
    ///
    /// @param caughtUpMs when it last had all that its leader had
    default boolean hasLeftEarly(Partition partition, int replica, long caughtUpMs) {
        return false;
    }
}
