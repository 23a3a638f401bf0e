package moldau.client.consumer;

import java.io.Serializable;
import java.util.Objects;
import java.util.Optional;

/// An offset to commit, with optional metadata and a leader epoch. The offset is that of the next record to read.
public class OffsetAndMetadata implements Serializable {
    /// Under Apache's package name it reads what Apache's class has written, and under ours what ours has.
    @SuppressWarnings("serial")
    private static final long serialVersionUID =
            OffsetAndMetadata.class.getName().startsWith("org.") ? 2019555404968089681L : 1L;

    private final long offset;
    private final String metadata;
    /// Null if it is not known.
    private final Integer leaderEpoch;

    public OffsetAndMetadata(long offset) {
        this(offset, "");
    }

    public OffsetAndMetadata(long offset, String metadata) {
        this(offset, Optional.empty(), metadata);
    }

    public OffsetAndMetadata(long offset, Optional<Integer> leaderEpoch, String metadata) {
        if (offset < 0) throw new IllegalArgumentException("An offset cannot be negative: " + offset);
        this.offset = offset;
        this.leaderEpoch = leaderEpoch.orElse(null);
        this.metadata = metadata == null ? "" : metadata;
    }

    public long offset() {
        return offset;
    }

    public String metadata() {
        return metadata;
    }

    public Optional<Integer> leaderEpoch() {
        return leaderEpoch == null || leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof OffsetAndMetadata that && offset == that.offset
                && metadata.equals(that.metadata) && leaderEpoch().equals(that.leaderEpoch());
    }

    @Override
    public int hashCode() {
        return Objects.hash(offset, leaderEpoch().orElse(null), metadata);
    }

    @Override
    public String toString() {
        return "OffsetAndMetadata{offset=" + offset + ", leaderEpoch=" + leaderEpoch().orElse(null)
                + ", metadata='" + metadata + "'}";
    }
}
