package moldau.trials.twins;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.sim.Fabric;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.state.cluster.TopicImage;
import moldau.trials.twins.TwinStory.Habit;
import moldau.trials.twins.TwinStory.Mishap;

/// One of a seed's two runs.
final class TwinRun {
    private static final long MILLISECOND = TwinAdmin.MILLISECOND;
    private static final long SECOND = TwinAdmin.SECOND;
    /// Nodes that have just started are not suspected yet, and leaders need some writes to learn what is usual.
    private static final long IDLE_NANOS = 6 * SECOND;
    private static final long WRITING_NANOS = 4 * SECOND;
    /// A former suspect gets its leaderships back within this time.
    private static final long REBALANCE_NANOS = 8 * SECOND;
    private static final int FULL_LINK_BYTES_PER_SECOND = 60_000;

    final Universe universe;
    private final TwinStory story;
    private final TwinCluster cluster;
    private final TwinAdmin admin;
    private final Map<Habit, HabitWriter> writers = new EnumMap<>(Habit.class);
    private List<BusyMember> members;

    TwinRun(long seed, TwinStory story, boolean isFast) {
        this.universe = new Universe(seed, Weather.CALM);
        universe.turnBudget().enforce();
        this.story = story;
        this.cluster = new TwinCluster(universe, story, isFast);
        this.admin = new TwinAdmin(universe, cluster, story);
    }

    /// @return how many of what the story has cost; empty if it has cost nothing
    Map<String, Integer> costs() {
        begin();
        if (writers.containsKey(Habit.LATE)) writers.get(Habit.LATE).start();
        story.mishaps().forEach(this::suffer);
        if (story.rebalances()) universe.run(REBALANCE_NANOS);
        return audit();
    }

    private void begin() {
        admin.await("all nodes are ready", cluster::isReady);
        for (Habit each : story.habits()) {
            admin.create(HabitWriter.topic(each), each == Habit.FEW_REPLICAS ? story.smallReplicas() : 3);
        }
        if (story.isThrottled()) admin.throttle();
        admin.findCoordinator(BusyMember.GROUP);
        universe.run(IDLE_NANOS);
        members = List.of(new BusyMember(universe, cluster, "busy"), new BusyMember(universe, cluster, "idle"));
        for (Habit each : story.habits()) {
            writers.put(each, new HabitWriter(universe, cluster, each, story.brokers()));
            if (each != Habit.LATE) writers.get(each).start();
        }
        universe.run(WRITING_NANOS);
    }

    private void suffer(Mishap mishap) {
        Fabric fabric = universe.fabric();
        SimHost victim = cluster.host(mishap.node());
        long nanos = mishap.lastsMs() * MILLISECOND;
        switch (mishap.kind()) {
            case PAUSE -> victim.pause(nanos);
            case ISOLATE -> cluster.hosts().forEach(each -> fabric.cutBothWays(victim, each));
            case CUT_ONE_WAY -> fabric.cut(victim, cluster.host(mishap.other()));
            case HANG_LOOP -> victim.stallLoop(mishap.other(), nanos);
            case STALL_DISK -> victim.stallFor(nanos);
            case LIMP_DISK -> victim.lagDisks(SECOND);
            case FULL_LINK -> {
                cluster.hosts().forEach(each -> fabric.narrow(victim, each, FULL_LINK_BYTES_PER_SECOND));
                int bytes = FULL_LINK_BYTES_PER_SECOND / 1000 * mishap.lastsMs();
                writers.get(Habit.ACKS_1).burst(mishap.node() - 1, mishap.other(), bytes / mishap.other());
            }
            case CLOSE_CONNECTIONS -> {
                members.getFirst().work(2 * nanos);
                for (SimHost each : cluster.hosts()) {
                    fabric.reset(victim, each);
                    members.forEach(member -> fabric.reset(member.host, each));
                }
            }
        }
        universe.run(nanos);
        fabric.healAll();
        victim.lagDisks(0);
        universe.run(mishap.calmMs() * MILLISECOND);
    }

    private Map<String, Integer> audit() {
        long quietNanos = universe.nowNanos();
        writers.values().forEach(HabitWriter::quiet);
        admin.await("all records are answered", () -> writers.values().stream().allMatch(HabitWriter::isDone));
        admin.await("all members are heard", () -> members.stream().allMatch(it -> it.isAcceptedSince(quietNanos)));
        var costs = new TreeMap<String, Integer>();
        admin.comesTrue(() -> cluster.replicasOutOfSync() == 0);
        costs.put("replicas out of sync", cluster.replicasOutOfSync());
        costs.put("expelled members", members.stream().mapToInt(BusyMember::expulsions).sum());
        // The last records with `acks=1` become readable when the followers have them.
        universe.run(SECOND);
        writers.values().forEach(each -> each.audit(admin, costs));
        costs.values().removeIf(count -> count == 0);
        return costs;
    }

    /// Counts the notable states that the run has reached.
    void tell(Map<String, Integer> reached) {
        cluster.failovers().forEach(each -> reached.merge("a failover: " + each.kind(), 1, Integer::sum));
        TopicImage pinned = cluster.image().topic(HabitWriter.topic(Habit.ACKS_1));
        for (int i = 0; i < pinned.partitionCount(); i++) {
            int changes = pinned.partition(i).leaderEpoch();
            if (changes > 0) reached.merge("a pinned partition was handed over", 1, Integer::sum);
            if (changes > 1) reached.merge("a pinned partition was handed over again", 1, Integer::sum);
        }
    }
}
