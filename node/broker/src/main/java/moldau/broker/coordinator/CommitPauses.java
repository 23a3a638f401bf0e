package moldau.broker.coordinator;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Loop;
import moldau.broker.partition.Shard;
import moldau.state.transaction.Prepared;
import moldau.state.transaction.TransactionCoordinator;
import moldau.state.transaction.TransactionRecord;
import moldau.wire.Uuid;

/// Lets commits wait for a moment, while a backup reads the offsets at which it ends. On a shard's loop.
///
/// A coordinator has settled when all commits that it decided before the pause have their markers. While all
/// coordinators stay so, each transaction is committed in all its partitions or in none. Records are written and read
/// as usual. A pause ends by itself, so a backup that dies holds nobody up.
public final class CommitPauses {
    /// Well below the time for which producers wait for a response.
    private static final int DURATION_MS_MAX = 5_000;
    private static final int PAUSES_MAX = 16;

    private final Shard shard;
    private final Coordinators<TransactionRecord, TransactionCoordinator> coordinators;
    private final Map<Uuid, Pause> pauses = new HashMap<>();
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    /// @param settled the leader epoch in which each coordinator was found settled, by partition
    private record Pause(Loop.Timer end, Map<Integer, Integer> settled) {}

    CommitPauses(Shard shard, Coordinators<TransactionRecord, TransactionCoordinator> coordinators) {
        this.shard = shard;
        this.coordinators = coordinators;
    }

    /// Begins a pause unless it is on. Asking again does not make it longer.
    ///
    /// @return those of `partitions` whose coordinators are on this shard and have settled
    public List<Integer> begin(Uuid id, int durationMs, List<Integer> partitions) {
        if (pauses.size() >= PAUSES_MAX && !pauses.containsKey(id)) return List.of();
        long endNanos = shard.clock().nanosIn(Math.min(durationMs, DURATION_MS_MAX));
        Pause pause = pauses.computeIfAbsent(id, _ -> new Pause(expiry(id, endNanos), new TreeMap<>()));
        for (int each : partitions) {
            var hosted = coordinators.at(each);
            if (hosted == null || !hosted.isActive()) continue;
            if (hosted.machine().prepared().stream().anyMatch(Prepared::committed)) continue;
            pause.settled.put(each, hosted.leaderEpoch());
        }
        return stillSettled(pause);
    }

    private Loop.Timer expiry(Uuid id, long nanos) {
        return shard.loop().at(nanos, () -> resume(id));
    }

    /// @return the partitions whose coordinators have stayed settled until now; none if the pause has run out
    public List<Integer> end(Uuid id) {
        Pause pause = pauses.get(id);
        if (pause == null) return List.of();
        List<Integer> settled = stillSettled(pause);
        pause.end.cancel();
        resume(id);
        return settled;
    }

    /// Returns the settled partitions whose leader epoch is unchanged. In the others, another broker may have committed
    /// meanwhile.
    private List<Integer> stillSettled(Pause pause) {
        return pause.settled.keySet().stream().filter(each -> coordinators.at(each) != null
                && coordinators.at(each).leaderEpoch() == pause.settled.get(each)).toList();
    }

    private void resume(Uuid id) {
        pauses.remove(id);
        while (pauses.isEmpty() && !waiting.isEmpty()) waiting.poll().run();
    }

    /// Decides a commit now, or when the last pause has ended.
    void admit(Runnable commit) {
        if (pauses.isEmpty()) commit.run();
        else waiting.add(commit);
    }
}
