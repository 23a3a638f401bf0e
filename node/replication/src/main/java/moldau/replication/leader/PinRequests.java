package moldau.replication.leader;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.base.Task;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatRequest.Released;
import moldau.wire.message.BrokerHeartbeatResponse.Wanted;

/// Carries the pins between the event loops of a broker and its heartbeats: the topics that the loops want pinned,
/// the partitions that the controller wants handed over, and those that the loops have released. On any thread.
public final class PinRequests {
    /// How many event loops want each topic pinned.
    private final Map<Uuid, Integer> topics = new TreeMap<>();
    /// The topics that have taken an idempotent write, until the controller knows of a write to them.
    private final Set<Uuid> idempotent = new LinkedHashSet<>();
    private final Set<Released> released = new LinkedHashSet<>();
    /// Complete before the broker starts.
    private final List<Task> listeners = new ArrayList<>();
    private volatile Set<Wanted> wanted = Set.of();
    private Task sendHeartbeat = () -> {};
    private boolean hasUnsentChanges;
    private long version;

    /// @param task has the next heartbeat sent at once, from any thread
    public synchronized void setHeartbeatTrigger(Task task) {
        sendHeartbeat = task;
    }

    /// @param task runs on the controller's loop when [#wanted()] has changed
    public void onWanted(Task task) {
        listeners.add(task);
    }

    /// Asks the controller to pin this broker's leaderships of a topic.
    ///
    /// @return the version of the pins that the controller must have stored before the caller may rely on this one
    synchronized long pin(Uuid topicId) {
        if (topics.merge(topicId, 1, Integer::sum) == 1) nextVersion();
        return version;
    }

    synchronized void unpin(Uuid topicId) {
        assert topics.containsKey(topicId) : topicId;
        if (topics.compute(topicId, (_, loops) -> loops == 1 ? null : loops - 1) == null) version++;
    }

    synchronized void writtenIdempotently(Uuid topicId) {
        if (idempotent.add(topicId)) requestHeartbeat();
    }

    /// Forgets the idempotent writes that the controller need not hear of.
    public synchronized void retainIdempotent(Predicate<Uuid> isNews) {
        idempotent.removeIf(isNews.negate());
    }

    /// Lets the controller give the partition to another replica.
    synchronized void release(Uuid topicId, int index) {
        released.add(new Released(topicId, index));
        requestHeartbeat();
    }

    /// Withdraws a [#release].
    ///
    /// @return the first version of the pins without the release
    synchronized long takeBack(Uuid topicId, int index) {
        released.remove(new Released(topicId, index));
        nextVersion();
        return version;
    }

    private void nextVersion() {
        version++;
        requestHeartbeat();
    }

    private void requestHeartbeat() {
        if (!hasUnsentChanges) sendHeartbeat.run();
        hasUnsentChanges = true;
    }

    /// @param topicsMax the controller pins all topics for a broker that names more
    public synchronized BrokerHeartbeatRequest addTo(BrokerHeartbeatRequest heartbeat, int topicsMax) {
        hasUnsentChanges = false;
        return heartbeat.withPinsVersion(version)
                .withPinnedTopics(topics.keySet().stream().limit(topicsMax + 1L).toList())
                .withIdempotentTopics(idempotent.stream().limit(topicsMax).toList())
                .withReleased(List.copyOf(released));
    }

    public void wanted(List<Wanted> partitions) {
        var now = new LinkedHashSet<>(partitions);
        if (now.equals(wanted)) return;
        wanted = now;
        listeners.forEach(Task::run);
    }

    /// The partitions that the controller wants handed over, as of its latest response.
    Set<Wanted> wanted() {
        return wanted;
    }
}
