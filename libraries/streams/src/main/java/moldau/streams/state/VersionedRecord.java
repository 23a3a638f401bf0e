package moldau.streams.state;

import java.util.Objects;
import java.util.Optional;

/// A value and from when, perhaps until when, it is valid.
public final class VersionedRecord<V> {
    private final V value;
    private final long timestamp;
    private final Optional<Long> validTo;

    public VersionedRecord(V value, long timestamp) {
        this(value, timestamp, Optional.empty());
    }

    /// @param validTo exclusive
    public VersionedRecord(V value, long timestamp, long validTo) {
        this(value, timestamp, Optional.of(validTo));
    }

    private VersionedRecord(V value, long timestamp, Optional<Long> validTo) {
        this.value = Objects.requireNonNull(value, "value is null");
        this.timestamp = timestamp;
        this.validTo = validTo;
    }

    public V value() {
        return value;
    }

    public long timestamp() {
        return timestamp;
    }

    /// Empty if the version is still valid.
    public Optional<Long> validTo() {
        return validTo;
    }

    @Override
    public String toString() {
        return "<" + value + "," + timestamp + "," + validTo + ">";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VersionedRecord<?> that && timestamp == that.timestamp
                && validTo.equals(that.validTo) && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(value, timestamp, validTo);
    }
}
