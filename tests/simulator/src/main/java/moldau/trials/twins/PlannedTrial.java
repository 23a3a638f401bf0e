package moldau.trials.twins;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.state.cluster.Ids;
import moldau.state.cluster.PartitionImage;
import moldau.trials.twins.TwinStory.Habit;
import moldau.trials.twins.TwinTrial.Comparison;

/// Checks for one seed that a history with only planned changes of leader loses no acknowledged record (I102), with
/// fast failover or without it. The links between the brokers are slow enough for followers to be always behind.
public final class PlannedTrial {
    private static final List<Habit> HABITS = List.of(Habit.IDEMPOTENT, Habit.WITHOUT_IDEMPOTENCE, Habit.ACKS_1);
    private static final int STEPS = 4;
    private static final int LAG_MS_MAX = 40;

    private final Universe universe;
    private final Chance chance;
    private final TwinStory story;
    private final TwinCluster cluster;
    private final TwinAdmin admin;
    private final Map<String, Integer> reached = new TreeMap<>();
    private final List<Step> steps = new ArrayList<>();

    /// Balancing and decommissioning consist of the last three.
    private enum Step { RESTART, REORDER_AND_ELECT, REPLACE_LEADERS, REMOVE_LEADERS }

    private PlannedTrial(long seed) {
        universe = new Universe(seed, Weather.CALM);
        chance = new Chance(seed, "planned", 0);
        story = new TwinStory(3 + chance.below(2), chance.below(3) == 0 ? 1 : 3, 1 + chance.below(3),
                1 + chance.below(2), chance.below(3) == 0, false, chance.below(3) == 0, 2 + chance.below(2), HABITS,
                List.of());
        cluster = new TwinCluster(universe, story, chance.below(3) > 0);
        admin = new TwinAdmin(universe, cluster, story);
    }

    public static Comparison run(long seed) {
        return run(seed, _ -> { });
    }

    /// @param observer is shown the universe before anything happens in it
    public static Comparison run(long seed, Consumer<Universe> observer) {
        var trial = new PlannedTrial(seed);
        observer.accept(trial.universe);
        Map<String, Integer> costs = trial.costs();
        return new Comparison(costs.isEmpty() ? "" : "I102",
                costs.isEmpty() ? "" : trial.steps + " have cost " + costs + " in " + trial.story,
                trial.universe.nowNanos(), trial.universe.events(), trial.universe.fingerprint(), trial.reached);
    }

    private Map<String, Integer> costs() {
        List<HabitWriter> writers = begin();
        while (steps.size() < STEPS) {
            universe.run((100 + chance.below(1_000)) * TwinAdmin.MILLISECOND);
            steps.add(Step.values()[chance.below(Step.values().length)]);
            int node = 1 + chance.below(story.brokers());
            if (steps.getLast() == Step.RESTART) writers.forEach(each -> each.expectStop(cluster.image(), node));
            take(steps.getLast(), node);
            writers.forEach(HabitWriter::stepEnded);
            admin.await("all replicas are in sync after " + steps, () -> cluster.replicasOutOfSync() == 0);
            reached.merge("a planned change: " + steps.getLast(), 1, Integer::sum);
        }
        // The periodic election must be over before the leaders are read.
        if (story.rebalances()) universe.run(3 * TwinAdmin.SECOND);
        writers.forEach(HabitWriter::quiet);
        admin.await("all records are answered", () -> writers.stream().allMatch(HabitWriter::isDone));
        universe.run(2 * TwinAdmin.SECOND);
        var costs = new TreeMap<String, Integer>();
        writers.forEach(each -> each.audit(admin, costs));
        costs.values().removeIf(count -> count == 0);
        return costs;
    }

    private List<HabitWriter> begin() {
        admin.await("all nodes are ready", cluster::isReady);
        HABITS.forEach(each -> admin.create(HabitWriter.topic(each), story.smallReplicas()));
        // A writer asks for its topic only once, so every broker must know the topics first.
        universe.run(TwinAdmin.SECOND);
        for (SimHost from : cluster.hosts()) {
            for (SimHost to : cluster.hosts()) {
                if (from != to) universe.fabric().lag(from, to, chance.below(LAG_MS_MAX) * TwinAdmin.MILLISECOND);
            }
        }
        var writers = HABITS.stream().map(each -> new HabitWriter(universe, cluster, each, story.brokers())).toList();
        for (HabitWriter each : writers) {
            each.writeEvery(each.habit == Habit.ACKS_1 ? LAG_MS_MAX / 4 : LAG_MS_MAX);
            each.start();
        }
        return writers;
    }

    /// @param node is restarted, or takes the operator's requests
    private void take(Step step, int node) {
        switch (step) {
            case RESTART -> {
                admin.await("node " + node + " has stopped", cluster.stop(node)::isDone);
                universe.run(chance.below(1_000) * TwinAdmin.MILLISECOND);
                cluster.start(node);
                admin.await("node " + node + " is ready", cluster::isReady);
            }
            case REORDER_AND_ELECT -> {
                reassign(node, each -> followers(each).with(Ids.of(each.leader())));
                if (!story.rebalances() || chance.below(2) == 0) admin.electPreferred(node);
            }
            case REPLACE_LEADERS -> reassign(node, this::withoutLeaderAndWithOthers);
            case REMOVE_LEADERS -> reassign(node, each ->
                    followers(each).isEmpty() ? withoutLeaderAndWithOthers(each) : followers(each));
        }
    }

    private void reassign(int through, Function<PartitionImage, Ids> target) {
        HABITS.forEach(each -> admin.reassign(through, HabitWriter.topic(each), target.andThen(Ids::toList)));
    }

    private static Ids followers(PartitionImage partition) {
        return partition.replicas().without(partition.leader());
    }

    /// The new replicas come first, so one that has only just caught up becomes the leader.
    private Ids withoutLeaderAndWithOthers(PartitionImage partition) {
        Ids others = Ids.of(IntStream.rangeClosed(1, story.brokers()).toArray()).without(partition.replicas());
        return others.with(followers(partition));
    }
}
