package moldau.cli.session;

import java.io.PrintStream;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;

/// Waits for a cluster that is still starting. Compose files and start scripts call Kafka's tools right after starting
/// the broker.
///
/// @param err receives a warning after one second of waiting
/// @param msMax the longest wait; negative for the client's own timeout
record ClusterStart(PrintStream err, long msMax) {
    private static final long QUIET_MS = 1_000;

    /// Blocks until a bootstrap server responds, even if with an error.
    ///
    /// @throws Unreachable if none responds in time
    void await(ClusterAdmin admin) {
        long waitMs = msMax < 0 ? admin.timeoutMs() : msMax;
        Wait wait = admin.waiting().upTo(waitMs);
        long deadlineMs = admin.nowMs() + Math.min(waitMs, Integer.MAX_VALUE);
        boolean isTold = false;
        Unreachable last = null;
        while (!admin.bootstrap().isEmpty()) {
            for (Endpoint each : admin.bootstrap()) {
                try {
                    // Both brokers and controllers support DescribeCluster.
                    admin.await(admin.nodes().describeRequest(false, false).sendTo(each), deadlineMs);
                    return;
                } catch (Refused there) {
                    return;
                } catch (Unreachable e) {
                    // If the deadline cut this request short, keep the previous error, which is more informative.
                    if (last == null || !wait.isOver()) last = e;
                }
            }
            if (!wait.again()) throw last;
            if (isTold || wait.elapsedMs() < QUIET_MS) continue;
            err.println("WARN " + last.getMessage() + "; trying for up to " + Math.ceilDiv(waitMs, 1_000) + " s");
            isTold = true;
        }
    }
}
