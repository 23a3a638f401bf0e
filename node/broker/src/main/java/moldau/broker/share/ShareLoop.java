package moldau.broker.share;

import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.coordinator.ShareCoordinators;

/// What one loop has for share groups; each part is used on that loop alone, but for the `sessions`, which are
/// the broker's.
public record ShareLoop(
        SharePartitions partitions, ShareCoordinators coordinators, ShareStates states, LogEnds ends,
        QueueLags lags, ShareSessions sessions) {
    /// Runs `task` on `loop`: now if we are there.
    static void on(Loop loop, Task task) {
        if (loop.isCurrent()) task.run();
        else loop.insist(task);
    }
}
