package moldau.broker.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.message.FetchResponse;

/// What the other replicas have said about one missing offset. It does no I/O.
final class GapSurvey {
    final long offset;
    /// The lowest later offset that this replica or another one may have.
    long resumesAt;
    /// The brokers that may have the offset but did not send it, with the reasons.
    final List<String> unsure = new ArrayList<>();
    /// The brokers that are not in sync, and whose high watermark has not reached the offset.
    final Set<Integer> behind = new TreeSet<>();
    /// The brokers whose records were not taken, for lack of room or because the log is compacted.
    final Set<Integer> holders = new TreeSet<>();
    /// Those of the holders that have no gap.
    final Set<Integer> complete = new TreeSet<>();
    private final long segmentEnd;

    /// @param segmentEnd of the segment that lacks the offset
    /// @param resumesAt the next offset that this replica has
    GapSurvey(long offset, long segmentEnd, long resumesAt) {
        this.offset = offset;
        this.segmentEnd = segmentEnd;
        this.resumesAt = resumesAt;
    }

    void holds(int broker, FetchResponse.Partition row) {
        holders.add(broker);
        if (!row.logState().hasGap()) complete.add(broker);
    }

    void lacksUpTo(long end) {
        resumesAt = Math.min(resumesAt, end);
    }

    /// Takes a response that has brought no usable records.
    void sentNothing(int broker, FetchResponse.Partition row, PartitionImage image) {
        if (row.logState().resumesAt() > offset) {
            lacksUpTo(row.logState().resumesAt());
        } else if (row.errorCode() == Errors.OFFSET_OUT_OF_RANGE) {
            // Apache Kafka does not say where its log starts, so it is asked again for the next segment.
            lacksUpTo(segmentEnd);
        } else if (row.errorCode() != Errors.NONE) {
            unsure.add("broker " + broker + ": " + Errors.name(row.errorCode()));
        } else if (row.highWatermark() <= offset && image.hasLeader() && !image.complete().has(broker)) {
            behind.add(broker);
        } else {
            unsure.add("broker " + broker + ": no records that fit");
        }
    }
}
