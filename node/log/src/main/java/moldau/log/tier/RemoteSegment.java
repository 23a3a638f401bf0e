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

/// The metadata and the state of one remote segment. Each upload attempt is a segment of its own.
///
/// @param end the offset after its last one
/// @param newestMs its largest timestamp
/// @param begunMs when its upload began
/// @param epochs the leader epochs of its batches, by rising offset
public record RemoteSegment(
        TieredId of, Uuid id, long start, long end, int bytes, long newestMs, long begunMs, int broker,
        List<LeaderEpoch> epochs, boolean hasAborts, SegmentNotes notes, State state) {

    /// A segment passes through these states in order, and their ordinals are the stored codes. Only a `COPIED` one is
    /// read.
    public enum State { COPYING, COPIED, DELETING, DELETED }

    /// Creates the metadata of a segment whose upload is about to begin.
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

    /// Returns this segment as part of a restored topic. It refers to the same objects, and all its records count as
    /// leader epoch 0.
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

    /// Returns the leader epoch of an offset, or -1 if none is known.
    public int epochAt(long offset) {
        int epoch = -1;
        for (LeaderEpoch each : epochs) if (each.offset() <= offset) epoch = each.leaderEpoch();
        return epoch;
    }

    /// Returns the metadata record for the start of the upload.
    public RemoteRecord started() {
        var partition = new RemoteLogSegmentMetadataRecord.TopicPartition(of.topic(), of.topicId(), of.partition());
        return new RemoteLogSegmentMetadataRecord(new RemoteLogSegmentMetadataRecord.SegmentId(partition, id), start,
                end - 1, broker, newestMs, begunMs, epochs, bytes, null, (byte) State.COPYING.ordinal(), !hasAborts);
    }

    /// Returns the metadata record for a change to the state `next`. The deletion of an unfinished upload is
    /// conditional: it is ignored if the upload finishes first, because replicas may then rely on the segment.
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
