package moldau.cli.pod;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.net.Wait;

/// Decides whether the first pod, with an empty volume, creates a cluster or returns to one. It creates one only after
/// every other controller has said that it has no metadata. A silent controller may hold the cluster, so the pod waits.
final class Founding {
    private static final long PAUSE_MS = 250;
    private static final int ROUNDS_PER_MESSAGE = 120;

    enum Metadata { NONE, SOME, UNKNOWN }

    private final Function<String, Metadata> ask;
    private final Function<String, List<String>> resolve;

    /// @param ask returns what the node on a host has
    /// @param resolve returns the addresses behind a DNS name
    Founding(Function<String, Metadata> ask, Function<String, List<String>> resolve) {
        this.ask = ask;
        this.resolve = resolve;
    }

    /// Blocks until the answer is certain.
    ///
    /// @param allPods the DNS name of all pods, including those that are only brokers
    /// @throws Failure if only brokers still have metadata
    boolean isNewCluster(List<String> otherControllers, String allPods, PrintStream out) {
        Wait wait = Wait.inRealTime();
        while (true) {
            var silent = new ArrayList<String>();
            for (String host : otherControllers) {
                Metadata found = ask.apply(host);
                if (found == Metadata.SOME) return false;
                if (found == Metadata.UNKNOWN) silent.add(host);
            }
            if (silent.isEmpty()) break;
            pause(wait, "from " + String.join(", ", silent) + " whether the cluster exists", out);
        }
        for (String address : resolve.apply(allPods)) {
            if (ask.apply(address) != Metadata.SOME) continue;
            throw Failure.of(Exit.FAILED, "M-2036 DATA_GONE", "the volumes of all controllers are empty, but the broker"
                    + " at " + address + " belongs to an existing cluster")
                    .hint("to keep the cluster", "restore the volumes of the controllers")
                    .hint("to start a new cluster", "delete the volumes of all pods");
        }
        return true;
    }

    /// Sleeps between two polls of the other pods, and occasionally prints what this pod is waiting for.
    static void pause(Wait wait, String what, PrintStream out) {
        if (wait.pauses() % ROUNDS_PER_MESSAGE == 0) {
            out.println("the volume is empty; waiting to learn " + what);
            out.flush();
        }
        wait.pause(PAUSE_MS);
    }
}
