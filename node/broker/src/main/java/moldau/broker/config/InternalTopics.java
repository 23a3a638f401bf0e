package moldau.broker.config;

import java.util.Set;

/// The topics that brokers create for themselves, and load from their own disks.
public final class InternalTopics {
    private static final Set<String> ALL =
            Set.of("__consumer_offsets", "__transaction_state", "__share_group_state", TieringSettings.METADATA_TOPIC);

    private InternalTopics() {}

    public static boolean has(String name) {
        return ALL.contains(name);
    }
}
