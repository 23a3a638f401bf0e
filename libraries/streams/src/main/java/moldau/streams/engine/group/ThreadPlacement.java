package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import moldau.client.TopicPartition;
import moldau.streams.engine.group.SubTopologySpread.Tie;
import moldau.streams.processor.TaskId;

/// Shares the tasks of each instance out among its threads, and keeps those back that another thread
/// still works on: whoever gets a task gets it only when the other has let go of its partitions.
final class ThreadPlacement {
    /// What one thread is to do.
    static final class MemberTasks {
        final Set<TaskId> active = new TreeSet<>();
        final Set<TaskId> standby = new TreeSet<>();
    }

    private static final List<BiPredicate<ThreadMember, AssignableTask>> HAS_OPEN =
            List.of(ThreadMember::runs, ThreadMember::isReadyFor);

    private final Map<TaskId, AssignableTask> tasks = new HashMap<>();
    private final Map<String, MemberTasks> byMember = new LinkedHashMap<>();
    private boolean isHandingOver;

    ThreadPlacement(List<AssignableTask> tasks, List<Instance> instances) {
        for (AssignableTask each : tasks) this.tasks.put(each.id(), each);
        for (Instance each : instances) place(each);
        Map<TopicPartition, String> owners = new HashMap<>();
        for (Instance instance : instances) {
            for (ThreadMember member : instance.members) {
                for (TopicPartition each : member.owned()) owners.put(each, member.memberId());
            }
        }
        for (Instance instance : instances) {
            for (ThreadMember member : instance.members) holdBack(instance, member, owners);
        }
    }

    /// By member id.
    Map<String, MemberTasks> byMember() {
        return byMember;
    }

    /// Whether tasks are held back until others let go of them.
    boolean isHandingOver() {
        return isHandingOver;
    }

    private void place(Instance instance) {
        for (ThreadMember each : instance.members) byMember.put(each.memberId(), new MemberTasks());
        List<TaskId> stateful = new ArrayList<>();
        List<TaskId> all = new ArrayList<>(instance.active);
        for (TaskId each : instance.active) if (tasks.get(each).isStateful()) stateful.add(each);
        // Stateful ones are spread evenly by themselves, as they are the heavier ones.
        spread(instance, stateful, its -> its.active);
        all.removeAll(stateful);
        spread(instance, all, its -> its.active);
        spread(instance, List.copyOf(instance.standby), its -> its.standby);
        if (instance.leave != Directions.Leave.UNHEARD) return;
        spreadSubTopologies(instance, stateful, SubTopologySpread::withoutMoreMoves);
        spreadSubTopologies(instance, all, SubTopologySpread::fully);
    }

    private void spreadSubTopologies(Instance instance, List<TaskId> ids, Consumer<SubTopologySpread<?>> how) {
        Map<TaskId, ThreadMember> placed = new TreeMap<>();
        for (ThreadMember each : instance.members) {
            for (TaskId id : ids) if (byMember.get(each.memberId()).active.remove(id)) placed.put(id, each);
        }
        how.accept(new SubTopologySpread<>(placed, _ -> 1, this::tie));
        placed.forEach((id, member) -> byMember.get(member.memberId()).active.add(id));
    }

    private Tie tie(ThreadMember member, TaskId id) {
        if (member.runs(tasks.get(id))) return Tie.RUNS;
        return member.isReadyFor(tasks.get(id)) ? Tie.CAUGHT_UP : Tie.NONE;
    }

    private void spread(Instance instance, List<TaskId> ids, Function<MemberTasks, Set<TaskId>> kind) {
        List<ThreadMember> members = instance.members;
        ToIntFunction<ThreadMember> has = each -> kind.apply(byMember.get(each.memberId())).size();
        int count = ids.size();
        for (ThreadMember each : members) count += has.applyAsInt(each);
        int[] shares = Shares.of(count, members, _ -> 1, each -> has.applyAsInt(each)
                + (int) ids.stream().filter(id -> each.runs(tasks.get(id))).count());
        // Threads that are leaving need not be even.
        if (instance.leave != Directions.Leave.UNHEARD) Arrays.fill(shares, count);
        List<TaskId> moving = new ArrayList<>(ids);
        // Stores would have to be closed and opened to go to another thread.
        for (BiPredicate<ThreadMember, AssignableTask> hasOpen : HAS_OPEN) {
            moving.removeIf(id -> {
                for (int index = 0; index < shares.length; index++) {
                    ThreadMember each = members.get(index);
                    if (hasOpen.test(each, tasks.get(id)) && has.applyAsInt(each) < shares[index]) {
                        return kind.apply(byMember.get(each.memberId())).add(id);
                    }
                }
                return false;
            });
        }
        for (TaskId id : moving) {
            ThreadMember least = members.getFirst();
            for (ThreadMember each : members) {
                if (has.applyAsInt(each) < has.applyAsInt(least)) least = each;
            }
            kind.apply(byMember.get(least.memberId())).add(id);
        }
    }

    private void holdBack(Instance instance, ThreadMember member, Map<TopicPartition, String> owners) {
        MemberTasks its = byMember.get(member.memberId());
        for (TaskId id : List.copyOf(its.active)) {
            AssignableTask task = tasks.get(id);
            boolean isTaken = false;
            for (TopicPartition each : task.inputs()) {
                isTaken |= !owners.getOrDefault(each, member.memberId()).equals(member.memberId());
            }
            if (!isTaken) continue;
            isHandingOver = true;
            its.active.remove(id);
            if (task.isStateful()) instance.coming.add(id);
            // State that is here is kept up meanwhile, unless a thread beside this one works on it.
            if (task.isStateful() && !instance.runs(task) && instance.hasState(task)) {
                its.standby.add(id);
            }
        }
    }
}
