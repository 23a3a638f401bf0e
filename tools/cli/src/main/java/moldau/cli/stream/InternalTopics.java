package moldau.cli.stream;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Tells by their names which topics an application has made for itself.
public final class InternalTopics {
    static final String CHANGELOG = "-changelog";
    private static final String REPARTITION = "-repartition";
    /// Between the two sides of a join by foreign key; a name of the program's may stand in the middle.
    private static final List<String> FOREIGN_KEYS =
            List.of("-subscription-registration-topic", "-subscription-response-topic");

    private InternalTopics() {}

    /// An application `a` does not have the topics of `a-b`.
    ///
    /// @param groups the ids of all that may be applications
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
