package moldau.client.consumer;

import java.util.Objects;
import java.util.Optional;

/// The offset and timestamp of the first record at or after a given time.
public final class OffsetAndTimestamp {
    private final long offset;
    private final long timestamp;
    private final Optional<Integer> leaderEpoch;

    public OffsetAndTimestamp(long offset, long timestamp) {
        this(offset, timestamp, Optional.empty());
    }

    public OffsetAndTimestamp(long offset, long timestamp, Optional<Integer> leaderEpoch) {
        if (offset < 0) throw new IllegalArgumentException("An offset cannot be negative: " + offset);
        if (timestamp < 0) throw new IllegalArgumentException("A timestamp cannot be negative: " + timestamp);
        this.offset = offset;
        this.timestamp = timestamp;
        this.leaderEpoch = leaderEpoch;
    }

    public long timestamp() {
        return timestamp;
    }

    public long offset() {
        return offset;
    }

    public Optional<Integer> leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OffsetAndTimestamp that && offset == that.offset && timestamp == that.timestamp
                && leaderEpoch.equals(that.leaderEpoch);
    }

    @Override
    public int hashCode() {
        return Objects.hash(offset, timestamp, leaderEpoch);
    }

    @Override
    public String toString() {
        return "(timestamp=" + timestamp + ", leaderEpoch=" + leaderEpoch.orElse(null) + ", offset=" + offset + ")";
    }
}
