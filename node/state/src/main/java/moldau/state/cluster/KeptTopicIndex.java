package moldau.state.cluster;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import moldau.wire.Uuid;

/// The [KeptTopics] of an image, decoded and by name. Moving it to a later image costs only what has changed, however
/// many thousands are kept. It is not thread-safe.
public final class KeptTopicIndex {
    private static final Comparator<KeptTopic> OLDEST_FIRST =
            Comparator.comparingLong(KeptTopic::deletedWallMs).thenComparing(each -> each.id().toString());

    private final TreeSet<KeptTopic> all = new TreeSet<>(OLDEST_FIRST);
    private final Map<String, TreeSet<KeptTopic>> byName = new HashMap<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private long partitions;

    /// Brings it up to `next`, and returns it.
    public KeptTopicIndex at(ClusterImage next) {
        if (next == image) return this;
        for (Uuid id : KeptTopics.changed(image, next)) {
            if (KeptTopics.get(image, id) instanceof KeptTopic before) remove(before);
            if (KeptTopics.get(next, id) instanceof KeptTopic now) add(now);
        }
        image = next;
        return this;
    }

    private void add(KeptTopic topic) {
        if (all.add(topic)) partitions += topic.partitionCount();
        byName.computeIfAbsent(topic.name(), _ -> new TreeSet<>(OLDEST_FIRST)).add(topic);
    }

    private void remove(KeptTopic topic) {
        if (all.remove(topic)) partitions -= topic.partitionCount();
        byName.computeIfPresent(topic.name(), (_, named) -> named.remove(topic) && named.isEmpty() ? null : named);
    }

    public int count() {
        return all.size();
    }

    /// As [KeptTopics#all].
    public List<KeptTopic> all() {
        return List.copyOf(all);
    }

    /// Those that had this name, the oldest deletion first.
    public List<KeptTopic> named(String name) {
        return byName.containsKey(name) ? List.copyOf(byName.get(name)) : List.of();
    }

    /// As [KeptTopics#surplus].
    public List<KeptTopic> surplus() {
        return KeptTopics.areTooMany(all.size(), partitions) ? KeptTopics.surplus(all()) : List.of();
    }
}
