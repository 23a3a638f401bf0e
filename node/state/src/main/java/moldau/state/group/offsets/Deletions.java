package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.NotReplayed;
import moldau.state.Decision;
import moldau.state.group.classic.ClassicGroup;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Groups;
import moldau.state.group.common.Records;
import moldau.state.group.common.Topics;
import moldau.state.group.consumer.ConsumerGroup;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.state.group.share.ShareGroup;
import moldau.state.group.streams.StreamsGroup;
import moldau.wire.Errors;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteGroupsResponse;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;

/// OffsetDelete, DeleteGroups, and what follows the deletion of topics.
public final class Deletions {
    private final Groups groups;
    private final Offsets offsets;
    private final Topics topics;
    @NotReplayed("Metrics count from the start of a leadership.")
    private long count;

    public Deletions(Groups groups, Offsets offsets, Topics topics) {
        this.groups = groups;
        this.offsets = offsets;
        this.topics = topics;
    }

    /// Deletes offsets of partitions that the group does not read.
    public Decision<GroupRecord, OffsetDeleteResponse> deleteOffsets(OffsetDeleteRequest request) {
        Group group = groups.get(request.groupId());
        short error = mayDeleteOffsets(group);
        if (error != Errors.NONE) {
            return Decision.answer(OffsetDeleteResponse.DEFAULT.withErrorCode(error));
        }
        var records = new ArrayList<GroupRecord>();
        var answered = new ArrayList<OffsetDeleteResponse.Topic>(request.topics().size());
        for (OffsetDeleteRequest.Topic topic : request.topics()) {
            String name = topic.name();
            boolean read = isSubscribed(group, name);
            int partitionCount = topics.partitionCount(name);
            var partitions = new ArrayList<OffsetDeleteResponse.Partition>();
            for (OffsetDeleteRequest.Partition each : topic.partitions()) {
                int index = each.partitionIndex();
                short own = index < 0 || index >= partitionCount ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                        : read ? Errors.GROUP_SUBSCRIBED_TO_TOPIC
                        : Errors.NONE;
                if (own == Errors.NONE && exists(group.id(), new Partition(name, index))) {
                    records.add(deletion(group.id(), new Partition(name, index)));
                }
                partitions.add(new OffsetDeleteResponse.Partition(index, own));
            }
            answered.add(new OffsetDeleteResponse.Topic(name, partitions));
        }
        keepGroup(group, records.size(), records);
        return inSteps(records, OffsetDeleteResponse.DEFAULT.withTopics(answered));
    }

    private static boolean isSubscribed(Group group, String topic) {
        return switch (group) {
            case ClassicGroup classic -> classic.isSubscribed(topic);
            case ConsumerGroup consumer -> consumer.subscribedTopics().contains(topic);
            case StreamsGroup streams -> streams.reads(topic);
            case ShareGroup _ -> false;
            default -> throw new AssertionError(group.type());
        };
    }

    /// Of a group with members it must be known what they read, so they must be consumers.
    private static short mayDeleteOffsets(Group group) {
        return switch (group) {
            case null -> Errors.GROUP_ID_NOT_FOUND;
            case ClassicGroup classic -> classic.isEmpty() || classic.isConsumer()
                    ? Errors.NONE
                    : Errors.NON_EMPTY_GROUP;
            case ConsumerGroup _, StreamsGroup _ -> Errors.NONE;
            case ShareGroup _ -> Errors.GROUP_ID_NOT_FOUND;
            default -> throw new AssertionError(group.type());
        };
    }

    private boolean exists(String group, Partition partition) {
        return offsets.get(group, partition) != null || offsets.isPending(group, partition);
    }

    /// Deletes groups without members, with their offsets. One named twice is answered once.
    public Decision<GroupRecord, DeleteGroupsResponse> deleteGroups(DeleteGroupsRequest request) {
        var records = new ArrayList<GroupRecord>();
        var answered = new ArrayList<DeleteGroupsResponse.Group>(request.groupsNames().size());
        for (String id : new LinkedHashSet<>(request.groupsNames())) {
            Group group = groups.get(id);
            short error = group == null ? Errors.GROUP_ID_NOT_FOUND
                    : group.isEmpty() && !hasShareState(group) ? Errors.NONE
                    : Errors.NON_EMPTY_GROUP;
            if (error == Errors.NONE) {
                for (Partition each : offsets.of(id).keySet()) records.add(deletion(id, each));
                for (Partition each : offsets.pending(id)) records.add(deletion(id, each));
                records.addAll(group.tombstones());
            }
            answered.add(DeleteGroupsResponse.Group.DEFAULT.withGroupId(id).withErrorCode(error));
        }
        return inSteps(records, DeleteGroupsResponse.DEFAULT.withResults(answered));
    }

    /// What share coordinators keep has to go first ([ShareOffsets#delete]), or nobody would know of it.
    private boolean hasShareState(Group group) {
        return group instanceof ShareGroup share && !share.topics().existing(topics).all().isEmpty();
    }

    /// A group may have more offsets than go into one batch. If only the first steps succeed, the
    /// asker gets an error and the group is still there, with fewer offsets.
    private static <A> Decision<GroupRecord, A> inSteps(List<GroupRecord> records, A answer) {
        if (records.size() <= GroupLimits.RECORDS_MAX) return Decision.of(records, answer).divisible();
        List<GroupRecord> rest = records.subList(GroupLimits.RECORDS_MAX, records.size());
        return Decision.first(records.subList(0, GroupLimits.RECORDS_MAX), () -> inSteps(rest, answer)).divisible();
    }

    /// Tombstones for offsets of topics that are gone, about `GroupLimits.RECORDS_MAX` at most.
    public List<GroupRecord> deletedTopics(Set<String> deleted) {
        if (deleted.isEmpty()) return List.of();
        var records = new ArrayList<GroupRecord>();
        for (Group group : groups.all()) {
            int before = records.size();
            for (Partition each : partitionsOf(group)) {
                boolean isGone = deleted.contains(each.topic()) && offsets.committedAndPending(group.id(), each)
                        .stream().allMatch(offset -> topics.kept(offset.topicId()) == null);
                if (isGone) records.add(deletion(group.id(), each));
                if (records.size() >= GroupLimits.RECORDS_MAX) return records;
            }
            keepGroup(group, records.size() - before, records);
        }
        return records;
    }

    /// Those with a committed offset, or with one in an open transaction.
    private Set<Partition> partitionsOf(Group group) {
        var all = new TreeSet<>(offsets.of(group.id()).keySet());
        all.addAll(offsets.pending(group.id()));
        return all;
    }

    /// A group that never had members is known only by its offsets. When it loses the last, it gets a record of its
    /// own, so that it can still be described and deleted until it expires.
    private void keepGroup(Group group, int deletedCount, List<GroupRecord> to) {
        boolean isByOffsets = group instanceof ClassicGroup it && it.isEmpty() && !it.isLogged();
        if (isByOffsets && deletedCount > 0 && deletedCount >= partitionsOf(group).size()) {
            to.add(Records.classic(group.id(), Records.EMPTY_GROUP));
        }
    }

    /// How many offsets it has decided to delete.
    public long count() {
        return count;
    }

    private GroupRecord deletion(String group, Partition partition) {
        count++;
        return tombstone(group, partition);
    }

    static GroupRecord tombstone(String group, Partition partition) {
        return Records.offset(group, partition.topic(), partition.index(), null);
    }
}
