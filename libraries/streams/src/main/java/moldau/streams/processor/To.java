package moldau.streams.processor;

import java.util.Objects;

/// Selects the children and the timestamp of a record that [ProcessorContext] forwards.
public class To {
    private final String childName;
    private final long timestamp;

    private To(String childName, long timestamp) {
        this.childName = childName;
        this.timestamp = timestamp;
    }

    /// Selects only the child with this name.
    public static To child(String childName) {
        return new To(childName, -1);
    }

    public static To all() {
        return new To(null, -1);
    }

    public To withTimestamp(long timestamp) {
        return new To(childName, timestamp);
    }

    /// Returns the child's name, or null for all children.
    public String childName() {
        return childName;
    }

    /// Returns the timestamp, or -1 to keep the input record's.
    public long timestamp() {
        return timestamp;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof To that && timestamp == that.timestamp
                && Objects.equals(childName, that.childName);
    }

    /// Is not supported, as in Kafka Streams, because this object can change.
    @Override
    public int hashCode() {
        throw new UnsupportedOperationException("A To cannot be used as a key of a map or set.");
    }

    @Override
    public String toString() {
        return "To{childName='" + childName + "', timestamp=" + timestamp + "}";
    }
}
