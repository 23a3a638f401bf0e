package moldau.cli.stream;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import moldau.cli.group.GroupRow;
import moldau.cli.group.GroupRows;
import moldau.cli.session.ClusterClients;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.Committed;
import moldau.streams.engine.group.GroupInstances;
import moldau.streams.engine.task.RestoreStatus;
import moldau.streams.processor.TaskId;

/// A Streams task with its active instance, its standby replicas and its input offsets.
///
/// @param copies the instances that have a standby replica
/// @param filling the progress of state restoration; null if the task is running
record TaskRow(TaskId id, GroupInstances.Process runner, List<GroupInstances.Process> copies, List<GroupRow> inputs,
        RestoreStatus filling) {
    static List<TaskRow> of(ClusterClients cluster, RunningApplication application) {
        Map<TopicPartition, GroupRow> inputs = inputs(cluster, application);
        Map<TopicPartition, Committed> committed = cluster.admin().groupOffsets().committed(application.id());
        Map<TaskId, TaskRow> rows = new TreeMap<>();
        for (GroupInstances.Process runner : application.census().processes()) {
            runner.active().forEach((task, partitions) -> rows.put(task, new TaskRow(task, runner,
                    application.census().processes().stream().filter(each -> each.standby().contains(task)).toList(),
                    partitions.stream().map(inputs::get).toList(), filling(partitions, committed))));
        }
        return new ArrayList<>(rows.values());
    }

    private static RestoreStatus filling(
            Collection<TopicPartition> inputs, Map<TopicPartition, Committed> committed) {
        return inputs.stream().map(committed::get).filter(Objects::nonNull)
                .map(each -> RestoreStatus.read(each.metadata(), System.currentTimeMillis())).filter(Objects::nonNull)
                .findFirst().orElse(null);
    }

    /// Returns the offsets and lag of each partition that the application reads.
    static Map<TopicPartition, GroupRow> inputs(ClusterClients cluster, RunningApplication application) {
        return inputs(GroupRows.read(cluster.admin(), List.of(application.group())), application);
    }

    static Map<TopicPartition, GroupRow> inputs(GroupRows rows, RunningApplication application) {
        Map<TopicPartition, GroupRow> inputs = new TreeMap<>();
        for (GroupRow each : rows.of(application.group())) inputs.put(each.partition(), each);
        for (var task : application.census().tasks().values()) {
            for (TopicPartition each : task) inputs.putIfAbsent(each, new GroupRow(each, -1, -1, -1, -1, null));
        }
        return inputs;
    }
}
