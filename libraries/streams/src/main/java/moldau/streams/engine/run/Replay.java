package moldau.streams.engine.run;

import moldau.client.TopicPartition;
import moldau.streams.engine.task.StreamTask;

/// How far one store has been filled from its changelog.
final class Replay {
    /// The end of a store that follows its changelog for good.
    static final long NEVER = Long.MAX_VALUE;

    final HeldTask held;
    final String store;
    final TopicPartition changelog;
    /// The changelog is an input of the task, read up to what the group has committed.
    final boolean isSource;
    final boolean isStandby;
    final long begunAt;
    long next;
    long end;
    long count;

    Replay(HeldTask held, StreamTask.ChangelogState log, long next, long end) {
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
