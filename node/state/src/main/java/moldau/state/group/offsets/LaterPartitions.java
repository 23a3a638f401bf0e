package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.NotReplayed;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Groups;
import moldau.state.group.common.Records;
import moldau.state.group.common.Topics;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.wire.Uuid;

/// Gives a group offset 0 in the partitions that have come into being since it reads their topic, also if the whole
/// topic was created anew. All their records are news to the group, so `earliest` and `latest` mean the same there.
///
/// Each offset stores how many partitions the group has taken into account, and a deleted topic leaves a note
/// ([FormerTopics]). So a coordinator that takes over finds what the last one has missed. It has to be told only
/// for a group without offsets in the topic, or with those that Apache Kafka or an earlier release has stored.
public final class LaterPartitions {
    private final Groups groups;
    private final Offsets offsets;
    private final Topics topics;
    /// By topic, the first of the partitions that were created lately.
    @NotReplayed("Only a leader is told.")
    private final Map<String, Integer> created = new TreeMap<>();

    public LaterPartitions(Groups groups, Offsets offsets, Topics topics) {
        this.groups = groups;
        this.offsets = offsets;
        this.topics = topics;
    }

    /// @param firsts by topic, the first partition that has just been created
    public void created(Map<String, Integer> firsts) {
        firsts.forEach((topic, first) -> created.merge(topic, first, Math::min));
    }

    /// The offsets that groups lack, at most `GroupLimits.RECORDS_MAX`.
    public List<GroupRecord> missing(long wallMs) {
        var records = new ArrayList<GroupRecord>();
        for (Group group : groups.all()) addMissing(group, wallMs, records);
        if (records.isEmpty()) created.clear();
        return records;
    }

    /// The same for one group, which need not exist.
    public List<GroupRecord> missing(String id, long wallMs) {
        var records = new ArrayList<GroupRecord>(0);
        if (groups.get(id) instanceof Group group) addMissing(group, wallMs, records);
        return records;
    }

    private void addMissing(Group group, long wallMs, List<GroupRecord> to) {
        firstNew(group).forEach((topic, first) -> {
            Uuid id = topics.id(topic);
            for (int index = first; index < topics.partitionCount(topic); index++) {
                if (to.size() >= GroupLimits.RECORDS_MAX) return;
                var partition = new Partition(topic, index);
                if (!isVacant(offsets, topics, group.id(), partition)) continue;
                to.add(Records.offset(group.id(), topic, index, CommittedOffset.given(0, id, index + 1, wallMs)));
            }
        });
    }

    /// By topic, the first partition that the group has not taken into account.
    private Map<String, Integer> firstNew(Group group) {
        var firsts = new TreeMap<String, Integer>();
        for (var each : offsets.of(group.id()).entrySet()) {
            CommittedOffset committed = each.getValue();
            if (FormerTopics.nameIn(each.getKey()) instanceof String former) firsts.putIfAbsent(former, 0);
            String name = KeptOffsets.isKept(each.getKey()) ? topics.name(committed.topicId()) : each.getKey().topic();
            if (name == null) continue;
            if (committed.isOfAnother(topics.id(name))) firsts.putIfAbsent(name, 0);
            else if (committed.partitionsKnown() > 0) firsts.merge(name, committed.partitionsKnown(), Math::max);
        }
        created.forEach((topic, first) -> {
            if (OffsetUse.reads(group, topic) || !offsets.of(group.id(), topic).isEmpty()) {
                firsts.putIfAbsent(topic, first);
            }
        });
        return firsts;
    }

    /// Whether the group has no offset in the partition, is about to get none, and has none there that must be saved
    /// for a deleted topic of that name.
    static boolean isVacant(Offsets offsets, Topics topics, String group, Partition partition) {
        Uuid id = topics.id(partition.topic());
        boolean isTaken = offsets.get(group, partition) instanceof CommittedOffset it
                && (!it.isOfAnother(id) || topics.kept(it.topicId()) != null);
        return !isTaken && !offsets.isPending(group, partition)
                && KeptOffsets.notYetBack(offsets, group, id, partition.index()) == null;
    }

    /// The number that a commit for this partition stores: the partitions that were there when the group began, and
    /// those that it has been given since. So an offset that is deleted or expires is not given again.
    static int known(Offsets offsets, Topics topics, String group, Partition partition) {
        Uuid id = topics.id(partition.topic());
        var all = offsets.of(group, partition.topic());
        int known = all.isEmpty() ? 0 : all.lastEntry().getValue().partitionsKnownOf(id);
        if (offsets.get(group, partition) instanceof CommittedOffset own) {
            known = Math.max(known, own.partitionsKnownOf(id));
        }
        return known > 0 ? known : topics.partitionCount(partition.topic());
    }
}
