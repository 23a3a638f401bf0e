package moldau.broker.config;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The replicas of one topic that are throttled, as a topic config lists them.
///
/// @param all `*`
/// @param pairs `partition:broker`
public record ThrottledSet(boolean all, Set<String> pairs) {
    public static final ThrottledSet NONE = new ThrottledSet(false, Set.of());

    /// @param items checked when they were set
    public static ThrottledSet of(List<String> items) {
        if (items.isEmpty()) return NONE;
        return items.contains("*") ? new ThrottledSet(true, Set.of()) : new ThrottledSet(false, new HashSet<>(items));
    }

    public boolean has(int partition, int broker) {
        return all || !pairs.isEmpty() && pairs.contains(partition + ":" + broker);
    }
}
