package moldau.broker.partition;

/// Watches whether the partitions that a shard leads get their writes replicated. On the shard's loop.
public interface Oversight {
    /// Kafka's timeouts alone decide.
    Oversight NONE = new Oversight() {
        @Override
        public void awaited(Partition partition, long endOffset) {}

        @Override
        public boolean isCutOff(Partition partition) {
            return false;
        }
    };

    /// A client waits until all before `endOffset` is committed.
    void awaited(Partition partition, long endOffset);

    /// Whether another broker may lead the partition by now, although the metadata here does not say so. What this
    /// broker appended then would be lost.
    boolean isCutOff(Partition partition);
}
