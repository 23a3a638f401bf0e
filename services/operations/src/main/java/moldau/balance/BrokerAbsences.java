package moldau.balance;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.ClusterLayout.Broker;

/// Remembers when brokers came and went. Every broker keeps this from its own metadata, so a broker that takes over the
/// balancer already knows how long the others have been away. After a restart, all absences count from the start.
final class BrokerAbsences {
    private final Map<Integer, Long> awaySinceMs = new HashMap<>();
    private final Map<Integer, Long> diskFailedSinceMs = new HashMap<>();
    private final Map<Integer, Long> arrivedMs = new HashMap<>();
    private final Map<Integer, Long> strayBytes = new HashMap<>();
    private Set<Integer> removed = Set.of();
    /// The unfenced brokers; null before the first call of `see`.
    private Set<Integer> running;
    private long changedMs;

    /// @param now the brokers that are not fenced
    /// @param known the brokers that are registered or hold replicas
    void see(Set<Integer> now, Set<Integer> known, long nowMs) {
        if (!now.equals(running)) changedMs = nowMs;
        for (int each : now) if (running != null && !running.contains(each)) arrivedMs.put(each, nowMs);
        running = Set.copyOf(now);
        arrivedMs.keySet().retainAll(now);
        awaySinceMs.keySet().removeAll(now);
        for (int each : known) if (!now.contains(each)) awaySinceMs.putIfAbsent(each, nowMs);
    }

    /// Updates the absences from a survey. A broker also counts as newly joined when it has deleted stray logs or its
    /// removal was cancelled, because it can then take more replicas.
    void see(ClusterLayout layout, BalancePolicy policy, long nowMs) {
        var now = new HashSet<Integer>();
        for (Broker each : layout.brokers().values()) {
            if (!each.isAway()) now.add(each.id());
            boolean hasFailed = each.disks().stream().anyMatch(ClusterLayout.Disk::isOffline);
            if (hasFailed) diskFailedSinceMs.putIfAbsent(each.id(), nowMs);
            else diskFailedSinceMs.remove(each.id());
            long stray = each.disks().stream().mapToLong(ClusterLayout.Disk::strayBytes).sum();
            boolean hasMoreRoom = !each.disks().isEmpty() && strayBytes.put(each.id(), stray) instanceof Long before
                    && stray < before;
            boolean isKept = removed.contains(each.id()) && !policy.removed().contains(each.id());
            if (hasMoreRoom || isKept) arrivedMs.put(each.id(), nowMs);
        }
        removed = policy.removed();
        strayBytes.keySet().retainAll(now);
        see(now, layout.brokers().keySet(), nowMs);
        awaySinceMs.keySet().retainAll(layout.brokers().keySet());
        diskFailedSinceMs.keySet().retainAll(now);
    }

    /// When a broker last came or went.
    long changedMs() {
        return changedMs;
    }

    /// Returns the brokers that have come since the last call, but not before `ms`.
    Set<Integer> takeArrived(long ms) {
        arrivedMs.values().removeIf(each -> each < ms);
        Set<Integer> taken = Set.copyOf(arrivedMs.keySet());
        arrivedMs.clear();
        return taken;
    }

    /// The brokers that have been away since `ms` or longer.
    Set<Integer> awaySince(long ms) {
        return since(awaySinceMs, ms);
    }

    long awayMs(int broker, long nowMs) {
        return nowMs - awaySinceMs.getOrDefault(broker, nowMs);
    }

    /// The running brokers that have had a failed log directory since `ms` or longer.
    Set<Integer> diskFailedSince(long ms) {
        return since(diskFailedSinceMs, ms);
    }

    private static Set<Integer> since(Map<Integer, Long> times, long ms) {
        var found = new TreeSet<Integer>();
        times.forEach((broker, sinceMs) -> {
            if (sinceMs <= ms) found.add(broker);
        });
        return found;
    }

    /// The brokers that are away and still hold replicas.
    static Set<Integer> missed(ClusterLayout layout) {
        var missed = new TreeSet<Integer>();
        if (layout.brokers().values().stream().noneMatch(Broker::isAway)) return missed;
        for (ClusterLayout.Partition each : layout.partitions()) {
            for (int id : each.reassigning() == null ? each.replicas() : each.reassigning().from()) {
                if (layout.brokers().get(id).isAway()) missed.add(id);
            }
        }
        return missed;
    }

    /// Whether more than a third of the brokers, or more than one whole rack, is down. The fault is then more likely in
    /// the network than in the brokers, and copying their replicas would fill the remaining disks.
    static boolean areTooMany(Set<Integer> missed, ClusterLayout layout) {
        var racks = new HashSet<String>();
        for (int each : missed) racks.add(layout.brokers().get(each).rack());
        racks.remove(null);
        int running = 0;
        for (Broker each : layout.brokers().values()) {
            if (each.isAway()) continue;
            running++;
            racks.remove(each.rack());
        }
        return racks.size() > 1 || 3 * missed.size() > running + missed.size();
    }
}
