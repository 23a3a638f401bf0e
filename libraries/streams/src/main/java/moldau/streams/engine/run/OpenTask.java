package moldau.streams.engine.run;

import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.TaskMetadata;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;

/// A task as other threads may see it: what it is about, and its stores.
///
/// @param stores none while it waits to be opened
/// @param changelogs the partition that restores a store, by store
/// @param files of those on disk, by store
record OpenTask(TaskId id, HeldTask.Stage stage, TaskMetadata progress, Map<String, StateStore> stores,
        Map<String, TopicPartition> changelogs, Map<String, StoreFiles> files) {
    /// One that is to run, and has not been opened.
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
