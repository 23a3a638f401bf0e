package moldau.streams.engine.run;

import moldau.client.TopicPartition;
import moldau.streams.engine.task.StreamTask;

/// The progress of restoring one store from its changelog.
final class ChangelogRestore {
    /// The end offset of a standby store, which follows its changelog indefinitely.
    static final long NEVER = Long.MAX_VALUE;

    final HeldTask held;
    final String store;
    final TopicPartition changelog;
    /// Whether the changelog is a source topic of the task, and so is read only up to the committed offset.
    final boolean isSource;
    final boolean isStandby;
    final long begunAt;
    long next;
    long end;
    long count;
    /// The part of that count which [TombstoneWatch] has been told of.
    long watchedCount;

    ChangelogRestore(HeldTask held, StreamTask.ChangelogState log, long next, long end) {
        this.held = held;
        this.store = log.store();
        this.changelog = log.changelog();
        this.isSource = log.isSource();
        this.isStandby = held.stage == HeldTask.Stage.STANDBY;
        this.begunAt = next;
        this.next = next;
        this.end = end;
    }

    boolean isDone() {
        return next >= end;
    }
}
