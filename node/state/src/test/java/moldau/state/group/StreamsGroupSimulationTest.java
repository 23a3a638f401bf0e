package moldau.state.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import moldau.base.sim.Choices;
import moldau.state.group.streams.StreamsLimits;
import moldau.state.streams.CurrentTasks;
import moldau.state.streams.GroupTask;
import org.junit.jupiter.api.Test;

/// Threads come, go, die and are slow, answers are lost, the coordinator restarts and topics grow: no task ever has
/// two active owners, no process has one twice, and when all that ends the tasks are spread evenly.
class StreamsGroupSimulationTest {
    private static final int SEEDS = Integer.getInteger("seeds", 60);
    private static final int STEPS = 300;

    @Test
    void noTaskHasTwoOwners() {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                new Run(seed).all();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed, failure);
            }
        }
    }

    private static final class Run {
        private final Stage stage = new Stage();
        private final List<StreamsThread> threads = new ArrayList<>();
        private final Random random;
        private final Choices replays;
        private int born;

        Run(int seed) {
            random = new Random(seed);
            replays = Choices.ofSeed(seed);
            resize(3);
            standbys(random.nextInt(3));
        }

        void all() {
            for (int i = 0; i < STEPS; i++) {
                step();
                if (replays.rarely(15)) stage.checkReplay(replays);
                checkOwners();
            }
            if (threads.isEmpty()) join();
            // Until the sessions of the dead have ended.
            for (int i = 0; i < 6; i++) StreamsThread.settle(stage, threads);
            checkOwners();
            checkSpread();
        }

        private void step() {
            int dice = random.nextInt(100);
            if (threads.isEmpty() || dice < 6 && threads.size() < 7) {
                join();
                return;
            }
            StreamsThread one = threads.get(random.nextInt(threads.size()));
            if (dice < 50) one.beat();
            else if (dice < 72) one.obey();
            else if (dice < 80) one.send(one.request());
            else if (dice < 90) pass();
            else if (dice < 94) leave(one);
            else if (dice < 96) threads.remove(one);
            else if (dice < 98) stage.restart();
            else if (dice < 99) resize(stage.topics.get("orders") + 1);
            else standbys(random.nextInt(3));
        }

        private void join() {
            var thread = new StreamsThread(stage, "m" + born++, "p" + random.nextInt(4));
            if (thread.process.equals("p0") && threads.stream().noneMatch(each -> each.process.equals("p0"))) {
                thread.introduction = thread.introduction.withInstanceId("static");
            }
            threads.add(thread);
        }

        private void leave(StreamsThread one) {
            boolean isBack = one.introduction.instanceId() != null && random.nextBoolean();
            one.send(one.request().withTopology(null).withMemberEpoch(isBack
                    ? CurrentTasks.IS_AWAY : CurrentTasks.LEAVES));
            threads.remove(one);
        }

        /// A thread that is taken for dead goes on until it hears of it; only its commits are refused.
        private void pass() {
            stage.pass(random.nextInt(6_000));
            var members = stage.coordinator.describeStreamsGroup(Stage.GROUP).answer().members().stream()
                    .map(each -> each.memberId()).toList();
            threads.removeIf(each -> each.epoch > 0 && !members.contains(each.id));
        }

        private void resize(int partitions) {
            for (String each : List.of("orders", "g-by-key", "g-counts")) stage.topics.put(each, partitions);
            stage.coordinator.topicsChanged(Set.of("orders"), false);
        }

        private void standbys(int count) {
            stage.streamsLimits = new StreamsLimits(45_000, 5_000, 3_000, 1_000, count, 100, List.of(), 60_000, 0);
        }

        private void checkOwners() {
            for (StreamsThread one : threads) {
                for (StreamsThread other : threads) {
                    if (one == other) continue;
                    assertTrue(Collections.disjoint(one.held.active(), other.held.active()), "two owners");
                    assertTrue(!one.process.equals(other.process)
                            || Collections.disjoint(one.held.all(), other.held.all()), "twice in a process");
                }
            }
        }

        private void checkSpread() {
            assertEquals("Stable", stage.coordinator.describeStreamsGroup(Stage.GROUP).answer().groupState());
            int partitions = stage.topics.get("orders");
            var sizes = threads.stream().mapToInt(each -> each.held.active().size()).summaryStatistics();
            assertEquals(2 * partitions, sizes.getSum());
            assertTrue(sizes.getMax() - sizes.getMin() <= 1, sizes.toString());
            long others = threads.stream().map(each -> each.process).distinct().count() - 1;
            int wanted = (int) Math.min(others, stage.streamsLimits.standbys());
            Map<GroupTask, Integer> copies = new HashMap<>();
            for (StreamsThread each : threads) each.held.standby().forEach(task -> copies.merge(task, 1, Integer::sum));
            Map<GroupTask, Integer> expected = new HashMap<>();
            for (int i = 0; wanted > 0 && i < partitions; i++) expected.put(new GroupTask("1", i), wanted);
            assertEquals(expected, copies);
        }
    }
}
