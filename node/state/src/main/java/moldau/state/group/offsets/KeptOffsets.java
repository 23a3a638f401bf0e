package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.NotReplayed;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Records;
import moldau.state.group.common.Topics;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.wire.Uuid;

/// Keeps the committed offsets of a deleted topic for as long as the topic can be undeleted.
///
/// The offsets must not be found under the topic's name, because a new topic may take that name. So they move to the
/// name `deleted:<topic id>`, which no topic can have, and back. What has to move follows from the offsets and the
/// metadata alone, so a coordinator that takes over finishes what the last one began.
public final class KeptOffsets {
    static final String PREFIX = "deleted:";

    private final Offsets offsets;
    private final Topics topics;
    @NotReplayed("A new leader looks at all kept offsets.")
    private boolean waitsForTransaction;

    public KeptOffsets(Offsets offsets, Topics topics) {
        this.offsets = offsets;
        this.topics = topics;
    }

    /// Whether this is where an offset of a deleted topic is kept, or a note of [FormerTopics]. No client sees it.
    static boolean isKept(Partition partition) {
        return partition.topic().startsWith(PREFIX);
    }

    /// Whether this is such an offset, which stays for as long as its topic is kept.
    static boolean awaitsUndelete(Partition partition) {
        return isKept(partition) && FormerTopics.nameIn(partition) == null;
    }

    /// Returns the committed offset of an undeleted topic that is still stored under `deleted:<topic id>`.
    ///
    /// @return null if there is none
    static CommittedOffset notYetBack(Offsets offsets, String group, Uuid topicId, int index) {
        return topicId.isZero() ? null : offsets.get(group, new Partition(PREFIX + topicId, index));
    }

    /// Whether the group has an offset in a deleted topic that had this name, which no topic has now.
    static boolean isInDeleted(Offsets offsets, Topics topics, String group, Partition partition) {
        for (var each : offsets.of(group).tailMap(new Partition(PREFIX, 0)).entrySet()) {
            if (!isKept(each.getKey())) break;
            boolean matches = each.getKey().index() == partition.index()
                    && partition.topic().equals(topics.lastName(each.getValue().topicId()));
            if (matches) return true;
        }
        return false;
    }

    /// The records that save the offsets of kept topics from `commits` for a topic that has taken their name. There are
    /// some only if the log has refused the [#moves], or this coordinator has just taken over.
    List<GroupRecord> beforeCommitOf(List<GroupRecord> commits) {
        var saves = new ArrayList<GroupRecord>(0);
        for (GroupRecord each : commits) {
            var commit = (GroupRecord.Offset) each;
            save(commit.key().group(), new Partition(commit.key().topic(), commit.key().partition()),
                    commit.value().topicId(), saves);
        }
        return saves;
    }

    private void save(String group, Partition partition, Uuid topicId, List<GroupRecord> to) {
        CommittedOffset there = offsets.get(group, partition);
        if (there == null || !there.isOfAnother(topicId) || topics.kept(there.topicId()) == null) return;
        String aside = PREFIX + there.topicId();
        CommittedOffset saved = offsets.get(group, new Partition(aside, partition.index()));
        if (saved != null && saved.value().equals(there.value())) return;
        to.add(Records.offset(group, aside, partition.index(), there.value()));
    }

    /// A group's offsets, with those of undeleted topics under their names even if the [#moves] are not written yet.
    static Map<Partition, CommittedOffset> asIfMoved(Offsets offsets, Topics topics, String group) {
        Map<Partition, CommittedOffset> all = offsets.of(group);
        for (var each : offsets.of(group).tailMap(new Partition(PREFIX, 0)).entrySet()) {
            if (!isKept(each.getKey())) break;
            Uuid id = each.getValue().topicId();
            if (topics.name(id) == null) continue;
            var home = new Partition(topics.name(id), each.getKey().index());
            if (all.containsKey(home) && !all.get(home).isOfAnother(id)) continue;
            if (all == offsets.of(group)) all = new TreeMap<>(offsets.of(group));
            all.put(home, each.getValue());
        }
        return all;
    }

    /// Whether the last call of [#moves] left an offset in place until a transaction has ended.
    public boolean waitsForTransaction() {
        return waitsForTransaction;
    }

    /// The records that put offsets where they belong now, at most `GroupLimits.RECORDS_MAX`.
    public List<GroupRecord> moves() {
        var records = new ArrayList<GroupRecord>();
        waitsForTransaction = false;
        for (String group : offsets.groups()) {
            for (Map.Entry<Partition, CommittedOffset> each : offsets.of(group).entrySet()) {
                // A move writes the new offset before it deletes the old, so that half of one loses nothing.
                if (records.size() + 2 > GroupLimits.RECORDS_MAX) return records;
                if (FormerTopics.nameIn(each.getKey()) == null) move(group, each.getKey(), each.getValue(), records);
            }
        }
        return records;
    }

    private void move(String group, Partition from, CommittedOffset committed, List<GroupRecord> to) {
        Uuid id = committed.topicId();
        String name = topics.name(id);
        if (isKept(from)) {
            if (name == null && topics.kept(id) != null) return;
            CommittedOffset there = name == null ? null : offsets.get(group, new Partition(name, from.index()));
            if (name != null && isPending(group, new Partition(name, from.index()))) return;
            // If another deleted but kept topic has an offset under this name, wait until that one has been moved away.
            if (there != null && there.isOfAnother(id) && topics.kept(there.topicId()) != null) return;
            if (name != null && (there == null || there.isOfAnother(id))) {
                to.add(Records.offset(group, name, from.index(), committed.value()));
            }
            to.add(Deletions.tombstone(group, from));
        } else if (name == null && topics.kept(id) != null && !isPending(group, from)) {
            to.add(Records.offset(group, PREFIX + id, from.index(), committed.value()));
            to.add(Deletions.tombstone(group, from));
        }
    }

    /// A record for the same key would cancel the offset that an open transaction has committed.
    private boolean isPending(String group, Partition partition) {
        boolean isPending = offsets.isPending(group, partition);
        waitsForTransaction |= isPending;
        return isPending;
    }
}
