package moldau.broker.replica;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.protocol.Roles;

/// Keeps the replicas of a starting broker from fetching until all its logs are open. A replica that fetches soon joins
/// the ISR. Writes would then wait for a broker that is busy with its recovery, until it is expelled as slow.
///
/// A partition that needs its replica for `min.insync.replicas` does not wait. On the shard's loop.
final class DeferredFollowers {
    private static final long CHECK_MS = 50;

    private final Fetchers fetchers;
    private final Shard shard;
    private final Set<Partition> deferred = new LinkedHashSet<>();
    private boolean hasStarted;
    private boolean willCheck;

    DeferredFollowers(Fetchers fetchers) {
        this.fetchers = fetchers;
        this.shard = fetchers.shard();
    }

    /// @return whether the replica has to wait. If so, it is passed to [Fetchers#follows] again later.
    boolean defers(Partition partition) {
        // Metadata from before the registration says nothing about what the partition needs now.
        boolean waits = isRecovering() && (!isRegistered() || fetchers.assigned().isSpared(partition));
        if (waits) {
            deferred.add(partition);
            checkLater();
        } else {
            deferred.remove(partition);
        }
        return waits;
    }

    /// Lets the replicas fetch that need not wait any longer.
    void reconsider() {
        if (!isRecovering() && deferred.isEmpty()) return;
        List<Partition> all = List.copyOf(deferred);
        deferred.clear();
        for (Partition each : all) if (!each.isGone()) shard.guard(each).run(() -> fetchers.follows(each));
    }

    /// The logs of topics that are created later do not count.
    private boolean isRecovering() {
        if (hasStarted) return false;
        if (fetchers.assigned().isBrokerOpeningLogs()) return true;
        hasStarted = isRegistered();
        return false;
    }

    private boolean isRegistered() {
        return Roles.isRegistered(shard.image(), fetchers.self().id(), fetchers.self().epoch().getAsLong());
    }

    private void checkLater() {
        if (willCheck) return;
        willCheck = true;
        shard.loop().at(shard.clock().nanosIn(CHECK_MS), () -> {
            willCheck = false;
            if (isRecovering()) checkLater();
            else reconsider();
        });
    }
}
