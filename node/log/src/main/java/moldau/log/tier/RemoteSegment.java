package moldau.log.tier;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import moldau.log.ClosedSegment;
import moldau.wire.Uuid;
import moldau.wire.record.RemoteLogSegmentMetadataRecord;
import moldau.wire.record.RemoteLogSegmentMetadataRecord.LeaderEpoch;
import moldau.wire.record.RemoteLogSegmentMetadataUpdateRecord;
import moldau.wire.record.RemoteRecord;

/// One attempt to put a stretch of a log into the tier, and how far it has come.
///
/// @param end the offset after it
/// @param newestMs its largest timestamp
/// @param begunMs when its copy began
/// @param epochs of its batches, by rising offset
public record RemoteSegment(
        TieredId of, Uuid id, long start, long end, int bytes, long newestMs, long begunMs, int broker,
        List<LeaderEpoch> epochs, boolean hasAborts, SegmentNotes notes, State state) {

    /// In the order of their codes, and of their coming. Only a copied one is read.
    public enum State { COPYING, COPIED, DELETING, DELETED }

    /// One whose copy is about to begin.
    public static RemoteSegment begin(
            TieredId of, Uuid id, ClosedSegment.Outline outline, SegmentNotes notes, int broker, long nowMs) {
        var epochs = new ArrayList<LeaderEpoch>();
        Long covering = outline.history().floorKey(outline.start());
        outline.history().subMap(covering == null ? outline.start() : covering, outline.end()).forEach(
                (start, epoch) -> epochs.add(new LeaderEpoch(epoch, Math.max(start, outline.start()))));
        return new RemoteSegment(of, id, outline.start(), outline.end(), outline.bytes(), outline.newestMs(), nowMs,
                broker, List.copyOf(epochs), outline.hasAborts(), notes, State.COPYING);
    }

    static RemoteSegment of(RemoteLogSegmentMetadataRecord record, State state) {
        var partition = record.remoteLogSegmentId().topicIdPartition();
        return new RemoteSegment(new TieredId(partition.name(), partition.id(), partition.partition()),
                record.remoteLogSegmentId().id(), record.startOffset(), record.endOffset() + 1,
                record.segmentSizeInBytes(), record.maxTimestampMs(), record.eventTimestampMs(), record.brokerId(),
                sorted(record.segmentLeaderEpochs()), !record.txnIndexEmpty(), SegmentNotes.of(record.customMetadata()),
                state);
    }

    static List<LeaderEpoch> sorted(List<LeaderEpoch> epochs) {
        return epochs.stream().sorted(Comparator.comparingInt(LeaderEpoch::leaderEpoch)).toList();
    }

    RemoteSegment with(State now, SegmentNotes said) {
        return new RemoteSegment(of, id, start, end, bytes, newestMs, begunMs, broker, epochs, hasAborts, said, now);
    }

    /// The same objects as a segment of another topic, in whose first epoch it all happened.
    public RemoteSegment adoptedBy(TieredId heir) {
        return new RemoteSegment(heir, id, start, end, bytes, newestMs, begunMs, broker,
                List.of(new LeaderEpoch(0, start)), hasAborts, new SegmentNotes(null, path(), false, true, false),
                state);
    }

    /// The key of its objects without prefix and suffix.
    String path() {
        if (notes.path() != null) return notes.path();
        String digits = Long.toString(start);
        return of.folder() + "0".repeat(20 - digits.length()) + digits + "-" + id;
    }

    /// @return -1 if it has none there
    public int epochAt(long offset) {
        int epoch = -1;
        for (LeaderEpoch each : epochs) if (each.offset() <= offset) epoch = each.leaderEpoch();
        return epoch;
    }

    /// Says that its copy begins.
    public RemoteRecord started() {
        var partition = new RemoteLogSegmentMetadataRecord.TopicPartition(of.topic(), of.topicId(), of.partition());
        return new RemoteLogSegmentMetadataRecord(new RemoteLogSegmentMetadataRecord.SegmentId(partition, id), start,
                end - 1, broker, newestMs, begunMs, epochs, bytes, null, (byte) State.COPYING.ordinal(), !hasAborts);
    }

    /// Says that it has come to `next`. A copy that was not finished when this was decided is deleted only if it
    /// still is not when the record is read: else others may already count on it.
    public RemoteRecord becomes(State next, int by, long nowMs) {
        var partition =
                new RemoteLogSegmentMetadataUpdateRecord.TopicPartition(of.topic(), of.topicId(), of.partition());
        SegmentNotes said = state == State.COPYING && next == State.DELETING ? SegmentNotes.GIVEN_UP : notes;
        return new RemoteLogSegmentMetadataUpdateRecord(new RemoteLogSegmentMetadataUpdateRecord.SegmentId(partition,
                id), by, nowMs, said.bytes(), (byte) next.ordinal());
    }

    @Override
    public String toString() {
        return of + " from offset " + start + " to " + (end - 1);
    }
}
