package moldau.replication.raft;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// What a driver has to do after one step of the machine, in order.
///
/// 1. It carries the effects out in the order given, and all of one step before any of the next.
/// 2. What an [Effect.Persist] or an [Effect.Truncate] asks for is on the disk before the next effect begins.
///    Meanwhile no event is stepped; what arrives waits. So no vote and no epoch leaves the node before its disk
///    has it (I43; Raft §5.2).
/// 3. An [Effect.Append] or an [Effect.AppendFetched] need not be on the disk when the next effect begins. The
///    driver tells the machine by [Event.Synced] when it is, and only that much is counted for a majority or
///    claimed in a fetch (I45).
/// 4. If the disk fails, the driver ends and tells the machine nothing more (I12).
///
/// A voter that is asked for its vote in epoch 7, for example, returns
///
/// ```text
///   Persist(epoch 7, voted for 2)   written and synced: a crash from here on remembers the vote
///   Reply(granted)                  sent only now
/// ```
///
/// If the node loses its power between the two, node 2 has one vote less and asks again. In the other order the node
/// could come back without a memory of it and vote for node 3 in the same epoch: two leaders.
public final class Effects implements Iterable<Effect> {
    private final List<Effect> effects = new ArrayList<>(4);

    /// Of two [Effect.Persist] with nothing between them that depends on the earlier, only the
    /// later is worth its fsync: it takes the earlier one's place.
    void add(Effect effect) {
        if (effect instanceof Effect.Persist) {
            int last = effects.size() - 1;
            while (last >= 0 && effects.get(last) instanceof Effect.LeaderChanged) last--;
            if (last >= 0 && effects.get(last) instanceof Effect.Persist) {
                effects.set(last, effect);
                return;
            }
        }
        effects.add(effect);
    }

    public List<Effect> list() {
        return List.copyOf(effects);
    }

    @Override
    public Iterator<Effect> iterator() {
        return effects.iterator();
    }

    @Override
    public String toString() {
        return effects.toString();
    }
}
