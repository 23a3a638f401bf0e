package moldau.cli.race;

import java.io.IOException;
import java.util.List;
import moldau.cli.race.generator.Delivered;

/// What a load has delivered, and the CPU that this took.
///
/// @param brokerNanos of all brokers, without their JIT compilers; 0 for a cluster of the user's
/// @param generatorNanos of the race's own process
record ClusterUsage(Delivered delivered, long brokerNanos, long compilerNanos, long generatorNanos) {
    interface Work {
        Delivered run() throws IOException, InterruptedException;
    }

    static ClusterUsage nothing() {
        return new ClusterUsage(Delivered.nothing(), 0, 0, 0);
    }

    static ClusterUsage of(List<ProcessMeter> brokers, Work work) throws IOException, InterruptedException {
        ClusterUsage before = soFar(brokers);
        Delivered delivered = work.run();
        ClusterUsage after = soFar(brokers);
        return new ClusterUsage(delivered, after.brokerNanos - before.brokerNanos,
                after.compilerNanos - before.compilerNanos, after.generatorNanos - before.generatorNanos);
    }

    private static ClusterUsage soFar(List<ProcessMeter> brokers) throws IOException {
        long compilerNanos = 0;
        for (ProcessMeter each : brokers) compilerNanos += each.compilers().nanos();
        return new ClusterUsage(Delivered.nothing(), ProcessMeter.cpuNanos(brokers), compilerNanos,
                new ProcessMeter(ProcessHandle.current().pid()).cpu().nanos());
    }

    ClusterUsage plus(ClusterUsage other) {
        return new ClusterUsage(delivered.plus(other.delivered), brokerNanos + other.brokerNanos,
                compilerNanos + other.compilerNanos, generatorNanos + other.generatorNanos);
    }

    double megabytesPerSecond() {
        return 1e3 * delivered.bytes() / delivered.nanos();
    }

    /// Brokers are warm when their compilers add at most a tenth to their CPU time.
    boolean isWarm() {
        return compilerNanos <= brokerNanos / 10;
    }
}
