package moldau.cli.race;

import java.io.IOException;

/// Finds a rate at which a cluster's requests do not queue. Its highest rate says little about that, because it comes
/// from large requests, and small ones saturate the brokers much earlier. A latency beyond that point measures the
/// length of the queue, and flatters the cluster that it is compared with.
final class UnqueuedRate {
    /// The rate for the baseline latency: about 20 batches a second, so that each completes before the next is sent.
    private static final double IDLE_MEGABYTES_PER_SECOND = 0.3;
    /// Requests count as queuing if the median latency exceeds that of the nearly idle cluster by this factor.
    private static final double SLOWDOWN_MAX = 2;

    interface Probe {
        /// @return NaN if the run had too few batches
        double medianMs(double megabytesPerSecond) throws IOException, InterruptedException;
    }

    private UnqueuedRate() {}

    /// Begins at a quarter of the highest rate, and halves it until the latency is close to that of an idle cluster.
    ///
    /// @return in MB/s, like `highest`
    static double find(double highest, Probe probe) throws IOException, InterruptedException {
        double idle = Math.min(IDLE_MEGABYTES_PER_SECOND, highest / 16);
        for (double rate = highest / 4; rate > idle; rate /= 2) {
            // The idle latency is measured second each time, so that brokers that are still warming up cannot raise it.
            if (probe.medianMs(rate) <= SLOWDOWN_MAX * probe.medianMs(idle)) return rate;
        }
        return idle;
    }
}
