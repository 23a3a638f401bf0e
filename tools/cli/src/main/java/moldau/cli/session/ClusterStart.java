package moldau.cli.session;

import java.io.PrintStream;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.Links;
import moldau.wire.message.DescribeClusterRequest;

/// The wait for a cluster that is not there yet: compose files and start scripts call Kafka's tools right after they
/// started the broker.
///
/// @param err is told after a second what is waited for
/// @param msMax below 0 for as long as a question may take
record ClusterStart(PrintStream err, long msMax) {
    private static final long QUIET_MS = 1_000;

    /// Comes back when one of the addresses answers, be it with a refusal.
    ///
    /// @throws Unreachable if none does in time
    void await(Links links) {
        long waitMs = msMax < 0 ? links.timeoutMs() : msMax;
        long beganMs = links.nowMs();
        long deadlineMs = beganMs + Math.min(waitMs, Integer.MAX_VALUE);
        boolean isTold = false;
        Unreachable last = null;
        while (!links.bootstrap().isEmpty()) {
            for (Endpoint each : links.bootstrap()) {
                try {
                    // Brokers and controllers both know this question.
                    links.await(links.ask(each, DescribeClusterRequest.DEFAULT), deadlineMs);
                    return;
                } catch (Refused there) {
                    return;
                } catch (Unreachable e) {
                    // The question that the deadline cut short says less than the one before.
                    if (last == null || links.nowMs() < deadlineMs) last = e;
                }
            }
            if (links.nowMs() >= deadlineMs || !links.pause()) throw last;
            if (isTold || links.nowMs() - beganMs < QUIET_MS) continue;
            err.println("WARN " + last.getMessage() + "; trying for up to " + Math.ceilDiv(waitMs, 1_000) + " s");
            isTold = true;
        }
    }
}
