package moldau.streams.query;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// How far in the input topics a store is: the offset of the last record it took, by partition.
/// Safe for several threads.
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

    /// Changes this position and returns it. A lower offset than the known one changes nothing.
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

    /// Takes the larger offset of both, for each partition. Changes this position and returns it.
    public Position merge(Position other) {
        if (other == null) return this;
        other.topics.forEach((topic, offsets) -> offsets.forEach(
                (partition, offset) -> withComponent(topic, partition, offset)));
        return this;
    }

    public Set<String> getTopics() {
        return Collections.unmodifiableSet(topics.keySet());
    }

    /// Offsets by partition; empty if nothing of the topic was read.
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

    /// Positions change, so they are not for hashing.
    @Override
    public int hashCode() {
        throw new UnsupportedOperationException(
                "A Position is mutable, so it cannot be used as a key of a map or set.");
    }
}
