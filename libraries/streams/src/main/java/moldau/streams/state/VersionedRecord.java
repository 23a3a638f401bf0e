package moldau.streams.state;

import java.util.Objects;
import java.util.Optional;

/// A value with the time range in which it is valid.
public final class VersionedRecord<V> {
    private final V value;
    private final long timestamp;
    private final Optional<Long> validTo;

    public VersionedRecord(V value, long timestamp) {
        this(value, timestamp, Optional.empty());
    }

    /// Creates a version that is valid from `timestamp` up to, but not including, `validTo`.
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

    /// Returns the exclusive end of the version's validity. It is empty for the latest version.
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
