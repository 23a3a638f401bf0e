package moldau.broker.share;

import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.coordinator.LeaderBounds;
import moldau.broker.coordinator.ShareCoordinators;

/// One event loop's services for share groups. Each is used only on that loop, except `sessions`, which all loops
/// share.
public record ShareLoop(
        SharePartitions partitions, ShareCoordinators coordinators, ShareStates states, LeaderBounds leaders,
        QueueLags lags, ShareSessions sessions) {
    /// Runs `task` on `loop`, immediately if that is the current loop.
    static void on(Loop loop, Task task) {
        if (loop.isCurrent()) task.run();
        else loop.insist(task);
    }
}
