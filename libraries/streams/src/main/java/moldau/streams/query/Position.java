package moldau.streams.query;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The offset of the last input record that a store has applied, for each partition. It is thread-safe.
public class Position {
    private final ConcurrentHashMap<String, ConcurrentHashMap<Integer, Long>> topics;

    private Position(ConcurrentHashMap<String, ConcurrentHashMap<Integer, Long>> topics) {
        this.topics = topics;
    }

    public static Position emptyPosition() {
        return new Position(new ConcurrentHashMap<>());
    }

    public static Position fromMap(Map<String, ? extends Map<Integer, Long>> map) {
        Position position = emptyPosition();
        if (map == null) return position;
        map.forEach((topic, offsets) ->
                position.topics.put(topic, new ConcurrentHashMap<>(offsets)));
        return position;
    }

    /// Adds an offset to this position, and returns this position. An offset below the known one is ignored.
    public Position withComponent(String topic, int partition, long offset) {
        ConcurrentHashMap<Integer, Long> offsets = topics.get(topic);
        if (offsets == null) {
            offsets = topics.computeIfAbsent(topic, _ -> new ConcurrentHashMap<>());
        }
        offsets.merge(partition, offset, (known, given) -> known < given ? given : known);
        return this;
    }

    public Position copy() {
        return fromMap(topics);
    }

    /// Merges another position into this one, taking the larger offset of each partition, and returns this position.
    public Position merge(Position other) {
        if (other == null) return this;
        other.topics.forEach((topic, offsets) -> offsets.forEach(
                (partition, offset) -> withComponent(topic, partition, offset)));
        return this;
    }

    public Set<String> getTopics() {
        return Collections.unmodifiableSet(topics.keySet());
    }

    /// Returns the offsets by partition. The result is empty if nothing was read from the topic.
    public Map<Integer, Long> getPartitionPositions(String topic) {
        Map<Integer, Long> offsets = topics.get(topic);
        return offsets == null ? Map.of() : Collections.unmodifiableMap(offsets);
    }

    public boolean isEmpty() {
        return topics.isEmpty();
    }

    @Override
    public String toString() {
        return "Position{position=" + topics + "}";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Position that && topics.equals(that.topics);
    }

    /// Is not supported, because a position can change.
    @Override
    public int hashCode() {
        throw new UnsupportedOperationException(
                "A Position is mutable, so it cannot be used as a key of a map or set.");
    }
}
