package moldau.log;

import java.util.ArrayList;
import java.util.List;

/// Finds the timestamps of some closed segments, by which retention, compaction and tiered storage decide. The largest
/// one goes into the segment's [Seal], so a segment that Apache Kafka has left is read only once.
final class TimestampSurvey extends LogRead {
    private static final int SEGMENTS_MAX = 64;

    private final int first;
    private final List<Segment> surveyed = new ArrayList<>();

    /// @param first the index of a closed segment
    TimestampSurvey(Log log, int first) {
        super(log);
        this.first = first;
    }

    @Override
    boolean readPiece(Workbench bench) {
        long bytes = 0;
        for (int i = first; i < Math.min(view.count() - 1, first + SEGMENTS_MAX) && bytes < PIECE_BYTES; i++) {
            Segment segment = view.open(i);
            segment.newestMs(bench);
            segment.firstTimestamp(bench);
            if (!segment.isLost()) segment.modifiedMs(bench);
            bytes += segment.bytesFromMaxTimestamp();
            surveyed.add(segment);
        }
        return true;
    }

    @Override
    void apply() {
        for (int i = 0; i < surveyed.size(); i++) {
            Segment segment = view.original(first + i);
            segment.learnTimestamps(surveyed.get(i));
            if (segment.seal != null && !segment.isLost()) segment.seal(view.log.bench(), segment.seal.end());
        }
    }
}
