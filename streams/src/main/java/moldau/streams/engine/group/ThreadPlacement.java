package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;

/// Shares the tasks of each instance out among its threads, and keeps those back that another thread
/// still works on: whoever gets a task gets it only when the other has let go of its partitions.
final class ThreadPlacement {
    /// What one thread is to do.
    static final class Seat {
        final Set<TaskId> active = new TreeSet<>();
        final Set<TaskId> standby = new TreeSet<>();
    }

    private final Map<TaskId, AssignableTask> jobs = new HashMap<>();
    private final Map<String, Seat> seats = new LinkedHashMap<>();
    private boolean isHandingOver;

    ThreadPlacement(List<AssignableTask> jobs, List<Instance> instances) {
        for (AssignableTask each : jobs) this.jobs.put(each.id(), each);
        for (Instance each : instances) seat(each);
        Map<TopicPartition, String> owners = new HashMap<>();
        for (Instance instance : instances) {
            for (ThreadMember worker : instance.workers) {
                for (TopicPartition each : worker.owned()) owners.put(each, worker.memberId());
            }
        }
        for (Instance instance : instances) {
            for (ThreadMember worker : instance.workers) holdBack(instance, worker, owners);
        }
    }

    /// By member id.
    Map<String, Seat> seats() {
        return seats;
    }

    /// Whether tasks are held back until others let go of them.
    boolean isHandingOver() {
        return isHandingOver;
    }

    private void seat(Instance instance) {
        for (ThreadMember each : instance.workers) seats.put(each.memberId(), new Seat());
        List<TaskId> stateful = new ArrayList<>();
        List<TaskId> all = new ArrayList<>(instance.active);
        for (TaskId each : instance.active) if (jobs.get(each).isStateful()) stateful.add(each);
        // Stateful ones are spread evenly by themselves, as they are the heavier ones.
        spread(instance, stateful, seat -> seat.active);
        all.removeAll(stateful);
        spread(instance, all, seat -> seat.active);
        spread(instance, List.copyOf(instance.standby), seat -> seat.standby);
    }

    private void spread(Instance instance, List<TaskId> tasks, Function<Seat, Set<TaskId>> kind) {
        List<ThreadMember> workers = instance.workers;
        ToIntFunction<ThreadMember> has = each -> kind.apply(seats.get(each.memberId())).size();
        int count = tasks.size();
        for (ThreadMember each : workers) count += has.applyAsInt(each);
        int[] shares = Shares.of(count, workers, _ -> 1, each -> has.applyAsInt(each)
                + (int) tasks.stream().filter(task -> each.runs(jobs.get(task))).count());
        List<TaskId> moving = new ArrayList<>();
        for (TaskId task : tasks) {
            boolean stays = false;
            for (int index = 0; index < shares.length && !stays; index++) {
                ThreadMember each = workers.get(index);
                stays = each.runs(jobs.get(task)) && has.applyAsInt(each) < shares[index];
                if (stays) kind.apply(seats.get(each.memberId())).add(task);
            }
            if (!stays) moving.add(task);
        }
        for (TaskId task : moving) {
            ThreadMember least = workers.getFirst();
            for (ThreadMember each : workers) {
                if (has.applyAsInt(each) < has.applyAsInt(least)) least = each;
            }
            kind.apply(seats.get(least.memberId())).add(task);
        }
    }

    private void holdBack(Instance instance, ThreadMember worker, Map<TopicPartition, String> owners) {
        Seat seat = seats.get(worker.memberId());
        for (TaskId task : List.copyOf(seat.active)) {
            AssignableTask job = jobs.get(task);
            boolean isTaken = false;
            for (TopicPartition each : job.inputs()) {
                isTaken |= !owners.getOrDefault(each, worker.memberId()).equals(worker.memberId());
            }
            if (!isTaken) continue;
            isHandingOver = true;
            seat.active.remove(task);
            // State that is here is kept up meanwhile, unless a thread beside this one works on it.
            if (job.isStateful() && !instance.runs(job) && instance.hasState(job)) {
                seat.standby.add(task);
            }
        }
    }
}
