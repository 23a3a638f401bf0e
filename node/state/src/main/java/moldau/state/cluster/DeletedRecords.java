package moldau.state.cluster;

import java.util.ArrayList;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsResponse;
import moldau.wire.record.MetadataRecord;

/// A deletion of records that some replica has missed, because its broker was down. The leader has it noted among the
/// [ClusterNotes] before it answers, and whoever leads later carries it out first (I67).
///
/// @param startOffset the records before it are deleted
/// @param leaderEpoch in which that happened. Records of later epochs stay: after an unclean election, they can have
///     the offsets of deleted ones.
public record DeletedRecords(long startOffset, int leaderEpoch) {
    /// @return null if no replica has missed one
    public static DeletedRecords of(ClusterImage image, Uuid topicId, int index) {
        if (image.config(ClusterNotes.RESOURCE).isEmpty()) return null;
        if (!(ClusterNotes.get(image, key(topicId, index)) instanceof String note)) return null;
        String[] fields = note.split(" ");
        return new DeletedRecords(Long.parseLong(fields[0]), Integer.parseInt(fields[1]));
    }

    private static String key(Uuid topicId, int index) {
        return ClusterNotes.ofTopic(topicId, "start/" + index);
    }

    /// Takes the reports of a leader. One that has been replaced is refused, because its successor may be leading
    /// without the note.
    static Decision<MetadataRecord, AssignReplicasToDirsResponse> report(
            ClusterImage image, AssignReplicasToDirsRequest request) {
        var records = new ArrayList<MetadataRecord>();
        for (var each : request.startReports()) {
            boolean leads = image.partition(each.topicId(), each.partitionIndex()) instanceof PartitionImage it
                    && it.leader() == request.brokerId() && it.leaderEpoch() == each.leaderEpoch();
            if (!leads) {
                var refusal = AssignReplicasToDirsResponse.DEFAULT.withErrorCode(Errors.NOT_LEADER_OR_FOLLOWER);
                return Decision.answer(refusal);
            }
            // Requests can overtake each other.
            boolean isKnown = of(image, each.topicId(), each.partitionIndex()) instanceof DeletedRecords known
                    && known.leaderEpoch == each.leaderEpoch() && known.startOffset >= each.startOffset();
            if (isKnown) continue;
            records.add(ClusterNotes.record(
                    key(each.topicId(), each.partitionIndex()), each.startOffset() + " " + each.leaderEpoch()));
        }
        return Decision.of(records, AssignReplicasToDirsResponse.DEFAULT);
    }
}
