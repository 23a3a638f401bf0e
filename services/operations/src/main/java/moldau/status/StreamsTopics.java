package moldau.status;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Recognizes the internal topics of a Streams application by their names.
public final class StreamsTopics {
    public static final String CHANGELOG = "-changelog";
    private static final String REPARTITION = "-repartition";
    /// The suffixes of a foreign-key join's internal topics, which may follow a user-defined join name.
    private static final List<String> FOREIGN_KEYS =
            List.of("-subscription-registration-topic", "-subscription-response-topic");

    private StreamsTopics() {}

    /// Returns the internal topics of application `id`. For application `a`, it excludes those of application `a-b`.
    ///
    /// @param groups the ids of all groups that may be Streams applications
    public static SortedSet<String> of(String id, Collection<String> groups, Collection<String> topics) {
        SortedSet<String> own = new TreeSet<>();
        for (String topic : topics) {
            if (!topic.startsWith(id + "-") || !isInternal(topic)) continue;
            boolean isAnothers = groups.stream().anyMatch(
                    other -> other.startsWith(id + "-") && topic.startsWith(other + "-"));
            if (!isAnothers) own.add(topic);
        }
        return own;
    }

    public static boolean isInternal(String topic) {
        return topic.endsWith(CHANGELOG) || topic.endsWith(REPARTITION) || isOfForeignKeys(topic);
    }

    private static boolean isOfForeignKeys(String topic) {
        return topic.endsWith("-topic") && topic.contains("KTABLE-FK-JOIN-SUBSCRIPTION-")
                || FOREIGN_KEYS.stream().anyMatch(topic::endsWith);
    }
}
