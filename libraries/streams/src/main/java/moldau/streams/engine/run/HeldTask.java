package moldau.streams.engine.run;

import java.util.HashSet;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.engine.task.Pace;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.TaskId;

/// A task that a thread has, and what it does with it.
final class HeldTask {
    /// A turn ends after so many records, or about this time: then others are served, and the wall clock is read.
    private static final int TURN_RECORDS_MAX = 1_000;
    private static final long TURN_NANOS = 10_000_000;

    enum Stage {
        /// It is to run, once its stores are as its changelogs say.
        RESTORING,
        RUNNING,
        /// Its stores follow their changelogs, for the day on which it is to run.
        STANDBY
    }

    final TaskId id;
    final StreamTask task;
    final StoreAge age;
    final ChangelogEpochs epochs;
    TaskProgress progress;
    Stage stage;
    /// Whether its changelogs are being read for this stage, and its inputs are where the group has got to.
    boolean isPrepared;
    /// Whether its stores have records that their changelogs have lost. It never runs with them.
    boolean isAheadOfLog;
    /// Inputs that the consumer holds back, since enough of their records are here.
    final Set<TopicPartition> full = new HashSet<>();
    /// How many records it processes in its next turn.
    int turnRecords = 1;
    /// Whether its last turn ended before its records did.
    boolean isBusy;
    /// Records processed when its stores were written down last.
    long countThen;
    /// Whether the group was told how far its stores are.
    boolean hasToldFilling;
    /// At which its stores are filled in this stage.
    Pace pace = new Pace();

    HeldTask(TaskId id, StreamTask task, Stage stage, StoreAge age, ChangelogEpochs epochs) {
        this.epochs = epochs;
        this.age = age;
        this.id = id;
        this.task = task;
        this.progress = new TaskProgress(id, task.inputs());
        this.stage = stage;
    }

    /// As [StreamTask#replaceInputs].
    void replaceInputs(Set<TopicPartition> inputs) {
        task.replaceInputs(inputs);
        progress = new TaskProgress(id, inputs);
    }

    /// Learns how many records fit into a turn, so that the clock is not read for each.
    void tookTurn(int records, long nanos) {
        isBusy = records == turnRecords;
        if (nanos > TURN_NANOS) turnRecords = Math.max(1, (int) (records * TURN_NANOS / nanos));
        else if (isBusy) turnRecords = Math.min(TURN_RECORDS_MAX, turnRecords * 2);
    }

    boolean isRunning() {
        return stage == Stage.RUNNING;
    }

    @Override
    public String toString() {
        return id + " " + stage;
    }
}
