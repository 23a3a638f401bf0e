package moldau.trials.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Clients that use one feature, from the creation of the load to the end of the soak test.
abstract class SoakLoad {
    final String name;
    final SoakCluster cluster;
    private final List<Routine> routines = new ArrayList<>();

    SoakLoad(String name, SoakCluster cluster) {
        this.name = name;
        this.cluster = cluster;
    }

    /// Counters that must all grow after every fault. They are read without a request.
    abstract Map<String, Long> progress();

    /// Stops the writing of new records. The readers go on.
    abstract void stopSending();

    /// Lets the readers catch up, and compares what the clients were told with what the cluster has.
    abstract SoakOutcome verify() throws Exception;

    /// Starts a thread whose failure fails the load.
    final Routine repeat(String what, Duration pause, Routine.Step step) {
        var routine = new Routine(what, pause, step);
        routines.add(routine);
        return routine;
    }

    final void requireAlive() {
        routines.forEach(Routine::requireAlive);
    }
}
