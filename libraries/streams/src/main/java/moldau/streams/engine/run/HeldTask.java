package moldau.streams.engine.run;

import java.util.HashSet;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.engine.task.RemainingTime;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.TaskId;

/// A task that a stream thread owns, with its lifecycle stage and scheduling state.
final class HeldTask {
    enum Stage {
        /// An active task whose stores are being restored from their changelogs.
        RESTORING,
        RUNNING,
        /// A standby task, whose stores follow their changelogs so that it can take over quickly.
        STANDBY
    }

    final TaskId id;
    final StreamTask task;
    final StoreAge age;
    final ChangelogEpochs epochs;
    TaskProgress progress;
    Stage stage;
    /// Whether changelog reading has begun for this stage, and an active task's inputs are at the committed offsets.
    boolean isPrepared;
    /// Whether the stores contain records that their changelogs have lost. The task never runs with such stores.
    boolean isAheadOfLog;
    /// Whether a store may have missed tombstones, and has been marked for deletion. The task never runs with it.
    boolean isOutdated;
    /// The input partitions that are paused because enough of their records are buffered.
    final Set<TopicPartition> full = new HashSet<>();
    /// Whether the task's last time slice ended while it may have had more records to process.
    boolean isBusy;
    /// The task's count of processed records at its last checkpoint.
    long lastCount;
    /// Whether the task's restore progress has been published in the metadata of an offset commit.
    boolean hasPublishedProgress;
    /// Measures the restore rate in the current stage.
    RemainingTime pace = new RemainingTime();

    HeldTask(TaskId id, StreamTask task, Stage stage, StoreAge age, ChangelogEpochs epochs) {
        this.epochs = epochs;
        this.age = age;
        this.id = id;
        this.task = task;
        this.progress = new TaskProgress(id, task.inputs());
        this.stage = stage;
    }

    /// Replaces the task's input partitions, and resets its progress metadata.
    void replaceInputs(Set<TopicPartition> inputs) {
        task.replaceInputs(inputs);
        progress = new TaskProgress(id, inputs);
    }

    boolean isRunning() {
        return stage == Stage.RUNNING;
    }

    @Override
    public String toString() {
        return id + " " + stage;
    }
}
