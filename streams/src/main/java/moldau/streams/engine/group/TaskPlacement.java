package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import moldau.streams.processor.TaskId;

/// Which instance runs which task, and which keeps a copy of its state.
///
/// Each instance gets its share by the number of its threads, and keeps of what it has as much as
/// fits. A task whose state would have to be fetched first stays where it is up to date; its new
/// instance gets a standby to warm up, and the group shares out again later.
final class TaskPlacement {
    private final List<AssignableTask> stateful = new ArrayList<>();
    private final List<AssignableTask> stateless = new ArrayList<>();
    private final List<Instance> instances;
    private final AssignmentRules rules;
    private boolean isSettled = true;

    TaskPlacement(Collection<AssignableTask> jobs, Collection<ThreadMember> workers, AssignmentRules rules) {
        for (AssignableTask each : jobs) (each.isStateful() ? stateful : stateless).add(each);
        stateful.sort(Comparator.comparing(AssignableTask::id));
        stateless.sort(Comparator.comparing(AssignableTask::id));
        Map<UUID, Instance> byProcess = new TreeMap<>();
        for (ThreadMember each : workers) {
            byProcess.computeIfAbsent(each.claim().processId(), Instance::new).workers.add(each);
        }
        this.instances = List.copyOf(byProcess.values());
        this.rules = rules;
        runStateful();
        copy();
        runStateless();
    }

    /// With what each is to do.
    List<Instance> instances() {
        return instances;
    }

    /// Whether all tasks are where they are to stay. Else the group is to share out again once state
    /// has warmed up.
    boolean isSettled() {
        return isSettled;
    }

    private void runStateful() {
        Map<TaskId, Instance> wanted = spread();
        int warming = 0;
        for (AssignableTask job : stateful) {
            Instance best = wanted.get(job.id());
            Instance ready = leastLagging(job, best);
            if (best.lag(job) <= rules.lagAcceptable() || ready.lag(job) == best.lag(job)) {
                best.active.add(job.id());
                continue;
            }
            ready.active.add(job.id());
            isSettled = false;
            if (warming < rules.warmupsMax()) {
                best.standby.add(job.id());
                warming++;
            }
        }
    }

    /// Where stateful tasks belong, whatever their state: first those that stay, then the others to
    /// whoever has least to do.
    private Map<TaskId, Instance> spread() {
        int[] shares = Shares.of(stateful.size(), instances, Instance::threads,
                each -> (int) stateful.stream().filter(each::runs).count());
        Map<TaskId, Instance> wanted = new TreeMap<>();
        int[] counts = new int[shares.length];
        for (AssignableTask job : stateful) {
            int holder = holder(job, counts, shares);
            if (holder < 0) continue;
            wanted.put(job.id(), instances.get(holder));
            counts[holder]++;
        }
        for (AssignableTask job : stateful) {
            if (wanted.containsKey(job.id())) continue;
            int least = -1;
            for (int index = 0; index < shares.length; index++) {
                if (counts[index] >= shares[index]) continue;
                if (least < 0 || isBetter(job, index, least, counts)) least = index;
            }
            wanted.put(job.id(), instances.get(least));
            counts[least]++;
        }
        return wanted;
    }

    /// Who has the task and room to keep it: who runs it, else who has its state nearly complete.
    private int holder(AssignableTask job, int[] counts, int[] shares) {
        int found = -1;
        for (int index = 0; index < shares.length; index++) {
            Instance each = instances.get(index);
            if (counts[index] >= shares[index]) continue;
            if (each.runs(job)) return index;
            if (each.lag(job) > rules.lagAcceptable()) continue;
            if (found < 0 || each.lag(job) < instances.get(found).lag(job)) found = index;
        }
        // Who runs it but has no room is to give it to somebody else, ready or not.
        return found;
    }

    private boolean isBetter(AssignableTask job, int index, int than, int[] counts) {
        int order = compareLoads(counts[index], instances.get(index), counts[than], instances.get(than));
        return order < 0
                || order == 0 && instances.get(index).lag(job) < instances.get(than).lag(job);
    }

    /// Compares tasks per thread.
    private static int compareLoads(int count, Instance one, int otherCount, Instance other) {
        return Long.compare((long) count * other.threads(), (long) otherCount * one.threads());
    }

    private Instance leastLagging(AssignableTask job, Instance preferred) {
        Instance least = preferred;
        for (Instance each : instances) {
            if (each.lag(job) < least.lag(job)) least = each;
        }
        return least;
    }

    private void copy() {
        int copies = Math.min(rules.standbys(), instances.size() - 1);
        for (int copy = 0; copy < copies; copy++) {
            for (AssignableTask job : stateful) {
                Instance best = null;
                for (Instance each : instances) {
                    if (each.has(job.id())) continue;
                    if (best == null || isBetterCopy(job, each, best)) best = each;
                }
                if (best != null) best.standby.add(job.id());
            }
        }
        if (rules.tags().isEmpty()) for (AssignableTask job : stateful) even(job);
    }

    /// Who chose last may have had no choice: a copy that has nothing yet moves to where fewer are.
    private void even(AssignableTask job) {
        for (Instance from : instances) {
            if (!from.standby.contains(job.id()) || from.lag(job) <= rules.lagAcceptable()) continue;
            for (Instance to : instances) {
                if (to.has(job.id()) || from.standby.size() - to.standby.size() < 2) continue;
                from.standby.remove(job.id());
                to.standby.add(job.id());
                return;
            }
        }
    }

    /// Apart from the others by tags, then little to do, then much of the state.
    private boolean isBetterCopy(AssignableTask job, Instance one, Instance other) {
        int order = Integer.compare(apart(job, other), apart(job, one));
        if (order == 0) {
            int share = (stateful.size() * rules.standbys() + instances.size() - 1) / instances.size();
            boolean oneKeeps = one.lag(job) <= rules.lagAcceptable() && one.standby.size() < share;
            boolean otherKeeps = other.lag(job) <= rules.lagAcceptable() && other.standby.size() < share;
            order = Boolean.compare(otherKeeps, oneKeeps);
        }
        if (order == 0) {
            order = compareLoads(one.standby.size(), one, other.standby.size(), other);
        }
        return order < 0 || order == 0 && one.lag(job) < other.lag(job);
    }

    /// In how many tags an instance differs from all that have the task.
    private int apart(AssignableTask job, Instance candidate) {
        int count = 0;
        for (String tag : rules.tags()) {
            Set<String> taken = new HashSet<>();
            for (Instance each : instances) {
                if (each.has(job.id())) taken.add(each.tags().getOrDefault(tag, ""));
            }
            if (!taken.contains(candidate.tags().getOrDefault(tag, ""))) count++;
        }
        return count;
    }

    private void runStateless() {
        int[] shares = Shares.of(stateful.size() + stateless.size(), instances, Instance::threads,
                each -> each.active.size() + (int) stateless.stream().filter(each::runs).count());
        List<AssignableTask> moving = new ArrayList<>();
        for (AssignableTask job : stateless) {
            boolean stays = false;
            for (int index = 0; index < shares.length && !stays; index++) {
                Instance each = instances.get(index);
                stays = each.runs(job) && each.active.size() < shares[index];
                if (stays) each.active.add(job.id());
            }
            if (!stays) moving.add(job);
        }
        for (AssignableTask job : moving) {
            Instance least = instances.getFirst();
            for (Instance each : instances) {
                if (compareLoads(each.active.size(), each, least.active.size(), least) < 0) least = each;
            }
            least.active.add(job.id());
        }
    }
}
