package moldau.streams.processor;

import java.util.Objects;

/// Which children get a record, and with what timestamp. For [ProcessorContext].
public class To {
    private final String childName;
    private final long timestamp;

    private To(String childName, long timestamp) {
        this.childName = childName;
        this.timestamp = timestamp;
    }

    /// Only the child named so.
    public static To child(String childName) {
        return new To(childName, -1);
    }

    public static To all() {
        return new To(null, -1);
    }

    public To withTimestamp(long timestamp) {
        return new To(childName, timestamp);
    }

    /// Null for all children.
    public String childName() {
        return childName;
    }

    /// -1 for that of the input record.
    public long timestamp() {
        return timestamp;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof To that && timestamp == that.timestamp
                && Objects.equals(childName, that.childName);
    }

    /// Not meant for hashing, as in Kafka.
    @Override
    public int hashCode() {
        throw new UnsupportedOperationException("A To cannot be used as a key of a map or set.");
    }

    @Override
    public String toString() {
        return "To{childName='" + childName + "', timestamp=" + timestamp + "}";
    }
}
