package moldau.client.consumer;

import java.util.Collection;
import java.util.regex.Pattern;
import moldau.client.RebalanceListener;
import moldau.client.TopicPartition;
import moldau.client.common.errors.InvalidGroupIdException;

/// Tracks how a consumer gets its partitions: by subscribing to topics or a pattern, or by manual assignment. These
/// modes exclude each other.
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

    /// Returns the exception for switching the subscription mode without unsubscribing first.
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

    /// Subscribes to topics.
    ///
    /// @param topics empty to unsubscribe
    /// @param listener may be null
    void topics(Collection<String> topics, RebalanceListener listener) {
        needGroup();
        if (topics.isEmpty()) {
            nothing();
            return;
        }
        become(By.TOPICS, () -> engine.subscribe(topics, orNone(listener)));
    }

    /// Subscribes to a pattern that the client evaluates.
    void pattern(Pattern pattern, RebalanceListener listener) {
        needGroup();
        become(By.PATTERN, () -> engine.subscribe(pattern, orNone(listener)));
    }

    /// Subscribes to a pattern that the broker evaluates.
    void matching(String pattern, RebalanceListener listener) {
        needGroup();
        become(By.EXPRESSION, () -> engine.subscribeMatching(pattern, orNone(listener)));
    }

    /// Assigns partitions manually. An empty collection unsubscribes.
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
