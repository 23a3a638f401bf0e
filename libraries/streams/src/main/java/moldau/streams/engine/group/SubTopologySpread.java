package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import moldau.streams.processor.TaskId;

/// Exchanges tasks between instances or threads until each has its share of every sub-topology. Equal numbers of tasks
/// are not enough, because one sub-topology may have nearly all the work.
///
/// No holder's number of tasks changes. Each exchange lowers the sum of `tasks * tasks / threads` over all holders and
/// sub-topologies, so the exchanges end, and a result stays as it is in the next rebalance.
///
/// @param <H> an instance or a thread
final class SubTopologySpread<H> {
    /// How much of a task's state an instance or thread has. Later constants make it costlier to run the task there.
    enum Tie {
        /// The task must stay on its current instance or thread.
        FIXED,
        RUNS,
        CAUGHT_UP,
        BEHIND,
        NONE
    }

    /// A task that could move to another instance or thread.
    ///
    /// @param cost the task's [Tie] at the destination minus its current one, as a difference of ordinals
    private record Offer(TaskId task, int cost) {}

    private final Map<TaskId, H> placed;
    private final ToIntFunction<H> threads;
    private final BiFunction<H, TaskId, Tie> tie;
    /// The tasks of each instance or thread, by sub-topology.
    private final Map<H, Map<Integer, List<TaskId>>> held = new IdentityHashMap<>();
    private final List<H> holders = new ArrayList<>();

    /// @param placed the instance or thread of each task; balancing updates this map in place
    SubTopologySpread(Map<TaskId, H> placed, ToIntFunction<H> threads, BiFunction<H, TaskId, Tie> tie) {
        this.placed = placed;
        this.threads = threads;
        this.tie = tie;
        placed.forEach((task, holder) -> {
            if (held.putIfAbsent(holder, new TreeMap<>()) == null) holders.add(holder);
            add(task, holder);
        });
    }

    /// Balances by changing which tasks move, without adding moves. Meant for stateful tasks, which are costly to move.
    void withoutMoreMoves() {
        exchangeAll(0);
    }

    /// Balances as far as possible, even if that moves tasks that could have stayed.
    void fully() {
        exchangeAll(0);
        exchangeAll(Integer.MAX_VALUE);
    }

    private void exchangeAll(int costMax) {
        boolean hasChanged;
        do {
            hasChanged = false;
            for (int one = 0; one < holders.size(); one++) {
                for (H other : holders.subList(0, one)) hasChanged |= exchange(holders.get(one), other, costMax);
            }
        } while (hasChanged);
    }

    /// Makes the cheapest exchange that spreads two sub-topologies more evenly between two holders.
    ///
    /// @return false if there is none
    private boolean exchange(H one, H other, int costMax) {
        Map<Integer, Offer> ofOne = new HashMap<>();
        Map<Integer, Offer> ofOther = new HashMap<>();
        List<Offer> best = null;
        int limit = costMax;
        for (int given : held.get(one).keySet()) {
            long needed = (long) threads.applyAsInt(one) + threads.applyAsInt(other) - surplus(one, other, given);
            for (int taken : held.get(other).keySet()) {
                if (surplus(other, one, taken) <= needed) continue;
                Offer there = ofOne.computeIfAbsent(given, sub -> cheapest(one, other, sub));
                Offer back = ofOther.computeIfAbsent(taken, sub -> cheapest(other, one, sub));
                if (there == null || back == null || there.cost + back.cost > limit) continue;
                best = List.of(there, back);
                limit = there.cost + back.cost - 1;
            }
        }
        if (best == null) return false;
        move(best.getFirst().task, other);
        move(best.getLast().task, one);
        return true;
    }

    /// The difference of tasks per thread in one sub-topology, multiplied by both numbers of threads.
    private long surplus(H holder, H over, int sub) {
        return (long) tasks(holder, sub).size() * threads.applyAsInt(over)
                - (long) tasks(over, sub).size() * threads.applyAsInt(holder);
    }

    /// @return null if no task of the sub-topology may move
    private Offer cheapest(H from, H to, int sub) {
        Offer best = null;
        for (TaskId task : tasks(from, sub)) {
            Tie now = tie.apply(from, task);
            int cost = tie.apply(to, task).compareTo(now);
            if (now != Tie.FIXED && (best == null || cost < best.cost)) best = new Offer(task, cost);
        }
        return best;
    }

    private List<TaskId> tasks(H holder, int sub) {
        return held.get(holder).getOrDefault(sub, List.of());
    }

    private void move(TaskId task, H to) {
        tasks(placed.put(task, to), task.subtopology()).remove(task);
        add(task, to);
    }

    private void add(TaskId task, H to) {
        held.get(to).computeIfAbsent(task.subtopology(), _ -> new ArrayList<>()).add(task);
    }
}
