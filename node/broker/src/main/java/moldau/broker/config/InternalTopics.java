package moldau.broker.config;

import java.util.List;

/// The topics that brokers create for themselves, and load from their own disks.
public final class InternalTopics {
    /// Their `moldau.durability`, whatever is set. All topics share them, so a power failure would otherwise keep the
    /// records of a flushed topic, and take its offsets or the decisions of its transactions.
    public static final String DURABILITY = "fsync";

    /// Their `delete.retention.ms`, unless it is set. Only brokers read them, and a coordinator would have to load a
    /// week's tombstones and markers.
    static final String DELETE_RETENTION_MS = "86400000";

    public static final List<String> ALL =
            List.of("__consumer_offsets", "__transaction_state", "__share_group_state", TieringSettings.METADATA_TOPIC);

    private InternalTopics() {}

    public static boolean has(String name) {
        return ALL.contains(name);
    }
}
