package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Records;
import moldau.state.group.common.Topics;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.wire.Uuid;

/// Keeps a group from skipping the start of a topic that takes the name of one that it has read.
///
/// When the offsets of a deleted topic go, the group keeps a note of the name, as an offset in `deleted:name:<name>`.
/// The note stays until [LaterPartitions] has given the group the start of a new topic, or expires like any offset.
public final class FormerTopics {
    private static final String PREFIX = KeptOffsets.PREFIX + "name:";
    /// A consumer knows of the new topic by then. A client that always sends the same epoch must not go unheard for
    /// longer.
    private static final long UNAWARE_MS_MAX = TimeUnit.MINUTES.toMillis(10);

    private final Offsets offsets;
    private final Topics topics;

    public FormerTopics(Offsets offsets, Topics topics) {
        this.offsets = offsets;
        this.topics = topics;
    }

    /// Returns the name of the deleted topic, or null if this is not the place of a note.
    static String nameIn(Partition partition) {
        return partition.topic().startsWith(PREFIX) ? partition.topic().substring(PREFIX.length()) : null;
    }

    static boolean hasNote(Offsets offsets, String group, String topic) {
        return offsets.get(group, new Partition(PREFIX + topic, 0)) != null;
    }

    /// Returns the records that follow a deletion of topics, after a note for each topic that they take from a group.
    public static List<GroupRecord> withNotes(List<GroupRecord> changes, long wallMs) {
        var records = new LinkedHashSet<GroupRecord>();
        for (GroupRecord each : changes) {
            if (!(each instanceof GroupRecord.Offset it) || it.value() != null) continue;
            if (KeptOffsets.isKept(new Partition(it.key().topic(), it.key().partition()))) continue;
            records.add(Records.offset(it.key().group(), PREFIX + it.key().topic(), 0,
                    CommittedOffset.given(0, Uuid.ZERO, 0, wallMs)));
        }
        var all = new ArrayList<>(records);
        all.addAll(changes);
        return all;
    }

    /// Tombstones for the notes whose names have a topic again, at most `countMax`. Call it when no offset is missing.
    public List<GroupRecord> obsolete(int countMax) {
        var records = new ArrayList<GroupRecord>(0);
        for (String group : offsets.groups()) {
            for (Partition each : offsets.of(group).tailMap(new Partition(PREFIX, 0)).keySet()) {
                if (!(nameIn(each) instanceof String name) || records.size() == countMax) break;
                if (topics.partitionCount(name) > 0) records.add(Deletions.tombstone(group, each));
            }
        }
        return records;
    }

    /// Whether a member has read an offset in the deleted topic, and commits it before it has heard of the new one. Its
    /// epoch shows that, because the new topic's epochs begin higher. Such a commit is confirmed and not stored, like
    /// one that has come just before the deletion. After an error, clients would send it again and again.
    boolean isOfFormer(GroupRecord.Offset commit, long wallMs) {
        int leaderEpoch = commit.value().leaderEpoch();
        if (commit.value().offset() == 0 || leaderEpoch < 0) return false;
        String group = commit.key().group();
        var partition = new Partition(commit.key().topic(), commit.key().partition());
        boolean hasJustBegun = offsets.get(group, partition) instanceof CommittedOffset it
                ? it.offset() == 0 && wallMs - it.commitWallMs() < UNAWARE_MS_MAX
                : hasNote(offsets, group, partition.topic());
        return hasJustBegun && leaderEpoch < topics.firstLeaderEpoch(partition.topic(), partition.index());
    }
}
