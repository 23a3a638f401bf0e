package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import moldau.streams.engine.group.SubTopologySpread.Tie;
import moldau.streams.processor.TaskId;

/// Which instance runs which task, and which keeps a copy of its state.
///
/// Each instance gets its share by the number of its threads, and keeps of what it has as much as
/// fits. A task whose state would have to be fetched first stays where it is up to date; its new
/// instance gets a standby to warm up, and the group rebalances again later.
///
/// An instance that is leaving has no share, and runs its tasks only until others are ready for them. One that has
/// come back gets its share of the tasks that it had.
final class TaskPlacement {
    private final List<AssignableTask> stateful = new ArrayList<>();
    private final List<AssignableTask> stateless = new ArrayList<>();
    private final Map<TaskId, AssignableTask> byId = new HashMap<>();
    private final List<Instance> all;
    /// Those that stay.
    private final List<Instance> instances;
    private final List<Instance> leaving;
    private final Map<TaskId, List<Instance>> claimants = new TreeMap<>();
    private final Map<TaskId, Integer> destinations = new TreeMap<>();
    private final AssignmentRules rules;
    private boolean isSettled = true;

    TaskPlacement(Collection<AssignableTask> tasks, Collection<ThreadMember> members, AssignmentRules rules) {
        for (AssignableTask each : tasks) (each.isStateful() ? stateful : stateless).add(each);
        for (AssignableTask each : tasks) byId.put(each.id(), each);
        stateful.sort(Comparator.comparing(AssignableTask::id));
        stateless.sort(Comparator.comparing(AssignableTask::id));
        Map<UUID, Instance> byProcess = new TreeMap<>();
        for (ThreadMember each : members) {
            byProcess.computeIfAbsent(each.subscription().processId(), Instance::new).members.add(each);
        }
        this.all = List.copyOf(byProcess.values());
        Predicate<Instance> wantsToLeave = each -> each.is(Announcement.Mood.LEAVING);
        boolean hasTaker = all.stream().anyMatch(wantsToLeave.negate().and(each -> !each.is(Announcement.Mood.PAUSED)));
        this.leaving = hasTaker ? all.stream().filter(wantsToLeave).toList() : List.of();
        this.instances = all.stream().filter(each -> !leaving.contains(each)).toList();
        this.rules = rules;
        runStateful();
        copy();
        runStateless();
        if (instances.stream().map(Instance::stores).distinct().count() > 1) tasks.forEach(this::keepWithItsStores);
        leaving.forEach(this::seeOff);
        if (all.stream().allMatch(wantsToLeave)) for (Instance each : all) each.leave = Directions.Leave.GO;
    }

    /// Calls off a move to an instance whose version of the topology lacks one of the task's stores. That store would
    /// miss what is processed there, and be wrong when the task returns. So the task moves only when its owner leaves.
    private void keepWithItsStores(AssignableTask task) {
        Instance owner = instances.stream().filter(each -> each.runs(task)).findFirst().orElse(null);
        if (owner == null) return;
        for (Instance each : instances) {
            if (!each.stores().lacksAnyOf(owner.stores(), task.id().subtopology())) continue;
            if (each.coming.remove(task.id())) each.standby.remove(task.id());
            if (!each.active.remove(task.id())) continue;
            owner.active.add(task.id());
            owner.standby.remove(task.id());
        }
    }

    /// What it gives up stays open on standby until it has gone, so that no task waits for stores to close.
    private void seeOff(Instance leaver) {
        for (AssignableTask task : stateful) {
            if (leaver.runs(task) && !leaver.active.contains(task.id())) leaver.standby.add(task.id());
        }
        boolean isThrough = leaver.active.isEmpty() && leaver.standby.isEmpty();
        leaver.leave = isThrough ? Directions.Leave.GO : Directions.Leave.WAIT;
    }

    /// With what each is to do.
    List<Instance> instances() {
        return all;
    }

    /// Whether all tasks are where they are to stay. Else the group is to rebalance again once state
    /// has warmed up.
    boolean isSettled() {
        return isSettled;
    }

    private void runStateful() {
        Map<TaskId, Instance> wanted = spread();
        int warming = 0;
        for (AssignableTask task : stateful) {
            Instance best = wanted.get(task.id());
            Instance ready = leastLagging(task, best);
            if (lag(best, task) <= rules.lagAcceptable() || lag(ready, task) == lag(best, task)) {
                best.active.add(task.id());
                continue;
            }
            ready.active.add(task.id());
            best.coming.add(task.id());
            isSettled = false;
            // An instance that leaves cannot wait, and one that has come back has little to read.
            if (leaving.contains(ready) || best.claims(task) || warming++ < rules.warmupsMax()) {
                best.standby.add(task.id());
            }
        }
    }

    private long lag(Instance instance, AssignableTask task) {
        long lag = instance.lag(task);
        if (instance.isReadyFor(task)) return Math.min(lag, rules.lagAcceptable());
        boolean seemsReady = lag <= rules.lagAcceptable() && rules.lagAcceptable() < Long.MAX_VALUE;
        return seemsReady && hasToShow(instance, task) ? rules.lagAcceptable() + 1 : lag;
    }

    /// In a deployment a task goes only to where its stores are open already: it would stand still while they open.
    private boolean hasToShow(Instance taker, AssignableTask task) {
        if (taker.runs(task) || taker.is(Announcement.Mood.UNTOLD)) return false;
        return (taker.claims(task) ? all : leaving).stream().anyMatch(each -> each.processes(task));
    }

    /// Where stateful tasks belong, whatever their state: first those that are claimed, then those that stay, then
    /// those that are on their way, then the others to whoever has least to do.
    private Map<TaskId, Instance> spread() {
        int[] shares = Shares.of(stateful.size(), instances, Instance::threads, this::weight);
        Map<TaskId, Instance> wanted = new TreeMap<>();
        int[] counts = new int[shares.length];
        giveBack(wanted, counts, shares);
        keepHolders(task -> destination(task) < 0, wanted, counts, shares);
        // These are between two threads, perhaps of one instance, so their move cannot be called off.
        keepDestinations(task -> all.stream().noneMatch(each -> each.runs(task)), wanted, counts, shares);
        keepHolders(task -> destination(task) >= 0, wanted, counts, shares);
        keepDestinations(_ -> true, wanted, counts, shares);
        for (AssignableTask task : stateful) {
            if (wanted.containsKey(task.id())) continue;
            int least = -1;
            for (int index = 0; index < shares.length; index++) {
                if (counts[index] >= shares[index]) continue;
                if (least < 0 || isBetter(task, index, least, counts)) least = index;
            }
            wanted.put(task.id(), instances.get(least));
            counts[least]++;
        }
        new SubTopologySpread<>(wanted, Instance::threads, this::tie).withoutMoreMoves();
        return wanted;
    }

    private Tie tie(Instance instance, TaskId id) {
        AssignableTask task = byId.get(id);
        if (instance.runs(task)) return Tie.RUNS;
        if (!task.isStateful()) return Tie.NONE;
        if (instance.expects(task) || instance.claims(task)) return Tie.FIXED;
        if (!instance.hasState(task)) return Tie.NONE;
        return lag(instance, task) <= rules.lagAcceptable() ? Tie.CAUGHT_UP : Tie.BEHIND;
    }

    /// Where tasks cannot be shared evenly, those get one more that have most; before all, one that had one more.
    private int weight(Instance instance) {
        int count = (int) stateful.stream().filter(task -> countsFor(instance, task)).count();
        long threads = instances.stream().mapToInt(Instance::threads).sum();
        boolean hadMore = count * threads > (long) stateful.size() * instance.threads()
                && stateful.stream().anyMatch(instance::claims);
        return hadMore ? count + stateful.size() : count;
    }

    /// A moving task counts for its destination, so that the shares do not depend on which task arrives first.
    private boolean countsFor(Instance instance, AssignableTask task) {
        if (!claimants(task).isEmpty()) return instance.claims(task);
        return instance.expects(task) || instance.runs(task) && destination(task) < 0;
    }

    /// The index of the instance to which the task is moving, or -1.
    private int destination(AssignableTask task) {
        return destinations.computeIfAbsent(task.id(), _ -> IntStream.range(0, instances.size())
                .filter(index -> instances.get(index).expects(task)).findFirst().orElse(-1));
    }

    /// Who has too many keeps some of each sub-topology, for their work differs.
    private void keepHolders(Predicate<AssignableTask> which, Map<TaskId, Instance> wanted, int[] counts,
            int[] shares) {
        Comparator<AssignableTask> byPartition = Comparator.comparingInt(each -> each.id().partition());
        for (AssignableTask task : stateful.stream().filter(which).sorted(byPartition).toList()) {
            int holder = wanted.containsKey(task.id()) ? -1 : holder(task, counts, shares);
            if (holder < 0) continue;
            wanted.put(task.id(), instances.get(holder));
            counts[holder]++;
        }
    }

    /// Another destination would have to copy the task's state from the beginning.
    private void keepDestinations(Predicate<AssignableTask> which, Map<TaskId, Instance> wanted, int[] counts,
            int[] shares) {
        for (AssignableTask task : stateful) {
            int index = wanted.containsKey(task.id()) ? -1 : destination(task);
            if (index < 0 || counts[index] >= shares[index] || !which.test(task)) continue;
            wanted.put(task.id(), instances.get(index));
            counts[index]++;
        }
    }

    private List<Instance> claimants(AssignableTask task) {
        return claimants.computeIfAbsent(task.id(), _ -> instances.stream().filter(each -> each.claims(task)).toList());
    }

    /// Follows the claims of those who run too few, as far as they have room.
    private void giveBack(Map<TaskId, Instance> wanted, int[] counts, int[] shares) {
        int[] room = new int[shares.length];
        for (int index = 0; index < shares.length; index++) {
            room[index] = shares[index] - (int) stateful.stream().filter(instances.get(index)::runs).count();
        }
        for (AssignableTask task : stateful) {
            for (Instance claimant : claimants(task)) {
                int index = instances.indexOf(claimant);
                if (room[index] <= 0 || wanted.putIfAbsent(task.id(), claimant) != null) continue;
                room[index]--;
                counts[index]++;
            }
        }
    }

    /// Who has the task and room to keep it: who runs it, else who has its state nearly complete.
    private int holder(AssignableTask task, int[] counts, int[] shares) {
        int found = -1;
        for (int index = 0; index < shares.length; index++) {
            Instance each = instances.get(index);
            if (counts[index] >= shares[index]) continue;
            if (each.runs(task)) return index;
            if (lag(each, task) > rules.lagAcceptable()) continue;
            if (found < 0 || lag(each, task) < lag(instances.get(found), task)) found = index;
        }
        // Who runs it but has no room is to give it to somebody else, ready or not.
        return found;
    }

    private boolean isBetter(AssignableTask task, int index, int than, int[] counts) {
        int order = compareLoads(counts[index], instances.get(index), counts[than], instances.get(than));
        return order < 0
                || order == 0 && lag(instances.get(index), task) < lag(instances.get(than), task);
    }

    /// Compares tasks per thread.
    private static int compareLoads(int count, Instance one, int otherCount, Instance other) {
        return Long.compare((long) count * other.threads(), (long) otherCount * one.threads());
    }

    private Instance leastLagging(AssignableTask task, Instance preferred) {
        Instance least = preferred;
        for (Instance each : instances) {
            if (lag(each, task) < lag(least, task)) least = each;
        }
        if (lag(least, task) <= rules.lagAcceptable()) return least;
        for (Instance each : leaving) {
            if (lag(each, task) < lag(least, task)) least = each;
        }
        return least;
    }

    private void copy() {
        int copies = Math.min(rules.standbys(), instances.size() - 1);
        for (int copy = 0; copy < copies; copy++) {
            for (AssignableTask task : stateful) {
                Instance best = null;
                for (Instance each : instances) {
                    if (each.has(task.id())) continue;
                    if (best == null || isBetterCopy(task, each, best)) best = each;
                }
                if (best != null) best.standby.add(task.id());
            }
        }
        if (rules.tags().isEmpty()) for (AssignableTask task : stateful) even(task);
    }

    /// Who chose last may have had no choice: a copy that has nothing yet moves to where fewer are. One that warms up
    /// for a move is of use nowhere else.
    private void even(AssignableTask task) {
        for (Instance from : instances) {
            if (from.coming.contains(task.id())) continue;
            if (!from.standby.contains(task.id()) || lag(from, task) <= rules.lagAcceptable()) continue;
            for (Instance to : instances) {
                if (to.has(task.id()) || from.standby.size() - to.standby.size() < 2) continue;
                from.standby.remove(task.id());
                to.standby.add(task.id());
                return;
            }
        }
    }

    /// Apart from the others by tags, then little to do, then much of the state.
    private boolean isBetterCopy(AssignableTask task, Instance one, Instance other) {
        int order = Integer.compare(apart(task, other), apart(task, one));
        if (order == 0) {
            int share = (stateful.size() * rules.standbys() + instances.size() - 1) / instances.size();
            boolean oneKeeps = lag(one, task) <= rules.lagAcceptable() && one.standby.size() < share;
            boolean otherKeeps = lag(other, task) <= rules.lagAcceptable() && other.standby.size() < share;
            order = Boolean.compare(otherKeeps, oneKeeps);
        }
        if (order == 0) {
            order = compareLoads(one.standby.size(), one, other.standby.size(), other);
        }
        return order < 0 || order == 0 && lag(one, task) < lag(other, task);
    }

    /// In how many tags an instance differs from all that have the task.
    private int apart(AssignableTask task, Instance candidate) {
        int count = 0;
        for (String tag : rules.tags()) {
            Set<String> taken = new HashSet<>();
            for (Instance each : instances) {
                if (each.has(task.id())) taken.add(each.tags().getOrDefault(tag, ""));
            }
            if (!taken.contains(candidate.tags().getOrDefault(tag, ""))) count++;
        }
        return count;
    }

    private void runStateless() {
        int[] shares = Shares.of(stateful.size() + stateless.size(), instances, Instance::threads,
                each -> each.active.size() + (int) stateless.stream().filter(each::runs).count());
        List<AssignableTask> moving = new ArrayList<>();
        for (AssignableTask task : stateless) {
            boolean stays = false;
            for (int index = 0; index < shares.length && !stays; index++) {
                Instance each = instances.get(index);
                stays = each.runs(task) && each.active.size() < shares[index];
                if (stays) each.active.add(task.id());
            }
            if (!stays) moving.add(task);
        }
        for (AssignableTask task : moving) {
            Instance least = instances.getFirst();
            for (Instance each : instances) {
                if (compareLoads(each.active.size(), each, least.active.size(), least) < 0) least = each;
            }
            least.active.add(task.id());
        }
        spreadStateless();
    }

    private void spreadStateless() {
        Map<TaskId, Instance> placed = new TreeMap<>();
        for (Instance each : instances) {
            for (TaskId id : each.active) if (!byId.get(id).isStateful()) placed.put(id, each);
            each.active.removeIf(placed::containsKey);
        }
        new SubTopologySpread<>(placed, Instance::threads, this::tie).fully();
        placed.forEach((id, instance) -> instance.active.add(id));
    }
}
