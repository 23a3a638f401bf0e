package moldau.state.group.streams;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.state.group.common.GroupRecord;
import moldau.state.streams.CurrentTasks;
import moldau.state.streams.GroupTask;
import moldau.state.streams.TaskRoles;
import moldau.wire.record.StreamsGroupCurrentMemberAssignmentKey;
import moldau.wire.record.StreamsGroupCurrentMemberAssignmentValue;
import moldau.wire.record.StreamsGroupCurrentMemberAssignmentValue.Tasks;
import moldau.wire.record.StreamsGroupMemberMetadataKey;
import moldau.wire.record.StreamsGroupMemberMetadataValue;
import moldau.wire.record.StreamsGroupMetadataKey;
import moldau.wire.record.StreamsGroupMetadataValue;
import moldau.wire.record.StreamsGroupTargetAssignmentMemberKey;
import moldau.wire.record.StreamsGroupTargetAssignmentMemberValue;
import moldau.wire.record.StreamsGroupTargetAssignmentMetadataKey;
import moldau.wire.record.StreamsGroupTargetAssignmentMetadataValue;
import moldau.wire.record.StreamsGroupTopologyKey;
import moldau.wire.record.StreamsGroupTopologyValue;

/// Converts between a streams group's state and its records in `__consumer_offsets`. A null value makes a tombstone.
final class StreamsGroupRecords {
    private StreamsGroupRecords() {}

    static GroupRecord head(String group, StreamsGroupMetadataValue value) {
        return new GroupRecord.Streams(new StreamsGroupMetadataKey(group), value);
    }

    static GroupRecord topology(String group, StreamsGroupTopologyValue value) {
        return new GroupRecord.Streams(new StreamsGroupTopologyKey(group), value);
    }

    static GroupRecord targetHead(String group, StreamsGroupTargetAssignmentMetadataValue value) {
        return new GroupRecord.Streams(new StreamsGroupTargetAssignmentMetadataKey(group), value);
    }

    static GroupRecord member(String group, String member, StreamsGroupMemberMetadataValue value) {
        return new GroupRecord.Streams(new StreamsGroupMemberMetadataKey(group, member), value);
    }

    /// The records that take a member out.
    static List<GroupRecord> noMember(String group, String member) {
        return List.of(standing(group, member, null), target(group, member, null), member(group, member, null));
    }

    static GroupRecord target(String group, String member, TaskRoles target) {
        return new GroupRecord.Streams(new StreamsGroupTargetAssignmentMemberKey(group, member), target == null ? null
                : new StreamsGroupTargetAssignmentMemberValue(
                        targetRows(target.active()), targetRows(target.standby()), targetRows(target.warmup())));
    }

    private static List<StreamsGroupTargetAssignmentMemberValue.Tasks> targetRows(Set<GroupTask> tasks) {
        return GroupTask.rows(tasks, StreamsGroupTargetAssignmentMemberValue.Tasks::new);
    }

    static TaskRoles target(StreamsGroupTargetAssignmentMemberValue value) {
        return new TaskRoles(
                targeted(value.activeTasks()), targeted(value.standbyTasks()), targeted(value.warmupTasks()));
    }

    private static Set<GroupTask> targeted(List<StreamsGroupTargetAssignmentMemberValue.Tasks> rows) {
        return GroupTask.of(rows, row -> row.subtopologyId(), row -> row.partitions());
    }

    static GroupRecord standing(String group, String member, CurrentTasks now) {
        return new GroupRecord.Streams(new StreamsGroupCurrentMemberAssignmentKey(group, member), now == null ? null
                : new StreamsGroupCurrentMemberAssignmentValue(now.epoch(), now.previousEpoch(), now.phase().code,
                        rows(now.assigned().active(), now.since()), rows(now.assigned().standby()),
                        rows(now.assigned().warmup()), rows(now.revoking().active(), now.since()),
                        rows(now.revoking().standby()), rows(now.revoking().warmup())));
    }

    private static List<Tasks> rows(Set<GroupTask> copies) {
        return GroupTask.rows(copies, (id, partitions) -> new Tasks(id, partitions, List.of()));
    }

    private static List<Tasks> rows(Set<GroupTask> active, Map<GroupTask, Integer> since) {
        return GroupTask.rows(active, (id, partitions) -> new Tasks(id, partitions,
                partitions.stream().map(each -> since.get(new GroupTask(id, each))).toList()));
    }

    static CurrentTasks standing(StreamsGroupCurrentMemberAssignmentValue value) {
        var since = new HashMap<GroupTask, Integer>();
        for (List<Tasks> rows : List.of(value.activeTasks(), value.activeTasksPendingRevocation())) {
            for (Tasks row : rows) {
                // The first versions of Kafka with streams groups wrote no epochs.
                List<Integer> epochs = row.assignmentEpochs();
                boolean hasEpochs = epochs != null && epochs.size() == row.partitions().size();
                for (int i = 0; i < row.partitions().size(); i++) {
                    since.put(new GroupTask(row.subtopologyId(), row.partitions().get(i)),
                            hasEpochs ? epochs.get(i) : Math.max(0, value.memberEpoch()));
                }
            }
        }
        return new CurrentTasks(value.memberEpoch(), value.previousMemberEpoch(), CurrentTasks.Phase.of(value.state()),
                new TaskRoles(held(value.activeTasks()), held(value.standbyTasks()), held(value.warmupTasks())),
                new TaskRoles(held(value.activeTasksPendingRevocation()), held(value.standbyTasksPendingRevocation()),
                        held(value.warmupTasksPendingRevocation())),
                since);
    }

    private static Set<GroupTask> held(List<Tasks> rows) {
        return GroupTask.of(rows, Tasks::subtopologyId, Tasks::partitions);
    }
}
