package moldau.replication.leader;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import moldau.replication.isr.Replicas;
import moldau.wire.Uuid;

/// Keeps the topics pinned to this broker in which one event loop has lately taken writes that a sudden change of
/// leader could lose or repeat.
///
/// ```text
///            such a write               the metadata has it             no such write for a long time
///   NONE ──────────────────► REQUESTED ─────────────────────► IN_FORCE ───────────────────────────────► NONE
///                                ▲                               │
///                                └─── a release is taken back ───┘
/// ```
final class PinnedTopics {
    private final LeaderHost<?> host;
    private final PinRequests requests;
    private final Map<Uuid, Pin> pins = new LinkedHashMap<>();
    private final Set<Uuid> idempotent = new HashSet<>();
    private long storedVersion;
    private Predicate<Uuid> storedByAnyBroker = _ -> false;

    enum State {
        NONE,
        REQUESTED,
        /// The controller respects the pin. An election that came first would have been applied here first.
        IN_FORCE
    }

    private static final class Pin {
        /// The pin is in force once the metadata has this version of the broker's pins.
        long version;
        long untilMs;
        long unacknowledgedUntilMs = Long.MIN_VALUE;
    }

    PinnedTopics(LeaderHost<?> host, PinRequests requests) {
        this.host = host;
        this.requests = requests;
    }

    void pin(LedPartition partition, WriteKind kind, long nowMs) {
        assert kind != WriteKind.IDEMPOTENT;
        if (!canFailOverFast(partition)) return;
        Pin pin = pins.get(partition.topicId());
        if (pin == null) {
            pin = new Pin();
            pin.version = requests.pin(partition.topicId());
            pins.put(partition.topicId(), pin);
        }
        pin.untilMs = nowMs + LeaderTimes.PIN_MS;
        if (kind == WriteKind.UNACKNOWLEDGED) pin.unacknowledgedUntilMs = pin.untilMs;
    }

    /// The controller moves a topic on suspicion only after it has heard of such a write.
    void writtenIdempotently(LedPartition partition) {
        Uuid topicId = partition.topicId();
        if (canFailOverFast(partition) && idempotent.add(topicId)) requests.writtenIdempotently(topicId);
    }

    private static boolean canFailOverFast(LedPartition partition) {
        return partition.leading().replicas().replicas().length > Replicas.LEFT_BY_SUSPICION_MIN;
    }

    /// Whether the partition's topic is pinned by any broker, or is about to be.
    boolean has(LedPartition partition) {
        return pins.containsKey(partition.topicId()) || storedByAnyBroker.test(partition.topicId());
    }

    State state(LedPartition partition) {
        if (!(pins.get(partition.topicId()) instanceof Pin pin)) return State.NONE;
        return pin.version <= storedVersion ? State.IN_FORCE : State.REQUESTED;
    }

    boolean takesUnacknowledgedWrites(LedPartition partition, long nowMs) {
        return pins.get(partition.topicId()) instanceof Pin it && nowMs < it.unacknowledgedUntilMs;
    }

    void release(LedPartition partition) {
        requests.release(partition.topicId(), partition.index());
    }

    /// The release may still be on its way to the controller, so the pin has to be confirmed again.
    void takeBack(LedPartition partition) {
        long version = requests.takeBack(partition.topicId(), partition.index());
        if (pins.get(partition.topicId()) instanceof Pin it) it.version = version;
        assert state(partition) != State.IN_FORCE : partition;
    }

    void stored(long version, Predicate<Uuid> byAnyBroker) {
        storedVersion = version;
        storedByAnyBroker = byAnyBroker;
    }

    void deleted(Uuid topicId) {
        idempotent.remove(topicId);
        if (pins.remove(topicId) != null) requests.unpin(topicId);
    }

    /// Drops the pins that protect nothing any more.
    void expire(long nowMs) {
        pins.entrySet().removeIf(each -> {
            boolean isOver = nowMs >= each.getValue().untilMs && isReplicated(each.getKey(), nowMs);
            if (isOver) requests.unpin(each.getKey());
            return isOver;
        });
    }

    private boolean isReplicated(Uuid topicId, long nowMs) {
        for (int i = host.partitionCount(topicId) - 1; i >= 0; i--) {
            LedPartition it = host.led(topicId, i);
            if (it != null && it.leading().hasLaggingFollower(nowMs, LeaderTimes.UNPIN_LAG_MS_MAX)) return false;
        }
        return true;
    }

    boolean isEmpty() {
        return pins.isEmpty();
    }
}
