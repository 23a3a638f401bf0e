package moldau.broker.coordinator;

import java.util.Set;

/// The topics that belong to brokers: clients do not delete from them (behaviours 21, 30, 113).
public final class CoordinatorTopics {
    public static final String OFFSETS = "__consumer_offsets";
    public static final String TRANSACTIONS = "__transaction_state";
    public static final String SHARES = "__share_group_state";

    private static final Set<String> ALL = Set.of(OFFSETS, TRANSACTIONS, SHARES);

    private CoordinatorTopics() {}

    public static boolean has(String name) {
        return ALL.contains(name);
    }

    /// Which partition of one of them a key falls on: the size of Java's string hash, as every broker of the
    /// cluster must have it, Apache Kafka's too. The one hash without a size counts as 0.
    public static int partitionOf(String key, int partitions) {
        int hash = key.hashCode();
        return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitions;
    }
}
