package moldau.client.engine.admin;

import java.util.Optional;
import moldau.client.consumer.OffsetAndMetadata;

/// The committed offset of a partition.
///
/// @param leaderEpoch -1 if it is not known
public record Committed(long offset, int leaderEpoch, String metadata) {
    /// Returns an offset without an epoch and without metadata.
    public static Committed of(long offset) {
        return new Committed(offset, -1, "");
    }

    public static Committed of(OffsetAndMetadata next) {
        return new Committed(next.offset(), next.leaderEpoch().orElse(-1), next.metadata());
    }

    public OffsetAndMetadata next() {
        return new OffsetAndMetadata(offset, Optional.of(leaderEpoch).filter(epoch -> epoch >= 0), metadata);
    }
}
