package moldau.state.cluster;

/// Decides which partitions can do without a suspected broker. Fast failover must not cost durability, so a partition
/// that would be left with fewer than two in-sync replicas, or fewer than `min.insync.replicas`, waits for Kafka's
/// usual timeouts.
final class Spares {
    private static final int REPLICAS_MIN = 2;

    private Spares() {}

    static boolean in(Scene scene, TopicImage topic, PartitionImage partition, int broker) {
        int others = partition.isr()
                .where(each -> each != broker && scene.image().isActive(each) && scene.isOnline(partition, each))
                .size();
        return others >= REPLICAS_MIN && others >= scene.minIsr(topic.name());
    }

    /// Whether no partition needs the broker, now or as soon as it has caught up. Only then may it be fenced.
    static boolean everywhere(Scene scene, int broker) {
        for (var entry : scene.image().topicsById()) {
            TopicImage topic = entry.getValue();
            for (int i = 0; i < topic.partitionCount(); i++) {
                PartitionImage partition = topic.partition(i);
                if (partition.replicas().has(broker) && !in(scene, topic, partition, broker)) return false;
            }
        }
        return true;
    }
}
