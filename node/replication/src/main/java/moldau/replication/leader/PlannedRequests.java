package moldau.replication.leader;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import moldau.base.Task;
import moldau.wire.Errors;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatRequest.Drained;
import moldau.wire.message.BrokerHeartbeatResponse;
import moldau.wire.message.BrokerHeartbeatResponse.Planned;

/// Carries planned changes of leader between the event loops of a broker and its heartbeats: what the controller
/// plans, whether the broker shuts down, and what the loops have drained. On any thread.
public final class PlannedRequests {
    private final LongSupplier appliedEnd;
    private final Set<Planned> drained = new LinkedHashSet<>();
    /// One for each event loop. Complete before the broker starts.
    private final List<Task> listeners = new ArrayList<>();
    private Set<Planned> planned = Set.of();
    private long metadataEnd;
    private Task sendHeartbeat = () -> {};
    private boolean isHeartbeatRequested;
    /// Null until the broker shuts down.
    private Task onAllDrained;
    private int drainedLoops;

    /// @param isSettled whether a partition that is no longer planned would have its new leader here by now
    record Plans(Set<Planned> partitions, boolean isSettled, boolean isShuttingDown) {}

    /// @param appliedEnd the end offset of the metadata that all event loops have applied
    public PlannedRequests(LongSupplier appliedEnd) {
        this.appliedEnd = appliedEnd;
    }

    /// @param task has the next heartbeat sent at once, from any thread
    public synchronized void setHeartbeatTrigger(Task task) {
        sendHeartbeat = task;
    }

    /// Adds an event loop.
    ///
    /// @param onChange runs on the controller's loop when the plans have changed
    public void addLoop(Task onChange) {
        listeners.add(onChange);
    }

    public synchronized void requestHeartbeat() {
        if (!isHeartbeatRequested) sendHeartbeat.run();
        isHeartbeatRequested = true;
    }

    /// A partition that is no longer planned is left out, because it may accept writes again before this arrives.
    public synchronized BrokerHeartbeatRequest addTo(BrokerHeartbeatRequest heartbeat) {
        isHeartbeatRequested = false;
        return heartbeat.withDrained(planned.stream().filter(drained::contains)
                .map(each -> new Drained(each.topicId(), each.partitionIndex(), each.leaderEpoch())).toList());
    }

    public synchronized void heard(BrokerHeartbeatResponse response) {
        var now = new LinkedHashSet<>(response.planned());
        if (response.errorCode() != Errors.NONE || now.equals(planned)) return;
        if (now.stream().anyMatch(each -> drained.contains(each) && !planned.contains(each))) requestHeartbeat();
        planned = now;
        metadataEnd = response.leaseMetadataEnd();
        listeners.forEach(Task::run);
    }

    /// Has the event loops drain all partitions that they lead.
    ///
    /// @param onAllDrained runs on the event loop that finishes last
    public synchronized void shutDown(Task onAllDrained) {
        this.onAllDrained = onAllDrained;
        listeners.forEach(Task::run);
    }

    synchronized Plans plans() {
        return new Plans(planned, appliedEnd.getAsLong() >= metadataEnd, onAllDrained != null);
    }

    synchronized void release(Planned partition) {
        drained.add(partition);
        if (planned.contains(partition)) requestHeartbeat();
    }

    synchronized void takeBack(Planned partition) {
        drained.remove(partition);
    }

    /// Each event loop says this once.
    synchronized void loopDrained() {
        assert onAllDrained != null && drainedLoops < listeners.size() : drainedLoops;
        if (++drainedLoops == listeners.size()) onAllDrained.run();
    }
}
