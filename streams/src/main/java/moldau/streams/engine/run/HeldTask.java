package moldau.streams.engine.run;

import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.TaskId;

/// A task that a thread has, and what it does with it.
final class HeldTask {
    enum Stage {
        /// It is to run, once its stores are as its changelogs say.
        RESTORING,
        RUNNING,
        /// Its stores follow their changelogs, for the day on which it is to run.
        STANDBY
    }

    final TaskId id;
    final StreamTask task;
    Stage stage;
    /// Records processed when its stores were written down last.
    long countThen;
    /// Whether the group was told how far its stores are.
    boolean hasToldFilling;

    HeldTask(TaskId id, StreamTask task, Stage stage) {
        this.id = id;
        this.task = task;
        this.stage = stage;
    }

    boolean isRunning() {
        return stage == Stage.RUNNING;
    }

    @Override
    public String toString() {
        return id + " " + stage;
    }
}
