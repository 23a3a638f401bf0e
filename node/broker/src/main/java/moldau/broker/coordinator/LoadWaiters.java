package moldau.broker.coordinator;

import java.util.ArrayDeque;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.Task;

/// Holds requests while a coordinator loads its partition. It is used on the partition's event loop.
///
/// A client that gets `COORDINATOR_LOAD_IN_PROGRESS` doubles its backoff each time, so it can wait twice as long as the
/// load takes. A request that is held gets its response as soon as the load ends.
final class LoadWaiters {
    /// Counted from the start of the load. It is well below the shortest default session timeout, because a member's
    /// heartbeats wait behind its commit on the same connection.
    private static final long WAIT_MS_MAX = 2_000;

    private final Loop loop;
    private final long deadlineNanos;
    private final ArrayDeque<Task> waiting = new ArrayDeque<>();
    private Loop.Timer timer;
    private boolean isReleased;

    LoadWaiters(Loop loop, Clock clock) {
        this.loop = loop;
        this.deadlineNanos = clock.nanosIn(WAIT_MS_MAX);
    }

    /// Runs `request` when the load has ended, has failed or has taken too long. Requests keep their order.
    void admit(Task request) {
        if (isReleased) {
            request.run();
            return;
        }
        waiting.add(request);
        if (timer == null) timer = loop.at(deadlineNanos, this::release);
    }

    void release() {
        if (timer != null) timer.cancel();
        while (!waiting.isEmpty()) waiting.poll().run();
        isReleased = true;
    }
}
