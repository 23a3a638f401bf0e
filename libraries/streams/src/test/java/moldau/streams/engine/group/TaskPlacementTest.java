package moldau.streams.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import moldau.base.sim.SeedSample;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Groups that share out again and again, as real ones do: threads take what they are given, state
/// warms up between the rounds.
@Tag("libraries")
@Tag("sampled")
class TaskPlacementTest {
    private static final long END = 1_000_000;

    /// An application: threads by member id, and what became of the last round.
    private static final class Group {
        final List<AssignableTask> jobs = new ArrayList<>();
        final Map<String, Integer> processes = new TreeMap<>();
        final Map<String, Set<TopicPartition>> owned = new HashMap<>();
        final Map<String, Set<TaskId>> running = new HashMap<>();
        final Map<String, Set<TaskId>> ready = new HashMap<>();
        final Map<Integer, Map<TaskId, Long>> state = new HashMap<>();
        AssignmentRules rules = new AssignmentRules(10_000, 2, 0, List.of());
        final Map<Integer, Announcement.Mood> moods = new HashMap<>();
        final Map<Integer, StoreNames> stores = new HashMap<>();
        final Map<Integer, Set<TaskId>> had = new HashMap<>();
        final Map<Integer, Directions.Leave> answers = new HashMap<>();
        final Map<String, Set<TaskId>> coming = new HashMap<>();
        /// The processes that have warmed up each task.
        final Map<TaskId, Set<Integer>> destinations = new TreeMap<>();
        /// Whether the state of a new standby arrives before the next round.
        BooleanSupplier arrives = () -> true;
        boolean isSettled;
        int moved;
        /// How often a task was given to where it has to wait for its state.
        int cold;

        Group with(int subTopologies, int partitions, boolean stateful) {
            int from = jobs.size();
            for (int sub = 0; sub < subTopologies; sub++) {
                for (int partition = 0; partition < partitions; partition++) {
                    TaskId id = new TaskId(from + sub, partition);
                    jobs.add(new AssignableTask(id, Set.of(new TopicPartition("t" + (from + sub), partition)),
                            stateful, stateful ? END : 0));
                }
            }
            return this;
        }

        void thread(String member, int process) {
            processes.put(member, process);
        }

        void gone(int process) {
            processes.values().removeIf(each -> each == process);
            owned.keySet().retainAll(processes.keySet());
            running.keySet().retainAll(processes.keySet());
            ready.keySet().retainAll(processes.keySet());
            coming.keySet().retainAll(processes.keySet());
        }

        private ThreadMember worker(String member) {
            int process = processes.get(member);
            Map<TaskId, Long> sums = new TreeMap<>(state.getOrDefault(process, Map.of()));
            for (Map.Entry<String, Set<TaskId>> each : running.entrySet()) {
                if (processes.get(each.getKey()) == process) sums.keySet().removeAll(each.getValue());
            }
            for (TaskId each : running.getOrDefault(member, Set.of())) sums.put(each, ThreadSubscription.RUNNING);
            Map<String, String> tags = new Announcement(moods.getOrDefault(process, Announcement.Mood.WORKING),
                    had.getOrDefault(process, Set.of()), ready.getOrDefault(member, Set.of()),
                    coming.getOrDefault(member, Set.of()), "", "",
                    stores.getOrDefault(process, StoreNames.UNTOLD)).tags();
            tags.put("zone", "z" + process % 2);
            return new ThreadMember(member, new ThreadSubscription(new UUID(0, process), "", sums, (byte) 0, 0, tags),
                    owned.getOrDefault(member, Set.of()));
        }

        /// The tasks with state that run at a process.
        Set<TaskId> at(int process) {
            Set<TaskId> tasks = new TreeSet<>();
            running.forEach((member, its) -> tasks.addAll(processes.get(member) == process ? its : Set.of()));
            tasks.retainAll(jobs.stream().filter(AssignableTask::isStateful).map(AssignableTask::id).toList());
            return tasks;
        }

        /// Closes a process, and starts it again when its state has grown old.
        void deploy(int process) {
            Set<TaskId> before = at(process);
            List<String> members = processes.keySet().stream().filter(each -> processes.get(each) == process).toList();
            moods.put(process, Announcement.Mood.LEAVING);
            for (int rounds = 0; answers.get(process) != Directions.Leave.GO; rounds++) {
                assertTrue(rounds < 5, "is not let go");
                shareOut();
            }
            assertEquals(Set.of(), at(process));
            gone(process);
            settle();
            moods.remove(process);
            had.put(process, before);
            state.get(process).replaceAll((_, _) -> END / 2);
            for (String each : members) thread(each, process);
            settle();
            had.remove(process);
        }

        /// One rebalance, and what members do after it.
        void shareOut() {
            List<ThreadMember> workers = processes.keySet().stream().map(this::worker).toList();
            TaskPlacement placement = new TaskPlacement(jobs, workers, rules);
            ThreadPlacement seating = new ThreadPlacement(jobs, placement.instances());
            isSettled = placement.isSettled() && !seating.isHandingOver();
            check(placement, seating);
            for (Instance each : placement.instances()) {
                answers.put((int) each.processId.getLeastSignificantBits(), each.leave);
                for (TaskId task : each.active) if (byId(task).isStateful() && each.lag(byId(task)) > 0) cold++;
                for (ThreadMember member : each.members) coming.put(member.memberId(), each.coming);
                for (TaskId task : each.coming) {
                    if (!each.standby.contains(task)) continue;
                    destinations.computeIfAbsent(task, _ -> new TreeSet<>())
                            .add((int) each.processId.getLeastSignificantBits());
                }
            }
            Map<TaskId, AssignableTask> byId = new HashMap<>();
            for (AssignableTask each : jobs) byId.put(each.id(), each);
            seating.byMember().forEach((member, seat) -> {
                Set<TopicPartition> partitions = new HashSet<>();
                for (TaskId each : seat.active) {
                    partitions.addAll(byId.get(each).inputs());
                    if (!running.getOrDefault(member, Set.of()).contains(each)) moved++;
                }
                owned.put(member, partitions);
                running.put(member, new TreeSet<>(seat.active));
                Map<TaskId, Long> its = state.computeIfAbsent(processes.get(member), _ -> new TreeMap<>());
                for (TaskId each : seat.active) if (byId.get(each).isStateful()) its.put(each, END);
                ready.put(member, new TreeSet<>(seat.standby));
                ready.get(member).removeIf(each -> !its.containsKey(each) && !arrives.getAsBoolean());
                for (TaskId each : ready.get(member)) its.put(each, END);
            });
        }

        private AssignableTask byId(TaskId task) {
            return jobs.stream().filter(each -> each.id().equals(task)).findFirst().orElseThrow();
        }

        private void check(TaskPlacement placement, ThreadPlacement seating) {
            Map<TaskId, Integer> runs = new HashMap<>();
            for (Instance each : placement.instances()) {
                for (TaskId task : each.active) {
                    runs.merge(task, 1, Integer::sum);
                    assertFalse(each.standby.contains(task), "active and standby of " + task);
                }
            }
            if (rules.standbys() == 0) {
                for (Instance each : placement.instances()) {
                    boolean isLeaving = each.is(Announcement.Mood.LEAVING);
                    assertTrue(isLeaving || each.coming.containsAll(each.standby), "warms up for another instance");
                }
            }
            for (AssignableTask each : jobs) assertEquals(1, runs.get(each.id()), each.id().toString());
            Map<TopicPartition, String> readers = new HashMap<>();
            owned.forEach((member, partitions) -> partitions.forEach(at -> readers.put(at, member)));
            seating.byMember().forEach((member, seat) -> {
                for (AssignableTask job : jobs) {
                    if (!seat.active.contains(job.id())) continue;
                    for (TopicPartition each : job.inputs()) {
                        assertEquals(member, readers.getOrDefault(each, member), "taken from its owner");
                    }
                }
            });
        }

        int settle() {
            for (int rounds = 1; rounds < 100; rounds++) {
                shareOut();
                if (isSettled) return rounds;
            }
            throw new AssertionError("does not settle");
        }

        int least() {
            return running.values().stream().mapToInt(Set::size).min().orElse(0);
        }

        int most() {
            return running.values().stream().mapToInt(Set::size).max().orElse(0);
        }
    }

    @Test
    void aNewApplicationIsSpreadEvenlyAtOnce() {
        Group group = new Group().with(2, 4, true).with(1, 4, false);
        for (int i = 0; i < 4; i++) group.thread("m" + i, i / 2);

        assertEquals(1, group.settle());

        assertEquals(3, group.least());
        assertEquals(3, group.most());
    }

    @Test
    void newInstancesAndThreadsGetTheirShareOfEachSubTopology() {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            Group group = new Group();
            for (int i = 2 + random.nextInt(3); i > 0; i--) group.with(1, 2 + random.nextInt(15), seed % 2 == 0);
            for (int count = 1; count <= 4; count++) {
                group.thread("m" + count, seed % 4 < 2 ? count : 0);
                group.settle();
                for (AssignableTask job : group.jobs) {
                    var shares = group.running.values().stream().mapToLong(its -> its.stream()
                            .filter(each -> each.subtopology() == job.id().subtopology()).count()).summaryStatistics();
                    assertTrue(shares.getMax() - shares.getMin() <= 2, "seed " + seed + ": " + group.running);
                }
            }
        }
    }

    @Test
    void aNewInstanceGetsStateFirstAndTasksThen() {
        Group group = new Group().with(1, 8, true);
        group.thread("a", 1);
        group.settle();
        group.moved = 0;
        group.thread("b", 2);

        group.shareOut();
        assertEquals(8, group.running.get("a").size(), "nothing moves to where there is no state");
        assertEquals(2, group.state.get(2).size(), "max.warmup.replicas warm up");
        group.settle();

        assertEquals(4, group.running.get("a").size());
        assertEquals(4, group.running.get("b").size());
        assertEquals(4, group.moved);
    }

    @Test
    void whatAnInstanceHadGoesToWhereItsStateIs() {
        Group group = new Group().with(1, 9, true);
        group.rules = new AssignmentRules(10_000, 2, 1, List.of());
        for (int i = 0; i < 3; i++) group.thread("m" + i, i);
        group.settle();
        for (Map<TaskId, Long> each : group.state.values()) assertEquals(6, each.size());
        group.moved = 0;

        group.gone(1);
        group.shareOut();

        assertEquals(3, group.moved);
        assertTrue(group.most() <= 5, "spread over both");
    }

    @Test
    void inADeploymentNoTaskWaitsForStateAndEachInstanceGetsItsOwnBack() {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            Group group = new Group().with(1 + random.nextInt(2), 4 + random.nextInt(9), true)
                    .with(random.nextInt(2), 3, false);
            group.rules = new AssignmentRules(10_000, 1, random.nextInt(2), List.of());
            int count = 2 + random.nextInt(3);
            int threads = 1 + random.nextInt(2);
            for (int i = 0; i < count * threads; i++) group.thread("m" + i, i % count);
            group.settle();
            group.cold = 0;
            for (int process = 0; process < count; process++) {
                Set<TaskId> before = group.at(process);
                group.deploy(process);
                assertTrue(group.at(process).containsAll(before), "seed " + seed);
            }
            assertEquals(0, group.cold, "seed " + seed);
        }
    }

    @Test
    void aMovingTaskKeepsItsDestinationWhicheverStateArrivesFirst() {
        for (int seed = 0; seed < SeedSample.of(400); seed++) {
            Random random = new Random(seed);
            Group group = new Group().with(1 + random.nextInt(2), 6 + random.nextInt(12), true);
            int count = 3 + random.nextInt(3);
            int threads = 1 + random.nextInt(2);
            for (int i = 0; i < count * threads; i++) group.thread("m" + i, i % count);
            group.settle();
            group.arrives = () -> random.nextInt(3) == 0;
            if (seed % 2 == 0) group.moods.put(random.nextInt(count), Announcement.Mood.LEAVING);
            else for (int i = 0; i < 2 * threads; i++) group.thread("new" + i, count + i % 2);

            group.settle();

            for (Map.Entry<TaskId, Set<Integer>> each : group.destinations.entrySet()) {
                for (int process : each.getValue()) {
                    assertTrue(group.at(process).contains(each.getKey()),
                            "seed " + seed + ": " + each.getKey() + " was copied to " + process + " in vain");
                }
            }
            assertFalse(seed % 2 == 0 && group.destinations.isEmpty(), "seed " + seed + " moved nothing");
        }
    }

    @Test
    void nobodyWaitsForOthersThatLeaveTooOrArePaused() {
        Group group = new Group().with(1, 4, true);
        group.thread("a", 1);
        group.thread("b", 2);
        group.settle();
        group.moved = 0;
        group.moods.putAll(Map.of(1, Announcement.Mood.LEAVING, 2, Announcement.Mood.PAUSED));
        group.shareOut();
        assertEquals(Directions.Leave.UNHEARD, group.answers.get(1));

        group.moods.put(2, Announcement.Mood.LEAVING);
        group.shareOut();
        assertEquals(Map.of(1, Directions.Leave.GO, 2, Directions.Leave.GO), group.answers);
        assertEquals(0, group.moved);
    }

    @Test
    void copiesStandApartByTags() {
        Group group = new Group().with(1, 8, true);
        group.rules = new AssignmentRules(10_000, 2, 1, List.of("zone"));
        for (int i = 0; i < 4; i++) group.thread("m" + i, i);
        group.settle();

        for (AssignableTask job : group.jobs) {
            Set<Integer> zones = new HashSet<>();
            group.state.forEach((process, tasks) -> {
                if (tasks.containsKey(job.id())) zones.add(process % 2);
            });
            assertEquals(Set.of(0, 1), zones);
        }
    }

    @Test
    void anyGroupSettlesAndThenNothingMoves() {
        for (int seed = 0; seed < SeedSample.of(300); seed++) {
            Random random = new Random(seed);
            Group group = new Group().with(1 + random.nextInt(3), 1 + random.nextInt(9), true)
                    .with(random.nextInt(3), 1 + random.nextInt(9), false);
            group.rules = new AssignmentRules(10_000, 1 + random.nextInt(3), random.nextInt(3), List.of());
            int member = 0;
            for (int change = 0; change < 6; change++) {
                int process = random.nextInt(5);
                if (random.nextInt(3) == 0 && group.processes.values().stream().distinct().count() > 1) {
                    group.gone(group.processes.values().iterator().next());
                } else {
                    for (int i = random.nextInt(3); i >= 0; i--) group.thread("m" + member++, process);
                }
                group.settle();
                group.moved = 0;
                group.shareOut();
                assertEquals(0, group.moved, "moves without need, seed " + seed);
            }
            assertTrue(group.most() - group.least() <= 3, "uneven, seed " + seed + ": "
                    + group.least() + " to " + group.most());
        }
    }

    @Test
    void aTaskLeavesAnInstanceForOneWithoutItsNewStoreOnlyWhenItMust() {
        Group group = new Group().with(1, 4, true);
        group.stores.put(1, StoreNames.of(Map.of(0, List.of("counts", "added"))));
        group.stores.put(2, StoreNames.of(Map.of(0, List.of("counts"))));
        group.thread("new", 1);
        group.settle();

        group.thread("old", 2);
        for (int round = 0; round < 5; round++) group.shareOut();
        assertEquals(Set.of(), group.at(2));

        group.moods.put(1, Announcement.Mood.LEAVING);
        for (int round = 0; round < 5; round++) group.shareOut();
        assertEquals(4, group.at(2).size());
    }

    @Test
    void anInstanceWithANewStoreGetsItsShare() {
        Group group = new Group().with(1, 4, true);
        group.stores.put(1, StoreNames.of(Map.of(0, List.of("counts"))));
        group.stores.put(2, StoreNames.of(Map.of(0, List.of("counts", "added"))));
        group.thread("old", 1);
        group.settle();

        group.thread("new", 2);
        group.settle();

        assertEquals(2, group.at(2).size());
    }
}
