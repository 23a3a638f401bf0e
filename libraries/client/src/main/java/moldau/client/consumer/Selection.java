package moldau.client.consumer;

import java.util.Collection;
import java.util.regex.Pattern;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.errors.InvalidGroupIdException;

/// Which partitions a consumer reads: those its group gives it of topics or of a pattern, or those it was told.
/// Never two of them at once.
final class Selection {
    private final moldau.client.Consumer engine;
    private final boolean hasGroup;
    private By by = By.NOTHING;

    enum By {
        NOTHING,
        PARTITIONS,
        TOPICS,
        PATTERN,
        EXPRESSION
    }

    Selection(moldau.client.Consumer engine, boolean hasGroup) {
        this.engine = engine;
        this.hasGroup = hasGroup;
    }

    static void checkTopics(Collection<String> topics) {
        if (topics == null) {
            throw new IllegalArgumentException("The topics cannot be null. Pass an empty collection to unsubscribe.");
        }
        for (String each : topics) {
            if (each == null || each.isBlank()) throw new IllegalArgumentException("A topic has no name: " + topics);
        }
    }

    static void checkPartitions(Collection<TopicPartition> partitions) {
        if (partitions == null) throw new IllegalArgumentException("The partitions are null: give an empty list.");
        for (TopicPartition each : partitions) {
            if (each == null || each.topic() == null || each.topic().isBlank()) {
                throw new IllegalArgumentException("A partition has no topic: " + partitions);
            }
        }
    }

    static void checkPattern(String pattern) {
        if (pattern != null && !pattern.isEmpty()) return;
        throw new IllegalArgumentException("The pattern is " + (pattern == null ? "null" : "empty")
                + ", so no topic would match: .* matches all.");
    }

    /// For one who reads in one way and asks for another.
    static IllegalStateException mixed() {
        return new IllegalStateException("Subscribing to topics, subscribing to a pattern and assigning partitions"
                + " cannot be combined. Call unsubscribe() first.");
    }

    void needGroup() {
        if (hasGroup) return;
        throw new InvalidGroupIdException("Subscribing and committing need a group: set group.id.");
    }

    boolean isNothing() {
        return by == By.NOTHING;
    }

    boolean isByGroup() {
        return by != By.NOTHING && by != By.PARTITIONS;
    }

    /// @param topics none to read nothing
    /// @param listener null for none
    void topics(Collection<String> topics, RebalanceListener listener) {
        needGroup();
        if (topics.isEmpty()) {
            nothing();
            return;
        }
        become(By.TOPICS, () -> engine.subscribe(topics, orNone(listener)));
    }

    /// Topics that match here.
    void pattern(Pattern pattern, RebalanceListener listener) {
        needGroup();
        become(By.PATTERN, () -> engine.subscribe(pattern, orNone(listener)));
    }

    /// Topics that match at the broker.
    void matching(String pattern, RebalanceListener listener) {
        needGroup();
        become(By.EXPRESSION, () -> engine.subscribeMatching(pattern, orNone(listener)));
    }

    /// @param partitions none to read nothing
    void partitions(Collection<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            nothing();
            return;
        }
        become(By.PARTITIONS, () -> engine.assign(partitions));
    }

    void nothing() {
        try {
            engine.unsubscribeWithoutCommit();
        } finally {
            by = By.NOTHING;
        }
    }

    private void become(By wanted, Runnable how) {
        if (by != By.NOTHING && by != wanted) throw mixed();
        how.run();
        by = wanted;
    }

    private static RebalanceListener orNone(RebalanceListener listener) {
        return listener == null ? RebalanceListener.NONE : listener;
    }
}
