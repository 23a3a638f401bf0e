package moldau.state.share;

import java.util.Comparator;
import moldau.wire.Uuid;

/// One partition as one share group sees it.
public record SharePartitionKey(String group, Uuid topicId, int partition) implements Comparable<SharePartitionKey> {
    private static final Comparator<SharePartitionKey> ORDER = Comparator.comparing(SharePartitionKey::group)
            .thenComparing(SharePartitionKey::topicId)
            .thenComparingInt(SharePartitionKey::partition);

    /// Whether `text` is a [#coordinatorKey]. A group's id may have colons of its own.
    public static boolean isCoordinatorKey(String text) {
        return text.matches("(?s).+:[A-Za-z0-9_-]{22}:[0-9]{1,10}");
    }

    /// What FindCoordinator is asked for, and whose hash picks the partition of `__share_group_state`.
    public String coordinatorKey() {
        return group + ":" + topicId + ":" + partition;
    }

    @Override
    public int compareTo(SharePartitionKey other) {
        return ORDER.compare(this, other);
    }
}
