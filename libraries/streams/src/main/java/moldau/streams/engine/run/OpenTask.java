package moldau.streams.engine.run;

import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.TaskMetadata;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;

/// A view of a task's stage and stores that other threads may read.
///
/// @param stores empty until the task has been opened
/// @param changelogs each store's changelog partition
/// @param files the files of each persistent store
record OpenTask(TaskId id, HeldTask.Stage stage, TaskMetadata progress, Map<String, StateStore> stores,
        Map<String, TopicPartition> changelogs, Map<String, StoreFiles> files) {
    /// Returns a placeholder for an active task that has not been opened yet.
    static OpenTask waiting(TaskId id, Set<TopicPartition> inputs) {
        return new OpenTask(id, HeldTask.Stage.RESTORING, new TaskProgress(id, inputs), Map.of(), Map.of(), Map.of());
    }

    boolean isRunning() {
        return stage == HeldTask.Stage.RUNNING;
    }

    boolean isRestoring() {
        return stage == HeldTask.Stage.RESTORING;
    }

    boolean isStandby() {
        return stage == HeldTask.Stage.STANDBY;
    }
}
