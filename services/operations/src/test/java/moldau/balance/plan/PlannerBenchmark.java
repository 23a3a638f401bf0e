package moldau.balance.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.management.ManagementFactory;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Times plans for 200,000 partitions with three replicas, in 2,000 topics of very different sizes. The build does not
/// run it: `.ci/test console PlannerBenchmark`.
class PlannerBenchmark {
    private static final int PARTITIONS = 200_000;
    private static final int OLD_BROKERS = 90;

    @Test
    void planForTwoHundredThousandPartitions() {
        time("9 brokers join 90", cluster(99, false), Planner::balance);
        time("90 brokers join 90", cluster(180, false), Planner::balance);
        time("1 broker joins 90", cluster(91, false), Planner::balance);
        time("1 of 90 brokers is lost", cluster(OLD_BROKERS, true), each -> each.restore(Set.of(1), Set.of()));
    }

    private static Layouts cluster(int brokers, boolean hasLostOne) {
        var random = new Random(1);
        Layouts cluster = Layouts.ofRacks(
                IntStream.range(0, brokers).mapToObj(i -> "r" + i % 3).toArray(String[]::new));
        if (hasLostOne) cluster.fenced(1);
        double bytes = 0;
        for (int i = 0; i < PARTITIONS; i++) {
            if (i % 100 == 0) bytes = 1e8 * Math.exp(2 * random.nextGaussian());
            var replicas = new Integer[3];
            for (int k = 0; k < 3; k++) replicas[k] = 1 + (i + k) % 3 + 3 * random.nextInt(OLD_BROKERS / 3);
            cluster.addBusy("topic-" + i / 100, 1, (long) (bytes * (0.5 + random.nextDouble())),
                    random.nextInt(10) == 0 ? random.nextInt(100_000) : 0, replicas);
        }
        return cluster;
    }

    /// The planner runs in one thread, so this is its time on an idle machine.
    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static void time(String what, Layouts cluster, UnaryOperator<Planner> goals) {
        ClusterLayout layout = cluster.layout();
        long beganNanos = cpuNanos();
        BalancePlan plan = goals.apply(Planner.forCommand(layout, BalancePolicy.DEFAULT, cluster::traffic)).plan();
        long ms = (cpuNanos() - beganNanos) / 1_000_000;
        var bytes = plan.loads().stream().mapToLong(each -> each.then().bytes()).summaryStatistics();
        System.out.printf("%s: %d ms of CPU, %d moves, bytes from %.3f to %.3f of the mean%n", what, ms,
                plan.moves().size(), bytes.getMin() / bytes.getAverage(), bytes.getMax() / bytes.getAverage());
        assertEquals(0, plan.fewerRacks().size());
    }
}
